import { monitor, post } from "../core/api.js";
import { h } from "../core/dom.js";
import { plural, rate, sentence } from "../core/format.js";
import { displayName } from "../core/names.js";
import { Resource } from "../core/resource.js";
import { link } from "../core/route.js";
import { ask } from "../parts/dialogs.js";
import { findingCard } from "../parts/findings.js";
import { polled } from "../parts/loaded.js";
import { DUPLICATE, OFFER_FIELDS, offerParameters } from "../parts/offer.js";
import { sizeOf, SUBSCRIPTION_COLUMNS } from "../parts/queue-columns.js";
import { deleteButton, settingsPanel, TEXT_CODECS } from "../parts/settings.js";
import { pagedTable } from "../parts/table.js";
import { button, card, empty, heading } from "../parts/widgets.js";
import { durableSubscriptions, topicBadges } from "./topics.js";

/** @import {Context, Finding, Topic, View} from "../core/types.js" */

/** @type {(context: Context) => View} */
export function topicView(context) {
  const { name } = context;
  /** @type {Resource<{topic: Topic, findings: Finding[]}>} */
  const detail = new Resource(context.redraw);
  const settings = settingsPanel(context, "topic");

  return {
    poll() {
      settings.poll();
      return detail.load(() => monitor("topic", { topic: name }));
    },
    render: () =>
      polled(detail, ({ topic, findings }) => [
        heading([topic.displayName, topicBadges(topic)], summary(topic), actions(context, topic)),
        findingCard(findings),
        card(
          "Subscriptions",
          null,
          topic.subscriptions.length > 0
            ? pagedTable("Subscriptions", SUBSCRIPTION_COLUMNS, topic.subscriptions, (queue) => queue.name)
            : empty(
                "No subscription",
                "A topic keeps nothing for later subscriptions, so its publications are discarded.",
              ),
        ),
        settings.render(),
      ]),
  };
}

/** @param {Topic} topic */
const summary = (topic) => [
  `${plural(topic.published, "publication")} · `,
  topic.unrouted > 0 && `${plural(topic.unrouted, "publication")} reached no subscription · `,
  `${rate(topic.publishedPerSecond)}/s · codec ${topic.codec} · `,
  h("a", { href: link("events", "", { q: topic.name }) }, "events"),
];

/** @type {(context: Context, topic: Topic) => import("../core/dom.js").Child} */
function actions(context, topic) {
  const durable = durableSubscriptions(topic);
  const elements = durable.reduce((sum, queue) => sum + sizeOf(queue) + queue.dead, 0);
  const contents =
    durable.length > 0
      ? `${plural(durable.length, "durable subscription")} and their ${plural(elements, "element")}`
      : "";
  return [
    context.may("topic/publish") &&
      TEXT_CODECS.includes(topic.codec) &&
      button("Publish", () => publish(context), { icon: "plus" }),
    context.may("topic/subscribe") && button("Subscribe", () => subscribe(context)),
    deleteButton(context, "topic", contents),
  ];
}

/** @param {Context} context */
function publish(context) {
  ask(context, {
    title: `Publish to ${displayName(context.name)}`,
    text: "Every subscription whose filter matches the headers gets the element.",
    fields: OFFER_FIELDS,
    confirm: "Publish",
    async run(values) {
      const { result } = await post("topic/publish", { ...offerParameters(values), topic: context.name });
      return result === "duplicate" ? DUPLICATE : `Published to ${displayName(context.name)}.`;
    },
  });
}

/** @param {Context} context */
function subscribe(context) {
  ask(context, {
    title: `New subscription of ${displayName(context.name)}`,
    text: `This creates the queue ${displayName(context.name)}.NAME, which keeps every later publication that matches until it is consumed.`,
    fields: [
      { name: "name", label: "Name", required: true },
      {
        name: "filter",
        label: "Filter",
        hint: "Conditions on headers, such as region=eu|us, type=order; empty for all.",
      },
    ],
    confirm: "Subscribe",
    async run({ name, filter }) {
      const { result } = await post("topic/subscribe", { topic: context.name, name, filter: filter || undefined });
      return sentence(`subscription ${displayName(context.name)}.${name}: ${result}`);
    },
  });
}
