// What a live lab may know about a finished attempt. Messages, tracebacks and links can all quote
// the program, so this has only counts and the suite's own words.

/** @import { Report, Specification } from "./suite.js" */

/** @param {Specification} specification @param {Report | null} report @param {boolean} hasPassed */
export function outcome({ suite, planned }, report, hasPassed) {
  const { runs, unmet } = report ?? planned;
  return { step: suite.step, hasPassed, passed: runs.passed, all: runs.all, unmet };
}
