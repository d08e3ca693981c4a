import { sentence, time } from "../core/format.js";
import { button, empty, loading, notice } from "./widgets.js";
import { h } from "../core/dom.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Resource} from "../core/resource.js" */

/**
 * Shows a polled resource. The frame reports outages, so the last data is shown without comment.
 * @template T
 * @param {Resource<T>} resource
 * @param {(data: T) => Child} show
 */
export function polled({ data, error }, show) {
  if (data !== undefined) return show(data);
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
  if (data !== undefined) {
    return [
      error && notice("warn", `${sentence(error.message)} This is the state at ${time(timeMillis)}.`),
      show(data),
    ];
  }
  if (!error || pending) return loading();
  if (error.code === "not-found") return empty("Not found", sentence(error.message));
  return empty("Not available", [sentence(error.message), " ", button("Try again", retry)]);
}
