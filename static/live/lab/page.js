// Questions to the lesson page's program, which src/lesson_page/lab.rs answers.

/** @import { Answers } from "./types.js" */

/** The first answer has to be downloaded. */
const PATIENCE_MS = 30_000;

/**
 * @template {keyof Answers} Kind
 * @param {Kind} kind
 * @param {{ lesson?: string, link?: string, program?: number | null, totals?: string }} about
 * @returns {Promise<Answers[Kind]>}
 */
export function askPage(kind, { lesson, link, program, totals } = {}) {
  let timer = 0;
  return new Promise((resolve, reject) => {
    timer = setTimeout(() => reject(new Error("Part of the page did not load. Check your connection.")), PATIENCE_MS);
    dispatchEvent(Object.assign(new Event("lab-question"), { kind, lesson, link, program, totals, resolve, reject }));
  }).finally(() => clearTimeout(timer));
}
