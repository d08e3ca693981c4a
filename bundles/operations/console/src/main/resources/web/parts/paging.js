import { h } from "../core/dom.js";
import { go, linkHere, parameter } from "../core/route.js";
import { button } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */

/**
 * Turns the pages of a list that starts at the parameter `from`. The API pages forward only, so this remembers the
 * previous page of each visited page.
 * @returns {(list: string, next: string, remark?: Child) => Child} takes an ID of the list and the start of the next
 *   page, which is empty on the last one
 */
export function forwardPaging() {
  /** @type {Map<string, string>} */
  const previous = new Map();
  const turn = (/** @type {string | undefined} */ from) => go(linkHere({ from: from || undefined }));

  return (list, next, remark) => {
    const from = parameter("from") ?? "";
    const back = previous.get(`${from} ${list}`);
    function forward() {
      previous.set(`${next} ${list}`, from);
      turn(next);
    }
    return (
      (from !== "" || next !== "") &&
      h(
        "footer",
        { key: "paging" },
        remark,
        h("span.push"),
        button("First", () => turn(""), { disabled: from === "" }),
        button("Previous", () => turn(back), { disabled: back === undefined }),
        button("Next", forward, { disabled: next === "" }),
      )
    );
  };
}
