// What the Tests tab shows. Its buttons name their actions, and tests.js does them.

import { make } from "../../../../static/shared/dom.js";
import { verdict } from "./testing.js";
import { untestedNote } from "./untested.js";

/** @import { Attributes, Child } from "../../../../static/shared/dom.js" */
/** @import { Failure, Kind, KindLabel, Report, Row, Specification, Verdict } from "./suite.js" */
/** @import { Attempt } from "./testing.js" */

/**
 * @typedef {object} State
 * @property {Specification | null | undefined} specification Undefined while it loads; null if it did not.
 * @property {Attempt | undefined} attempt
 * @property {boolean} isStale The program has been edited since the attempt.
 * @property {string | undefined} open The id of the row whose failure is shown.
 * @property {string | undefined} staged The id of the row whose failure was last put on the stage.
 * @property {boolean} isExpanded The results take the place of the stage.
 */

/** A row with more runs than this has one mark and a count. */
const MARKS_MAX = 6;
/** The innermost frames of a traceback that are shown. */
const FRAMES_MAX = 8;
/** The commands of a failing run that are listed; the timeline has them all. */
const COMMANDS_MAX = 6;

const LIST = new Intl.ListFormat("en-GB");

const SEED = "a number that fixes a run’s random choices, so that the run can be repeated";

const NO_SUITE = "The tests did not load. Check your connection.";

/** @param {`button.${string}`} name @param {string} action @param {string} words @param {Attributes} more */
const button = (name, action, words, more = {}) => make(name, { type: "button", "data-action": action, ...more }, words);

/** @param {Verdict | "waiting" | "skipped"} outcome @param {string} title */
const mark = (outcome, title = "") => make(`i.mark.${outcome}`, title ? { title } : {});

/** Keeps a number on the same line as its unit. @param {string} text */
const unbroken = (text) => text.replace(/(\d) (m?s)\b/g, "$1\u00a0$2");

/** @param {State} state */
const reportOf = ({ specification, attempt }) => attempt?.report ?? specification?.planned;

/**
 * The outcome in a sentence or two, for the task, the speaker and screen readers. It does not change
 * while the tests run, and describes the failure on the stage if there is one.
 * @param {State} state
 */
export function summary(state) {
  const { specification, attempt, isStale } = state;
  if (specification === null) return NO_SUITE;
  if (!attempt) return "";
  if (attempt.isRunning) return "Running the tests…";
  if (isStale) return "You have edited the program since its tests ran.";
  const { tally = "", failures = [] } = reportOf(state) ?? {};
  const staged = failures.find(({ id }) => id === state.staged);
  const [outcome, failure] = [verdict(attempt), staged ?? failures.at(0)];
  if (outcome === "passed") return `${tally}.`;
  const isEnding = !failure || (!staged && attempt.ending?.verdict === outcome);
  return `${outcome === "failed" ? tally : "Undecided"}. ${isEnding ? attempt.ending?.why : failure.summary}`;
}

/** How many runs have passed, with a button that stops the tests or runs them again. @param {State} state */
export function count(state) {
  const { attempt, isStale } = state;
  if (!attempt) return [];
  const line = (/** @type {Child[]} */ ...children) => [make("p.count", {}, ...children)];
  if (attempt.isRunning) {
    const loading = attempt.loading !== null && attempt.loading < 1 && `Loading Python… ${Math.floor(attempt.loading * 100)}%`;
    const waiting = attempt.awaitsBuild && "Waiting for the build…";
    const words = waiting || loading || (attempt.report?.progress ?? "Starting…");
    return line(make("span", {}, words), button("button.link", "stop", "Stop"));
  }
  const outcome = verdict(attempt);
  const words = isStale ? "Out of date" : outcome === "undecided" ? "Undecided" : reportOf(state)?.tally;
  const again = (isStale || outcome === "undecided") && button("button.link", "run", "Run again");
  return line(make("span", {}, !isStale && mark(outcome), words), again, expander(state));
}

