import { listAll } from "../core/api.js";
import { h } from "../core/dom.js";
import { duration, NONE } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { polled } from "../parts/loaded.js";
import { pagedTable } from "../parts/table.js";
import { empty, faint, filterField, heading, textFilter } from "../parts/widgets.js";

/** @import {Context, LockSummary, View} from "../core/types.js" */

/** @type {import("../parts/table.js").SortableColumn<LockSummary>[]} */
const COLUMNS = [
  { title: "Lock", kind: "prose", sort: { id: "name", by: (lock) => lock.name }, cell: (lock) => lock.name },
  { title: "Node", sort: { id: "node", by: (lock) => lock.node }, cell: (lock) => lock.node },
  { title: "Owner", kind: "prose secondary", cell: (lock) => lock.owner || faint(NONE) },
  { title: "Token", kind: "number", cell: (lock) => lock.token },
  { title: "Lease", kind: "number secondary", cell: (lock) => duration(lock.leaseMillis) },
  { title: "Lease ends in", kind: "number secondary", cell: (lock) => duration(lock.remainingMillis) },
];

/** @type {(context: Context) => View} */
export function locksView(context) {
  /** @type {Resource<LockSummary[]>} */
  const locks = new Resource(context.redraw);
  return {
    poll: () => locks.load(() => listAll("locks")),
    render: () => [
      heading("Locks", "Held locks and running singletons. A holder renews its lease while it lives."),
      polled(locks, list),
    ],
  };
}

/** @param {LockSummary[]} all */
function list(all) {
  const matches = textFilter();
  const rows = all.filter((lock) => matches([lock.name, lock.node, lock.owner].join(" ")));
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by name, node or owner")),
    rows.length > 0
      ? pagedTable("Locks", COLUMNS, rows, (lock) => lock.name)
      : all.length > 0
        ? empty("No lock matches", "Change the filter to see more.")
        : empty("No locks are held", "A lock or singleton appears here while a node holds it."),
  );
}
