// An exercise's tests and their results, as `Specification` and `Results` in crates/teaching/lesson/src/test_runner write them.

/** @typedef {"passed" | "undecided" | "failed"} Verdict */
/** @typedef {"error" | "safety" | "liveness" | "efficiency" | "goal"} Kind */
/** @typedef {{ kind: Kind, name: string, meaning: string }} KindLabel */
/** @typedef {{ step: string, goal: string }} Suite Only the engine reads its other fields. */
/**
 * @typedef {object} Specification
 * @property {Suite} suite
 * @property {Report} planned The results before the first run.
 * @property {{ label: KindLabel, requirements: { text: string, scope: string | null }[] }[]} sections
 * @property {string | null} search_note
 * @property {{ name: string, limits: string }[]} explorations
 */
/**
 * @typedef {object} Failure
 * @property {Verdict} verdict
 * @property {Kind} kind
 * @property {number} seed
 * @property {string} expected
 * @property {string} found
 * @property {number | null} line
 * @property {{ function: string, line: number }[]} traceback
 * @property {[string, string][]} schedule
 * @property {string | null} link
 * @property {object} [evidence] Where it can be seen; see `Evidence` in crates/teaching/lesson.
 */
/**
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {string} detail
 * @property {number[]} seeds
 * @property {Verdict[]} runs
 * @property {Failure | null} failure
 */
/**
 * @typedef {object} Report
 * @property {Verdict} verdict
 * @property {Partial<Record<Kind, Verdict>>} kinds
 * @property {Row[]} rows
 * @property {boolean} is_over
 * @property {{ id: string, is_worst: boolean, summary: string }[]} failures The most serious first.
 * @property {KindLabel[]} labels Those of `kinds`, in order.
 * @property {{ passed: number, made: number, all: number }} runs
 * @property {string} tally
 * @property {string} progress
 * @property {string | null} explored
 * @property {number[]} untested_lines
 * @property {{ text: string, line: number | null }[]} untested_note
 * @property {string[]} unmet
 */

/**
 * A step's tests.
 * @param {string} address Of the lesson's specifications.
 * @param {string} step
 * @param {string} [edited] An edited copy's specifications as JSON, which stand in for those.
 * @returns {Promise<Specification>}
 */
export async function loadSpecification(address, step, edited) {
  const response = edited ? new Response(edited) : await fetch(address);
  /** @type {Specification[]} */
  const specifications = await response.json();
  const specification = specifications.find(({ suite }) => suite.step === step);
  if (!specification) throw new Error(`${address} has no suite for ${step}`);
  return specification;
}
