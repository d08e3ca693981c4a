import { monitor } from "../core/api.js";
import { h } from "../core/dom.js";
import { count, date, duration, NONE } from "../core/format.js";
import { Resource } from "../core/resource.js";
import { link, linkHere, parameter } from "../core/route.js";
import { polled } from "../parts/loaded.js";
import { loadPage, pageTable } from "../parts/table.js";
import { amount, empty, faint, figures, filterField, heading, notice, sub, toned } from "../parts/widgets.js";

/** @import {Connection, Context, Gateway, View} from "../core/types.js" */
/** @import {Page, SortableColumn} from "../parts/table.js" */
/** @import {Tone} from "../parts/widgets.js" */

/**
 * @param {string} title
 * @param {"producers" | "blockedProducers" | "consumers" | "unsettled" | "openTransactions"} id
 * @param {string} kind
 * @param {Tone} [tone]
 * @returns {SortableColumn<Connection>}
 */
const figure = (title, id, kind, tone) => ({
  title,
  kind: `number ${kind}`,
  sort: { id },
  cell: (connection) => amount(connection[id], count, tone),
});

/** @typedef {Page<Connection> & {missing?: {node: string, reason: string}[]}} ConnectionPage */

/** @type {SortableColumn<Connection>[]} */
const COLUMNS = [
  { title: "Connection", sort: { id: "name" }, cell: ({ id }) => h("a", { href: link("connections", id) }, id) },
  {
    title: "Client ID",
    kind: "prose",
    sort: { id: "clientId" },
    cell: ({ clientId, product }) => [clientId || faint(NONE), sub(product)],
  },
  {
    title: "User",
    kind: "prose secondary",
    sort: { id: "user" },
    cell: ({ user, remoteAddress }) => [user, sub(remoteAddress)],
  },
  { title: "Age", kind: "number optional", cell: ({ ageMillis }) => duration(ageMillis) },
  figure("Producers", "producers", "secondary"),
  figure("Blocked", "blockedProducers", "", "warn"),
  figure("Consumers", "consumers", "secondary"),
  figure("Unsettled", "unsettled", "optional"),
  figure("Transactions", "openTransactions", "optional"),
];

/** @type {(context: Context) => View} */
export function connectionsView(context) {
  /** @type {Resource<{gateways: Gateway[]}>} */
  const gateways = new Resource(context.redraw);
  /** @type {Resource<ConnectionPage>} */
  const connections = new Resource(context.redraw);
  const load = () => connections.load(() => loadPage(COLUMNS, request));
  return {
    poll: () => Promise.all([gateways.load(() => monitor("gateways")), load()]),
    read: () => void load(),
    render: ({ cluster }) => [
      heading("Connections", `The remote clients of all nodes. The totals are those of ${cluster.node}.`),
      polled(gateways, (data) => [
        data.gateways.map(summary),
        polled(connections, (page) => [
          (page.missing ?? []).map(({ node, reason }) =>
            notice("warn", `Connections of ${node} are missing: ${reason}.`),
          ),
          list(page, data.gateways.length > 0),
        ]),
      ]),
    ],
  };
}

/** @type {(query: import("../core/route.js").Query) => Promise<ConnectionPage>} */
async function request(query) {
  const selection = { filter: parameter("q") ?? "", destination: parameter("destination") ?? "" };
  const { total, offset, connections, missing } = await monitor("connections", { ...query, ...selection });
  return { total, offset, rows: connections, missing };
}

/** @param {Gateway} gateway */
function summary(gateway) {
  /** @type {(value: number, text: string) => import("../core/dom.js").Child} */
  const warning = (value, text) => toned(value > 0 ? "warn" : undefined, `${count(value)} ${text}`);
  const expiry = gateway.health.certificateExpiryMillis;
  const tls = gateway.tls ? ` with TLS${expiry > 0 ? ` until ${date(expiry)}` : ""}` : "";
  return [
    gateway.problem && notice("bad", gateway.problem),
    figures(
      [
        [
          `${gateway.protocol.toUpperCase()} connections`,
          count(gateway.connections),
          gateway.endpoint && `${gateway.endpoint}${tls}`,
        ],
        [
          "Refused",
          count(gateway.connectionsRefused + gateway.loginsFailed),
          `${count(gateway.loginsFailed)} at login`,
        ],
        ["Producers", count(gateway.producers), warning(gateway.blockedProducers, "blocked")],
        ["Messages in", count(gateway.messagesIn), `${count(gateway.messagesRejected)} rejected`],
        ["Consumers", count(gateway.consumers), `${count(gateway.messagesOut)} messages out`],
        ["Commits", count(gateway.commits), `${count(gateway.rollbacks)} rolled back`],
      ],
      gateway.protocol,
    ),
  ];
}

/** @type {(page: Page<Connection>, hasGateway: boolean) => import("../core/dom.js").Child} */
function list(page, hasGateway) {
  const destination = parameter("destination");
  return h(
    "section.card",
    { key: "connections" },
    h(
      "div.toolbar",
      null,
      filterField("Filter by client, user or address"),
      destination &&
        h(
          "span",
          null,
          `Only those that use ${destination}. `,
          h("a", { href: linkHere({ destination: undefined, page: undefined }) }, "Show all"),
        ),
    ),
    page.total > 0
      ? pageTable("Connections", COLUMNS, page, (connection) => connection.id)
      : destination || parameter("q")
        ? empty("No connection matches", "Change the filter to see more.")
        : hasGateway
          ? empty("No connections", "A client appears here once it has logged in.")
          : empty("No gateway", "The feature ngrid-amqp lets remote clients connect to this node."),
  );
}
