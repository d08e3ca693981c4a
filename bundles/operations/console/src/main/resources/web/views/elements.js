import { get } from "../core/api.js";
import { h } from "../core/dom.js";
import { count, time } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { go, linkHere, numberParameter, parameter } from "../core/route.js";
import { elementColumns, groupLabel } from "../parts/element-columns.js";
import { fetched } from "../parts/loaded.js";
import { forwardPaging } from "../parts/paging.js";
import { scheduledOf } from "../parts/queue-columns.js";
import { table } from "../parts/table.js";
import { badge, button, card, empty } from "../parts/widgets.js";
import { elementActions } from "./element-actions.js";
import { elementPanel } from "./element.js";
import { purgeDeadLetters, redrive } from "./queue-actions.js";
import { causesLink, searchConditions } from "./search-form.js";
import { elementSearch } from "./search.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Context, ElementGroup, Queue, QueueElement} from "../core/types.js" */
/** @import {Column} from "../parts/table.js" */
/** @typedef {{elements: QueueElement[], next: number}} Page */

const PAGE_SIZE = 20;

/** @type {{id: ElementGroup, size: (queue: Queue) => number, none: string, about: string}[]} */
const STATES = [
  {
    id: "READY",
    size: (queue) => queue.ready,
    none: "No ready elements",
    about: "Elements that wait for a consumer appear here.",
  },
  {
    id: "SCHEDULED",
    size: scheduledOf,
    none: "No delayed elements",
    about: "Elements that wait for their time or for a retry appear here.",
  },
  {
    id: "BLOCKED",
    size: (queue) => queue.blocked,
    none: "No blocked elements",
    about: "Elements that wait for an earlier one with their ordering key appear here.",
  },
  {
    id: "IN_FLIGHT",
    size: (queue) => queue.inFlight,
    none: "No elements in flight",
    about: "Elements that a consumer is handling appear here.",
  },
  {
    id: "DEAD",
    size: (queue) => queue.dead,
    none: "No dead letters",
    about: "Elements that could not be handled appear here, with the reason.",
  },
];

const shownState = () => STATES.find(({ id }) => id === parameter("state")) ?? STATES[0];
const firstSequence = () => numberParameter("from") ?? 0;

/**
 * Lists the elements of a queue. The list is not refreshed automatically, so that a row does not change under the pointer.
 * @param {Context} context
 */
export function elementBrowser(context) {
  /** @type {Resource<Page>} */
  const page = new Resource(context.redraw);
  const panel = elementPanel(context);
  /** @type {Set<number>} */
  const selected = new Set();
  const paging = forwardPaging();
  const search = elementSearch(context);
  /** @type {string | undefined} */
  let listed;

  /** @type {(sequences: number[], checked: boolean) => void} */
  function select(sequences, checked) {
    sequences.forEach((sequence) => (checked ? selected.add(sequence) : selected.delete(sequence)));
    context.redraw();
  }

  /** @type {(name: string, sequences: number[]) => Child} */
  const checkbox = (name, sequences) =>
    h("input", {
      type: "checkbox",
      "aria-label": name,
      checked: sequences.every((sequence) => selected.has(sequence)),
      onchange: (event) => select(sequences, event.target.checked),
    });

  /** @param {Page} data */
  function list({ elements }) {
    const state = shownState();
    if (elements.length === 0) {
      return firstSequence() > 0
        ? empty(`${state.none} from sequence ${firstSequence()}`)
        : empty(state.none, state.about);
    }
    /** @type {Column<QueueElement>} */
    const selection = {
      title: "Select",
      kind: "tight",
      head: checkbox(
        "Select all on this page",
        elements.map(({ sequence }) => sequence),
      ),
      cell: ({ sequence }) => checkbox(`Select element ${sequence}`, [sequence]),
    };
    const selectable = ["retry", "deliver", "move", "delete"].some((action) => context.may(`element/${action}`));
    return table(
      "Elements",
      [...(selectable ? [selection] : []), ...elementColumns(state.id, elements)],
      elements,
      ({ sequence }) => sequence,
    );
  }

  /** @type {(queue: Queue, deadLetterQueue: string | undefined) => Child} */
  function toolbar(queue, deadLetterQueue) {
    const state = shownState().id;
    const chosen = (page.data?.elements ?? []).filter(({ sequence }) => selected.has(sequence));
    if (chosen.length > 0) {
      return [
        h("strong", null, `${chosen.length} selected`),
        elementActions(context, chosen, (sequence) => selected.delete(sequence)),
      ];
    }
    return [
      h(
        "span.muted.small.wide-only",
        null,
        page.pending ? "Listing…" : page.data && `Listed at ${time(page.timeMillis)}`,
      ),
      button("Reload", context.changed, { kind: "quiet", icon: "reload" }),
      state === "DEAD" && queue.dead > 0 && h("a.button", { href: causesLink() }, "Group by cause"),
      state === "DEAD" &&
        queue.dead > 0 && [
          context.may("queue/redrive") && button("Retry all", () => redrive(context, queue.dead), { kind: "push" }),
          context.may("queue/purge") &&
            deadLetterQueue &&
            button("Delete all", () => purgeDeadLetters(context, deadLetterQueue, queue.dead), { kind: "danger" }),
        ],
    ];
  }

  /** @type {(queue: Queue, deadLetterQueue: string | undefined) => Child} */
  function listing(queue, deadLetterQueue) {
    const [from, next] = [firstSequence(), page.data?.next ?? -1];
    return [
      tabs(queue),
      h("div.toolbar", null, toolbar(queue, deadLetterQueue)),
      fetched(page, context.changed, list),
      paging(shownState().id, next < 0 ? "" : String(next), from > 0 && `From sequence ${from}`),
    ];
  }

  return {
    dispose() {
      search.dispose();
      panel.dispose();
    },
    /** @param {boolean} again */
    read(again) {
      const query = { queue: context.name, state: shownState().id, from: firstSequence(), limit: PAGE_SIZE };
      const subject = searchConditions() ? undefined : `${query.state} ${query.from}`;
      if (subject !== listed) selected.clear();
      listed = subject;
      page.follow(subject, again, () => get("elements", query));
      search.read(again);
      panel.read(again);
    },
    /** @type {(queue: Queue, deadLetterQueue: string | undefined) => Child} */
    render: (queue, deadLetterQueue) =>
      card("Elements", jumpForm(), search.form(), search.results() ?? listing(queue, deadLetterQueue)),
  };
}

/** @param {Queue} queue */
function tabs(queue) {
  return h(
    "nav.tabs",
    { "aria-label": "Element states" },
    STATES.map((state) =>
      h(
        "a.tab",
        { href: linkHere({ state: state.id, from: undefined }), "aria-current": state === shownState() },
        groupLabel(state.id),
        badge(state.id === "DEAD" && queue.dead > 0 ? "warn" : "neutral", count(state.size(queue))),
      ),
    ),
  );
}

function jumpForm() {
  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  function jump(event) {
    event.preventDefault();
    const sequence = Number(new FormData(event.target).get("sequence"));
    go(linkHere({ [event.submitter?.getAttribute("name") ?? "element"]: sequence }));
  }
  return h(
    "form.row",
    { onsubmit: jump },
    h("input.short", {
      name: "sequence",
      "aria-label": "Sequence",
      placeholder: "Sequence",
      inputmode: "numeric",
      pattern: "\\d{1,15}",
      autocomplete: "off",
      required: true,
    }),
    h("button.button", { name: "element" }, "Open"),
    !searchConditions() && h("button.button", { name: "from" }, "List from"),
  );
}
