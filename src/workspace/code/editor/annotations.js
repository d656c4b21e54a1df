// A call in the text: the lines that ran, those that did not, and a note on what each did.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

import { statementEnd, tracedLine } from "./statements.js";
import { tint } from "./theme.js";

/** @import { EditorState, StateEffectType } from "@codemirror/state" */
/** @import { Annotations } from "../../../../static/debugger/notes.js" */

/** Between a line that is brought into view and the editor's edge. */
const MARGIN_PX = 24;

/** @type {StateEffectType<Annotations | null>} */
const replace = StateEffect.define();

class Notes extends WidgetType {
  /** @param {HTMLElement} element */
  constructor(element) {
    super();
    this.element = element;
  }

  toDOM() {
    return this.element;
  }

  /** @param {Notes} other */
  eq(other) {
    return this.element.isEqualNode(other.element);
  }
}

/** @param {EditorState} state @param {Annotations} annotations */
function decorate(state, { ran, earlier, functions, pointed }) {
  const { doc } = state;
  const ranges = [];
  /** @type {Map<number, string>} */
  const classes = new Map();
  for (const [first, last] of functions) {
    for (let line = first; line <= Math.min(last, doc.lines); line++) {
      if (!ran.has(tracedLine(state, line))) classes.set(line, "cm-skipped");
    }
  }
  for (const [first, notes] of ran) {
    if (first < 1 || first > doc.lines) continue;
    const last = statementEnd(state, first);
    const name = first === pointed ? "cm-lit" : earlier.includes(first) ? "cm-earlier" : "cm-current";
    for (let line = first; line <= last; line++) classes.set(line, `cm-ran ${name}`);
    if (notes) ranges.push(Decoration.widget({ widget: new Notes(notes), side: 1 }).range(doc.line(last).to));
  }
  for (const [line, name] of classes) ranges.push(Decoration.line({ class: name }).range(doc.line(line).from));
  return Decoration.set(ranges, true);
}

const field = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, docChanged, startState }) {
    // Any edit can change what every other line would have done.
    if (docChanged) return Decoration.none;
    for (const effect of effects) {
      if (effect.is(replace)) return effect.value ? decorate(startState, effect.value) : Decoration.none;
    }
    return marks;
  },
  provide: (marks) => EditorView.decorations.from(marks),
});

/** @param {EditorView} view @param {Annotations | null} annotations */
export function annotate(view, annotations) {
  if (annotations || view.state.field(field).size > 0) view.dispatch({ effects: replace.of(annotations) });
}

/**
 * Scrolls the editor, but never the page, to a line and as much as fits up to the `last`.
 * @param {EditorView} view
 * @param {number} first
 * @param {number} last
 */
export function reveal(view, first, last) {
  const block = (/** @type {number} */ line) => view.lineBlockAt(view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines))).from);
  const scroll = () =>
    view.requestMeasure({
      read: () => [block(first).top, block(last).bottom],
      write([top, bottom]) {
        const box = view.scrollDOM;
        if (top >= box.scrollTop && bottom + 4 <= box.scrollTop + box.clientHeight) return;
        box.scrollTo(0, top - Math.max(MARGIN_PX, (box.clientHeight - (bottom - top)) / 2));
      },
    });
  scroll();
  // The notes of lines that were out of view have no height until they have been drawn.
  requestAnimationFrame(() => requestAnimationFrame(scroll));
}

const look = EditorView.theme({
  ".cm-scroller": { containerType: "inline-size" },
  ".cm-lineNumbers .cm-gutterElement": { cursor: "pointer" },
  // A note that does not fit beside its line goes beneath it.
  ".cm-content .cm-line.cm-ran": {
    "--hang": "calc((var(--indent) + 2) * 1ch)",
    boxSizing: "border-box",
    maxWidth: "calc(100cqw - 3em - 1px)",
    whiteSpace: "pre-wrap",
  },
  ".cm-earlier": { boxShadow: `inset 4px 0 ${tint("code-name", 35)}` },
  ".cm-content .cm-line.cm-ran.cm-current": { backgroundColor: tint("code-name", 9), boxShadow: "inset 4px 0 var(--code-name)" },
  ".cm-line.cm-skipped, .cm-line.cm-skipped span": { color: "var(--muted)", fontWeight: "400" },
  ".notes": { font: "0.93em/1.2 var(--sans)", whiteSpace: "normal", textIndent: "0", userSelect: "none" },
  ".note, .repeats": {
    display: "inline-block",
    boxSizing: "border-box",
    maxWidth: "calc(100% - 0.6em)",
    marginLeft: "0.5em",
    padding: "0.1em 0.4em 0",
    border: "1px solid",
    borderRadius: "5px",
    backgroundColor: "var(--paper)",
    color: "var(--code-name)",
    font: "inherit",
    verticalAlign: "top",
  },
  ".note.value, .note.omission": { borderColor: "var(--edge)", color: "var(--ink)" },
  ".note.omission, .repeats": { borderStyle: "dashed" },
  ".note.error": { color: "var(--bad)", fontWeight: "700" },
  ".note.condition > :last-child": { fontWeight: "700" },
  ".notes button": { cursor: "pointer" },
  ".notes .link": { padding: "0", border: "0", background: "none", color: "inherit", font: "inherit", textDecoration: "underline" },
  ".passes": { display: "block", maxHeight: "12em", overflow: "auto" },
  ".passes > span": { display: "block", paddingBlock: "1px" },
});

export const annotations = [field, look];
