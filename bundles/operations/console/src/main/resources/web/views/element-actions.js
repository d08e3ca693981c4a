import { ApiError, asApiError, listAll, post } from "../core/api.js";
import { heldRemark, plural, sentence } from "../core/format.js";
import { displayName } from "../core/names.js";
import { ask, perform, showFailure } from "../parts/dialogs.js";
import { groupOf } from "../parts/element-columns.js";
import { button } from "../parts/widgets.js";

/** @import {Context, Queue, QueueElement} from "../core/types.js" */

export const HELD = " A consumer that is already handling an element is not stopped.";

/**
 * Asks for the queue to which elements are moved.
 * @param {Context} context
 * @param {string} subject names the elements
 * @param {string} remark
 * @param {(target: string) => Promise<string>} move
 */
export function askForTarget(context, subject, remark, move) {
  const title = `Move ${subject}`;
  /** @param {Queue[]} queues */
  const choose = (queues) =>
    ask(context, {
      title,
      text: `Each element is removed from ${displayName(context.name)} and appended to the target in one atomic step.${remark}`,
      fields: [
        {
          name: "target",
          label: "Target queue",
          hint: "Its codec must be compatible.",
          options: ["", ...queues.map(({ name }) => name).filter((name) => name !== context.name)],
          optionLabel: displayName,
          required: true,
        },
      ],
      confirm: "Move",
      run: ({ target }) => move(target),
    });
  return listAll("queues").then(choose, (error) => showFailure(title, asApiError(error)));
}

/**
 * The buttons that change some elements, all of which are in one state.
 * @param {Context} context
 * @param {QueueElement[]} elements at least one
 * @param {(sequence: number) => void} done called for each element that was changed
 */
export function elementActions(context, elements, done) {
  const state = groupOf(elements[0]);
  const sequences = elements.map(({ sequence }) => sequence);
  const queue = context.name;
  const subject = sequences.length === 1 ? `element ${sequences[0]}` : plural(sequences.length, "element");
  const remaining = [...sequences];
  let heldCount = 0;
  const held = state === "IN_FLIGHT" ? HELD : "";

  /**
   * Stops at the first failure and reports its progress. Another attempt continues with the element that failed.
   * @param {string} operation
   * @param {string} result
   * @param {string} [target]
   */
  async function each(operation, result, target) {
    while (remaining.length > 0) {
      const [sequence] = remaining;
      try {
        const answer = await post(`element/${operation}`, { queue, sequence, target });
        heldCount += answer.held ?? 0;
      } catch (failure) {
        const { code, message, uncertain } = asApiError(failure);
        const progress = `Stopped at element ${sequence}, after ${sequences.length - remaining.length} of ${sequences.length}. `;
        throw new ApiError(code, (sequences.length > 1 ? progress : "") + sentence(message), uncertain);
      }
      remaining.shift();
      done(sequence);
    }
    return result + heldRemark(heldCount);
  }

  const retry = () =>
    perform(context, `Retry ${subject}`, () => each("retry", `Returned ${subject} to ${displayName(queue)}.`));
  const deliver = () => perform(context, `Deliver ${subject}`, () => each("deliver", `Ended the delay of ${subject}.`));

  const remove = () =>
    ask(context, {
      title: `Delete ${subject} from ${displayName(queue)}?`,
      text: `This cannot be undone.${held}`,
      confirm: "Delete",
      danger: true,
      run: () => each("delete", `Deleted ${subject}.`),
    });

  const move = () =>
    askForTarget(context, subject, held, (target) =>
      each("move", `Moved ${subject} to ${displayName(target)}.`, target),
    );

  return [
    context.may("element/retry") && state === "DEAD" && button("Retry", retry, { kind: "primary" }),
    context.may("element/deliver") && state === "SCHEDULED" && button("Deliver now", deliver, { kind: "primary" }),
    context.may("element/move") && button("Move", move),
    context.may("element/delete") && button("Delete", remove, { kind: "danger" }),
  ];
}
