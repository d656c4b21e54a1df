// An exercise's test suite and its results, as crates/teaching/curriculum/src/suite* writes them.

/** @typedef {"passed" | "undecided" | "failed"} Verdict */
/** @typedef {"error" | "safety" | "liveness" | "efficiency" | "goal"} Kind */
/** @typedef {{ kind: Kind, text: string, only: string[], except: string[] }} Requirement */
/** @typedef {{ id: string, name: string, detail: string, seeds: number | null, seed: number | null, pick: Record<string, string[]> }} Scenario */
/**
 * @typedef {object} Suite
 * @property {string} step
 * @property {string} goal
 * @property {number} seeds
 * @property {Requirement[]} requirements
 * @property {Scenario[]} scenarios
 * @property {{ faults: string[], runs: number } | null} search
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
 * @property {object} [evidence] Where it can be seen; see `Evidence` in crates/teaching/curriculum.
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
/** @typedef {{ id: string, name: string }} Named A row or a scenario. */
/** @typedef {{ verdict: Verdict, kinds: Partial<Record<Kind, Verdict>>, rows: Row[], is_over: boolean, untested_lines?: number[] }} Report */

/** The most serious first. @type {Kind[]} */
export const KINDS = ["error", "safety", "liveness", "efficiency", "goal"];

const LIST = new Intl.ListFormat("en-GB");

/** @param {string[]} words */
export const listed = (words) => LIST.format(words);

/**
 * A step's suite.
 * @param {string} address Of the lesson's suites.
 * @param {string} step
 * @param {string} [edited] An edited copy's suites as JSON, which stand in for those.
 * @returns {Promise<Suite>}
 */
export async function loadSuite(address, step, edited) {
  const response = edited ? new Response(edited) : await fetch(address);
  /** @type {Suite[]} */
  const suites = await response.json();
  const suite = suites.find((one) => one.step === step);
  if (!suite) throw new Error(`${address} has no suite for ${step}`);
  return suite;
}

/** As `is_exploration` in crates/teaching/suites. @param {Scenario} scenario */
const isExploration = ({ pick }) => "explore.method" in pick;

/** The scenarios that explore. Each has its limits as its detail, and gets a row only when it begins. @param {Suite} suite */
export const explorations = ({ scenarios }) => scenarios.filter(isExploration);

/** The rows that explore. Each has what it has covered as its detail. @param {Suite | null | undefined} suite @param {Row[]} rows */
export const explored = (suite, rows) => rows.filter((row) => suite && explorations(suite).some(({ id }) => id === row.id));

/**
 * The rows of a suite that has not run, which can be shown without the engine.
 * @param {Suite} suite
 * @returns {Row[]}
 */
export function plan({ scenarios, search, seeds }) {
  const upTo = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index + 1);
  const rows = scenarios.filter((one) => !isExploration(one)).map((one) => ({ ...one, seeds: one.seed === null ? upTo(one.seeds ?? seeds) : [one.seed] }));
  const searched = search && { id: "search", name: "Random faults", detail: listed(search.faults), seeds: upTo(search.runs) };
  return [...rows, ...(searched ? [searched] : [])].map((row) => ({ ...row, runs: [], failure: null }));
}

/**
 * Says where a requirement applies, or where it does not if that is shorter; empty for everywhere.
 * @param {Requirement} requirement
 * @param {Named[]} rows
 */
export function scopeOf({ kind, only, except }, rows) {
  const ids = rows.map((row) => row.id).filter((id) => id !== "search" || kind === "safety");
  const inside = ids.filter((id) => (only.length === 0 || only.includes(id)) && !except.includes(id));
  const outside = ids.filter((id) => !inside.includes(id));
  if (outside.length === 0) return "";
  const [where, whereNot] = [`Only in ${namesOf(inside, rows)}.`, `Not in ${namesOf(outside, rows)}.`];
  return where.length <= whereNot.length ? where : whereNot;
}

/**
 * Names some scenarios. In a suite that includes earlier stages, a whole stage is named at once.
 * @param {string[]} ids
 * @param {Named[]} rows
 */
function namesOf(ids, rows) {
  // An included scenario has the id "vote.split" and the name "Election: Split vote".
  const stageOf = (/** @type {Named} */ row) => (row.id.includes(".") ? row.name.split(": ")[0] : "");
  const stages = [...new Set(rows.map(stageOf))];
  const parts = stages.flatMap((stage) => {
    const all = rows.filter((row) => stageOf(row) === stage);
    const named = all.filter((row) => ids.includes(row.id));
    if (stages.length === 1 || named.length < all.length) return named.map((row) => `“${row.name}”`);
    return stage ? `the “${stage}” scenarios` : "this stage’s own scenarios";
  });
  return listed(parts);
}

/** Lower is more serious. @param {Row} row */
export function rank({ failure }) {
  if (!failure) return Infinity;
  return KINDS.indexOf(failure.kind) + (failure.verdict === "failed" ? 0 : KINDS.length);
}

/** The row with the most serious failure, if any has one. @param {Row[]} rows */
export function worst(rows) {
  return rows.filter((row) => row.failure).sort((a, b) => rank(a) - rank(b))[0];
}

/** How many runs there are, and how many have been made and have passed. @param {Row[]} rows */
export function score(rows) {
  const runs = rows.flatMap((row) => row.runs);
  const passed = runs.filter((run) => run === "passed").length;
  return { all: rows.flatMap((row) => row.seeds).length, made: runs.length, passed };
}
