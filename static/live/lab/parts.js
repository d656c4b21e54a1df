// What the lab's screens have in common.

import { button } from "../../shared/button.js";
import { showDialog } from "../../shared/dialog.js";
import { make } from "../../shared/dom.js";

/** @import { Child } from "../../shared/dom.js" */

/** @type {WeakMap<Element, string>} */
const drawn = new WeakMap();

/** Adds the lab's style sheet to a page that is not the lab's own. */
export function addStyle() {
  if (document.getElementById("lab-style")) return;
  document.head.append(make("link", { id: "lab-style", rel: "stylesheet", href: new URL("style.css", import.meta.url).href }));
}

/** Replaces an element's children if they have changed, and keeps the focus. @param {Element} element @param {Child[]} children */
export function redraw(element, ...children) {
  const next = make("div", {}, ...children);
  if (drawn.get(element) === next.innerHTML) return;
  drawn.set(element, next.innerHTML);
  const focused = element.contains(document.activeElement) && document.activeElement?.id;
  element.replaceChildren(...next.childNodes);
  if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
}

/** @type {typeof button} */
export const mainButton = (id, label, onclick) => Object.assign(button(id, label, onclick), { className: "btn lab-main" });

/** Opens a dialog in the place of any other of the lab's. @param {string} title @param {Child[]} children */
export function openDialog(title, ...children) {
  closeDialog();
  return showDialog("lab", title, ...children);
}

export function closeDialog() {
  const dialog = /** @type {HTMLDialogElement | null} */ (document.getElementById("lab-dialog"));
  dialog?.close();
  dialog?.remove();
}

/** @param {unknown} error */
export const reasonOf = (error) => /** @type {Error} */ (error).message;
