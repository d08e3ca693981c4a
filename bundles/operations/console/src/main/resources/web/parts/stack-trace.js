import { h } from "../core/dom.js";
import { copyButton } from "./copy.js";

/** @import {Child} from "../core/dom.js" */
/** @import {QueueElement} from "../core/types.js" */

const TITLE = "Stack trace";
/** A worker ends the reason with this note if the element does not keep the trace. See FailureReason. */
const LOGGED = /[[ ]stack trace on ([^\]]+)\]$/;

/**
 * Shows a stack trace, or why a dead letter has none.
 * @param {QueueElement} element
 * @param {string} trace empty if there is none
 * @param {() => void} redraw
 * @returns {() => Child}
 */
export function stackTraceViewer({ state, reason }, trace, redraw) {
  const copy = copyButton("Copy stack trace", trace, redraw);
  return () =>
    (trace || state === "DEAD") &&
    h(
      "div.stack",
      null,
      h("div.row", null, h("h3", null, TITLE), h("span.push"), trace && copy()),
      trace
        ? h("pre.content.stack-trace", { tabindex: 0, role: "group", "aria-label": TITLE }, trace)
        : h("p.muted.wrap", null, absence(reason)),
    );
}

/** @param {string} reason */
function absence(reason) {
  const node = LOGGED.exec(reason)?.[1];
  return node
    ? `The trace was not stored with this dead letter. Look for it in the log of ${node}.`
    : "Only a failure in a worker or codec leaves a trace. Rejections, nacks, expiries and JMS or AMQP consumers leave none.";
}
