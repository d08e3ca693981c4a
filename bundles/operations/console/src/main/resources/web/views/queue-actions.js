import { post } from "../core/api.js";
import { heldRemark, plural, sentence } from "../core/format.js";
import { displayName } from "../core/names.js";
import { ask, confirmation, perform, showNotice } from "../parts/dialogs.js";
import { DUPLICATE, JOB_FIELDS, OFFER_FIELDS, offerParameters } from "../parts/offer.js";
import { sizeOf } from "../parts/queue-columns.js";
import { deleteButton, TEXT_CODECS } from "../parts/settings.js";
import { button, notice } from "../parts/widgets.js";

/** @import {Context, Queue} from "../core/types.js" */

/**
 * @param {Context} context
 * @param {Queue} queue
 */
export function queueActions(context, queue) {
  const size = sizeOf(queue);
  const contents = size + queue.dead > 0 ? `${plural(size, "element")} and ${plural(queue.dead, "dead letter")}` : "";
  return [
    context.may("queue/offer") &&
      TEXT_CODECS.includes(queue.codec) &&
      !queue.source &&
      button("Offer", () => offer(context), { icon: "plus" }),
    queue.paused
      ? context.may("queue/resume") && button("Resume", () => resume(context), { icon: "play", kind: "primary" })
      : context.may("queue/pause") && button("Pause", () => pause(context), { icon: "pause" }),
    context.may("queue/purge") && button("Purge", () => purge(context, size), { kind: "danger" }),
    !queue.source && deleteButton(context, "queue", contents),
  ];
}

/** @param {Context} context */
function offer(context) {
  ask(context, {
    title: `Offer an element to ${displayName(context.name)}`,
    text: "Consumers receive it like any other element.",
    fields: [...OFFER_FIELDS, ...JOB_FIELDS],
    confirm: "Offer",
    async run(values) {
      const { result, sequence } = await post("queue/offer", { ...offerParameters(values), queue: context.name });
      if (result === "duplicate") return sequence > 0 ? `${DUPLICATE} It belongs to element ${sequence}.` : DUPLICATE;
      if (result === "kept") return `Nothing was added: element ${sequence} has this job ID, and was kept.`;
      return `Offered ${sequence > 0 ? `element ${sequence}` : "an element"} to ${displayName(context.name)}.`;
    },
  });
}

/** @param {Context} context */
function pause(context) {
  ask(context, {
    title: `Pause ${displayName(context.name)}?`,
    text: "Consumers on all nodes receive nothing until the queue is resumed, even after a restart. Offers and acknowledgements continue.",
    confirm: "Pause",
    run: () =>
      post("queue/pause", { queue: context.name }).then(
        ({ held }) => `Paused ${displayName(context.name)}.${heldRemark(held)}`,
      ),
  });
}

/** @param {Context} context */
function resume(context) {
  const queue = context.name;
  return perform(context, `Resume ${displayName(queue)}`, () =>
    post("queue/resume", { queue }).then(() => `Resumed ${displayName(queue)}.`),
  );
}

/** @type {(context: Context, size: number) => void} */
function purge(context, size) {
  ask(context, {
    title: `Purge ${displayName(context.name)}?`,
    text: `This deletes all ready, delayed, blocked and in-flight elements, currently ${plural(size, "element")}. Dead letters are kept. It cannot be undone.`,
    fields: [confirmation(displayName(context.name), context.name)],
    confirm: "Purge",
    danger: true,
    run: () =>
      post("queue/purge", { queue: context.name }).then(
        ({ held }) => `Purged ${displayName(context.name)}.${heldRemark(held)}`,
      ),
  });
}

/** @type {(context: Context, deadLetterQueue: string, dead: number) => void} */
export function purgeDeadLetters(context, deadLetterQueue, dead) {
  ask(context, {
    title: `Delete all dead letters of ${displayName(context.name)}?`,
    text: `This purges its dead-letter queue, which currently holds ${plural(dead, "dead letter")}. It cannot be undone.`,
    fields: [confirmation(displayName(context.name), context.name)],
    confirm: "Delete",
    danger: true,
    run: () =>
      post("queue/purge", { queue: deadLetterQueue }).then(
        () => `Deleted the dead letters of ${displayName(context.name)}.`,
      ),
  });
}

/** @type {(context: Context, dead: number) => void} */
export function redrive(context, dead) {
  ask(context, {
    title: `Retry all dead letters of ${displayName(context.name)}?`,
    text: `This returns ${plural(dead, "dead letter")} to the queue. If the cause is not fixed, they will fail again.`,
    fields: [{ name: "max", label: "At most", value: String(dead), placeholder: "all" }],
    confirm: "Retry",
    async run({ max }) {
      const { result, count, remaining } = await post("queue/redrive", {
        queue: context.name,
        max: max.trim() || undefined,
      });
      if (remaining === 0 || (count > 0 && count === Number(max))) return `Requeued ${plural(count, "dead letter")}.`;
      showNotice("Some dead letters remain", notice("warn", sentence(result)));
      return "";
    },
  });
}
