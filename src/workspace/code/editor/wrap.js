// Where the editor is too narrow for a whole line, the page sets `--code-wrap` and `--code-hang`.
// A line then wraps further in than it began, so the indentation still shows the structure.

import { RangeSetBuilder } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

const indents = EditorView.decorations.compute(["doc"], ({ doc }) => {
  /** @type {RangeSetBuilder<Decoration>} */
  const lines = new RangeSetBuilder();
  for (let number = 1; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    const style = `--indent: ${text.length - text.trimStart().length}`;
    lines.add(from, from, Decoration.line({ attributes: { style } }));
  }
  return lines.finish();
});

const hanging = EditorView.theme({
  ".cm-scroller .cm-content": { whiteSpace: "var(--code-wrap, pre)", flexShrink: "var(--code-hang, 0)" },
  ".cm-content .cm-line": {
    "--hang": "calc(var(--code-hang, 0) * (var(--indent) + 6) * 1ch)",
    paddingLeft: "calc(10px + var(--hang))",
    textIndent: "calc(-1 * var(--hang))",
  },
  ".cm-line::after": { textIndent: "0" },
});

export const wrap = [indents, hanging];
