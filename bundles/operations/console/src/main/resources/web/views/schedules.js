import { listAll, post } from "../core/api.js";
import { h } from "../core/dom.js";
import { NONE, zonedTime } from "../core/format.js";
import { displayName } from "../core/names.js";
import { Resource } from "../core/resource.js";
import { link } from "../core/route.js";
import { ask, perform } from "../parts/dialogs.js";
import { polled } from "../parts/loaded.js";
import { pagedTable } from "../parts/table.js";
import { button, empty, faint, filterField, heading, textFilter, toned } from "../parts/widgets.js";

/** @import {Context, Schedule, View} from "../core/types.js" */

/** @type {import("../parts/table.js").SortableColumn<Schedule>[]} */
const COLUMNS = [
  {
    title: "Schedule",
    kind: "prose",
    sort: { id: "name", by: ({ name }) => name },
    cell: ({ name, paused, overdue, blocked }) => {
      const state = (paused && "paused") || (overdue && "overdue") || (blocked && "blocked");
      return state ? [name, " ", toned("warn", state)] : name;
    },
  },
  {
    title: "Cron",
    kind: "secondary",
    cell: ({ cron, dialect, zone }) => [
      h("div.mono", null, cron),
      faint(dialect === "unix" ? zone : `${zone}, ${dialect}`),
    ],
  },
  { title: "Target", kind: "prose secondary", cell: targetLink },
  {
    title: "Last run",
    kind: "prose",
    sort: { id: "last", by: ({ lastRunMillis }) => lastRunMillis },
    cell: ({ lastRunMillis, zone }) => (lastRunMillis ? zonedTime(lastRunMillis, zone) : faint(NONE)),
  },
  {
    title: "Next run",
    kind: "prose",
    sort: { id: "next", by: ({ nextMillis }) => nextMillis || Number.MAX_SAFE_INTEGER },
    cell: ({ nextMillis, zone }) => (nextMillis ? zonedTime(nextMillis, zone) : faint(NONE)),
  },
];

/** @type {(context: Context) => View} */
export function schedulesView(context) {
  /** @type {Resource<Schedule[]>} */
  const schedules = new Resource(context.redraw);
  return {
    poll: () => schedules.load(() => listAll("schedules")),
    render: () => [
      heading("Schedules", "Each run offers one element to a queue or topic. Times are in the schedule's zone."),
      polled(schedules, (all) => list(context, all)),
    ],
  };
}

/** @param {Schedule} schedule */
function targetLink({ target }) {
  const name = target.replace(/^topic:/, "");
  return h("a", { href: link(name === target ? "queues" : "topics", name) }, displayName(name));
}

/**
 * @param {Context} context
 * @param {Schedule[]} all
 */
function list(context, all) {
  const actions = { title: "Actions", kind: "actions", cell: (/** @type {Schedule} */ each) => buttons(context, each) };
  const matches = textFilter();
  const rows = all.filter(({ name, target }) => matches(`${name} ${displayName(target)}`));
  const columns = all.some((each) => allowed(context, each).length > 0) ? [...COLUMNS, actions] : COLUMNS;
  return h(
    "section.card",
    null,
    h("div.toolbar", null, filterField("Filter by name or target")),
    rows.length > 0
      ? pagedTable("Schedules", columns, rows, ({ name }) => name, "stacked")
      : all.length > 0
        ? empty("No schedule matches", "Change the filter to see more.")
        : empty("No schedules yet", "Declare one in a file etc/io.ngrid.schedule-<name>.cfg."),
  );
}

/**
 * @param {Context} context
 * @param {Schedule} schedule
 */
const allowed = (context, { paused }) =>
  [
    paused
      ? { route: "schedule/resume", text: "Resume", act: resume }
      : { route: "schedule/pause", text: "Pause", act: pause },
    { route: "schedule/run", text: "Run now", act: run },
    { route: "schedule/delete", text: "Delete", act: remove },
  ].filter(({ route }) => context.may(route));

/**
 * @param {Context} context
 * @param {Schedule} schedule
 */
const buttons = (context, schedule) =>
  allowed(context, schedule).map(({ text, act }) => [
    " ",
    button(text, () => act(context, schedule.name), { label: `${text} ${schedule.name}` }),
  ]);

/** @type {(context: Context, schedule: string) => void} */
function pause(context, schedule) {
  ask(context, {
    title: `Pause ${schedule}?`,
    text: "Its occurrences are omitted until it is resumed, even after a restart. They are not offered later.",
    confirm: "Pause",
    run: () => post("schedule/pause", { schedule }).then(() => `Paused ${schedule}.`),
  });
}

/** @type {(context: Context, schedule: string) => Promise<void>} */
function resume(context, schedule) {
  return perform(context, `Resume ${schedule}`, () =>
    post("schedule/resume", { schedule }).then(() => `Resumed ${schedule}.`),
  );
}

/** @type {(context: Context, schedule: string) => void} */
function run(context, schedule) {
  ask(context, {
    title: `Run ${schedule} now?`,
    text: "This offers an additional element, and does not change the next run.",
    confirm: "Run now",
    run: () => post("schedule/run", { schedule }).then(() => `Offered the element of ${schedule}.`),
  });
}

/** @type {(context: Context, schedule: string) => void} */
function remove(context, schedule) {
  ask(context, {
    title: `Delete ${schedule}?`,
    text: "Remove its file or registration first. A node that still runs the schedule declares it again.",
    confirm: "Delete",
    danger: true,
    run: () => post("schedule/delete", { schedule }).then(() => `Deleted ${schedule}.`),
  });
}
