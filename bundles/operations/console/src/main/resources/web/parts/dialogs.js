import { asApiError } from "../core/api.js";
import { h, render } from "../core/dom.js";
import { forgetAction, keepFocus } from "../core/focus.js";
import { sentence } from "../core/format.js";
import { button, notice } from "./widgets.js";

/** @import {ApiError} from "../core/api.js" */
/** @import {Child} from "../core/dom.js" */
/** @import {Context} from "../core/types.js" */

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string} [value]
 * @property {string} [placeholder] what an empty field means
 * @property {string} [hint]
 * @property {string[]} [options] makes it a choice
 * @property {(option: string) => string} [optionLabel]
 * @property {boolean} [multiline]
 * @property {boolean} [required]
 * @property {string[]} [mustEqual] the texts of which the user has to type one
 */

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {Child} [text]
 * @property {Field[]} [fields]
 * @property {string} confirm the label of the button
 * @property {boolean} [danger]
 * @property {(values: Record<string, string>) => Promise<string>} run makes the change, and describes the result
 *   unless the page shows it
 */

const TOAST_MILLIS = 6_000;
const UNCERTAIN = " The change may have been made: check before you repeat it.";

/**
 * @param {ApiError} error
 * @param {Field} [field] the field whose name begins the message; the user knows it by its label
 */
function failure({ message, uncertain }, field) {
  const text = sentence(message);
  return notice("bad", field ? field.label + text.slice(field.name.length) : text, uncertain && UNCERTAIN);
}

/** @param {string} text */
function toast(text) {
  if (!text) return;
  const element = document.createElement("div");
  render(element, notice("good", text));
  document.getElementById("toasts")?.append(element);
  setTimeout(() => element.remove(), TOAST_MILLIS);
}

/**
 * Creates a modal dialog that removes itself when it is closed. The caller fills and shows it.
 * @param {string} label
 */
export function createDialog(label) {
  const dialog = Object.assign(document.createElement("dialog"), { ariaLabel: label });
  const restoreFocus = keepFocus();
  dialog.addEventListener("close", () => {
    dialog.remove();
    restoreFocus();
  });
  document.body.append(dialog);
  return dialog;
}

/** Whether a dialog of `ask` is open. */
export const isAsking = () => document.querySelector("dialog[open] form") !== null;

export function closeDialogs() {
  document.querySelectorAll("dialog").forEach((dialog) => dialog.close());
}

/**
 * A failure stays on the screen until the user has seen it.
 * @param {string} title
 * @param {ApiError} error
 */
export const showFailure = (title, error) => showNotice(title, failure(error));

/**
 * @param {string} title
 * @param {Child} content
 */
export function showNotice(title, content) {
  const dialog = createDialog(title);
  render(
    dialog,
    h(
      "div.stack",
      null,
      h("h2", null, title),
      content,
      h(
        "footer",
        null,
        button("Close", () => dialog.close()),
      ),
    ),
  );
  dialog.showModal();
}

/**
 * Makes a change that needs no confirmation.
 * @param {Context} context
 * @param {string} title names the change and its target
 * @param {() => Promise<string>} run
 */
export async function perform(context, title, run) {
  try {
    toast(await run());
  } catch (error) {
    showFailure(title, asApiError(error));
  } finally {
    context.changed();
  }
}

/**
 * Asks before a change. After a failure, the dialog stays open with the user's input.
 * @param {Context} context
 * @param {Question} question
 */
export function ask(context, { title, text, fields = [], confirm, danger, run }) {
  const opener = document.activeElement;
  const dialog = createDialog(title);
  let pending = false;
  dialog.addEventListener("close", () => pending || forgetAction(opener));

  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  async function submit(event) {
    event.preventDefault();
    if (pending) return;
    const form = new FormData(event.target);
    pending = true;
    draw();
    try {
      toast(await run(Object.fromEntries(fields.map(({ name }) => [name, String(form.get(name))]))));
      dialog.close();
    } catch (error) {
      pending = false;
      if (dialog.open) draw(asApiError(error));
      else showFailure(title, asApiError(error));
    }
    context.changed();
  }

  /** @param {ApiError} [error] */
  function draw(error) {
    const invalid = fields.find(({ name }) => error?.code === "invalid" && error.message.startsWith(`${name} `));
    const footer = h(
      "footer",
      null,
      // A request that was sent cannot be cancelled.
      h("button.button", { type: "button", onclick: () => dialog.close() }, pending ? "Close" : "Cancel"),
      h(
        "button.button.primary",
        { class: danger && "danger", "aria-disabled": pending },
        pending ? "Working…" : confirm,
      ),
    );
    render(
      dialog,
      h(
        "form.stack",
        { onsubmit: submit },
        h("h2", null, title),
        text && h("p.muted.wrap", null, text),
        fields.length > 0 &&
          h(
            "div.stack.fields",
            { class: fields.length > 4 && "pairs" },
            fields.map((each) => field(each, each === invalid)),
          ),
        error && failure(error, invalid),
        footer,
      ),
    );
    const control = dialog.querySelector("[aria-invalid]");
    if (control instanceof HTMLElement) control.focus({ preventScroll: true });
    control?.parentElement?.scrollIntoView({ block: "nearest" });
    dialog.querySelector("[role=alert]")?.scrollIntoView({ block: "nearest" });
  }

  draw();
  dialog.showModal();
  return dialog;
}

/**
 * @param {Field} field
 * @param {boolean} invalid
 */
function field(
  { name, label, value, placeholder, hint, options, optionLabel = String, multiline, required, mustEqual },
  invalid,
) {
  const id = `field-${name}`;
  const props = {
    id,
    name,
    required: required || mustEqual !== undefined,
    "aria-invalid": invalid,
    "aria-describedby": hint && `${id}-hint`,
  };
  const typed = { ...props, value, placeholder, autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
  /** @param {{target: HTMLInputElement}} event */
  const check = ({ target }) =>
    target.setCustomValidity(mustEqual?.includes(target.value) ? "" : `Type ${mustEqual?.[0]} to confirm.`);
  const control = options
    ? h(
        "select",
        props,
        options.map((option) => h("option", { value: option, selected: option === value }, optionLabel(option))),
      )
    : multiline
      ? h("textarea", { ...typed, rows: 7 })
      : h("input", { ...typed, oninput: mustEqual !== undefined && check });
  return h("div.field", null, h("label", { for: id }, label), control, hint && h("small", { id: `${id}-hint` }, hint));
}

/**
 * A field in which the user repeats a name, for changes that destroy many elements or entries.
 * @param {string} name
 * @param {string} [stored] is accepted too, because the name may be hard to type
 * @returns {Field}
 */
export const confirmation = (name, stored = name) => ({
  name: "confirmation",
  label: `Type ${name} to confirm`,
  mustEqual: [name, stored],
});
