// A modal dialog for the scripts outside Yew, in the style of src/app/dialog.rs.

import { button } from "./button.js";
import { make, present } from "./dom.js";

/** @import { Child } from "./dom.js" */

/**
 * Shows a dialog, which leaves the page when it closes.
 * @param {string} name Its id is `NAME-dialog`, and that of its button `NAME-close`.
 * @param {string} title
 * @param {Child[]} children
 */
export function showDialog(name, title, ...children) {
  const id = `${name}-dialog`;
  const close = button(`${name}-close`, "Close", () => dialog.close());
  const head = make("div.dialog-head", {}, make("h2", { id: `${id}-title` }, title), close);
  const dialog = make("dialog", { id, "aria-labelledby": `${id}-title` }, head, ...present(children));
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}
