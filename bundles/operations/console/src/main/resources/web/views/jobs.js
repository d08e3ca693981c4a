import { get, post } from "../core/api.js";
import { exact } from "../core/dom.js";
import { sentence } from "../core/format.js";
import { displayName } from "../core/names.js";
import { go, linkHere } from "../core/route.js";
import { ask, showNotice } from "../parts/dialogs.js";
import { button, notice } from "../parts/widgets.js";

/** @import {Context, QueueElement} from "../core/types.js" */

/**
 * Asks for a job ID, and opens its current element.
 * @param {Context} context
 */
export function findJob(context) {
  ask(context, {
    title: `Find a job in ${displayName(context.name)}`,
    text: "This opens the current element with exactly this ID. Use the search for dead letters, or for a part of an ID.",
    fields: [
      { name: "id", label: "Job ID", required: true },
      { name: "ordering.key", label: "Ordering key", hint: "Required if the job has one." },
    ],
    confirm: "Find",
    async run(values) {
      const { sequence } = await get("job", { ...values, queue: context.name });
      go(linkHere({ element: sequence }));
      return "";
    },
  });
}

/**
 * Cancels by ID, so it also reaches an element that has replaced the one shown.
 * @param {Context} context
 * @param {QueueElement} element
 * @param {() => void} done
 */
export function cancelJobButton(context, { jobId, orderingKey, state }, done) {
  if (!jobId || state === "DEAD" || !context.may("job/cancel")) return false;
  const title = `Cancel job ${exact(jobId)}`;
  const cancel = () =>
    ask(context, {
      title: `${title} in ${displayName(context.name)}?`,
      text: "This removes the current element with this job ID, and cannot be undone. A job that has started is not stopped.",
      confirm: "Cancel job",
      danger: true,
      async run() {
        const { result, status } = await post("job/cancel", {
          queue: context.name,
          id: jobId,
          "ordering.key": orderingKey,
        });
        done();
        if (status === "CANCELLED") return sentence(result);
        showNotice(title, notice("warn", sentence(result)));
        return "";
      },
    });
  return button("Cancel job", cancel, { kind: "danger" });
}
