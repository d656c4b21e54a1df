// The lab view's table of steps, one for each lesson that the class is working on.

import { make } from "../../shared/dom.js";
import { isSamePlace } from "./record.js";
import { busiest, remarks, students } from "./words.js";

/** @import { LabView, Outline, OutlineRow, Row, Totals } from "./types.js" */
/** @import { Outlines } from "./words.js" */

const PREFIXES = { step: "", ending: "", goal: "Goal: ", exercise: "Exercise: ", challenge: "Challenge: " };

/** The lab's own lesson comes first. @param {Totals} lab */
export const lessonsOf = (lab) => [...new Set([lab.assignment.lesson, ...lab.rows.map((row) => row.place.lesson)])];

/** @param {LabView} lab @param {Outlines} outlines */
export function stepTables(lab, outlines) {
  const [most, highlighted] = [Math.max(1, ...lab.rows.map((row) => row.here)), busiest(lab, outlines)];
  let elsewhere = lab.sharing;
  const table = (/** @type {string} */ lesson, /** @type {Outline} */ outline) => {
    const isAssigned = lesson === lab.assignment.lesson;
    const bodies = outline.rows.map((step) => {
      const row = lab.rows.find(({ place }) => isSamePlace(place, { lesson, step: step.id }));
      elsewhere -= row?.here ?? 0;
      return (row || (isAssigned && !step.isOptional)) && stepRows(step, row, most, Boolean(row) && row === highlighted);
    });
    const headings = ["Step", "Students there now", "Solved"].map((name) => make("th", { scope: "col" }, name));
    const caption = make("caption", { className: isAssigned ? "said" : "" }, outline.title);
    return make("table", {}, caption, make("thead", {}, make("tr", {}, ...headings)), ...bodies);
  };
  const tables = lessonsOf(lab).map((lesson) => {
    const outline = outlines.get(lesson);
    return outline && table(lesson, outline);
  });
  return [...tables, elsewhere > 0 && make("p.muted", {}, `${students(elsewhere)} ${elsewhere === 1 ? "is" : "are"} elsewhere, such as in the studio or a playground.`)];
}

/** @param {OutlineRow} step @param {Row | undefined} row @param {number} most @param {boolean} isBusiest */
function stepRows({ id, number, kind, title }, row, most, isBusiest) {
  const bar = make("i", {});
  bar.style.setProperty("--share", String((row?.here ?? 0) / most));
  const figures = make(
    "tr",
    {},
    make("th", { scope: "row", title }, make("span.muted", {}, number > 0 && `${number} `), PREFIXES[kind] + title.replace(/\.$/, "")),
    row?.here ? make("td.here", {}, bar, make("b", {}, String(row.here))) : make("td.here.muted", {}, "0"),
    make("td.wins", {}, row && row.reached > 0 && `${row.solved} of ${row.reached}`),
  );
  const unmet = row?.unmet && make("p.unmet", {}, "Most often unmet: ", make("b", {}, `“${row.unmet[0].replace(/\.$/, "")}”`), ` (${students(row.unmet[1])})`);
  const rest = row && remarks(row, kind);
  const notes = (unmet || rest) && make("tr", {}, make("td.notes", { colSpan: 3 }, unmet, rest && make("p.muted", {}, rest)));
  return make("tbody", { className: isBusiest ? "busiest" : "", "data-step": id }, figures, notes);
}
