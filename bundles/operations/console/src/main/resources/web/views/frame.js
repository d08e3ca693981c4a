import { h } from "../core/dom.js";
import { count, sentence, time } from "../core/format.js";
import { link } from "../core/route.js";
import { isDark, toggleTheme } from "../core/theme.js";
import { toneOf } from "../parts/findings.js";
import { icon } from "../parts/icons.js";
import { badge, button } from "../parts/widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Resource} from "../core/resource.js" */
/** @import {Overview, Session} from "../core/types.js" */

/** @type {Record<string, string>} */
export const SECTIONS = {
  "": "Overview",
  nodes: "Nodes",
  queues: "Queues",
  topics: "Topics",
  maps: "Maps",
  locks: "Locks",
  schedules: "Schedules",
  connections: "Connections",
  events: "Events",
};

/**
 * The navigation, and the state of the connection and of the quorum, around a view.
 * @param {{session: Session, section: string, overview: Resource<Overview>, logOut: () => void}} state
 * @param {string} key identifies the view
 * @param {Child} content
 */
export function frame({ session, section, overview, logOut }, key, content) {
  const findings = overview.data?.findings ?? [];
  const cluster = overview.data?.cluster;
  const tabs = Object.entries(SECTIONS).map(([id, title]) =>
    h(
      "a.tab",
      { href: link(id), "aria-current": id === section && "page" },
      title,
      id === "" &&
        findings.length > 0 && [
          badge(toneOf(findings[0]), count(overview.data?.findingCount ?? 0)),
          h("span.unseen", null, "findings"),
        ],
    ),
  );
  return [
    h(
      "header.top",
      { key: "top" },
      button("Skip to content", () => document.querySelector("main")?.focus(), { kind: "skip" }),
      h(
        "div.bar",
        null,
        h("a.brand", { href: link("") }, h("img", { src: "icon.svg", alt: "", width: 26, height: 26 }), "NGrid"),
        h("nav", { "aria-label": "Sections" }, tabs),
        h(
          "div.session",
          null,
          cluster &&
            h(
              "span.dot",
              { class: overview.error ? "bad" : "good" },
              overview.error ? "Disconnected" : [h("span.wide-only", null, "Connected to "), cluster.node],
            ),
          h("span.wide-only", null, session.user, session.user !== session.role && ` (${session.role})`),
          button("", toggleTheme, {
            kind: "quiet",
            icon: isDark() ? "sun" : "moon",
            label: isDark() ? "Use light colours" : "Use dark colours",
          }),
          button("Log out", logOut, { kind: "quiet" }),
        ),
      ),
      h("div", { role: "alert" }, banner(overview)),
    ),
    h("main", { key, tabindex: -1, class: overview.error && "stale" }, content),
  ];
}

/** @param {Resource<Overview>} overview */
function banner({ data, error, timeMillis }) {
  /** @type {(title: string, text: string) => Child} */
  const show = (title, text) =>
    h("div.banner.bad", null, icon("bad"), h("p", null, h("strong", null, title), " ", text));
  if (error) {
    return show(
      error.code === "no-answer" ? `No connection to ${data?.cluster.node ?? "the node"}.` : sentence(error.message),
      `${data ? `This is the state at ${time(timeMillis)}. ` : ""}The console keeps trying; meanwhile, use the console of another node.`,
    );
  }
  if (!data || data.cluster.writesAllowed) return false;
  const { node, voters, votersHeard, leader } = data.cluster;
  return show(
    votersHeard * 2 <= voters ? "No quorum." : leader ? "Writes are refused." : "No leader.",
    `${node} reaches ${votersHeard} of ${voters} voters. The figures are the last that it knows, and changes will fail.`,
  );
}
