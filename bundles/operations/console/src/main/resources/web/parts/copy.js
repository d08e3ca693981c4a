import { h } from "../core/dom.js";
import { button } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */

/**
 * A button that copies a text, and its result.
 * @param {string} label
 * @param {string} text
 * @param {() => void} redraw
 * @returns {() => Child}
 */
export function copyButton(label, text, redraw) {
  let result = "";
  async function copy() {
    result = (await write(text)) ? "Copied" : "The browser denied copying";
    redraw();
  }
  return () => [h("span.muted.small", { role: "status" }, result), button("Copy", copy, { kind: "quiet", label })];
}

/** @param {string} text */
function write(text) {
  if (isSecureContext) {
    return navigator.clipboard.writeText(text).then(
      () => true,
      () => false,
    );
  }
  // Over plain HTTP from another host, only the deprecated command reaches the clipboard.
  /** @param {ClipboardEvent} event */
  const supply = (event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", supply);
  const copied = document.execCommand("copy");
  document.removeEventListener("copy", supply);
  return copied;
}