/** Trades the stage for a taller panel, where workspace.css allows that. @param {State} state */
function expander(state) {
  const failures = (state.attempt?.report?.rows ?? []).filter((row) => row.failure?.verdict === "failed").length;
  const more = failures > 1 ? "Show all failures" : "Expand";
  return button("button.link.expand", "expand", state.isExpanded ? "Show the stage" : more);
}

/**
 * The panel. Each part keeps its place, empty or not, so that patching keeps the focus.
 * @param {State} state
 * @param {boolean} hasCount
 */
export function results(state, hasCount) {
  const { specification, attempt, isStale } = state;
  if (specification === undefined) return [make("p.muted", {}, "Loading…")];
  if (specification === null) return [make("p", {}, `${NO_SUITE} `, button("button.link", "load", "Try again"))];
  const report = attempt?.report ?? specification.planned;
  const { rows, failures } = report;
  const lengths = rows.map((row) => row.seeds.length).filter((length) => length <= MARKS_MAX);
  const columns = lengths.length < rows.length ? Math.max(5, ...lengths) : Math.max(...lengths);
  const failed = failures.flatMap(({ id }) => rows.filter((row) => row.id === id));
  const ordered = [...failed, ...rows.filter((row) => !row.failure)];
  const table = make(
    `div.table.columns-${columns}${isStale ? ".stale" : ""}`,
    {},
    heading(state, specification, rows, hasCount),
    make("ul.rows", { "aria-label": "Scenarios" }, ...ordered.map((row) => scenario(row, state))),
  );
  return [
    make("div.top", {}, attempt && banner(state, attempt), coverage(state), untestedNote(state)),
    table,
    make("div", {}, attempt && !attempt.isRunning && key(report)),
    requirements(state, specification),
  ];
}

/**
 * Explains the table's terms, and any marks that are neither a tick nor a cross.
 * @param {Report} report
 */
function key({ rows, kinds, labels, runs: { all, made } }) {
  const isUndecided = [...rows.flatMap((row) => row.runs), ...Object.values(kinds)].includes("undecided");
  const terms = [{ name: "Seed", meaning: SEED }, ...labels];
  const items = [
    isUndecided && make("li", {}, mark("undecided"), "Undecided: neither a pass nor a failure"),
    made < all && make("li", {}, mark("skipped"), `Not run (${all - made} of ${all}): skipped after a failure, or stopped`),
    ...terms.map(({ name, meaning }) => Boolean(meaning) && make("li", {}, `${name}: ${meaning}`)),
  ];
  return make("ul.key.muted", {}, ...items);
}

/** What the attempt as a whole has come to. @param {State} state @param {Attempt} attempt */
function banner(state, attempt) {
  if (state.isStale) return make("p.banner", {}, "You have edited the program, so these results are out of date.");
  if (verdict(attempt) === "passed") {
    const words = make("div", {}, make("b", {}, "All tests passed"), kinds(attempt));
    const buttons = [button("button.plain", "download", "Download"), button("button.black", "continue", "Continue")];
    return make("div.banner.passed", {}, mark("passed"), words, make("div.buttons", {}, ...buttons));
  }
  if (!attempt.ending) return false;
  const { verdict: outcome, why, line } = attempt.ending;
  const neither = verdict(attempt) === "undecided" && " That is neither a pass nor a failure.";
  return make(`div.banner.${outcome}`, {}, mark(outcome), make("p", {}, why, neither, ...onLine(line)));
}

/** What a pass has explored. @param {State} state */
function coverage({ attempt, isStale }) {
  const explored = attempt && !isStale && verdict(attempt) === "passed" && attempt.report?.explored;
  return explored ? make("p.explored", {}, explored) : false;
}

