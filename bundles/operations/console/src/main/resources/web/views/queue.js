import { monitor } from "../core/api.js";
import { h } from "../core/dom.js";
import { count, duration, micros, NONE, plural } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { link } from "../core/route.js";
import { charts } from "../parts/charts.js";
import { elementLink } from "../parts/element-columns.js";
import { findingCard } from "../parts/findings.js";
import { polled } from "../parts/loaded.js";
import { isTemporary, queueBadges, sizeOf } from "../parts/queue-columns.js";
import { settingsPanel } from "../parts/settings.js";
import { table } from "../parts/table.js";
import { amount, card, empty, faint, heading, notice, sub } from "../parts/widgets.js";
import { elementBrowser } from "./elements.js";
import { keyList } from "./keys.js";
import { queueActions } from "./queue-actions.js";

/** @import {Consumer, Context, Queue, QueueDetail, View} from "../core/types.js" */
/** @import {Column} from "../parts/table.js" */

/** @type {Column<Consumer>[]} */
const CONSUMER_COLUMNS = [
  { title: "Node", cell: (consumer) => consumer.node },
  {
    title: "Bundle or clients",
    kind: "prose",
    cell: ({ queue, bundle, remote }) =>
      remote > 0
        ? h("a", { href: link("connections", "", { destination: queue }) }, bundle)
        : bundle || faint("Plain Java"),
  },
  {
    title: "Held",
    hint: "The elements that it holds, and the one that it has been handling for the longest time",
    kind: "number",
    cell: ({ held, longestSequence, longestMillis }) => [
      amount(held),
      longestSequence >= 0 &&
        longestMillis >= 1_000 &&
        sub(elementLink(longestSequence, `longest ${duration(longestMillis)}`)),
    ],
  },
  {
    title: "Handling p99",
    kind: "number secondary",
    cell: ({ handling }) => (handling.samples > 0 ? micros(handling.p99Micros) : faint(NONE)),
  },
  { title: "Handled/min", kind: "number secondary", cell: ({ handling }) => count(handling.samples) },
  {
    title: "Last active",
    hint: "When it last took an element or asked for one",
    kind: "number secondary",
    cell: ({ idleMillis }) =>
      idleMillis < 0 ? faint(NONE) : idleMillis < 2_000 ? "now" : `${duration(idleMillis)} ago`,
  },
];

/** @type {(context: Context) => View} */
export function queueView(context) {
  const { name } = context;
  /** @type {Resource<QueueDetail>} */
  const detail = new Resource(context.redraw);
  const settings = settingsPanel(context, "queue");
  const plots = charts();
  const browser = elementBrowser(context);
  const keys = keyList(context);

  return {
    poll() {
      settings.poll();
      return detail.load(() => monitor("queue", { queue: name }));
    },
    read(again) {
      browser.read(again);
      keys.read(again);
    },
    dispose() {
      plots.dispose();
      browser.dispose();
    },
    render: () =>
      polled(detail, ({ queue, consumers, history, findings }) => [
        heading([queue.displayName, queueBadges(queue)], summary(queue), queueActions(context, queue)),
        queue.source &&
          notice(
            "info",
            h(
              "p",
              null,
              "This queue holds the ",
              h("a", { href: link("queues", queue.source, { state: "DEAD" }) }, `dead letters of ${queue.source}`),
              ".",
            ),
          ),
        isTemporary(queue) &&
          notice(
            "info",
            `This queue is deleted in ${duration(queue.remainingMillis)} unless its owner renews the lease.`,
          ),
        findingCard(findings),
        !isTemporary(queue) && plots.show(history),
        keys.render(queue.blocked > 0 || settings.value("order") === "fair"),
        browser.render(queue, settings.value("dead.letters")),
        h(
          "div.columns.uneven",
          { key: "details" },
          !isTemporary(queue) &&
            card(
              "Consumers",
              null,
              consumers.length > 0
                ? table("Consumers", CONSUMER_COLUMNS, consumers, (consumer) => `${consumer.node} ${consumer.bundle}`)
                : empty("No consumer", "No bundle or client on a reachable node takes elements from this queue."),
            ),
          settings.render(!isTemporary(queue)),
        ),
      ]),
  };
}

/** @param {Queue} queue */
function summary(queue) {
  const size = sizeOf(queue);
  return [
    queue.capacity > 0 ? `${count(size)} of at most ${plural(queue.capacity, "element")}` : plural(size, "element"),
    queue.oldestMillis > 0 && ` · oldest ${duration(queue.oldestMillis)}`,
    !isTemporary(queue) && ` · ${plural(queue.consumers, "consumer")}`,
    queue.topic && [" · topic ", h("a", { href: link("topics", queue.topic) }, queue.topic)],
    queue.displayName !== queue.name && ` · name ${queue.name}`,
    ` · codec ${queue.codec} · `,
    h("a", { href: link("events", "", { q: queue.name }) }, "events"),
  ];
}
