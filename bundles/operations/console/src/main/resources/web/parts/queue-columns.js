import { h } from "../core/dom.js";
import { count, duration, micros, NONE, rate } from "../core/format.js";
import { link } from "../core/route.js";
import { amount, badge, faint, toned } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Queue} from "../core/types.js" */
/** @import {SortableColumn} from "./table.js" */

/** @param {Queue} queue */
export const isTemporary = (queue) => queue.remainingMillis >= 0;

/** @param {Queue} queue */
export const sizeOf = (queue) => queue.ready + queue.delayed + queue.inFlight;

/** @param {Queue} queue */
export const scheduledOf = (queue) => queue.delayed - queue.blocked;

/** @type {(queue: string, state: "BLOCKED" | "DEAD", elements: number) => Child} */
function stateLink(queue, state, elements) {
  if (elements === 0) return faint("0");
  return h(
    "a",
    { href: link("queues", queue, { state }), "aria-label": `${elements} ${state.toLowerCase()} in ${queue}` },
    toned(state === "DEAD" ? "warn" : undefined, count(elements)),
  );
}

/**
 * A temporary queue needs no consumer, because it disappears with its owner.
 * @param {Queue} queue
 */
export const unconsumed = (queue) => queue.consumers === 0 && !queue.source && !isTemporary(queue);

/** @type {Record<string, string>} */
const LIMITS = {
  "in.flight.max": "In-flight limit",
  "delivery.rate": "Rate limit",
  "key.rate": "Key rate limit",
  release: "Keys on hold",
};

/**
 * A missing consumer is a warning only while elements wait for it.
 * @param {Queue} queue
 */
export const queueBadges = (queue) => [
  isTemporary(queue) && badge("info", "Temporary"),
  queue.paused && badge("warn", "Paused"),
  queue.limitedBy !== "" && badge("info", `${LIMITS[queue.limitedBy] ?? "Limited"} ${queue.limit}`.trim()),
  unconsumed(queue) && badge(queue.ready > 0 ? "warn" : "neutral", "No consumer"),
];

/**
 * @param {string} title
 * @param {Exclude<keyof Queue, "name" | "displayName" | "source" | "codec" | "paused" | "limitedBy" | "limit" | "topic" | "filter">} id
 * @param {string} kind
 * @param {(value: number, queue: Queue) => Child} show
 * @returns {SortableColumn<Queue>}
 */
function figure(title, id, kind, show = (value) => amount(value)) {
  return {
    title,
    kind: `number ${kind}`,
    sort: { id, by: (queue) => queue[id] },
    cell: (queue) => show(queue[id], queue),
  };
}

/** @type {SortableColumn<Queue>} */
const NAME = {
  title: "Queue",
  kind: "prose",
  sort: { id: "name", by: (queue) => queue.displayName },
  cell: (queue) =>
    h(
      "div.row.dense",
      null,
      h("a", { href: link("queues", queue.name), title: queue.name }, queue.displayName),
      queueBadges(queue),
    ),
};

/** @type {SortableColumn<Queue>} */
const SIZE = {
  title: "Elements",
  kind: "number",
  sort: { id: "size", by: sizeOf },
  cell: (queue) => amount(sizeOf(queue)),
};

const OLDEST = figure("Oldest", "oldestMillis", "optional", (value) => (value > 0 ? duration(value) : faint(NONE)));

/** @type {SortableColumn<Queue>[]} */
export const SUBSCRIPTION_COLUMNS = [
  NAME,
  {
    title: "Filter",
    kind: "prose secondary",
    cell: ({ filter }) => (filter ? h("span.mono", null, filter) : faint("all")),
  },
  SIZE,
  figure("Dead", "dead", "secondary"),
  figure("Dropped", "dropped", "secondary"),
  figure("Taken/s", "takenPerSecond", "optional", (value) => amount(value, rate)),
  OLDEST,
];

/** @type {SortableColumn<Queue>[]} */
export const TEMPORARY_COLUMNS = [
  NAME,
  {
    title: "Topic",
    kind: "prose",
    cell: ({ topic }) => (topic ? h("a", { href: link("topics", topic) }, topic) : faint(NONE)),
  },
  SIZE,
  figure("Dropped", "dropped", "secondary"),
  figure("Lease ends in", "remainingMillis", "secondary", duration),
];

/** @type {SortableColumn<Queue>[]} */
export const QUEUE_COLUMNS = [
  NAME,
  figure("Ready", "ready", ""),
  {
    title: "Delayed",
    hint: "Elements that wait for their time or for a retry",
    kind: "number optional",
    sort: { id: "delayed", by: scheduledOf },
    cell: (queue) => amount(scheduledOf(queue)),
  },
  {
    ...figure("Blocked", "blocked", "secondary", (blocked, { name }) => stateLink(name, "BLOCKED", blocked)),
    hint: "Elements that wait for an earlier one with their ordering key",
  },
  figure("In flight", "inFlight", "secondary"),
  figure("Dead", "dead", "", (dead, { name }) => stateLink(name, "DEAD", dead)),
  figure("Offered/s", "offeredPerSecond", "secondary", (value) => amount(value, rate)),
  figure("Taken/s", "takenPerSecond", "secondary", (value) => amount(value, rate)),
  OLDEST,
  figure("Handling p99", "handlingP99Micros", "optional", (value) => (value > 0 ? micros(value) : faint(NONE))),
  figure("Consumers", "consumers", "secondary"),
];
