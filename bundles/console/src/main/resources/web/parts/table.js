import { h } from "../core/dom.js";
import { count } from "../core/format.js";
import { go, linkHere, numberParameter, parameter } from "../core/route.js";
import { button } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */

/**
 * @template T
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: T) => Child} cell
 * @property {string} [kind] CSS classes; `optional` hides the column on tablets, and `secondary` on phones
 * @property {string} [hint] explains the title
 * @property {Child} [head] replaces the title
 */

/**
 * @template T
 * @typedef {Column<T> & {sort?: {id: string, by: (row: T) => string | number}}} SortableColumn
 */

const PAGE_SIZE = 50;
const NAMES = new Intl.Collator("en", { numeric: true });

/**
 * @template T
 * @param {string} label
 * @param {(Column<T> & {order?: string})[]} columns
 * @param {T[]} rows
 * @param {(row: T) => string | number} key
 * @param {string} [kind] `stacked` shows all columns on phones, as a list
 */
export function table(label, columns, rows, key, kind) {
  const heads = columns.map(({ title, kind, hint, head, order }) =>
    h(
      "th",
      { scope: "col", class: kind, title: hint, "aria-sort": order },
      head ?? h("span", { class: kind?.includes("actions") && "unseen" }, title),
    ),
  );
  const body = rows.map((row) =>
    h(
      "tr",
      { key: key(row) },
      columns.map(({ title, kind, cell }) => h("td", { class: kind, "data-label": title }, cell(row))),
    ),
  );
  return h(
    "div.scroll",
    null,
    h("table", { class: kind, "aria-label": label }, h("thead", null, h("tr", null, heads)), h("tbody", null, body)),
  );
}

/**
 * A table that is sorted and paged by the parameters `sort` and `page`. Only one page is in the document.
 * @template T
 * @param {string} label
 * @param {SortableColumn<T>[]} columns
 * @param {T[]} rows
 * @param {(row: T) => string | number} key
 * @param {string} [kind] as for `table`
 */
export function pagedTable(label, columns, rows, key, kind) {
  const order = parameter("sort") ?? columns[0].sort?.id ?? "";
  const descending = order.startsWith("-");
  const active = columns.find((column) => column.sort?.id === order.replace(/^-/, ""))?.sort;
  const sorted = active ? [...rows].sort((a, b) => compare(active.by(a), active.by(b)) * (descending ? -1 : 1)) : rows;

  const linked = columns.map((column) => {
    const { sort } = column;
    if (!sort) return column;
    const next = sort === active ? !descending : column.kind?.includes("number");
    return {
      ...column,
      head: h("a", { href: linkHere({ sort: (next ? "-" : "") + sort.id, page: undefined }) }, column.title),
      order: sort === active ? (descending ? "descending" : "ascending") : undefined,
    };
  });

  const pages = Math.ceil(rows.length / PAGE_SIZE);
  const page = Math.max(1, Math.min(pages, numberParameter("page") ?? 1));
  const first = (page - 1) * PAGE_SIZE;
  const shown = sorted.slice(first, first + PAGE_SIZE);
  return [
    table(label, linked, shown, key, kind),
    pages > 1 &&
      h(
        "footer",
        null,
        `${count(first + 1)}–${count(first + shown.length)} of ${count(rows.length)}`,
        h("span.push"),
        button("Previous", () => turnTo(page - 1), { disabled: page === 1 }),
        button("Next", () => turnTo(page + 1), { disabled: page === pages }),
      ),
  ];
}

/** @param {number} page */
function turnTo(page) {
  go(linkHere({ page }));
  scrollTo(0, 0);
}

/** @type {(a: string | number, b: string | number) => number} */
const compare = (a, b) => (typeof a === "string" ? NAMES.compare(a, String(b)) : a - Number(b));
