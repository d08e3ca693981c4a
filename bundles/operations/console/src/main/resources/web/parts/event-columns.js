import { h } from "../core/dom.js";
import { date, NONE, time } from "../core/format.js";
import { withDisplayNames } from "../core/names.js";
import { link } from "../core/route.js";
import { badge, faint } from "./widgets.js";

/** @import {ClusterEvent} from "../core/types.js" */
/** @import {Column} from "./table.js" */

/** @type {Record<string, string>} */
const CHANNELS = { SHELL: "shell", JAVA: "Java", CLUSTER: "cluster" };

/**
 * Where the target of an action is shown, by the action's first word.
 * @type {Record<string, string | undefined>}
 */
const SECTIONS = { queue: "queues", element: "queues", search: "queues", topic: "topics", map: "maps" };

/** @param {ClusterEvent} event */
export const eventKey = (event) => `${event.timeMillis} ${event.node} ${event.action} ${event.target}`;

/**
 * The target or result of an event, with the names that applications use. Maps and locks have only one name.
 * @type {(event: ClusterEvent, field: "target" | "result") => string}
 */
export const shown = (event, field) =>
  /^(map|lock)-/.test(event.action) ? event[field] : withDisplayNames(event[field]);

/** @param {ClusterEvent} event */
function target(event) {
  const { action, target } = event;
  const section = SECTIONS[action.split("-")[0]];
  if (!target) return faint(NONE);
  return section
    ? h("a", { href: link(section, target.split("#")[0]), title: target }, shown(event, "target"))
    : shown(event, "target");
}

export const EVENT_COLUMNS = /** @satisfies {Record<string, Column<ClusterEvent>>} */ ({
  time: {
    title: "Time",
    kind: "tight",
    cell: ({ timeMillis }) =>
      h(
        "time.muted",
        { datetime: new Date(timeMillis).toISOString(), title: new Date(timeMillis).toString() },
        date(timeMillis) !== date(Date.now()) && `${date(timeMillis)} `,
        time(timeMillis),
      ),
  },
  action: {
    title: "Action",
    cell: (event) => [h("strong", null, event.action), !event.succeeded && [" ", badge("bad", "Failed")]],
  },
  target: { title: "Target", kind: "prose", cell: target },
  user: {
    title: "By",
    kind: "prose",
    cell: ({ user, channel }) => [user, h("span.muted", null, user && " via ", CHANNELS[channel] ?? channel)],
  },
  node: { title: "Node", cell: (event) => event.node },
  result: { title: "Result", kind: "prose", cell: (event) => shown(event, "result") },
});
