// Where the editor is too narrow for a whole line, the page sets `--code-wrap` and `--code-hang`.
// A line then wraps further in than it began, so the indentation still shows the structure.
// On a phone that would leave code hard to edit, so `--comment-*` wraps only lines with comments.

import { RangeSetBuilder } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

const indents = EditorView.decorations.compute(["doc"], ({ doc }) => {
  /** @type {RangeSetBuilder<Decoration>} */
  const lines = new RangeSetBuilder();
  for (let number = 1; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    const style = `--indent: ${text.length - text.trimStart().length}`;
    lines.add(from, from, Decoration.line({ class: /#|"""/.test(text) ? "cm-prose" : "", attributes: { style } }));
  }
  return lines.finish();
});

const hanging = EditorView.theme({
  ".cm-scroller .cm-content": { whiteSpace: "var(--code-wrap, pre)", flexShrink: "var(--code-hang, 0)" },
  ".cm-content .cm-line": {
    overflowWrap: "anywhere",
    "--hang": "calc(var(--code-hang, 0) * (var(--indent) + 6) * 1ch)",
    paddingLeft: "calc(10px + var(--hang))",
    textIndent: "calc(-1 * var(--hang))",
  },
  ".cm-content .cm-prose": {
    "--hang": "calc(var(--code-hang, var(--comment-hang, 0)) * (var(--indent) + 6 * var(--code-hang, 0.33)) * 1ch)",
    boxSizing: "border-box",
    maxWidth: "var(--comment-width, none)",
    whiteSpace: "var(--code-wrap, var(--comment-wrap, pre))",
  },
  ".cm-line::after": { textIndent: "0" },
});

export const wrap = [indents, hanging];
