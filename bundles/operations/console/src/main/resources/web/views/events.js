import { monitor } from "../core/api.js";
import { h } from "../core/dom.js";
import { Resource } from "../core/resource.js";
import { EVENT_COLUMNS, eventKey, shown } from "../parts/event-columns.js";
import { polled } from "../parts/loaded.js";
import { pagedTable } from "../parts/table.js";
import { choices, empty, filterField, heading, textFilter } from "../parts/widgets.js";

/** @import {ClusterEvent, Context, View} from "../core/types.js" */

/** @typedef {{events: ClusterEvent[], reloadedMillis: number}} Events */

/** Older events change rarely: the node drops them, or receives them from a node that has reconnected. */
const RELOAD_MILLIS = 60_000;

/** @type {(context: Context) => View} */
export function eventsView(context) {
  /** @type {Resource<Events>} */
  const recent = new Resource(context.redraw);
  return {
    poll: () => recent.load(() => update(recent.data)),
    render: () => [
      heading("Events", "Administrative changes, elections, outages and membership changes, newest first"),
      polled(recent, ({ events }) => list(events)),
    ],
  };
}

/**
 * Reads only the newest events if they overlap the known ones.
 * @type {(known: Events | undefined) => Promise<Events>}
 */
async function update(known) {
  if (known && performance.now() - known.reloadedMillis < RELOAD_MILLIS) {
    /** @type {{events: ClusterEvent[]}} */
    const { events } = await monitor("events");
    const oldest = events.at(-1)?.timeMillis ?? Infinity;
    /** @param {ClusterEvent} event */
    const isNewer = (event) => event.timeMillis > oldest;
    if (known.events.some(isNewer)) {
      return { ...known, events: [...events.filter(isNewer), ...known.events.filter((event) => !isNewer(event))] };
    }
  }
  const { events } = await monitor("events", { limit: "all" });
  return { events, reloadedMillis: performance.now() };
}

/** @param {ClusterEvent[]} all */
function list(all) {
  const matches = textFilter();
  const { rows, control } = choices(
    all.filter((event) =>
      matches(
        [
          event.action,
          event.target,
          event.user,
          event.channel,
          event.node,
          event.result,
          shown(event, "target"),
          shown(event, "result"),
        ].join(" "),
      ),
    ),
    [
      { label: "All", test: () => true },
      { id: "users", label: "Users", test: (event) => event.channel !== "CLUSTER" },
      { id: "cluster", label: "Cluster", test: (event) => event.channel === "CLUSTER" },
      { id: "failed", label: "Failed", test: (event) => !event.succeeded },
    ],
  );
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by action, target or user"), control),
    rows.length > 0
      ? pagedTable("Events", Object.values(EVENT_COLUMNS), rows, eventKey, "stacked")
      : all.length > 0
        ? empty("No event matches", "Change the filter to see more.")
        : empty("No events yet"),
  );
}
