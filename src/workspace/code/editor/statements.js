// The debugger knows a statement by its first line. These relate any other line to that.

import { syntaxTree } from "@codemirror/language";

/** @import { EditorState } from "@codemirror/state" */

/** What can carry a statement over the end of a line. */
const CONTINUED = /Expression$|List$|String$|^ImportStatement$|^AssignStatement$|^ReturnStatement$/;
/** Lines that never run themselves, but introduce the next statement. */
const INTRODUCTORY = /^\s*((else|finally)\s*:\s*)?(#.*)?$|^\s*@|^\s*(global|nonlocal)\s|^\s*r?("""|''')/;

/** The first line of the statement that a line belongs to. @param {EditorState} state @param {number} number @returns {number} */
export function statementStart(state, number) {
  const { from } = state.doc.line(number);
  for (let node = syntaxTree(state).resolveInner(from, 1); node.parent && node.name !== "Body"; node = node.parent) {
    if (node.from < from && CONTINUED.test(node.name)) return statementStart(state, state.doc.lineAt(node.from).number);
  }
  return number;
}

/** The last line of the statement that begins on a line. @param {EditorState} state @param {number} first */
export function statementEnd(state, first) {
  let last = first;
  while (last < state.doc.lines && statementStart(state, last + 1) === first) last++;
  return last;
}

/** The line whose running stands for this one's. @param {EditorState} state @param {number} number */
export function tracedLine(state, number) {
  let first = statementStart(state, number);
  while (INTRODUCTORY.test(state.doc.line(first).text) && statementEnd(state, first) < state.doc.lines) {
    first = statementEnd(state, first) + 1;
  }
  return first;
}
