import { listAll } from "../core/api.js";
import { h } from "../core/dom.js";
import { plural, rate } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { link } from "../core/route.js";
import { polled } from "../parts/loaded.js";
import { isTemporary } from "../parts/queue-columns.js";
import { createButton } from "../parts/settings.js";
import { pagedTable } from "../parts/table.js";
import { amount, badge, empty, filterField, heading, textFilter } from "../parts/widgets.js";

/** @import {Context, Topic, View} from "../core/types.js" */
/** @import {SortableColumn} from "../parts/table.js" */

/** @param {Topic} topic */
export const durableSubscriptions = (topic) => topic.subscriptions.filter((queue) => !isTemporary(queue));

/** @param {Topic} topic */
export const topicBadges = (topic) => [
  topic.fullSubscriptions.length > 0 && badge("bad", "Subscription full"),
  topic.subscriptions.length === 0 && badge("neutral", "No subscription"),
];

/** @type {(title: string, id: string, by: (topic: Topic) => number, format?: (value: number) => string) => SortableColumn<Topic>} */
const figure = (title, id, by, format) => ({
  title,
  kind: id === "published" || id === "durable" ? "number" : "number secondary",
  sort: { id, by },
  cell: (topic) => amount(by(topic), format),
});

/** @type {SortableColumn<Topic>[]} */
const COLUMNS = [
  {
    title: "Topic",
    kind: "prose",
    sort: { id: "name", by: (topic) => topic.name },
    cell: (topic) =>
      h("div.row.dense", null, h("a", { href: link("topics", topic.name) }, topic.displayName), topicBadges(topic)),
  },
  figure("Published", "published", (topic) => topic.published),
  figure("Unrouted", "unrouted", (topic) => topic.unrouted),
  figure("Published/s", "rate", (topic) => topic.publishedPerSecond, rate),
  figure("Durable", "durable", (topic) => durableSubscriptions(topic).length),
  figure("Temporary", "temporary", (topic) => topic.subscriptions.filter(isTemporary).length),
];

/** @type {(context: Context) => View} */
export function topicsView(context) {
  /** @type {Resource<Topic[]>} */
  const topics = new Resource(context.redraw);
  return {
    poll: () => topics.load(() => listAll("topics")),
    render: () => [
      heading("Topics", topics.data && plural(topics.data.length, "topic"), createButton(context, "topic")),
      polled(topics, list),
    ],
  };
}

/** @param {Topic[]} all */
function list(all) {
  const matches = textFilter();
  const rows = all.filter((topic) => matches(topic.name) || matches(topic.displayName));
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by name")),
    rows.length > 0
      ? pagedTable("Topics", COLUMNS, rows, (topic) => topic.name)
      : all.length > 0
        ? empty("No topic matches", "Change the filter to see more.")
        : empty("No topics yet", "Declare one in a file etc/io.ngrid.topic-<name>.cfg."),
  );
}
