import { h } from "../core/dom.js";
import { count } from "../core/format.js";
import { linkHere, parameter, replace } from "../core/route.js";
import { icon } from "./icons.js";

/** @import {Child, Children} from "../core/dom.js" */
/** @import {IconName} from "./icons.js" */
/** @typedef {"good" | "warn" | "bad" | "info" | "neutral"} Tone */

/** @type {(tone: Tone, text: string) => Child} */
export const badge = (tone, text) => h("span.badge", { class: tone }, text);

/** @type {(tone: Tone | undefined, content: Child) => Child} */
export const toned = (tone, content) => h("span", { class: tone && `toned ${tone}` }, content);

/** @type {(content: Child) => Child} */
export const faint = (content) => h("span.faint", null, content);

/** @type {(content: Child) => Child} */
export const sub = (content) => h("span.sub", null, content);

/**
 * A number that recedes when it is zero.
 * @type {(value: number, format?: (value: number) => string, tone?: Tone) => Child}
 */
export const amount = (value, format = count, tone) => (value === 0 ? faint("0") : toned(tone, format(value)));

/** @type {(tone: Tone, ...content: Children) => Child} */
export const notice = (tone, ...content) =>
  h("div.notice", { class: tone, role: tone === "bad" && "alert" }, icon(tone), h("div", null, content));

/** @type {(title: string, detail?: Child) => Child} */
export const empty = (title, detail) => h("p.empty", null, h("strong", null, title), detail);

export const loading = () => h("p.empty.loading", null, "Loading…");

/** @type {(title: string, extra: Child, ...body: Children) => Child} */
export const card = (title, extra, ...body) =>
  h("section.card", { key: title, "aria-label": title }, h("header", null, h("h2", null, title), extra), body);

/** @type {(title: Child, detail: Child, ...actions: Children) => Child} */
export const heading = (title, detail, ...actions) =>
  h("div.heading", null, h("div", null, h("h1.row", null, title), h("p", null, detail)), h("div.row", null, actions));

/** @type {(rows: [string, Child][]) => Child} */
export const facts = (rows) =>
  h(
    "dl.facts",
    null,
    rows.map(([name, value]) => [h("dt", null, name), h("dd", null, value)]),
  );

/** @type {(rows: [name: string, value: Child, detail: Child][], key?: string) => Child} */
export const figures = (rows, key = "figures") =>
  h(
    "dl.card.figures",
    { key },
    rows.map(([name, value, detail]) =>
      h("div", null, h("dt", null, name), h("dd.value", null, value), h("dd.sub", null, detail)),
    ),
  );

/** @type {(fraction: number, tone?: Tone) => Child} */
export const meter = (fraction, tone = "info") =>
  h(
    "svg.meter",
    { class: tone, "aria-hidden": true },
    h("rect", { width: `${(Math.min(1, Math.max(0, fraction)) * 100).toFixed(1)}%`, height: 4 }),
  );

/**
 * A disabled button stays focusable, so that the keyboard does not lose its place. The key ensures that a refresh never
 * turns the focused button into another.
 * @param {string} text
 * @param {() => unknown} action if it returns a promise, the button ignores clicks until that is settled
 * @param {{kind?: string, icon?: IconName, label?: string, disabled?: boolean}} [options]
 */
export function button(text, action, { kind, icon: name, label, disabled } = {}) {
  return h(
    "button.button",
    {
      key: text || undefined,
      type: "button",
      class: kind,
      "aria-label": label,
      title: text ? undefined : label,
      "aria-disabled": disabled,
      onclick: (event) => disabled || runOnce(event.currentTarget, action),
    },
    name && icon(name),
    text,
  );
}

/** @type {(control: Element, action: () => unknown) => Promise<void>} */
async function runOnce(control, action) {
  if (control.ariaBusy) return;
  control.ariaBusy = "true";
  try {
    await action();
  } finally {
    control.ariaBusy = null;
  }
}

/**
 * A field that edits the parameter `q`.
 * @param {string} label
 */
export function filterField(label) {
  return h("input", {
    type: "search",
    "aria-label": label,
    "aria-keyshortcuts": "/",
    placeholder: label,
    spellcheck: "false",
    value: parameter("q") ?? "",
    oninput: (event) => replace({ q: event.target.value || undefined, page: undefined }),
  });
}

/** Tests whether a text contains every word of the parameter `q`. */
export function textFilter() {
  const words = (parameter("q") ?? "").toLowerCase().split(/\s+/);
  return (/** @type {string} */ text) => words.every((word) => text.toLowerCase().includes(word));
}

/**
 * Filters rows by the parameter `show`. The first choice is the default.
 * @template T
 * @param {T[]} all
 * @param {{id?: string, label: string, test: (row: T) => boolean}[]} options
 */
export function choices(all, options) {
  const chosen = options.find((option) => option.id === parameter("show")) ?? options[0];
  const links = options.map((option) =>
    h(
      "a",
      { href: linkHere({ show: option.id, page: undefined }), "aria-current": option === chosen },
      `${option.label} `,
      faint(count(all.filter(option.test).length)),
    ),
  );
  return { rows: all.filter(chosen.test), control: h("nav.choices", { "aria-label": "Show" }, links) };
}
