import { post } from "../core/api.js";
import { h } from "../core/dom.js";
import { go, link } from "../core/route.js";
import { ask, confirmation } from "./dialogs.js";
import { fetched } from "./loaded.js";
import { button, card, facts, faint } from "./widgets.js";

/** @import {Resource} from "../core/resource.js" */
/** @import {Context, Settings} from "../core/types.js" */
/** @import {Field} from "./dialogs.js" */
/** @typedef {"queue" | "map"} Kind */

/** The codecs for which the server can encode what a user types. */
export const TEXT_CODECS = ["string", "bytes", "json"];
export const CODECS = [...TEXT_CODECS, "kryo"];

/** @type {Record<string, Partial<Field>>} */
const FIELDS = {
  capacity: { hint: "The maximum number of elements, or none." },
  "capacity.bytes": { hint: "The maximum total size, or none." },
  "full.policy": { options: ["reject", "drop-oldest"] },
  "element.ttl": { hint: "Elements expire after this time, such as 12h, or none." },
  "max.deliveries": { hint: "Attempts before an element becomes a dead letter; 0 is unlimited." },
  "dedup.window": { hint: "Deduplication keys are remembered for this time, such as 1h." },
  order: { options: ["normal", "strict"] },
  ttl: { hint: "The default time to live of an entry, such as 12h, or none." },
};

/**
 * @param {Context} context
 * @param {Kind} kind
 * @param {Resource<{settings: Settings}>} resource
 * @param {() => void} retry
 */
export function settingsCard(context, kind, resource, retry) {
  const current = resource.data?.settings;
  return card(
    "Settings",
    current && context.may("admin") && button("Edit", () => edit(context, kind, current), { label: "Edit settings" }),
    fetched(resource, retry, ({ settings }) =>
      h(
        "div.padded",
        null,
        facts(Object.entries(settings).map(([key, value]) => [key, value && value !== "none" ? value : faint("none")])),
      ),
    ),
  );
}

/**
 * @param {Context} context
 * @param {Kind} kind
 * @param {Settings} settings
 */
function edit(context, kind, settings) {
  ask(context, {
    title: `Settings of ${context.name}`,
    text: "Changes apply on all nodes. Update the configuration files as well.",
    fields: Object.entries(settings).map(([name, value]) => ({ name, label: name, value, ...FIELDS[name] })),
    confirm: "Save",
    async run(values) {
      // Sending only the edited settings keeps what someone else has changed meanwhile.
      const edited = Object.entries(values).filter(([name, value]) => value !== settings[name]);
      const { result } = await post(`${kind}/set`, { ...Object.fromEntries(edited), [kind]: context.name });
      return `Settings of ${context.name}: ${result}.`;
    },
  });
}

/**
 * @param {Context} context
 * @param {Kind} kind
 * @param {Field[]} settings
 */
export function createButton(context, kind, settings) {
  const create = () =>
    ask(context, {
      title: `New ${kind}`,
      fields: [{ name: kind, label: "Name", required: true }, ...settings],
      confirm: "Create",
      async run(values) {
        const { result } = await post(
          `${kind}/create`,
          Object.fromEntries(Object.entries(values).filter(([, value]) => value)),
        );
        go(link(`${kind}s`, values[kind]));
        return `${values[kind]}: ${result}.`;
      },
    });
  return context.may("manager") && button(`New ${kind}`, create, { icon: "plus" });
}

/**
 * @param {Context} context
 * @param {Kind} kind
 * @param {string} contents what it holds; empty if nothing
 */
export function deleteButton(context, kind, contents) {
  const { name } = context;
  const remove = () =>
    ask(context, {
      title: `Delete ${kind} ${name}?`,
      text: `${contents ? `This deletes the ${kind} with its ${contents}` : `This deletes the empty ${kind}`} on all nodes. Applications can no longer use it. This cannot be undone.`,
      fields: [confirmation(name)],
      confirm: `Delete ${kind}`,
      danger: true,
      async run() {
        // If the user was told that it is empty, it is deleted only if it still is.
        await post(`${kind}/delete`, { [kind]: name, force: String(contents !== "") });
        go(link(`${kind}s`));
        return `Deleted ${kind} ${name}.`;
      },
    });
  return context.may("admin") && button("Delete", remove, { kind: "danger", label: `Delete ${kind}` });
}
