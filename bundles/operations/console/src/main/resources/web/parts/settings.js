import { asApiError, get, monitor, post } from "../core/api.js";
import { h } from "../core/dom.js";
import { heldRemark } from "../core/format.js";
import { displayName } from "../core/names.js";
import { Resource } from "../core/resource.js";
import { go, link } from "../core/route.js";
import { ask, confirmation, showFailure } from "./dialogs.js";
import { fetched } from "./loaded.js";
import { button, card, facts, faint } from "./widgets.js";

/** @import {Context, SettingField, Settings} from "../core/types.js" */
/** @import {Field} from "./dialogs.js" */
/** @typedef {"queue" | "topic" | "map"} Kind */

/** The value that removes a limit. */
const NONE = "none";

/** The codecs for which the server can encode what a user types. */
export const TEXT_CODECS = ["string", "bytes", "json", "ngrid.amqp"];

/**
 * Opens a form once the server has described the settings.
 * @param {Kind} kind
 * @param {(fields: SettingField[]) => void} open
 */
async function withFields(kind, open) {
  try {
    open((await monitor("settings"))[kind]);
  } catch (error) {
    showFailure("Load the settings", asApiError(error));
  }
}

/** @type {(setting: SettingField) => Field} */
const field = ({ key, description, defaultValue }) => ({
  name: key,
  label: key,
  hint: description,
  placeholder: defaultValue === NONE ? NONE : undefined,
});

/**
 * Shows the current settings in a card, and in the form that edits them.
 * @param {Context} context
 * @param {Kind} kind
 */
export function settingsPanel(context, kind) {
  /** @type {Resource<{settings: Settings}>} */
  const resource = new Resource(loaded);
  /** @type {Settings} */
  let current = {};
  /** @type {HTMLDialogElement | undefined} */
  let dialog;

  /** Fields that the user has not edited follow the cluster, so only an edit makes a field differ from `current`. */
  function loaded() {
    const latest = resource.data?.settings ?? current;
    for (const [key, value] of Object.entries(latest)) {
      const control = dialog?.querySelector("form")?.[key];
      if (!control || control.value !== current[key] || value === current[key]) continue;
      // The user may be about to type over the selected value.
      const selected = control === document.activeElement && control.selectionStart !== control.selectionEnd;
      control.value = value;
      if (selected) control.select();
    }
    current = latest;
    context.redraw();
  }

  /** @param {SettingField[]} fields */
  function edit(fields) {
    dialog = ask(context, {
      title: `Settings of ${nameOf(context, kind)}`,
      text: "Changes apply on all nodes. Update the configuration files as well.",
      fields: fields.map((setting) => ({
        ...field(setting),
        value: current[setting.key],
        required: !["", NONE].includes(setting.defaultValue),
        options: setting.open ? undefined : setting.choices,
      })),
      confirm: "Save",
      async run(values) {
        // Sending only the edited settings keeps a change that the form has not seen yet.
        const edited = fields
          .filter(({ key }) => values[key] !== current[key])
          .map(({ key, defaultValue }) => [key, values[key].trim() || (defaultValue === NONE ? NONE : "")]);
        const { result } = await post(`${kind}/set`, { ...Object.fromEntries(edited), [kind]: context.name });
        return `Settings of ${nameOf(context, kind)}: ${result}.`;
      },
    });
  }

  return {
    /** @param {string} key */
    value: (key) => resource.data?.settings[key],
    /** The read waits while there is no quorum, so it neither delays the refresh of the page nor is repeated meanwhile. */
    poll() {
      if (!resource.pending) void resource.load(() => get(`${kind}/settings`, { [kind]: context.name }));
    },
    render: (editable = true) =>
      card(
        "Settings",
        resource.data &&
          editable &&
          context.may(`${kind}/set`) &&
          button("Edit", () => withFields(kind, edit), { label: "Edit settings" }),
        fetched(resource, context.changed, ({ settings }) =>
          h(
            "div.padded",
            null,
            facts(Object.entries(settings).map(([key, value]) => [key, value && value !== NONE ? value : faint(NONE)])),
          ),
        ),
      ),
  };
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
        { name: "name", label: "Name", required: true },
        ...fields.map((setting) => ({
          ...field(setting),
          ...(setting.choices.length > 0 && { options: setting.choices, value: setting.defaultValue }),
        })),
      ],
      confirm: "Create",
      async run(values) {
        // A setting that is left at its default stays unset, so that a configuration file can still specify it.
        const given = fields.filter(({ key, defaultValue }) => values[key].trim() && values[key] !== defaultValue);
        const { result } = await post(`${kind}/create`, {
          ...Object.fromEntries(given.map(({ key }) => [key, values[key]])),
          [kind]: values.name,
        });
        go(link(`${kind}s`, values.name));
        return `${values.name}: ${result}.`;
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
