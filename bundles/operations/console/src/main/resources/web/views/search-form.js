// The conditions of a search are in the address: `search` (the text), `fields`, `states` and `cause`.
import { h } from "../core/dom.js";
import { go, link, linkHere, page, parameter } from "../core/route.js";
import { button } from "../parts/widgets.js";

/** @type {Record<"fields" | "states", Record<string, string>>} */
const CHOICES = {
  fields: { CONTENT: "Content", HEADER: "Headers", KEY: "Ordering key", JOB: "Job ID", REASON: "Reason" },
  states: { READY: "Ready", SCHEDULED: "Delayed", BLOCKED: "Blocked", IN_FLIGHT: "In flight", DEAD: "Dead" },
};

/** The conditions as parameters of `search/start`, or undefined if the address has no search. */
export function searchConditions() {
  const [text, fields, states, cause] = ["search", "fields", "states", "cause"].map((name) => parameter(name));
  if (text === undefined) return undefined;
  return {
    text: text || undefined,
    fields: fields || undefined,
    states: states || undefined,
    cause: cause || undefined,
  };
}

/** A link to a search that groups all dead letters by cause. */
export const causesLink = () => linkHere({ search: "", states: "DEAD", from: undefined });

/**
 * @param {() => void} repeat runs the search in the address again
 * @param {() => void} findJob
 */
export function searchForm(repeat, findJob) {
  const text = parameter("search");
  const cause = parameter("cause");
  const list = () => go(link("queues", page().name, { state: parameter("state") }));

  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  function submit(event) {
    event.preventDefault();
    const search = String(new FormData(event.target).get("search"));
    if (search === text) repeat();
    else go(linkHere({ search, from: undefined }));
  }

  return h(
    "form.search",
    { key: "search", role: "search", onsubmit: submit },
    h(
      "div.row",
      null,
      h("input.grow", {
        name: "search",
        type: "search",
        "aria-label": "Search text",
        "aria-keyshortcuts": "/",
        placeholder: "Text in content, header, key, job ID or reason",
        autocomplete: "off",
        spellcheck: "false",
        value: text,
      }),
      h("button.button", null, "Search"),
      text === undefined && button("Find job", findJob, { kind: "quiet" }),
      text !== undefined && button("Close search", list, { kind: "quiet", icon: "close" }),
    ),
    text !== undefined && [
      h("div.conditions", null, checkboxes("Fields", "fields"), checkboxes("States", "states")),
      cause &&
        h(
          "p.small.wrap",
          null,
          h("span.muted", null, "Cause: "),
          `${cause} `,
          h("a", { href: linkHere({ cause: undefined }) }, "Show all causes"),
        ),
    ],
  );
}

/**
 * Edits a list in the address. An absent list means all choices, so the last one cannot be cleared.
 * @param {string} title
 * @param {keyof typeof CHOICES} name
 */
function checkboxes(title, name) {
  const all = Object.keys(CHOICES[name]);
  const listed = parameter(name)?.toUpperCase().replace("DELAYED", "SCHEDULED,BLOCKED");
  const chosen = listed ? listed.split(",") : all;

  /** @param {string} id */
  function toggle(id) {
    const next = all.filter((each) => chosen.includes(each) !== (each === id));
    go(linkHere({ [name]: next.length < all.length ? next.join(",") : undefined }));
  }

  return h(
    "div.row",
    { role: "group", "aria-label": title },
    h("span.muted", null, title),
    all.map((id) =>
      h(
        "label",
        null,
        h("input", {
          type: "checkbox",
          "aria-label": `${title}: ${CHOICES[name][id]}`,
          checked: chosen.includes(id),
          disabled: chosen.length === 1 && chosen[0] === id,
          onchange: () => toggle(id),
        }),
        CHOICES[name][id],
      ),
    ),
  );
}
