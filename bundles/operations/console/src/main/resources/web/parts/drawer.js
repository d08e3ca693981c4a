import { h, render } from "../core/dom.js";
import { replace } from "../core/route.js";
import { createDialog } from "./dialogs.js";
import { button } from "./widgets.js";

/** @import {Child} from "../core/dom.js" */

/**
 * A panel at the side of the page that is open while the address has a parameter.
 * @param {string} parameter
 */
export function drawer(parameter) {
  /** @type {HTMLDialogElement | undefined} */
  let dialog;
  let disposed = false;

  function close() {
    if (dialog) replace({ [parameter]: undefined });
  }

  function hide() {
    dialog?.close();
    dialog = undefined;
  }

  /** @param {string} title */
  function create(title) {
    const created = createDialog(title);
    created.className = "drawer";
    // Escape closes the dialog itself, and the address has to follow.
    created.addEventListener("close", () => dialog === created && close());
    created.addEventListener("mousedown", (event) => event.target === created && event.offsetX < 0 && close());
    return created;
  }

  return {
    close,
    dispose() {
      disposed = true;
      hide();
    },
    /**
     * @param {string | undefined} title undefined hides the panel
     * @param {() => Child} body
     */
    show(title, body) {
      if (title === undefined || disposed) return hide();
      const opening = !dialog;
      dialog ??= create(title);
      const header = h(
        "div.title",
        null,
        h("h2", null, title),
        button("", close, { kind: "quiet", icon: "close", label: "Close" }),
      );
      render(dialog, h("div.stack", null, header, body()));
      if (opening) dialog.showModal();
    },
  };
}
