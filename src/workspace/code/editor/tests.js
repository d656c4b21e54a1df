// The Tests tab: which exercise is open, what its last attempt came to, and what the page is told.
// <test-results> is the tab's panel, and <test-count> stands beside the tabs.

import { keepKeys } from "./keep-keys.js";
import { patch } from "../../../../static/shared/patch.js";
import { keepAttempt, keptAttempt } from "./last-attempt.js";
import { outcome } from "./outcome.js";
import { count, results, summary } from "./results.js";
import { resultsStyle } from "./results-style.js";
import { loadSpecification } from "./suite.js";
import { Tester, verdict } from "./testing.js";
import { untestedLines } from "./untested.js";

/** @import { Child } from "../../../../static/shared/dom.js" */
/** @import { State } from "./results.js" */
/** @import { Specification } from "./suite.js" */
/** @import { Attempt } from "./testing.js" */

/**
 * What the tests need of the editor.
 * @typedef {object} Editor
 * @property {() => string} text
 * @property {(lines: number[]) => void} setUntested Marks the lines that no test ran.
 * @property {(line: number) => void} goTo
 * @property {(what: "tested" | "passed" | "show" | "run" | "continue" | "download", value: string | object) => void} tell
 */
/**
 * @typedef {object} Exercise
 * @property {string} address
 * @property {string} step
 * @property {string} [edited] An edited copy's specifications, as JSON.
 * @property {Specification | null | undefined} specification Undefined while it loads; null if it did not.
 * @property {Attempt | undefined} attempt
 * @property {boolean} [isWanted] The tests are to run once the suite has loaded.
 * @property {string} [open] The id of the row whose failure is shown; empty for none.
 * @property {string} [staged] The id of the row whose failure was last put on the stage.
 * @property {boolean} [isChosen] The learner chose that row.
 * @property {boolean} [isExpanded] The results take the place of the stage.
 */

/** Around a part of the panel that is scrolled into view. */
const MARGIN_PX = 8;

/** The tests of the editor that is on the page. @type {Tests | undefined} */
let current;
/** @type {Set<TestsView>} */
const views = new Set();

