// A lab's figures as CSV, with a row for each step. It has no desk numbers and no runs.

import { isSamePlace } from "./record.js";
import { lessonsOf } from "./steps.js";

/** @import { Totals } from "./types.js" */
/** @import { Outlines } from "./words.js" */

const COLUMNS =
  "saved_at,lesson,step,number,kind,title,here,stuck,reached,solved,used_hints,saw_solution," +
  "failed_attempts,most_often_unmet,unmet_by";

/**
 * Students' browsers supply some of the text, which a spreadsheet must not take for a formula.
 * @param {string | number | undefined} value
 */
function field(value = "") {
  const text = String(value).replace(/^(?=\s*[=+\-@＝＋－＠]|[\t\r\n])/, "'");
  // Some spreadsheets also split at semicolons and tabs.
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * @param {Totals} lab
 * @param {Outlines} outlines
 * @param {Date} now
 */
export function labCsv(lab, outlines, now) {
  const savedAt = now.toISOString().replace(/\.\d+/, "");
  const lines = [COLUMNS];
  for (const lesson of lessonsOf(lab)) {
    for (const { id, number, kind, title } of outlines.get(lesson)?.rows ?? []) {
      const row = lab.rows.find(({ place }) => isSamePlace(place, { lesson, step: id }));
      if (!row && lesson !== lab.assignment.lesson) continue;
      const { here, stuck, reached, solved, hinted, shown, failures, unmet } = row ?? {};
      const counts = [here, stuck?.[0], reached, solved, hinted, shown, failures];
      const step = [savedAt, lesson, id, number || "", kind, title];
      const values = [...step, ...counts.map((count) => count ?? 0), unmet?.[0], unmet?.[1]];
      lines.push(values.map(field).join(","));
    }
  }
  return `${lines.join("\r\n")}\r\n`;
}