/** A kind's verdict, which is still to come while the tests run. @param {Attempt} attempt @param {Kind} kind */
function verdictOf({ report, isRunning }, kind) {
  const outcome = report?.kinds[kind] ?? "undecided";
  return isRunning && outcome === "undecided" ? "waiting" : outcome;
}

/** @param {ReturnType<typeof verdictOf>} outcome */
const spoken = (outcome) => make("span.said", {}, `: ${outcome === "waiting" ? "still being tested" : outcome}`);

/** Safety, liveness and efficiency, each with its own verdict. @param {Attempt} attempt */
function kinds(attempt) {
  const shown = (attempt.report?.labels ?? []).filter(({ kind }) => kind !== "goal");
  const item = (/** @type {KindLabel} */ { kind, name, meaning }) => {
    const outcome = verdictOf(attempt, kind);
    return make("li", { title: meaning || outcome, "data-kind": kind }, mark(outcome), name, spoken(outcome));
  };
  return shown.length > 0 && make("ul.kinds", {}, ...shown.map(item));
}

/**
 * The goal or, until it is reached, how each kind of requirement stands; and the seeds above their marks.
 * @param {State} state
 * @param {Specification} specification
 * @param {Row[]} rows
 * @param {boolean} hasCount The count goes here too, where it stays in view as the panel scrolls.
 */
function heading(state, { suite }, rows, hasCount) {
  const { attempt } = state;
  const marked = rows.filter((row) => row.seeds.length <= MARKS_MAX);
  const length = Math.max(0, ...marked.map((row) => row.seeds.length));
  const numbers = Array.from({ length }, (_, index) => make("span", {}, String(index + 1)));
  const seeds = length > 1 && make("div.seeds", { "aria-hidden": "true", title: `Each run has a seed: ${SEED}` }, "Run", make("div.marks", {}, ...numbers));
  const standing = attempt && verdict(attempt) !== "passed" && kinds(attempt);
  const task = make("p", {}, `${suite.goal} `, button("button.link", "specification", "Read the specification"));
  const words = make("div.standing", {}, make("div", {}, ...(hasCount ? count(state) : [])), standing || task);
  return make(attempt && verdict(attempt) !== "passed" ? "div.head.pinned" : "div.head", {}, words, seeds);
}

/** @param {Row} row @param {State} state */
function scenario(row, state) {
  const { id, name, detail, failure } = row;
  const isOpen = Boolean(failure) && state.open === id;
  const title = failure ? make("button.name", { type: "button", "aria-expanded": String(isOpen) }, name) : make("span.name", {}, name);
  // The whole line can be clicked; its button is for the keyboard.
  const toggle = failure && { "data-action": "toggle", "data-row": id };
  return make(
    isOpen ? `li.open.${failure?.verdict}` : "li",
    { "data-row": id },
    make("div.line", toggle ?? {}, title, make("span.detail", {}, unbroken(detail)), runs(row, state.attempt)),
    isOpen && failure && explanation(id, failure, state),
  );
}

/** A mark for each run, or one for many. @param {Row} row @param {Attempt | undefined} attempt */
function runs({ seeds, runs: made, failure }, attempt) {
  const missing = attempt && !attempt.isRunning ? "skipped" : "waiting";
  const outcomes = seeds.map((_, index) => made[index] ?? missing);
  const words = (/** @type {string} */ outcome) => (outcome === "waiting" || outcome === "skipped" ? "not run" : outcome);
  const counts = [...new Set(outcomes)].map((outcome) => `${outcomes.filter((one) => one === outcome).length} ${words(outcome)}`);
  const label = { role: "img", "aria-label": `Runs: ${LIST.format(counts)}` };
  if (seeds.length <= MARKS_MAX) {
    return make("div.marks", label, ...outcomes.map((outcome, index) => mark(outcome, `Run ${index + 1} (seed ${seeds[index]}): ${words(outcome)}`)));
  }
  const passed = made.filter((run) => run === "passed").length;
  const outcome = failure?.verdict ?? (passed === seeds.length ? "passed" : missing);
  const text = made.length ? `${passed} of ${seeds.length}` : `${seeds.length} runs`;
  return make("div.marks.many", label, mark(outcome), make("span", {}, text));
}

