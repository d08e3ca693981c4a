import { monitor, post } from "../core/api.js";
import { h } from "../core/dom.js";
import { count, duration, label, NONE, plural, sentence } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { go, link } from "../core/route.js";
import { ask } from "../parts/dialogs.js";
import { polled } from "../parts/loaded.js";
import { pagedTable } from "../parts/table.js";
import { amount, button, card, empty, faint, heading, sub, toned } from "../parts/widgets.js";

/** @import {Connection, Context, Link, View} from "../core/types.js" */

/** @type {import("../parts/table.js").SortableColumn<Link & {index: number}>[]} */
const COLUMNS = [
  { title: "Role", cell: ({ role }) => label(role) },
  {
    title: "Address",
    kind: "prose",
    sort: { id: "address", by: ({ address }) => address },
    cell: ({ address, blocked }) => [address || faint("Any"), blocked && sub(toned("warn", `Blocked: ${blocked}`))],
  },
  { title: "Queue", kind: "prose", cell: ({ queue, displayName }) => target("queues", queue, displayName) },
  { title: "Topic", kind: "prose", cell: ({ topic }) => target("topics", topic, topic) },
  { title: "Selector", kind: "prose", cell: ({ selector }) => selector || faint(NONE) },
  {
    title: "Credit",
    hint: "How many more messages the sending side may send",
    kind: "number",
    cell: ({ credit }) => count(credit),
  },
  {
    title: "Unsettled",
    kind: "number",
    sort: { id: "unsettled", by: ({ unsettled }) => unsettled },
    cell: ({ unsettled }) => amount(unsettled),
  },
];

/** @type {(section: string, name: string, text: string) => import("../core/dom.js").Child} */
const target = (section, name, text) => (name ? h("a", { href: link(section, name) }, text) : faint(NONE));

/** @type {(context: Context) => View} */
export function connectionView(context) {
  /** @type {Resource<{connection: Connection, links: Link[]}>} */
  const detail = new Resource(context.redraw);
  return {
    poll: () => detail.load(() => monitor("connection", { connection: context.name })),
    render: () =>
      polled(detail, ({ connection, links }) => [
        heading(
          connection.id,
          summary(connection),
          context.may("connection/close") &&
            button("Close connection", () => close(context, connection), { kind: "danger" }),
        ),
        card(
          "Producers and consumers",
          null,
          links.length > 0
            ? pagedTable(
                "Links",
                COLUMNS,
                links.map((each, index) => ({ ...each, index })),
                ({ index }) => index,
                "stacked",
              )
            : empty("No producer or consumer", "The client has not created one on this connection."),
        ),
      ]),
  };
}

/** @param {Connection} connection */
const summary = ({ clientId, user, remoteAddress, product, ageMillis, openTransactions }) =>
  [
    clientId && `client ID ${clientId}`,
    `user ${user} from ${remoteAddress}`,
    product,
    `open for ${duration(ageMillis)}`,
    plural(openTransactions, "open transaction"),
  ]
    .filter(Boolean)
    .join(" · ");

/** @type {(context: Context, connection: Connection) => void} */
function close(context, { id, user, remoteAddress }) {
  ask(context, {
    title: `Close connection ${id}?`,
    text: `It belongs to user ${user} at ${remoteAddress}. Its transactions are rolled back, and its unsettled messages are redelivered. The client may connect again.`,
    confirm: "Close connection",
    danger: true,
    async run() {
      const { result } = await post("connection/close", { connection: id });
      go(link("connections"));
      return sentence(result);
    },
  });
}
