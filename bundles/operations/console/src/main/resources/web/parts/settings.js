import { asApiError, monitor, post } from "../core/api.js";
import { h } from "../core/dom.js";
import { heldRemark } from "../core/format.js";
import { displayName } from "../core/names.js";
import { go, link } from "../core/route.js";
import { ask, confirmation, showFailure } from "./dialogs.js";
import { fetched } from "./loaded.js";
import { button, card, facts, faint } from "./widgets.js";

/** @import {Resource} from "../core/resource.js" */
/** @import {Context, SettingField, Settings} from "../core/types.js" */
/** @import {Field} from "./dialogs.js" */
/** @typedef {"queue" | "topic" | "map"} Kind */

/** The codecs for which the server can encode what a user types. */
export const TEXT_CODECS = ["string", "bytes", "json", "ngrid.amqp"];

/**
 * Opens a form once the server has described the settings.
 * @param {Kind} kind
 * @param {(fields: SettingField[]) => void} open
 */
async function withFields(kind, open) {
  try {
    const fields = (await monitor("settings"))[kind];
    if (!document.querySelector("dialog")) open(fields); // a double click opens one form
  } catch (error) {
    showFailure("Load the settings", asApiError(error));
  }
}

/** @type {(setting: SettingField) => Field} */
const field = ({ key, description }) => ({ name: key, label: key, hint: description });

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
    current &&
      context.may(`${kind}/set`) &&
      button("Edit", () => withFields(kind, (fields) => edit(context, kind, fields, current)), {
        label: "Edit settings",
      }),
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
 * @param {SettingField[]} fields
 * @param {Settings} settings
 */
function edit(context, kind, fields, settings) {
  ask(context, {
    title: `Settings of ${nameOf(context, kind)}`,
    text: "Changes apply on all nodes. Update the configuration files as well.",
    fields: fields.map((setting) => ({
      ...field(setting),
      value: settings[setting.key],
      options: setting.open ? undefined : setting.choices,
    })),
    confirm: "Save",
    async run(values) {
      // Sending only the edited settings keeps what someone else has changed meanwhile.
      const edited = Object.entries(values).filter(([name, value]) => value !== settings[name]);
      const { result } = await post(`${kind}/set`, { ...Object.fromEntries(edited), [kind]: context.name });
      return `Settings of ${nameOf(context, kind)}: ${result}.`;
    },
  });
}

/**
 * @param {Context} context
 * @param {Kind} kind
 */
export function createButton(context, kind) {
  /** @param {SettingField[]} fields */
  const create = (fields) =>
    ask(context, {
      title: `New ${kind}`,
      fields: [
        { name: kind, label: "Name", required: true },
        ...fields.map((setting) => ({
          ...field(setting),
          ...(setting.choices.length > 0 && { options: setting.choices, value: setting.defaultValue }),
        })),
      ],
      confirm: "Create",
      async run(values) {
        // A setting that is left at its default stays unset, so that a configuration file can still specify it.
        const given = fields.filter(({ key, defaultValue }) => values[key] && values[key] !== defaultValue);
        const { result } = await post(`${kind}/create`, {
          ...Object.fromEntries(given.map(({ key }) => [key, values[key]])),
          [kind]: values[kind],
        });
        go(link(`${kind}s`, values[kind]));
        return `${values[kind]}: ${result}.`;
      },
    });
  return context.may(`${kind}/create`) && button(`New ${kind}`, () => withFields(kind, create), { icon: "plus" });
}

/**
 * @param {Context} context
 * @param {Kind} kind
 * @param {string} contents what it holds; empty if nothing
 */
export function deleteButton(context, kind, contents) {
  const { name } = context;
  const shown = nameOf(context, kind);
  const remove = () =>
    ask(context, {
      title: `Delete ${kind} ${shown}?`,
      text: `${contents ? `This deletes the ${kind} with its ${contents}` : `This deletes the empty ${kind}`} on all nodes. Applications can no longer use it. This cannot be undone.`,
      fields: [confirmation(shown, name)],
      confirm: `Delete ${kind}`,
      danger: true,
      async run() {
        // If the user was told that it is empty, it is deleted only if it still is.
        const { held } = await post(`${kind}/delete`, { [kind]: name, force: String(contents !== "") });
        go(link(`${kind}s`));
        return `Deleted ${kind} ${shown}.${heldRemark(held)}`;
      },
    });
  return context.may(`${kind}/delete`) && button("Delete", remove, { kind: "danger", label: `Delete ${kind}` });
}

/** @type {(context: Context, kind: Kind) => string} */
const nameOf = ({ name }, kind) => (kind === "map" ? name : displayName(name));
