import { sentence, time } from "../core/format.js";
import { button, empty, loading, notice } from "./widgets.js";
import { h } from "../core/dom.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Resource} from "../core/resource.js" */

/** @type {(error: Error, timeMillis: number) => Child} */
const outdated = (error, timeMillis) =>
  notice("warn", `${sentence(error.message)} This is the state at ${time(timeMillis)}.`);

/**
 * Shows a polled resource. During an outage, the banner of the frame replaces the notice.
 * @template T
 * @param {Resource<T>} resource
 * @param {(data: T) => Child} show
 */
export function polled({ data, error, timeMillis }, show) {
  if (data !== undefined) return [error && h("div.behind", null, outdated(error, timeMillis)), show(data)];
  if (!error) return loading();
  return h(
    "div.card",
    null,
    empty(error.code === "not-found" ? "Not found" : "Not available", sentence(error.message)),
  );
}

/**
 * Shows a resource that is read on demand and needs a quorum.
 * @template T
 * @param {Resource<T>} resource
 * @param {() => void} retry
 * @param {(data: T) => Child} show
 */
export function fetched({ data, error, pending, timeMillis }, retry, show) {
  if (data !== undefined) return [error && outdated(error, timeMillis), show(data)];
  if (!error || pending) return loading();
  if (error.code === "not-found") return empty("Not found", sentence(error.message));
  return empty("Not available", [sentence(error.message), button("Try again", retry)]);
}
