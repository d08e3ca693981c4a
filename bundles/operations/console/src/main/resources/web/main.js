// Holds the session, selects the view for the address, and refreshes it.
import { asApiError, endSession, monitor, sessions } from "./core/api.js";
import { render, visible } from "./core/dom.js";
import { count, sentence } from "./core/format.js";
import { dropRepeatedEnter, dropStrayClick } from "./core/repeats.js";
import { Resource } from "./core/resource.js";
import { link, page } from "./core/route.js";
import { theme } from "./core/theme.js";
import { closeDialogs, showFailure } from "./parts/dialogs.js";
import { polled } from "./parts/loaded.js";
import { connectionView } from "./views/connection.js";
import { connectionsView } from "./views/connections.js";
import { eventsView } from "./views/events.js";
import { frame, SECTIONS } from "./views/frame.js";
import { locksView } from "./views/locks.js";
import { loginView } from "./views/login.js";
import { mapView } from "./views/map.js";
import { mapsView } from "./views/maps.js";
import { nodesView } from "./views/nodes.js";
import { overviewView } from "./views/overview.js";
import { queueView } from "./views/queue.js";
import { queuesView } from "./views/queues.js";
import { schedulesView } from "./views/schedules.js";
import { topicView } from "./views/topic.js";
import { topicsView } from "./views/topics.js";

/** @import {Context, Overview, Session, View} from "./core/types.js" */

const REFRESH_MILLIS = 2_000;

/** @type {Record<string, (context: Context) => View>} */
const LISTS = {
  "": overviewView,
  nodes: nodesView,
  queues: queuesView,
  topics: topicsView,
  maps: mapsView,
  locks: locksView,
  schedules: schedulesView,
  connections: connectionsView,
  events: eventsView,
};
/** @type {Record<string, (context: Context) => View>} */
const DETAILS = { queues: queueView, topics: topicView, maps: mapView, connections: connectionView };

const root = /** @type {HTMLElement} */ (document.getElementById("app"));

/** @type {Session | undefined} */
let session;
/** @type {ReturnType<typeof loginView> | undefined} */
let login;
/** @type {{key: string, section: string, name: string, view: View} | undefined} */
let current;
/** @type {Resource<Overview>} */
let overview = new Resource(redraw);
let refreshes = 0;
let timer = 0;

function redraw() {
  if (!session || !current) {
    render(root, login?.());
    return;
  }
  const { key, section, name, view } = current;
  const stale = overview.error !== undefined;
  const findings = overview.data?.findingCount;
  const marker = stale ? "(disconnected) " : findings ? `(${count(findings)}) ` : "";
  document.title = visible(`${marker}${name || SECTIONS[section]} · NGrid`);
  render(
    root,
    frame(
      { session, section, overview, logOut },
      key,
      polled(overview, (data) => view.render(data, stale)),
    ),
  );
}

const isAvailable = () => !overview.error && overview.data?.cluster.writesAllowed;

async function refresh() {
  clearTimeout(timer);
  const number = ++refreshes;
  if (!session || document.hidden) return;
  const wasAvailable = isAvailable() !== false;
  try {
    await Promise.all([overview.load(() => monitor("overview")), current?.view.poll?.()]);
    if (!wasAvailable && isAvailable()) current?.view.read?.(true);
  } finally {
    if (number === refreshes) timer = setTimeout(refresh, REFRESH_MILLIS);
  }
}

function changed() {
  current?.view.read?.(true);
  redraw();
  void refresh();
}

function navigate() {
  if (!session) return;
  const { section, name } = page();
  const views = name ? DETAILS : LISTS;
  if (!Object.hasOwn(views, section)) {
    location.replace(link(""));
    return;
  }
  const key = link(section, name);
  const entering = key !== current?.key;
  if (entering) {
    leave();
    const { routes } = session;
    const view = views[section]({ name, redraw, changed, may: (path) => routes.includes(`POST ${path}`) });
    current = { key, section, name, view };
    void refresh();
    redraw();
    scrollTo(0, 0);
    root.querySelector("main")?.focus({ preventScroll: true });
  }
  current?.view.read?.(false);
  redraw();
}

function leave() {
  current?.view.dispose?.();
  current = undefined;
  closeDialogs();
}

/** @param {Session} started */
function enter(started) {
  session = started;
  navigate();
}

/** @param {string} remark */
function showLogin(remark) {
  leave();
  session = undefined;
  overview = new Resource(redraw);
  login = loginView(remark, redraw, enter);
  document.title = "Log in · NGrid";
  redraw();
  root.querySelector("input")?.focus();
}

function logOut() {
  endSession().then(
    () => showLogin(""),
    (error) => session && showFailure("Log out", asApiError(error)),
  );
}

/** @param {KeyboardEvent} event */
function focusFilter(event) {
  const typing = event.target instanceof Element && event.target.closest("input, textarea, select, dialog");
  const filter = root.querySelector("input[type=search]");
  if (event.key === "/" && !typing && !event.ctrlKey && !event.metaKey && filter instanceof HTMLElement) {
    event.preventDefault();
    filter.focus();
  }
}

addEventListener("hashchange", navigate);
addEventListener("keydown", focusFilter);
addEventListener("keydown", dropRepeatedEnter, { capture: true });
addEventListener("mousedown", dropStrayClick, { capture: true });
addEventListener("click", dropStrayClick, { capture: true });
document.addEventListener("visibilitychange", refresh);
theme.addEventListener("change", redraw);
sessions.addEventListener("expired", () => session && showLogin("Your session has ended. Log in to continue."));
monitor("session").then(enter, (error) =>
  showLogin(asApiError(error).code === "unauthenticated" ? "" : sentence(error.message)),
);