/** @param {number | null | undefined} line */
const onLine = (line) => (line ? [" ", button("button.source", "line", `line ${line}`, { "data-line": line })] : []);

/**
 * What was expected, what happened, and the way to see it.
 * @param {string} id The row's.
 * @param {Failure} failure
 * @param {State} state
 */
function explanation(id, { verdict: outcome, kind, expected, found, line, traceback, schedule, link }, { attempt, isStale }) {
  const isError = kind === "error";
  // The first sentence says what happened, and any others why.
  const [, what, why] = unbroken(found).match(/^(.*?[.?]) +(\S.*)$/s) ?? ["", unbroken(found), ""];
  const headline = make("b", {}, `${outcome === "undecided" ? "Undecided: " : ""}${isError ? found : what}`);
  const happened = make("p.found", {}, headline, !isError && why && ` ${why}`, ...(traceback.length ? [] : onLine(line)));
  const commands = schedule.slice(0, COMMANDS_MAX).map(([at, command]) => `${command} at ${at}`);
  if (schedule.length > COMMANDS_MAX) commands.push(`${schedule.length - COMMANDS_MAX} more`);
  const words = make(
    "div",
    {},
    happened,
    isError ? frames(traceback, attempt?.code ?? "") : make("p", {}, make("span.muted", {}, "Expected: "), unbroken(expected)),
    commands.length > 0 && make("p.muted.schedule", {}, `Timeline: ${commands.join("; ")}`),
  );
  // An error would be marked in the edited text, where its line may have moved.
  const show = link && !(isError && isStale) && button("button.show", "show", "Show me", { "data-row": id });
  return make("div.explanation", {}, words, show);
}

/** A traceback, in which each frame leads to its line. @param {Failure["traceback"]} traceback @param {string} code */
function frames(traceback, code) {
  const lines = code.split("\n");
  const frame = (/** @type {Failure["traceback"][0]} */ { function: name, line }) => {
    const place = name === "<module>" ? `Line ${line}` : `Line ${line}, in ${name}`;
    return make("li", {}, button("button.link", "line", place, { "data-line": line }), make("code", {}, lines[line - 1]?.trim()));
  };
  const label = { "aria-label": "Traceback, most recent call last" };
  return traceback.length > 0 && make("ol.frames", label, ...traceback.slice(-FRAMES_MAX).map(frame));
}

/** The limits within which the suite explores. @param {Specification["explorations"]} explorations */
function exploration(explorations) {
  const items = explorations.map(({ name, limits }) => make("li", {}, make("b", {}, `${name}. `), unbroken(limits)));
  const title = make("h4", {}, "Exploration", make("span.muted", {}, "once the scenarios pass, the tests make up more runs within these limits"));
  return items.length > 0 ? [title, make("ul", {}, ...items)] : [];
}

/** The requirements by kind. @param {State} state @param {Specification} specification */
function requirements({ attempt, isStale }, { suite, sections, search_note: note, explorations }) {
  const parts = sections.flatMap(({ label: { kind, name, meaning }, requirements }) => {
    const outcome = attempt && !isStale && verdictOf(attempt, kind);
    const title = make("h4", {}, mark(outcome || "waiting"), name, outcome && spoken(outcome), make("span.muted", {}, meaning));
    const items = requirements.map(({ text, scope }) => make("li", {}, unbroken(text), scope && make("span.muted", {}, ` ${scope}`)));
    return [title, make("ul", {}, ...items)];
  });
  return make("section", {}, make("h3", {}, "Specification"), make("p", {}, suite.goal), ...parts, note && make("p.muted", {}, note), ...exploration(explorations));
}
