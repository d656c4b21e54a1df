// A row of keys that on-screen keyboards lack or hide.

import { indentLess, indentMore, redo, undo } from "@codemirror/commands";
import { showPanel } from "@codemirror/view";

import { make } from "../../../../static/shared/dom.js";

/** @import { EditorView } from "@codemirror/view" */

/** @param {string} text @returns {(view: EditorView) => void} */
const type = (text) => (view) => view.dispatch(view.state.replaceSelection(text), { userEvent: "input.type" });

/** @type {[string, (view: EditorView) => unknown][]} */
const KEYS = [
  ["Outdent", indentLess],
  ["Indent", indentMore],
  [":", type(":")],
  ["_", type("_")],
  ["Undo", undo],
  ["Redo", redo],
];

export const touchKeys = showPanel.of((view) => {
  const keys = KEYS.map(([name, command]) => {
    const key = make("button", {}, name);
    // Taking the focus would close the keyboard.
    key.onmousedown = (event) => event.preventDefault();
    key.onclick = () => command(view);
    return key;
  });
  const dom = make("div", {}, ...keys);
  dom.className = "cm-keys";
  return { dom, top: true };
});
