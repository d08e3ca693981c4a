import { listAll } from "../core/api.js";
import { h } from "../core/dom.js";
import { bytes, duration, NONE, plural } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { link } from "../core/route.js";
import { polled } from "../parts/loaded.js";
import { createButton } from "../parts/settings.js";
import { pagedTable } from "../parts/table.js";
import { amount, empty, faint, filterField, heading, textFilter } from "../parts/widgets.js";

/** @import {Context, MapSummary, View} from "../core/types.js" */

/** @type {import("../parts/table.js").SortableColumn<MapSummary>[]} */
const COLUMNS = [
  {
    title: "Map",
    kind: "prose",
    sort: { id: "name", by: (map) => map.name },
    cell: ({ name }) => h("a", { href: link("maps", name) }, name),
  },
  { title: "Key codec", kind: "secondary", cell: (map) => map.keyCodec },
  { title: "Value codec", kind: "secondary", cell: (map) => map.valueCodec },
  {
    title: "Time to live",
    kind: "number secondary",
    cell: (map) => (map.ttlMillis > 0 ? duration(map.ttlMillis) : faint(NONE)),
  },
  { title: "Entries", kind: "number", sort: { id: "size", by: (map) => map.size }, cell: (map) => amount(map.size) },
  {
    title: "Size",
    kind: "number secondary",
    sort: { id: "bytes", by: (map) => map.bytes },
    cell: (map) => amount(map.bytes, bytes),
  },
  {
    title: "Memory",
    kind: "number",
    sort: { id: "memory", by: (map) => map.memoryBytes },
    cell: (map) => amount(map.memoryBytes, bytes),
  },
];

/** @type {(context: Context) => View} */
export function mapsView(context) {
  /** @type {Resource<MapSummary[]>} */
  const maps = new Resource(context.redraw);
  return {
    poll: () => maps.load(() => listAll("maps")),
    render: ({ totals }) => [
      heading("Maps", plural(totals.maps, "map"), createButton(context, "map")),
      polled(maps, list),
    ],
  };
}

/** @param {MapSummary[]} all */
function list(all) {
  const matches = textFilter();
  const rows = all.filter((map) => matches(map.name));
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by name")),
    rows.length > 0
      ? pagedTable("Maps", COLUMNS, rows, (map) => map.name)
      : all.length > 0
        ? empty("No map matches", "Change the filter to see more.")
        : empty("No maps yet", "Declare one in a file etc/io.ngrid.map-<name>.cfg."),
  );
}
