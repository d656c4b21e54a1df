// What the page marks in the text: an error, the line behind what is selected on the stage, and the narration's quotes.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @import { Diagnostic } from "@codemirror/lint" */
/** @import { StateEffectType, Text } from "@codemirror/state" */
/** @typedef {{ line: number, column: number, endLine: number, endColumn: number, message: string }} Fault */

/** Highlights a line, with a note after it; line 0 for none. @type {StateEffectType<{ line: number, note: string }>} */
export const light = StateEffect.define();

export const lit = StateField.define({
  create: () => Decoration.none,
  update(lines, { effects, changes, newDoc }) {
    for (const effect of effects) {
      if (!effect.is(light)) continue;
      const { line, note } = effect.value;
      const mark = Decoration.line({ class: "cm-lit", attributes: note ? { "data-note": note } : {} });
      return line ? Decoration.set(mark.range(position(newDoc, line, 1))) : Decoration.none;
    }
    return lines.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Sets the phrases that the narration quotes, one on each line. @type {StateEffectType<string>} */
export const quote = StateEffect.define();

const QUOTE = Decoration.mark({ class: "cm-quoted" });

/** Marks the first occurrence of each phrase. @param {Text} doc @param {string} phrases */
export function quotes(doc, phrases) {
  const text = doc.toString();
  return phrases.split("\n").flatMap((phrase) => {
    const from = phrase ? text.indexOf(phrase) : -1;
    return from < 0 ? [] : [QUOTE.range(from, from + phrase.length)];
  });
}

/** @type {StateField<string>} */
export const quoted = StateField.define({
  create: () => "",
  update: (phrases, { effects }) => effects.find((effect) => effect.is(quote))?.value ?? phrases,
  provide: (field) =>
    EditorView.decorations.compute([field, "doc"], (state) =>
      Decoration.set(quotes(state.doc, state.field(field)), true),
    ),
});

/**
 * The position nearest to a line and a column, both counted from 1.
 * @param {Text} doc
 * @param {number} line
 * @param {number} column
 */
export function position(doc, line, column) {
  if (line > doc.lines) return doc.length;
  const found = doc.line(Math.max(1, line));
  const before = [...found.text].slice(0, Math.max(0, column - 1)).join("");
  return Math.min(found.to, found.from + before.length);
}

/** @param {Text} doc @param {Fault} fault @returns {Diagnostic} */
export function diagnostic(doc, { line, column, endLine, endColumn, message }) {
  let from = position(doc, line, column);
  let to = position(doc, endLine, endColumn);
  if (to <= from) {
    // Nothing to underline: the character before, or the one after.
    const found = doc.lineAt(from);
    if (from < found.to) to = from + 1;
    else from = Math.max(found.from, from - 1);
  }
  return { from, to: Math.max(from, to), severity: "error", message };
}
