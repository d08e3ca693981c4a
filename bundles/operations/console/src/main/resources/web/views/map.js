import { get, monitor, post } from "../core/api.js";
import { exact, h } from "../core/dom.js";
import { bytes, count, duration, NONE } from "../core/format.js";
import { isInternalMap } from "../core/names.js";
import { Resource } from "../core/resource.js";
import { go, link, linkHere, parameter } from "../core/route.js";
import { contentViewer } from "../parts/content.js";
import { ask, confirmation } from "../parts/dialogs.js";
import { drawer } from "../parts/drawer.js";
import { fetched, polled } from "../parts/loaded.js";
import { forwardPaging } from "../parts/paging.js";
import { deleteButton, settingsPanel, TEXT_CODECS } from "../parts/settings.js";
import { table } from "../parts/table.js";
import { button, card, empty, facts, faint, heading, sub } from "../parts/widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Context, Entry, MapSummary, View} from "../core/types.js" */
/** @typedef {{entries: Entry[], next: string}} Page */

const PAGE_SIZE = 50;

/** @param {number} size */
const entries = (size) => `${count(size)} ${size === 1 ? "entry" : "entries"}`;

/** @type {(context: Context) => View} */
export function mapView(page) {
  const map = page.name;
  const context = isInternalMap(map) ? { ...page, may: () => false } : page;
  /** @type {Resource<{map: MapSummary}>} */
  const summary = new Resource(() => {
    context.redraw();
    drawEntry();
  });
  const settings = settingsPanel(context, "map");
  /** @type {Resource<Page>} */
  const listed = new Resource(context.redraw);
  /** @type {Resource<{entry: Entry, content: () => Child}>} */
  const found = new Resource(drawEntry);
  const panel = drawer("key");
  const paging = forwardPaging();

  /** Text can be written only with some codecs. */
  const writable = () =>
    context.may("map/put") &&
    [summary.data?.map.keyCodec, summary.data?.map.valueCodec].every((codec) => TEXT_CODECS.includes(codec ?? ""));

  /**
   * An edit writes the text back, so that must be the whole value. A text area would drop carriage returns.
   * @param {Entry} entry
   */
  const editable = ({ value }) =>
    summary.data?.map.valueCodec !== "ngrid.amqp" &&
    value.format !== "HEX" &&
    !value.truncated &&
    !value.text.includes("\r");

  function drawEntry() {
    panel.show(parameter("key") === undefined ? undefined : `Entry of ${map}`, () =>
      fetched(found, context.changed, ({ entry, content }) => [
        facts([
          ["Key", h("span.mono", null, exact(entry.key))],
          ["Version", entry.version],
          ["Expires", expiry(entry)],
          ["Held by", holder(entry)],
        ]),
        content(),
        writable() &&
          h(
            "div.row",
            null,
            editable(entry) && button("Edit", () => edit(context, entry)),
            context.may("map/remove") &&
              button("Remove", () => remove(context, entry.key, panel.close), { kind: "danger" }),
          ),
      ]),
    );
  }

  return {
    poll() {
      settings.poll();
      return summary.load(() => monitor("map", { map }));
    },
    dispose: panel.dispose,
    read(again) {
      const key = parameter("key");
      const query = { map, prefix: parameter("prefix") ?? "", from: parameter("from") ?? "", limit: PAGE_SIZE };
      listed.follow(JSON.stringify(query), again, () => get("map/entries", query));
      found.follow(key, again, async () => {
        const entry = await post("map/entry", { map, key });
        return { entry, content: contentViewer("Value", entry.value, drawEntry) };
      });
      drawEntry();
    },
    render: () =>
      polled(summary, ({ map: { size, bytes: used, memoryBytes } }) => [
        heading(
          map,
          [
            isInternalMap(map) && "NGrid's own map, read-only · ",
            `${entries(size)} · ${bytes(used)} · ${bytes(memoryBytes)} of memory · `,
            h("a", { href: link("events", "", { q: map }) }, "events"),
          ],
          writable() && button("Put", () => put(context), { icon: "plus" }),
          context.may("map/clear") && button("Clear", () => clear(context, size), { kind: "danger" }),
          deleteButton(context, "map", size > 0 ? entries(size) : ""),
        ),
        h(
          "div.columns.uneven",
          null,
          card(
            "Entries",
            button("Reload", context.changed, { kind: "quiet", icon: "reload" }),
            lookupForm(),
            fetched(listed, context.changed, entryList),
            paging(parameter("prefix") ?? "", listed.data?.next ?? ""),
          ),
          settings.render(),
        ),
      ]),
  };
}

