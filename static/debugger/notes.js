// The notes beside the lines of a call. src/workspace/code/editor/annotations.js places them.

import { make } from "../shared/dom.js";
import { counted } from "../shared/words.js";
import { actionButton, commandButton, lineName, linked } from "./controls.js";

/** @import { Call, Note, RanLine } from "./view.js" */

/**
 * What to mark in one file.
 * @typedef {object} Annotations
 * @property {Map<number, HTMLElement | null>} ran The lines that ran, each with its notes.
 * @property {number[]} earlier Those of them that ran only before the wait that the call ends.
 * @property {[number, number][]} functions The first and the last line of each function that ran.
 * @property {number | undefined} pointed The line to highlight.
 */

/**
 * @param {Call} call
 * @param {boolean} inProtocol
 * @param {string} unfolded The name of the line whose every pass is listed.
 * @returns {Annotations}
 */
export function annotationsOf({ lines, functions, focus, isPointed }, inProtocol, unfolded) {
  const own = lines.filter(({ line }) => line.inProtocol === inProtocol);
  return {
    ran: new Map(own.map((ran) => [ran.line.number, notesOf(ran, lineName(ran.line) === unfolded)])),
    earlier: own.filter(({ isEarlier }) => isEarlier).map(({ line }) => line.number),
    functions: functions.filter(([first]) => first.inProtocol === inProtocol).map(([first, last]) => [first.number, last]),
    pointed: isPointed && focus?.inProtocol === inProtocol ? focus.number : undefined,
  };
}

/** @param {RanLine} ran @param {boolean} isUnfolded */
function notesOf({ line, passes: all }, isUnfolded) {
  // A loop's header runs once more to find that it has finished.
  const noted = all.filter((pass) => pass.notes.length > 0);
  const passes = noted.length > 0 ? noted : all;
  const last = passes.at(-1)?.notes.map(note) ?? [];
  if (passes.length < 2) return last.length > 0 ? make("span.notes", {}, ...last) : null;
  // The calls of a lambda are listed with its line, but are not runs of that line.
  const runs = passes.filter((pass) => !pass.isEntry).length || passes.length;
  const times = `${runs} times${isUnfolded || last.length === 0 ? "" : ", last:"}`;
  const words = runs === 1 ? counted(passes.length - 1, "lambda call") : times;
  const repeats = commandButton("button.repeats", "repeats", words, {
    title: "List every time that this line ran",
    "data-line": lineName(line),
    "aria-expanded": String(isUnfolded),
  });
  if (!isUnfolded) return make("span.notes", {}, repeats, ...last);
  const rows = passes.map(({ action, notes }, position) => make("span", {}, actionButton("button.link", action, `${position + 1}.`), ...notes.map(note)));
  return make("span.notes", {}, repeats, make("span.passes", {}, ...rows));
}

/** @param {Note} note */
const note = ({ kind, parts }) => make(`span.note.${kind}`, {}, ...parts.map(linked));

/** The highlighted line and its notes, for a screen reader. @param {Call} call */
export function spoken({ lines, focus, isPointed }) {
  if (!focus || !isPointed) return "";
  const notes = lines.find(({ line }) => lineName(line) === lineName(focus))?.passes.at(-1)?.notes ?? [];
  return `. At ${lineName(focus)}. ${notes.map(({ parts }) => parts.map(({ text }) => text).join("")).join("; ")}`;
}
