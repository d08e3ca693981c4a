import { get } from "../core/api.js";
import { h } from "../core/dom.js";
import { bytes, count, duration, label, NONE, time } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { go, linkHere, numberParameter, parameter } from "../core/route.js";
import { fetched } from "../parts/loaded.js";
import { DEFAULT_PRIORITY } from "../parts/offer.js";
import { table } from "../parts/table.js";
import { badge, button, card, empty, faint } from "../parts/widgets.js";
import { elementActions, waitsForKey } from "./element-actions.js";
import { elementPanel } from "./element.js";
import { purgeDeadLetters, redrive } from "./queue-actions.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Context, Queue, QueueElement} from "../core/types.js" */
/** @import {Column} from "../parts/table.js" */
/** @typedef {{elements: QueueElement[], next: number}} Page */

const PAGE_SIZE = 20;

const STATES = /** @type {const} */ ([
  { id: "READY", figure: "ready", none: "No ready elements", about: "Elements that wait for a consumer appear here." },
  {
    id: "DELAYED",
    figure: "delayed",
    none: "No delayed elements",
    about: "Elements that wait for their time, their ordering key or a retry appear here.",
  },
  {
    id: "IN_FLIGHT",
    figure: "inFlight",
    none: "No elements in flight",
    about: "Elements that a consumer is handling appear here.",
  },
  {
    id: "DEAD",
    figure: "dead",
    none: "No dead letters",
    about: "Elements that could not be handled appear here, with the reason.",
  },
]);

const shownState = () => STATES.find(({ id }) => id === parameter("state")) ?? STATES[0];
const firstSequence = () => numberParameter("from") ?? 0;

/** @type {(title: string, kind: string, text: (element: QueueElement) => string) => Column<QueueElement>} */
const column = (title, kind, text) => ({ title, kind, cell: (element) => text(element) || faint(NONE) });

/** @param {QueueElement["headers"]} headers */
const headerList = (headers) =>
  Object.entries(headers)
    .map(([name, value]) => `${name}=${value}`)
    .join(", ");

/**
 * @param {QueueElement["state"]} state
 * @param {QueueElement[]} elements
 */
function columns(state, elements) {
  /** @type {(Column<QueueElement> | false)[]} */
  const all = [
    {
      title: "Sequence",
      kind: "tight",
      cell: ({ sequence }) => h("a", { href: linkHere({ element: sequence }) }, sequence),
    },
    {
      title: "Content",
      kind: "fill",
      cell: ({ sequence, content, reason, orderingKey, headers }) => [
        h("a.clip.mono", { href: linkHere({ element: sequence }), tabindex: -1 }, content.text || faint("empty")),
        reason && h("span.clip.small.cause", null, reason),
        orderingKey && h("span.clip.small.muted", null, `Ordering key: ${orderingKey}`),
        Object.keys(headers).length > 0 && h("span.clip.small.muted", null, `Headers: ${headerList(headers)}`),
      ],
    },
    state === "DELAYED" &&
      column("Due in", "number", (element) =>
        waitsForKey(element) ? "waits for its key" : duration(element.remainingMillis),
      ),
    state === "IN_FLIGHT" && column("Held by", "", (element) => element.node),
    state === "IN_FLIGHT" &&
      column("Lease ends in", "number secondary", (element) => duration(element.remainingMillis)),
    elements.some(({ priority }) => priority !== DEFAULT_PRIORITY) &&
      column("Priority", "number", ({ priority }) => String(priority)),
    elements.some(({ ttlMillis }) => ttlMillis >= 0) &&
      column("Time to live", "number secondary", ({ ttlMillis }) => (ttlMillis >= 0 ? duration(ttlMillis) : "")),
    column("Attempts", "number secondary", (element) => count(element.attempts)),
    column(state === "DEAD" ? "Dead for" : "Age", "number secondary", (element) => duration(element.ageMillis)),
    column("Size", "number optional", (element) => bytes(element.content.sizeBytes)),
  ];
  return all.filter((each) => each !== false);
}

/**
 * Lists the elements of a queue. The list is not refreshed by itself, so that a row does not change under the pointer.
 * @param {Context} context
 */
export function elementBrowser(context) {
  /** @type {Resource<Page>} */
  const page = new Resource(context.redraw);
  const panel = elementPanel(context);
  /** @type {Set<number>} */
  const selected = new Set();
  /**
   * The API pages forward only, so this remembers where the previous page of each visited page starts.
   * @type {Map<string, number>}
   */
  const previous = new Map();
  let listed = "";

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
    return table(
      "Elements",
      [...(context.may("manager") ? [selection] : []), ...columns(state.id, elements)],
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
      state === "DEAD" &&
        queue.dead > 0 &&
        context.may("manager") && [
          button("Retry all", () => redrive(context, queue.dead), { kind: "push" }),
          deadLetterQueue &&
            button("Delete all", () => purgeDeadLetters(context, deadLetterQueue, queue.dead), { kind: "danger" }),
        ],
    ];
  }

  function paging() {
    const [from, next] = [firstSequence(), page.data?.next ?? -1];
    const back = previous.get(listed);
    const turn = (/** @type {number | undefined} */ sequence) => go(linkHere({ from: sequence || undefined }));
    function forward() {
      previous.set(`${shownState().id} ${next}`, from);
      turn(next);
    }
    return (
      (from > 0 || next >= 0) &&
      h(
        "footer",
        { key: "paging" },
        from > 0 && `From sequence ${from}`,
        h("span.push"),
        button("First", () => turn(0), { disabled: from === 0 }),
        button("Previous", () => turn(back), { disabled: back === undefined }),
        button("Next", forward, { disabled: next < 0 }),
      )
    );
  }

  return {
    dispose: panel.dispose,
    /** @param {boolean} again */
    read(again) {
      const query = { queue: context.name, state: shownState().id, from: firstSequence(), limit: PAGE_SIZE };
      const subject = `${query.state} ${query.from}`;
      if (subject !== listed) selected.clear();
      listed = subject;
      page.follow(subject, again, () => get("elements", query));
      panel.read(again);
    },
    /** @type {(queue: Queue, deadLetterQueue: string | undefined) => Child} */
    render: (queue, deadLetterQueue) =>
      card(
        "Elements",
        jumpForm(),
        tabs(queue),
        h("div.toolbar", null, toolbar(queue, deadLetterQueue)),
        fetched(page, context.changed, list),
        paging(),
      ),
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
        label(state.id),
        badge(state.id === "DEAD" && queue.dead > 0 ? "warn" : "neutral", count(queue[state.figure])),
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
    h("button.button", { name: "from" }, "List from"),
  );
}
