// What a pass leaves open: the lines that no test ran, in the Tests tab and in the editor.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

import { make } from "../../../../static/shared/dom.js";
import { position } from "./marks.js";

/** @import { StateEffectType } from "@codemirror/state" */
/** @import { State } from "./results.js" */

const MARK = Decoration.line({ class: "cm-untested", attributes: { title: "No test ran this line" } });

/** Replaces the marked lines, which are in order. @type {StateEffectType<number[]>} */
export const markUntested = StateEffect.define();

export const untestedMarks = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    for (const effect of effects) {
      if (effect.is(markUntested)) return Decoration.set(effect.value.map((line) => MARK.range(position(newDoc, line, 1))));
    }
    return marks.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** They are known only while the editor holds a program that has passed. @param {State | undefined} state */
export const untestedLines = (state) => (state && !state.isStale && state.attempt?.report?.untested_lines) || [];

/** A sentence in which each range of lines leads to its place in the editor. @param {State} state */
export function untestedNote({ attempt, isStale }) {
  const parts = ((!isStale && attempt?.report?.untested_note) || []).map(({ text, line }) => {
    return line === null ? text : make("button.link", { type: "button", "data-action": "line", "data-line": line, title: `Go to line ${line}` }, text);
  });
  return parts.length > 0 && make("p.untested", {}, ...parts);
}
