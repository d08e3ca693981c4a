import { h } from "../core/dom.js";
import { link } from "../core/route.js";
import { icon } from "./icons.js";

/** @import {Finding} from "../core/types.js" */

/** @param {Finding} finding */
export const toneOf = (finding) => (finding.severity === "CRITICAL" ? "bad" : "warn");

const MAX_UNGROUPED = 3;

/**
 * Joins many findings with the same code. Any other finding is a group of one.
 * @param {Finding[]} findings
 * @returns {Finding[][]}
 */
export function groupsOf(findings) {
  /** @type {Map<string, Finding[]>} */
  const groups = new Map();
  for (const finding of findings) {
    const key = `${finding.severity} ${finding.code}`;
    groups.set(key, [...(groups.get(key) ?? []), finding]);
  }
  return [...groups.values()].flatMap((all) => (all.length > MAX_UNGROUPED ? [all] : all.map((finding) => [finding])));
}

/**
 * @param {Finding[][]} groups
 * @param {boolean} linked whether each finding has a link to the page on which it can be examined. A finding about
 *   an element always has a link to it.
 */
export function findingList(groups, linked) {
  return h(
    "ul",
    { "aria-label": "Findings" },
    groups.map((group) => {
      const [first, ...others] = group.map((finding) => item(finding, linked));
      return [
        first,
        others.length > 0 &&
          h(
            "li.similar",
            { key: `similar ${group[0]?.severity} ${group[0]?.code}` },
            h("details", null, h("summary", null, `${others.length} similar findings`), h("ul", null, others)),
          ),
      ];
    }),
  );
}

/**
 * @param {Finding} finding
 * @param {boolean} linked
 */
function item(finding, linked) {
  const target = elementOf(finding) || (linked && destination(finding));
  return h(
    "li.finding",
    { key: `${finding.code} ${finding.name}`, class: toneOf(finding) },
    icon(toneOf(finding)),
    h(
      "div",
      null,
      h("span.unseen", null, finding.severity === "CRITICAL" ? "Critical: " : "Warning: "),
      h("strong", null, finding.summary),
      h("p.muted", null, finding.advice),
    ),
    target && h("a.button", { href: target.href }, target.text, h("span.unseen", null, ` ${finding.name}`)),
  );
}

/**
 * The findings about the subject of a page.
 * @param {Finding[]} findings
 */
export const findingCard = (findings) =>
  findings.length > 0 && h("div.card", null, findingList(groupsOf(findings), false));

/**
 * The list that shows the elements that a finding is about.
 * @type {Record<string, string | undefined>}
 */
const STATES = { "key-blocked": "BLOCKED", "handler-hung": "IN_FLIGHT", stalled: "IN_FLIGHT", retrying: "SCHEDULED" };

/** @param {Finding} finding */
function elementOf({ code, subject, name, sequence }) {
  const href = link("queues", name, { state: STATES[code], element: sequence });
  return subject === "QUEUE" && sequence >= 0 && { text: `View element ${sequence}`, href };
}

/** @param {Finding} finding */
function destination({ code, subject, name }) {
  if (code === "dead-letters") return { text: "View dead letters", href: link("queues", name, { state: "DEAD" }) };
  if (code === "elections") return { text: "View events", href: link("events", "", { show: "cluster" }) };
  if (code === "gateway") return { text: "View connections", href: link("connections") };
  if (subject === "QUEUE") return { text: "View queue", href: link("queues", name, { state: STATES[code] }) };
  if (subject === "TOPIC") return { text: "View topic", href: link("topics", name) };
  if (subject === "SCHEDULE") return { text: "View schedules", href: link("schedules") };
  if (code === "more") return { text: "View queues", href: link("queues") };
  if (subject === "MAP" || code === "maps-memory") return { text: "View maps", href: link("maps", name) };
  return { text: "View nodes", href: link("nodes") };
}