export class Tests {
  #editor;
  #tester = new Tester(() => {
    this.#announceOutcome();
    this.#changed();
  });
  /** Results are kept while the learner visits other steps. @type {Map<string, Exercise>} */
  #exercises = new Map();
  /** @type {Exercise | undefined} */
  #exercise;
  #told = "";
  #marked = "";
  #isDue = false;

  /** @param {Editor} editor */
  constructor(editor) {
    this.#editor = editor;
    current = this;
  }

  get hasExercise() {
    return Boolean(this.#exercise);
  }

  /** The open exercise's suite. */
  async suite() {
    const exercise = this.#exercise;
    return exercise && (exercise.specification ?? (await loadSpecification(exercise.address, exercise.step, exercise.edited))).suite;
  }

  /**
   * @param {string} address Of the lesson's specifications.
   * @param {string} step Empty for no exercise.
   * @param {string} [edited] An edited copy's specifications, as JSON.
   */
  setExercise(address, step, edited) {
    if (step === (this.#exercise?.step ?? "")) return;
    this.stop();
    this.#exercise = step ? (this.#exercises.get(step) ?? { address, step, edited, specification: null, attempt: keptAttempt(address, step) }) : undefined;
    this.#told = "";
    if (this.#exercise) {
      this.#exercises.set(step, this.#exercise);
      this.#load(this.#exercise);
    }
    this.#changed();
  }

  run() {
    const exercise = this.#exercise;
    if (!exercise) return;
    const code = this.#editor.text();
    if (exercise.attempt?.isRunning && exercise.attempt.code === code) return;
    exercise.isWanted = !exercise.specification;
    if (exercise.specification) {
      Object.assign(exercise, { attempt: this.#tester.start(exercise.specification.suite, code), open: "", staged: "", isChosen: false, isExpanded: false });
      for (const view of views) view.reveal(".top");
    }
    this.#load(exercise);
    this.#changed();
  }

  stop() {
    if (this.#exercise) this.#exercise.isWanted = false;
    this.#tester.stop();
  }

  /** @param {boolean} isTyped Someone who types will soon run the tests. */
  edited(isTyped) {
    if (!this.#exercise) return;
    if (isTyped) this.#tester.prepare();
    this.#changed();
  }

  destroy() {
    this.#tester.close();
    this.#exercise = undefined;
    if (current === this) current = undefined;
  }

  /** @returns {State | undefined} */
  state() {
    if (!this.#exercise) return undefined;
    const { specification, attempt, open, staged, isExpanded = false } = this.#exercise;
    return { specification, attempt, open, staged, isExpanded, isStale: Boolean(attempt) && attempt?.code !== this.#editor.text() };
  }

  /** Does what a button of the tab says. @param {DOMStringMap} button */
  act({ action, row: id, line }) {
    const exercise = this.#exercise;
    if (!exercise) return;
    const row = exercise.attempt?.report?.rows.find((one) => one.id === id);
    if (action === "run" || action === "continue" || action === "download") this.#editor.tell(action, "");
    if (action === "stop") this.stop();
    if (action === "expand") exercise.isExpanded = !exercise.isExpanded;
    if (action === "load") this.#load(exercise);
    if (action === "line") this.#editor.goTo(this.#follow(Number(line)) || Number(line));
    if (action === "toggle") Object.assign(exercise, { open: exercise.open === id ? "" : id, isChosen: true });
    if (action === "show" && row?.failure?.link) {
      const { name: scenario, seeds, failure } = row;
      Object.assign(exercise, { staged: id, isChosen: true, isExpanded: false });
      this.#editor.tell("show", { scenario, title: `${scenario}, run ${seeds.lastIndexOf(failure.seed) + 1}`, failure });
    }
    this.#changed();
    if (action === "toggle") for (const view of views) view.reveal(".open");
    if (action === "expand") for (const view of views) view.reveal(exercise.isExpanded ? ".top" : ".open");
    if (action === "specification") for (const view of views) view.reveal("section");
  }

  /** Where a line of the tested program is now; 0 if it has been edited. @param {number} line */
  #follow(line) {
    const [before, after] = [this.#exercise?.attempt?.code ?? "", this.#editor.text()].map((text) => text.split("\n"));
    const places = (/** @type {string[]} */ lines) =>
      lines.flatMap((text, index) => (text.trim() === before[line - 1]?.trim() ? [index + 1] : []));
    const [was, is] = [places(before), places(after)];
    return was.length === is.length ? (is[was.indexOf(line)] ?? 0) : 0;
  }

  /** @param {Exercise} exercise */
  async #load(exercise) {
    if (exercise.specification !== null) return;
    exercise.specification = undefined;
    exercise.specification = await loadSpecification(exercise.address, exercise.step, exercise.edited).catch(() => {
      // static/page/start.js looks whether there is a newer version of the site.
      dispatchEvent(new Event("unloaded"));
      return null;
    });
    if (exercise.specification && exercise.isWanted && exercise === this.#exercise) this.run();
    this.#changed();
  }

  /** Later, because the page may be in the middle of calling us. */
  #changed() {
    if (this.#isDue) return;
    this.#isDue = true;
    queueMicrotask(() => {
      this.#isDue = false;
      this.#openWorst();
      for (const view of views) view.render();
      this.#markUntested();
      this.#tell();
      if (this.#exercise) keepAttempt(this.#exercise);
    });
  }

  /** Another failure opens only if it is more serious, so that the text stays put while it is read. */
  #openWorst() {
    const exercise = this.#exercise;
    const failures = exercise?.attempt?.report?.failures ?? [];
    if (!exercise || exercise.isChosen || failures.length === 0) return;
    if (failures.some(({ id, is_worst: isWorst }) => isWorst && id === exercise.open)) return;
    exercise.open = failures[0].id;
    for (const view of views) view.reveal(".open");
  }

  /** Only a live lab listens for this. */
  #announceOutcome() {
    const { specification, attempt } = this.#exercise ?? {};
    if (!specification || !attempt || attempt.isRunning || verdict(attempt) === "undecided") return;
    dispatchEvent(new CustomEvent("tests-finished", { detail: outcome(specification, attempt.report, verdict(attempt) === "passed") }));
  }

  #markUntested() {
    const lines = untestedLines(this.state());
    if (lines.join() === this.#marked) return;
    this.#marked = lines.join();
    this.#editor.setUntested(lines);
  }

  #tell() {
    const state = this.state();
    if (!state) return;
    const words = summary(state);
    if (words === this.#told) return;
    this.#told = words;
    const hasPassed = state.attempt && !state.isStale && verdict(state.attempt) === "passed";
    this.#editor.tell(hasPassed ? "passed" : "tested", words);
    if (hasPassed || state.attempt?.ending) for (const view of views) view.reveal(".top");
  }
}

class TestsView extends HTMLElement {
  #root = this.attachShadow({ mode: "open" });

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [resultsStyle];
    keepKeys(this.#root);
    this.#root.addEventListener("click", ({ target }) => {
      const button = /** @type {Element} */ (target).closest("[data-action]");
      if (button instanceof HTMLElement) current?.act(button.dataset);
    });
  }

  connectedCallback() {
    views.add(this);
    this.render();
    this.reveal(".open");
  }

  disconnectedCallback() {
    views.delete(this);
  }

  render() {
    const state = current?.state();
    this.toggleAttribute("expanded", Boolean(state?.isExpanded));
    patch(this.#root, state ? this.draw(state) : []);
  }

  /** @type {(state: State) => Child[]} */
  draw = count;

  /** Scrolls the panel, but never the page, until a part is in view. @param {string} selector */
  reveal(selector) {
    requestAnimationFrame(() => {
      const [part, panel] = [this.#root.querySelector(selector), this.closest(".code-panel")];
      if (!part || !panel) return;
      const [inner, outer] = [part.getBoundingClientRect(), panel.getBoundingClientRect()];
      const covered = (selector === ".open" && this.#root.querySelector(".pinned")?.clientHeight) || MARGIN_PX;
      panel.scrollTop += Math.min(inner.top - outer.top - covered, Math.max(0, inner.bottom - outer.bottom + MARGIN_PX));
    });
  }
}

export class TestCount extends TestsView {}

export class TestResults extends TestsView {
  /** Without tabs there is no <test-count>, so the panel has the count. @param {State} state */
  draw = (state) => results(state, this.hasAttribute("compact"));

  static observedAttributes = ["compact"];

  attributeChangedCallback() {
    this.render();
  }
}
