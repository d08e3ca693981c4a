import { exact, h } from "../core/dom.js";
import { bytes, count, duration, label, NONE } from "../core/format.js";
import { linkHere } from "../core/route.js";
import { DEFAULT_PRIORITY } from "./offer.js";
import { badge, faint, sub } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {ElementGroup, QueueElement} from "../core/types.js" */
/** @import {Column} from "./table.js" */

/**
 * A delayed element without a remaining delay waits for an earlier one with its ordering key.
 * @param {QueueElement} element
 * @returns {ElementGroup}
 */
export function groupOf({ state, remainingMillis, orderingKey }) {
  if (state !== "DELAYED") return state;
  return remainingMillis < 0 && orderingKey !== "" ? "BLOCKED" : "SCHEDULED";
}

/**
 * The page avoids the word "scheduled", which would suggest a schedule.
 * @param {ElementGroup} group
 */
export const groupLabel = (group) => label(group === "SCHEDULED" ? "DELAYED" : group);

/** @param {QueueElement} element */
export const stateBadge = (element) => badge(element.state === "DEAD" ? "warn" : "info", groupLabel(groupOf(element)));

/** @type {(sequence: number, text?: string) => Child} */
export const elementLink = (sequence, text = String(sequence)) =>
  h("a", { href: linkHere({ element: sequence }) }, text);

/** @param {QueueElement} element */
export const blockerLink = ({ blockedBy }) => blockedBy >= 0 && elementLink(blockedBy, `element ${blockedBy}`);

/** @type {(title: string, kind: string, show: (element: QueueElement) => Child) => Column<QueueElement>} */
const column = (title, kind, show) => ({ title, kind, cell: (element) => show(element) || faint(NONE) });

/** @type {(element: QueueElement) => [string, string][]} */
export const typedHeaders = ({ headers, propertyTypes }) =>
  Object.entries(headers).map(([name, value]) => [
    Object.hasOwn(propertyTypes, name) ? `${name} (${propertyTypes[name]})` : name,
    value,
  ]);

/** @param {QueueElement["headers"]} headers */
const headerList = (headers) =>
  Object.entries(headers)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");

/**
 * @param {ElementGroup | undefined} group undefined if the elements can be in different states
 * @param {QueueElement[]} elements
 */
export function elementColumns(group, elements) {
  /** @type {(Column<QueueElement> | false)[]} */
  const all = [
    column("Sequence", "tight", ({ sequence }) => elementLink(sequence)),
    column("Content", "fill", ({ sequence, state, content, reason, orderingKey, jobId, headers }) => [
      h("a.clip.mono", { href: linkHere({ element: sequence }), tabindex: -1 }, content.text || faint("empty")),
      reason && h("span.clip.small.cause", null, state !== "DEAD" && "Last error: ", reason),
      orderingKey && h("span.clip.small.muted", null, `Ordering key: ${exact(orderingKey)}`),
      jobId && h("span.clip.small.muted", null, `Job ID: ${exact(jobId)}`),
      Object.keys(headers).length > 0 && h("span.clip.small.muted", null, `Headers: ${headerList(headers)}`),
    ]),
    elements.some(({ messageType }) => messageType) && column("Type", "secondary", ({ messageType }) => messageType),
    group === undefined && column("State", "", stateBadge),
    group === "SCHEDULED" && column("Due in", "number", (element) => duration(element.remainingMillis)),
    group === "BLOCKED" && column("Blocked by", "", blockerLink),
    group === "IN_FLIGHT" &&
      column("Held by", "holder", ({ holder, node }) =>
        holder ? [h("span.clip", { title: holder }, holder), sub(`on ${node}`)] : node,
      ),
    group === "IN_FLIGHT" && column("Held for", "number secondary", (element) => duration(element.heldMillis)),
    group === "IN_FLIGHT" && column("Lease ends in", "number optional", (element) => duration(element.remainingMillis)),
    elements.some(({ priority }) => priority !== DEFAULT_PRIORITY) &&
      column("Priority", "number", ({ priority }) => String(priority)),
    elements.some(({ ttlMillis }) => ttlMillis >= 0) &&
      column("Time to live", "number secondary", ({ ttlMillis }) => ttlMillis >= 0 && duration(ttlMillis)),
    column("Attempts", "number secondary", (element) => count(element.attempts)),
    column(group === "DEAD" ? "Dead for" : "Age", "number secondary", (element) => duration(element.ageMillis)),
    column("Size", "number optional", (element) => bytes(element.content.sizeBytes)),
  ];
  return all.filter((each) => each !== false);
}
