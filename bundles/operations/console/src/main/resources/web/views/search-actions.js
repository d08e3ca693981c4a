import { count, plural, sentence } from "../core/format.js";
import { displayName } from "../core/names.js";
import { ask, confirmation } from "../parts/dialogs.js";
import { button, notice } from "../parts/widgets.js";
import { askForTarget, HELD } from "./element-actions.js";

/** @import {Search} from "../core/search.js" */
/** @import {Context, SearchAction, SearchStatus} from "../core/types.js" */

const DONE = { RETRY: "Retried", MOVE: "Moved", DELETE: "Deleted" };

/**
 * The buttons that change all matches of a completed search.
 * @param {Context} context
 * @param {Search} search
 * @param {SearchStatus} status
 */
export function searchActions(context, search, { phase, matches, truncated, query }) {
  if (phase !== "SEARCHED" || matches === 0 || !context.may("search/apply")) return [];
  const dead = search.causes.data?.causes.reduce((sum, cause) => sum + cause.count, 0);
  const allDead = dead === matches || query.groups.join() === "DEAD";
  const subject = plural(matches, allDead ? "dead letter" : "element");
  const scope =
    " An element whose state has changed since it was found is skipped." +
    (truncated ? " The search stopped at its limit, so further matches are not changed." : "") +
    (!allDead && (query.groups.length === 0 || query.groups.includes("IN_FLIGHT")) ? HELD : "");
  /** @type {(action: SearchAction, target?: string) => Promise<string>} */
  const apply = (action, target) => search.apply(action, matches, target).then(() => "");

  const retry = () =>
    ask(context, {
      title: `Retry ${subject} of ${displayName(context.name)}?`,
      text: `They return to the queue. If the cause is not fixed, they will fail again.${scope}`,
      confirm: "Retry",
      run: () => apply("RETRY"),
    });
  const move = () => askForTarget(context, subject, scope, (target) => apply("MOVE", target));
  const remove = () =>
    ask(context, {
      title: `Delete ${subject} from ${displayName(context.name)}?`,
      text: `This cannot be undone.${scope}`,
      fields: [confirmation(String(matches))],
      confirm: "Delete",
      danger: true,
      run: () => apply("DELETE"),
    });

  return [
    allDead && button("Retry matches", retry, { kind: "primary" }),
    button("Move matches", move),
    button("Delete matches", remove, { kind: "danger" }),
  ];
}

/**
 * The counts of a change, and the message that accounts for any other matches. Only a change of all matches is shown as a success.
 * @param {Search} search
 */
export function changeResult({ status, change, running, error }) {
  if (!status || !change) return false;
  const { phase, query, matches, changed, skipped, truncated, message } = status;
  const rest = matches - changed - skipped;
  const place = change.target
    ? `from ${displayName(query.queue)} to ${displayName(change.target)}`
    : `in ${displayName(query.queue)}`;
  const conflict = change.action === "DELETE" ? "" : ", or whose job ID was taken or cancelled";
  const unknown = running && error;
  return notice(
    phase === "FAILED" || unknown ? "bad" : changed === matches && !truncated ? "good" : "warn",
    [
      `${DONE[change.action]} ${count(changed)} of ${plural(matches, "element")} ${place}.`,
      skipped > 0 && `Skipped ${count(skipped)} that had changed state or no longer existed${conflict}.`,
      unknown && `The result for the remaining ${count(rest)} is unknown. ${sentence(error.message)}`,
      message && sentence(message),
    ]
      .filter(Boolean)
      .join(" "),
  );
}
