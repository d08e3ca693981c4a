import { asApiError, logIn } from "../core/api.js";
import { h } from "../core/dom.js";
import { sentence } from "../core/format.js";
import { notice } from "../parts/widgets.js";

/** @import {Session} from "../core/types.js" */

/**
 * @param {string} remark why the user has to log in again, or empty
 * @param {() => void} redraw
 * @param {(session: Session) => void} done
 */
export function loginView(remark, redraw, done) {
  let error = "";
  let pending = false;

  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  async function submit(event) {
    event.preventDefault();
    if (pending) return;
    const form = new FormData(event.target);
    [pending, error, remark] = [true, "", ""];
    redraw();
    try {
      done(await logIn(String(form.get("user")), String(form.get("password"))));
    } catch (failure) {
      [pending, error] = [false, sentence(asApiError(failure).message)];
      redraw();
    }
  }

  /** @type {(id: string, label: string, type: string, autocomplete: string) => import("../core/dom.js").Child} */
  const field = (id, label, type, autocomplete) =>
    h(
      "div.field",
      null,
      h("label", { for: id }, label),
      h("input", { id, name: id, type, autocomplete, required: true, autocapitalize: "off", spellcheck: "false" }),
    );

  return () =>
    h(
      "main.login",
      { key: "login" },
      h("div.brand", null, h("img", { src: "icon.svg", alt: "", width: 36, height: 36 }), "NGrid"),
      h(
        "form.card.stack",
        { method: "post", onsubmit: submit },
        h(
          "div",
          null,
          h("h1", null, "Log in"),
          h("p.muted", null, "Use your Karaf account. The password of karaf is in this node's etc/users.properties."),
        ),
        remark && notice("info", remark),
        field("user", "User", "text", "username"),
        field("password", "Password", "password", "current-password"),
        error && notice("bad", error),
        h("button.button.primary", { "aria-disabled": pending }, pending ? "Logging in…" : "Log in"),
      ),
    );
}
