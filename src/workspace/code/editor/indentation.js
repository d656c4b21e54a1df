// The editor indents with spaces, and Python cannot mix those with tabs, although they look alike.

import { pythonLanguage } from "@codemirror/lang-python";
import { ChangeSet, EditorState, Text } from "@codemirror/state";

export const TAB_SIZE = 4;

/**
 * The changes that turn each tab of an indentation into spaces. A tab inside a string is data.
 * @param {string} program
 */
function expansions(program) {
  const margins = [...program.matchAll(/^[ \t]*\t/gm)];
  if (!margins.length) return [];
  const tree = pythonLanguage.parser.parse(`${program}\n\n`);
  const isInString = (/** @type {number} */ at) => {
    for (let node = tree.resolveInner(at, 0); node.parent; node = node.parent) {
      if (node.name.endsWith("String")) return true;
    }
    return false;
  };
  // While a triple quote is unmatched, the insides of later strings look like code.
  if (isInString(program.length + 1)) return [];
  const changes = [];
  for (const { 0: margin, index } of margins.filter(({ index }) => !isInString(index))) {
    let column = 0;
    for (const [offset, blank] of [...margin].entries()) {
      const width = blank === "\t" ? TAB_SIZE - (column % TAB_SIZE) : 1;
      if (blank === "\t") changes.push({ from: index + offset, to: index + offset + 1, insert: " ".repeat(width) });
      column += width;
    }
  }
  return changes;
}

/** A program, indented with spaces alone. @param {string} program */
export function withSpaces(program) {
  const changes = ChangeSet.of(expansions(program), program.length);
  return changes.apply(Text.of(program.split("\n"))).toString();
}

/** Converts the whole program at any input, because one from a link may have tabs already. */
export const spacesOnly = EditorState.transactionFilter.of((transaction) => {
  // Changing the text would end an input method's composition.
  const isInput = transaction.isUserEvent("input") && !transaction.isUserEvent("input.type.compose");
  if (!transaction.docChanged || !isInput) return transaction;
  const changes = expansions(transaction.newDoc.toString());
  return changes.length ? [transaction, { changes, sequential: true }] : transaction;
});
