// Describes elements and updates the document in place, so that a refresh keeps focus, selection and scroll position.
// Strings only ever become text nodes and attribute values.
import { keepFocus } from "./focus.js";

/** @typedef {Record<string, string | number | boolean | undefined | ((event: any) => unknown)>} Props */
/** @typedef {{tag: string, props: Props, children: Item[]}} Tag */
/** @typedef {Tag | Element | string} Item */
/** @typedef {Item | number | false | null | undefined | Children} Child */
/** @typedef {Child[]} Children */

const SVG_TAGS = new Set(["svg", "path", "rect"]);

/** Control, formatting and separator characters, which could hide or reorder text. Tabs and line feeds are harmless. */
const INVISIBLE = /(?![\t\n])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;

/** A letter or mark of a script in which joiners are part of the spelling. */
const JOINING = `[${"Arab Syrc Deva Beng Guru Gujr Orya Taml Telu Knda Mlym Sinh".replace(/(\w+) ?/g, "\\p{scx=$1}")}]`;
/** Matches the legitimate uses of invisible characters first, and captures any other. */
const HIDING = new RegExp(`\\p{RGI_Emoji}|(?<=${JOINING})[\\u200C\\u200D](?=${JOINING})|(${INVISIBLE.source})`, "gv");

/** White space that a browser would drop, merge or show as an ordinary space. */
const AMBIGUOUS_SPACE = /^ | $| (?= )|(?<= ) |[^\S ]/g;

/** @type {WeakMap<Node, Tag>} */
const rendered = new WeakMap();

/** @param {string} character */
const code = (character) => `‹U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}›`;

/** @param {string} text */
export function visible(text) {
  return INVISIBLE.test(text) ? text.replace(HIDING, (found, hiding) => (hiding ? code(hiding) : found)) : text;
}

/**
 * Reveals the white space of a key, so that different keys do not look the same.
 * @param {string} key
 */
export const exact = (key) => key.replace(AMBIGUOUS_SPACE, code);

/**
 * Describes an element. `key` identifies it among its siblings, and `onclick` and the like are listeners.
 * A child that is a real element is placed as it is.
 * @param {string} selector a tag name, optionally followed by classes, as in `p.muted.small`
 * @param {Props | null} [props]
 * @param {Children} children
 * @returns {Tag}
 */
export function h(selector, props, ...children) {
  const [tag, ...classes] = selector.split(".");
  const names = [...classes, props?.class].filter(Boolean).join(" ");
  return { tag, props: { ...props, class: names || undefined }, children: flatten(children) };
}

/**
 * Makes the children of an element match a description.
 * @param {Element} parent
 * @param {Children} children
 */
export function render(parent, ...children) {
  const restoreFocus = keepFocus();
  updateChildren(parent, flatten(children));
  restoreFocus();
}

/**
 * An absent child becomes empty text, so that its siblings keep their positions when it appears.
 * @param {Children} children
 * @returns {Item[]}
 */
function flatten(children) {
  return children.flatMap((child) => {
    if (Array.isArray(child)) return flatten(child);
    if (child === false || child === null || child === undefined) return "";
    return typeof child === "object" ? child : visible(String(child));
  });
}

/**
 * @param {Element} parent
 * @param {Item[]} items
 */
function updateChildren(parent, items) {
  const existing = [...parent.childNodes];
  const byKey = new Map(existing.map((node, index) => [rendered.get(node)?.props.key ?? `@${index}`, node]));
  const wanted = items.map((item, index) => {
    if (item instanceof Element) return item;
    const key = (typeof item === "string" ? undefined : item.props.key) ?? `@${index}`;
    const node = byKey.get(key);
    byKey.delete(key);
    return typeof item === "string" ? updateText(node, item) : updateElement(node, item);
  });
  const kept = new Set(/** @type {Node[]} */ (wanted));
  existing.filter((node) => !kept.has(node)).forEach((node) => node.remove());
  let next = parent.firstChild;
  for (const node of wanted) {
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
  }
}

/**
 * @param {Node | undefined} node
 * @param {string} text
 */
function updateText(node, text) {
  if (!(node instanceof Text)) return new Text(text);
  if (node.data !== text) node.data = text;
  return node;
}

/**
 * @param {Node | undefined} node
 * @param {Tag} item
 */
function updateElement(node, item) {
  const element = node instanceof Element && rendered.get(node)?.tag === item.tag ? node : create(item.tag);
  if (rendered.get(element) === item) return element;
  const before = rendered.get(element)?.props ?? {};
  for (const name of Object.keys({ ...before, ...item.props })) {
    const value = item.props[name];
    if (name === "key" || value === before[name]) continue;
    if (name.startsWith("on")) Reflect.set(element, name, typeof value === "function" ? value : null);
    else if (name === "checked" || name === "value") Reflect.set(element, name, value ?? "");
    else if (value === undefined || value === false) element.removeAttribute(name);
    else element.setAttribute(name, visible(String(value)));
  }
  rendered.set(element, item);
  updateChildren(element, item.children);
  return element;
}

/** @param {string} tag */
function create(tag) {
  return SVG_TAGS.has(tag) ? document.createElementNS("http://www.w3.org/2000/svg", tag) : document.createElement(tag);
}
