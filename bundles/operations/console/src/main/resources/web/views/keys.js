import { get } from "../core/api.js";
import { exact, h } from "../core/dom.js";
import { count, duration, NONE, plural, time } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { elementLink } from "../parts/element-columns.js";
import { fetched } from "../parts/loaded.js";
import { table } from "../parts/table.js";
import { amount, button, card, empty, faint } from "../parts/widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Context} from "../core/types.js" */
/** @import {Column} from "../parts/table.js" */

/**
 * @typedef {{key: string, elements: number, inFlight: number, sequence: number, heldBackBy: string,
 *   remainingMillis: number}} Backlog
 */
/** @typedef {{keys: number, readyWithoutKey: number, largest: Backlog[]}} Backlogs */

/** @type {Record<string, string>} */
const CAUSES = {
  TURN: "Its turn",
  NOTHING: "Nothing",
  IN_FLIGHT: "An element in flight",
  KEY_IN_FLIGHT_MAX: "key.in.flight.max",
  KEY_RATE: "key.rate",
  RELEASE: "A release",
  RETRY: "A retry",
  DELAY: "A delay",
  DAMAGE: "A damaged element",
  IN_FLIGHT_MAX: "in.flight.max",
  DELIVERY_RATE: "delivery.rate",
  PAUSE: "The queue's pause",
  STRICT_ORDER: "order = strict",
  CONVERSION: "A change of settings",
};

/** @type {Column<Backlog>[]} */
const COLUMNS = [
  {
    title: "Key",
    kind: "fill",
    cell: ({ key }) => (key ? h("span.clip.mono", { title: exact(key) }, exact(key)) : faint("unreadable")),
  },
  { title: "Elements", kind: "number", cell: ({ elements }) => count(elements) },
  { title: "In flight", kind: "number secondary", cell: ({ inFlight }) => amount(inFlight) },
  {
    title: "Sequence",
    hint: "The element that is delivered next, or for which the others wait",
    kind: "number secondary",
    cell: ({ sequence }) => elementLink(sequence),
  },
  { title: "Held back by", cell: ({ heldBackBy }) => CAUSES[heldBackBy] ?? heldBackBy },
  {
    title: "Remaining",
    kind: "number secondary",
    cell: ({ remainingMillis }) => (remainingMillis < 0 ? faint(NONE) : duration(remainingMillis)),
  },
];

/**
 * Lists the largest ordering keys of a queue. The list is not refreshed automatically, because the node visits every key for it.
 * @param {Context} context
 */
export function keyList(context) {
  /** @type {Resource<Backlogs>} */
  const backlogs = new Resource(context.redraw);

  /** @param {Backlogs} data */
  const list = ({ keys, readyWithoutKey, largest }) => [
    h(
      "div.toolbar",
      null,
      h("span", null, `${plural(keys, "key")} · ${plural(readyWithoutKey, "ready element")} without a key`),
      h("span.muted.small.wide-only", null, backlogs.pending ? "Listing…" : `Listed at ${time(backlogs.timeMillis)}`),
      button("Reload", context.changed, { kind: "quiet", icon: "reload", label: "Reload keys" }),
    ),
    largest.length > 0
      ? table("Largest ordering keys", COLUMNS, largest, ({ sequence }) => sequence)
      : empty("No ordering keys", "The keys with the most elements appear here."),
  ];

  return {
    /** @param {boolean} again */
    read: (again) => backlogs.follow(context.name, again, () => get("queue/keys", { queue: context.name })),
    /** @type {(expected: boolean) => Child} */
    render: (expected) =>
      (expected || (backlogs.data?.keys ?? 0) > 0) &&
      card("Ordering keys", null, fetched(backlogs, context.changed, list)),
  };
}
