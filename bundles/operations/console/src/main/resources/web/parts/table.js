import { h } from "../core/dom.js";
import { count } from "../core/format.js";
import { go, linkHere, numberParameter, parameter } from "../core/route.js";
import { button } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Query} from "../core/route.js" */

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
 * @typedef {Column<T> & {sort?: {id: string, by?: (row: T) => string | number}}} SortableColumn
 */

/**
 * @template T
 * @typedef {{total: number, offset: number, rows: T[]}} Page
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
  const { active, descending } = ordering(columns);
  const by = active?.by;
  const sorted = by ? [...rows].sort((a, b) => compare(by(a), by(b)) * (descending ? -1 : 1)) : rows;
  const first = (Math.min(lastPage(rows.length), requestedPage()) - 1) * PAGE_SIZE;
  const page = { total: rows.length, offset: first, rows: sorted.slice(first, first + PAGE_SIZE) };
  return pageTable(label, columns, page, key, kind);
}

/**
 * Loads the page that the parameters `sort` and `page` select, of a list that is too long to load as a whole.
 * @template T
 * @param {SortableColumn<T>[]} columns the IDs of their orders are those of the API
 * @param {(query: Query) => Promise<Page<T>>} load
 */
export async function loadPage(columns, load) {
  const { active, descending } = ordering(columns);
  const query = { sort: active?.id ?? "name", order: descending ? "desc" : "asc", limit: PAGE_SIZE };
  const page = await load({ ...query, offset: (requestedPage() - 1) * PAGE_SIZE });
  const last = (lastPage(page.total) - 1) * PAGE_SIZE;
  return page.offset > last ? load({ ...query, offset: last }) : page;
}

/**
 * One page of a table, with the links that sort it and turn its pages.
 * @template T
 * @param {string} label
 * @param {SortableColumn<T>[]} columns
 * @param {Page<T>} page
 * @param {(row: T) => string | number} key
 * @param {string} [kind] as for `table`
 */
export function pageTable(label, columns, { total, offset, rows }, key, kind) {
  const { active, descending } = ordering(columns);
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
  const page = offset / PAGE_SIZE + 1;
  return [
    table(label, linked, rows, key, kind),
    total > PAGE_SIZE &&
      h(
        "footer",
        null,
        `${count(offset + 1)}–${count(offset + rows.length)} of ${count(total)}`,
        h("span.push"),
        button("Previous", () => turnTo(page - 1), { disabled: page === 1 }),
        button("Next", () => turnTo(page + 1), { disabled: page === lastPage(total) }),
      ),
  ];
}

/**
 * @template T
 * @param {SortableColumn<T>[]} columns
 */
function ordering(columns) {
  const order = parameter("sort") ?? columns[0].sort?.id ?? "";
  return {
    active: columns.find((column) => column.sort?.id === order.replace(/^-/, ""))?.sort,
    descending: order.startsWith("-"),
  };
}

const requestedPage = () => Math.max(1, numberParameter("page") ?? 1);

/** @param {number} total */
const lastPage = (total) => Math.max(1, Math.ceil(total / PAGE_SIZE));

/** @param {number} page */
function turnTo(page) {
  go(linkHere({ page }));
  scrollTo(0, 0);
}

/** @type {(a: string | number, b: string | number) => number} */
const compare = (a, b) => (typeof a === "string" ? NAMES.compare(a, String(b)) : a - Number(b));
