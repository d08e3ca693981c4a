import { asApiError } from "../core/api.js";
import { h } from "../core/dom.js";
import { count, duration, plural, sentence } from "../core/format.js";
import { linkHere } from "../core/route.js";
import { MATCHES_PER_PAGE, Search } from "../core/search.js";
import { isAsking, showFailure, showNotice } from "../parts/dialogs.js";
import { elementColumns, elementLink, groupOf } from "../parts/element-columns.js";
import { fetched } from "../parts/loaded.js";
import { table } from "../parts/table.js";
import { button, empty, loading, meter, notice } from "../parts/widgets.js";
import { findJob } from "./jobs.js";
import { changeResult, searchActions } from "./search-actions.js";
import { searchConditions, searchForm } from "./search-form.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Cause, Context, QueueElement, SearchStatus} from "../core/types.js" */
/** @import {Column} from "../parts/table.js" */

const CAUSES_SHOWN = 20;

/** @type {Column<Cause>[]} */
const CAUSE_COLUMNS = [
  { title: "Cause", kind: "prose", cell: ({ cause }) => h("a", { href: linkHere({ cause }) }, cause) },
  { title: "Dead letters", kind: "number tight", cell: (cause) => count(cause.count) },
  { title: "Example", kind: "number tight secondary", cell: ({ example }) => elementLink(example) },
];

/**
 * Runs the search that the address describes, and cancels it when the address changes or the page is closed.
 * @param {Context} context
 */
export function elementSearch(context) {
  /** @type {Search | undefined} */
  let search;
  /**
   * Stays on the page until its repetition has results, so that the rows keep the focus and the scroll position.
   * @type {Search | undefined}
   */
  let previous;
  /** @type {string | undefined} */
  let subject;
  const shown = () => (search?.reported || search?.error ? search : (previous ?? search));
  const close = () => search?.close();
  addEventListener("pagehide", close);

  /** @param {Search} [repeated] */
  function start(repeated) {
    close();
    previous = repeated && shown();
    const conditions = searchConditions();
    subject = JSON.stringify(conditions);
    search = conditions && new Search({ queue: context.name, ...conditions }, context.redraw, () => ended(started));
    const started = search;
    if (started && repeated) started.offset = repeated.offset;
    context.redraw();
  }

  /** @param {Search | undefined} applied */
  function ended(applied) {
    if (applied?.closed) showNotice("Change of matches", changeResult(applied));
  }

  /** @type {(search: Search) => Child} */
  function results(search) {
    const { status, error, change, running } = search;
    const again = button("Search again", start, { kind: "quiet", icon: "reload" });
    if (!status) {
      return error
        ? empty("The search did not start", [sentence(error.message), button("Try again", start)])
        : loading();
    }
    const cancel = () => search.cancel().catch((failure) => showFailure("Cancel", asApiError(failure)));
    const finishedChange = change && (!running || error);
    return [
      h(
        "div.toolbar.progress",
        { key: "progress" },
        h("p", { role: "status", "aria-busy": running }, progress(search, status)),
        h(
          "div.row.push",
          null,
          running && button(change ? "Stop" : "Cancel", cancel),
          (!running || error) && again,
          searchActions(context, search, status),
        ),
        running &&
          meter(change ? (status.changed + status.skipped) / status.matches : status.scanned / (status.total || 1)),
      ),
      finishedChange && h("div.result", { role: "status" }, changeResult(search)),
      !change && [
        error && notice("bad", `The progress is unknown. ${sentence(error.message)}`),
        caveats(status),
        status.query.cause === "" && causes(search.causes.data?.causes ?? []),
        matches(search, status),
      ],
    ];
  }

  return {
    dispose() {
      removeEventListener("pagehide", close);
      close();
    },
    /**
     * Only a new search yields the counts after a change. An open confirmation refers to the current one, which therefore stays.
     * @param {boolean} again
     */
    read(again) {
      if (JSON.stringify(searchConditions()) !== subject) start();
      else if (!again || !search) return;
      else if (!search.stopped && !search.change && !isAsking()) start(search);
      else if (search.running) void search.follow();
      else if (search.matches.data && !search.change) void search.turnTo(search.offset);
    },
    form: () =>
      searchForm(
        () => start(),
        () => findJob(context),
      ),
    results() {
      const current = shown();
      return current && results(current);
    },
  };
}

/** @type {(search: Search, status: SearchStatus) => Child} */
function progress({ change }, { phase, scanned, total, matches, changed, skipped, elapsedMillis }) {
  const found = `${count(matches)} ${matches === 1 ? "match" : "matches"}`;
  /** @type {(title: string, detail: string) => Child} */
  const line = (title, detail) => [h("strong", null, title), h("span.muted", null, ` ${detail}`)];
  const part = `in ${count(scanned)} of ${plural(Math.max(total, scanned), "element")}`;
  if (phase === "APPLYING") return line(`Changing ${found}…`, `${count(changed)} changed, ${count(skipped)} skipped`);
  if (change) return h("strong", null, found);
  if (phase === "SEARCHING") return line(`${found} so far`, part);
  if (phase === "SEARCHED") return line(found, `in ${plural(scanned, "element")} · ${duration(elapsedMillis)}`);
  return line(`${phase === "FAILED" ? "Failed" : "Cancelled"} after ${found}`, part);
}

/**
 * Why a search failed, stopped at its limit or omitted some content.
 * @param {SearchStatus} status
 */
const caveats = ({ phase, message }) => message && notice(phase === "FAILED" ? "bad" : "warn", sentence(message));

/** @param {Cause[]} all */
function causes(all) {
  return (
    all.length > 0 &&
    h(
      "div.causes",
      { key: "causes" },
      table("Causes", CAUSE_COLUMNS, all.slice(0, CAUSES_SHOWN), ({ cause }) => `cause ${cause}`),
      h(
        "p.muted.small",
        null,
        all.length > CAUSES_SHOWN && `These are the ${CAUSES_SHOWN} most frequent causes. `,
        "Select a cause to list or change only its dead letters.",
      ),
    )
  );
}

/** @type {(search: Search, status: SearchStatus) => Child} */
function matches(search, { phase, matches, message, query: { groups } }) {
  if (matches === 0)
    return phase === "SEARCHED" && empty(message ? "No match in the searched parts" : "No element matches");
  const { offset } = search;
  const end = Math.min(matches, offset + MATCHES_PER_PAGE);
  const group = groups.length === 1 && groups[0] !== "DELAYED" ? groups[0] : undefined;
  /** @param {{elements: QueueElement[], found: number}} page */
  function list({ elements, found }) {
    // The elements are shown as they are now, so they can have left the state that was searched.
    const common = elements.every((element) => groupOf(element) === group) ? group : undefined;
    const gone = found - elements.length;
    return [
      gone > 0 && notice("info", `${plural(gone, "element")} of this page left the queue after the search.`),
      table("Matches", elementColumns(common, elements), elements, ({ sequence }) => sequence),
    ];
  }
  return [
    fetched(search.matches, () => search.turnTo(offset), list),
    matches > MATCHES_PER_PAGE &&
      end > offset &&
      h(
        "footer",
        { key: "matches" },
        `${count(offset + 1)}–${count(end)} of ${count(matches)}`,
        h("span.push"),
        button("Previous", () => void search.turnTo(offset - MATCHES_PER_PAGE), { disabled: offset === 0 }),
        button("Next", () => void search.turnTo(end), { disabled: end === matches }),
      ),
  ];
}
