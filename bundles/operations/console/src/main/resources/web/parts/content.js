import { h } from "../core/dom.js";
import { bytes } from "../core/format.js";
import { copyButton } from "./copy.js";
import { notice } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Content} from "../core/types.js" */

/** Longer texts are shown as stored, because every token becomes a node of the document. */
const FORMAT_MAX_LENGTH = 50_000;
const INDENT_MAX = 40;
const TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;
const FORMATS = { TEXT: "Text", JSON: "JSON", HEX: "Hexadecimal" };

/**
 * Shows an element or a value. The text is formatted once.
 * @param {string} title
 * @param {Content} content
 * @param {() => void} redraw
 * @returns {() => Child}
 */
export function contentViewer(title, content, redraw) {
  const formatted = format(content);
  const body = (/** @type {Child} */ text) =>
    h("pre.content", { tabindex: 0, role: "group", "aria-label": title }, text);
  const views = { stored: body(content.text), formatted: body(formatted ?? content.text) };
  const copy = copyButton(`Copy ${title.toLowerCase()}`, content.text, redraw);
  let raw = false;

  function toggle() {
    raw = !raw;
    redraw();
  }

  return () =>
    h(
      "div.stack",
      null,
      h(
        "div.row",
        null,
        h("h3", null, title),
        h("span.muted.small", null, `${FORMATS[content.format]} · ${bytes(content.sizeBytes)}`),
        h("span.push"),
        formatted && h("button.button.quiet", { type: "button", onclick: toggle }, raw ? "Show formatted" : "Show raw"),
        !content.truncated && copy(),
      ),
      content.note && notice("info", content.note),
      content.truncated && notice("warn", "Only the beginning is shown."),
      raw ? views.stored : views.formatted,
    );
}

/**
 * @param {Content} content
 * @returns {Child | undefined}
 */
function format({ format, text }) {
  if (text.length > FORMAT_MAX_LENGTH) return undefined;
  if (format === "HEX") return /^(0x)?([0-9a-f]{2})+$/i.test(text) ? hexDump(text.replace(/^0x/i, "")) : undefined;
  return isJson(text) ? indented(text) : undefined;
}

/** @param {string} text */
function isJson(text) {
  try {
    return typeof JSON.parse(text) === "object";
  } catch {
    return false;
  }
}

/**
 * Works on the tokens, since parsing would round large numbers and drop repeated names.
 * @param {string} json
 */
function indented(json) {
  const tokens = json.match(TOKEN) ?? [];
  let depth = 0;
  const line = () => `\n${"  ".repeat(Math.min(depth, INDENT_MAX))}`;
  return tokens.map((token, index) => {
    if (token === "{" || token === "[") {
      depth++;
      return token + line();
    }
    if (token === "}" || token === "]") {
      depth--;
      return line() + token;
    }
    if (token === ",") return token + line();
    if (token === ":") return ": ";
    if (tokens[index + 1] === ":") return h("span.name", null, token);
    return /^["{[]/.test(token) ? token : h("span.literal", null, token);
  });
}

/** @param {string} hex */
function hexDump(hex) {
  return (hex.match(/.{1,32}/g) ?? [])
    .map((line, index) => {
      const pairs = line.match(/../g) ?? [];
      const ascii = String.fromCharCode(...pairs.map((pair) => parseInt(pair, 16))).replace(/[^ -~]/g, ".");
      return `${(index * 16).toString(16).padStart(4, "0")}  ${pairs.join(" ").padEnd(47)}  ${ascii}`;
    })
    .join("\n");
}
