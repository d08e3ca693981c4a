import { listAll } from "../core/api.js";
import { h } from "../core/dom.js";
import { plural } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { polled } from "../parts/loaded.js";
import { isTemporary, QUEUE_COLUMNS, TEMPORARY_COLUMNS, unconsumed } from "../parts/queue-columns.js";
import { createButton } from "../parts/settings.js";
import { pagedTable } from "../parts/table.js";
import { choices, empty, filterField, heading, textFilter } from "../parts/widgets.js";

/** @import {Context, Queue, View} from "../core/types.js" */

/** @type {(context: Context) => View} */
export function queuesView(context) {
  /** @type {Resource<Queue[]>} */
  const queues = new Resource(context.redraw);
  /** @type {Resource<Queue[]>} */
  const temporary = new Resource(context.redraw);
  return {
    poll: () =>
      Promise.all([
        queues.load(() => listAll("queues")),
        temporary.load(() => listAll("queues", { temporary: "true" })),
      ]),
    render: ({ totals }) => [
      heading(
        "Queues",
        `${plural(totals.queues, "queue")} with ${plural(totals.ready, "ready element")}`,
        createButton(context, "queue"),
      ),
      polled(queues, (durable) => list([...durable, ...(temporary.data ?? [])])),
    ],
  };
}

/** @param {Queue[]} all */
function list(all) {
  const matches = textFilter();
  const { rows, control } = choices(
    all.filter((queue) => matches(queue.name) || matches(queue.displayName)),
    [
      { label: "All", test: (queue) => !isTemporary(queue) },
      { id: "unconsumed", label: "No consumer", test: unconsumed },
      { id: "blocked", label: "Blocked", test: (queue) => queue.blocked > 0 },
      { id: "dead", label: "Dead letters", test: (queue) => queue.dead > 0 },
      { id: "paused", label: "Paused", test: (queue) => queue.paused && !isTemporary(queue) },
      { id: "temporary", label: "Temporary", test: isTemporary },
    ],
  );
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by name"), control),
    rows.length > 0
      ? pagedTable("Queues", isTemporary(rows[0]) ? TEMPORARY_COLUMNS : QUEUE_COLUMNS, rows, (queue) => queue.name)
      : all.length > 0
        ? empty("No queue matches", "Change the filter to see more.")
        : empty("No queues yet", "Declare one in a file etc/io.ngrid.queue-<name>.cfg."),
  );
}