function lookupForm() {
  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  function submit(event) {
    event.preventDefault();
    const key = String(new FormData(event.target).get("key"));
    const listing = event.submitter?.getAttribute("name") === "prefix";
    go(linkHere(listing ? { prefix: key || undefined, from: undefined } : { key }));
  }
  return h(
    "form.row.padded",
    { onsubmit: submit },
    h("input.grow", {
      name: "key",
      type: "search",
      "aria-label": "Key",
      placeholder: "Key or prefix",
      autocomplete: "off",
      spellcheck: "false",
      value: parameter("prefix"),
    }),
    h("button.button", null, "Look up"),
    h("button.button", { name: "prefix" }, "List by prefix"),
  );
}

/** @param {Page} page */
function entryList({ entries: rows, next }) {
  const prefix = parameter("prefix");
  if (rows.length === 0) {
    if (next) return empty("No match on this page", "Continue with the next page.");
    if (parameter("from")) return empty("No further keys");
    return empty(prefix ? `No key begins with ${exact(prefix)}` : "No entries");
  }
  /** @type {import("../parts/table.js").Column<Entry>[]} */
  const columns = [
    {
      title: prefix ? `Keys that begin with ${exact(prefix)}` : "Key",
      kind: "key",
      cell: ({ key }) => h("a.clip", { href: linkHere({ key }) }, exact(key) || faint("empty")),
    },
    { title: "Value", kind: "fill", cell: ({ value }) => h("span.clip.mono", null, value.text || faint("empty")) },
    { title: "Expires", kind: "number secondary", cell: expiry },
  ];
  if (rows.some(({ node }) => node)) columns.push({ title: "Held by", kind: "holder secondary", cell: holder });
  return table("Keys", columns, rows, ({ key }) => `key ${key}`);
}

/** @param {Entry} entry */
const expiry = ({ ttlMillis }) => (ttlMillis < 0 ? "never" : `in ${duration(ttlMillis)}`);

/** @param {Entry} entry */
function holder({ holder, node }) {
  return holder ? [h("span.clip", { title: holder }, holder), sub(`on ${node}`)] : node || faint(NONE);
}

/** @param {Context} context */
function put(context) {
  ask(context, {
    title: `Put an entry into ${context.name}`,
    text: "If the key exists, its value is replaced and its expiry is kept.",
    fields: [
      { name: "key", label: "Key", required: true },
      { name: "value", label: "Value", multiline: true },
    ],
    confirm: "Put",
    run: (entry) =>
      post("map/put", { map: context.name, ...entry, keepExpiry: "true" }).then(
        () => `Put an entry into ${context.name}.`,
      ),
  });
}

/** @type {(context: Context, entry: Entry) => void} */
function edit(context, { key, version, value: current }) {
  ask(context, {
    title: `Edit this entry of ${context.name}`,
    text: [
      "The key ",
      h("span.mono", null, exact(key)),
      " keeps its expiry. If the entry changes meanwhile, nothing is saved.",
    ],
    fields: [{ name: "value", label: "New value", value: current.text, multiline: true }],
    confirm: "Save",
    run: ({ value }) =>
      post("map/put", { map: context.name, key, value, version: String(version) }).then(
        () => `Changed an entry of ${context.name}.`,
      ),
  });
}

/** @type {(context: Context, size: number) => void} */
function clear(context, size) {
  ask(context, {
    title: `Clear ${context.name}?`,
    text: `This removes all entries, currently ${count(size)}. The map and its settings are kept. It cannot be undone.`,
    fields: [confirmation(context.name)],
    confirm: "Clear",
    danger: true,
    run: () => post("map/clear", { map: context.name }).then(() => `Cleared ${context.name}.`),
  });
}

/** @type {(context: Context, key: string, done: () => void) => void} */
function remove(context, key, done) {
  ask(context, {
    title: `Remove this entry from ${context.name}?`,
    text: ["This removes the key ", h("span.mono", null, exact(key)), " and its value. It cannot be undone."],
    confirm: "Remove",
    danger: true,
    async run() {
      await post("map/remove", { map: context.name, key });
      done();
      return `Removed an entry from ${context.name}.`;
    },
  });
}
