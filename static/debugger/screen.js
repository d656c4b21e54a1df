// Draws the debugger's parts and the editor's notes, and turns presses and keys into actions.

import { patch } from "../shared/patch.js";
import { bar } from "./bar.js";
import { commandButton, lineName } from "./controls.js";
import { hash } from "./hash.js";
import { calls, output } from "./lists.js";
import { annotationsOf } from "./notes.js";
import { state } from "./state.js";

/** @import { Debugging } from "../../src/workspace/code/editor/debugging.js" */
/** @import { Child } from "../shared/dom.js" */
/** @import { Action, Call, Line, View } from "./view.js" */

/**
 * @typedef {object} Shown
 * @property {View | undefined} view
 * @property {Child[]} waiting Why there is no view.
 * @property {boolean} isEdited The editor no longer holds the program that was traced.
 * @property {boolean} isPlaying
 * @property {boolean} isKey The subject is one call of a hash function.
 * @property {boolean} isExpanded The tab takes the place of the stage.
 * @property {Line | undefined} caret
 */

/** @type {Record<string, (shown: Shown) => Child[]>} */
const PARTS = { bar, calls, state, output, hash };
/** While the bar has the focus. @type {Record<string, Action | undefined>} */
const ARROWS = {
  ArrowLeft: { call: "previous" },
  ArrowRight: { call: "next" },
  ArrowUp: { line: "previous" },
  ArrowDown: { line: "next" },
};

export class Screen {
  #link;
  #retry;
  #listeners = new AbortController();
  /** @type {{ view?: View, error?: string }} */
  #traced = {};
  #isExpanded = false;
  /** The line whose every pass is listed. */
  #unfolded = "";
  /** The call and line that the editor last scrolled to. */
  #revealed = "";
  /** The line that a pressed link names, until it is shown. @type {Line | undefined} */
  #soughtLine;
  /** What each panel last scrolled to. @type {WeakMap<HTMLElement, string | undefined>} */
  #anchors = new WeakMap();

  /** @param {Debugging} link @param {() => void} retry */
  constructor(link, retry) {
    this.#link = link;
    this.#retry = retry;
    // The editor stops its keys from bubbling, and the page has its own use for the arrows.
    const options = { capture: true, signal: this.#listeners.signal };
    document.addEventListener("click", (event) => this.#click(event), options);
    document.addEventListener("change", (event) => this.#change(event), options);
    document.addEventListener("keydown", (event) => this.#key(event), options);
  }

  close() {
    this.#listeners.abort();
  }

  /** @param {{ view?: View, error?: string }} traced */
  show(traced) {
    this.#traced = traced;
    const { subject, isEdited, caret, parts } = this.#link;
    const [isKey, isPlaying] = [Boolean(subject && "key" in subject), this.#link.isPlaying && Boolean(subject?.isStaged)];
    this.#isExpanded &&= parts.size > 0 && !this.#link.wantsFocus;
    const shown = { view: traced.view, isEdited, isPlaying, isKey, caret, isExpanded: this.#isExpanded };
    for (const part of parts) this.#draw(part, { ...shown, waiting: this.#waiting() });
    this.#annotate(this.#isOpen() && !isEdited && !isPlaying ? traced.view?.call : null);
    if (this.#link.wantsFocus && this.#isOpen()) {
      this.#link.wantsFocus = false;
      // The button that opened the debugger has usually gone.
      if (document.activeElement === document.body) this.#controls()?.focus({ preventScroll: true });
    }
  }

  #isOpen() {
    return [...this.#link.parts].some((part) => part.getAttribute("name") === "bar");
  }

  /** @returns {HTMLElement | null} */
  #controls() {
    return document.querySelector(".debug-controls");
  }

  /** @returns {Child[]} */
  #waiting() {
    const [{ subject, isComing }, { error }] = [this.#link, this.#traced];
    if (error) return [`The run could not be traced. ${error} `, commandButton("button.link", "retry", "Try again")];
    return [subject || isComing ? "Tracing the run…" : "Run your program to see its calls."];
  }

  /** @param {HTMLElement} part @param {Shown} shown */
  #draw(part, shown) {
    const [name, hadFocus] = [part.getAttribute("name") ?? "", part.contains(document.activeElement)];
    const panel = part.closest(".code-panel");
    patch(part, PARTS[name](shown));
    part.toggleAttribute("expanded", shown.isExpanded && part.querySelector(".expand") !== null);
    for (const field of [...part.querySelectorAll("select"), ...part.querySelectorAll("input")]) {
      field.value = field.dataset.value ?? "";
    }
    if (hadFocus && !part.contains(document.activeElement)) {
      (panel instanceof HTMLElement ? panel : this.#controls())?.focus({ preventScroll: true });
    }
    const anchor = /** @type {HTMLElement | null} */ (part.querySelector("[data-anchor]"));
    if (panel && anchor && this.#anchors.get(part) !== anchor.dataset.anchor) scrollTo(panel, anchor);
    this.#anchors.set(part, anchor?.dataset.anchor);
  }

  /** @param {Call | null | undefined} call */
  #annotate(call) {
    for (const inProtocol of [false, true]) {
      this.#link.annotate(inProtocol, call ? annotationsOf(call, inProtocol, this.#unfolded) : null);
    }
    // After an edit and a rerun, the same call leaves the editor where the learner is working.
    const place = call ? JSON.stringify([call.index, call.isPointed && call.focus]) : this.#revealed;
    if (call?.focus && place !== this.#revealed) this.#link.reveal(call.focus, lastLine(call, call.focus));
    if (call?.focus && call.isPointed && this.#soughtLine && lineName(call.focus) === lineName(this.#soughtLine)) {
      this.#link.scrollToEditor(call.focus.inProtocol);
      this.#soughtLine = undefined;
    }
    this.#revealed = this.#isOpen() && !this.#link.wantsFocus ? place : "";
  }

  /** @param {MouseEvent} event */
  #click(event) {
    const [target] = event.composedPath();
    const button = target instanceof Element && target.closest(":is(debug-part, .notes) button");
    if (!(button instanceof HTMLElement)) return;
    const [link, { action, command, line = "" }] = [this.#link, button.dataset];
    if (action) {
      const parsed = JSON.parse(action);
      if (parsed.select) link.ask({ type: "open" });
      this.#soughtLine = parsed.select?.line ?? undefined;
      return link.act(parsed);
    }
    if (command === "close" || command === "run" || command === "calls") link.ask({ type: command });
    if (command === "find" && link.caret) link.findCalls(link.caret);
    if (command === "retry") this.#retry();
    if (command === "expand") this.#isExpanded = !this.#isExpanded;
    if (command === "repeats") this.#unfolded = this.#unfolded === line ? "" : line;
    this.show(this.#traced);
  }

  /** @param {Event} event */
  #change({ target }) {
    if (!(target instanceof HTMLSelectElement || target instanceof HTMLInputElement) || !target.closest("debug-part")) return;
    const digits = target.value.replace(/[,\s]/g, "");
    if (target.dataset.choice) this.#link.act({ [target.dataset.choice]: target.value || null });
    else if (/^\d{1,9}$/.test(digits)) this.#link.act({ number: Number(digits) });
    else this.show(this.#traced);
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const { key, code, altKey, shiftKey, ctrlKey, metaKey, target } = event;
    if (ctrlKey || metaKey || !this.#isOpen() || document.querySelector("dialog[open]")) return;
    const direction = { Comma: "previous", Period: "next" }[code];
    const isInBar = target instanceof Element && target.matches("debug-part[name=bar] :not(select, input)");
    const action = altKey ? direction && { [shiftKey ? "line" : "call"]: direction } : isInBar && ARROWS[key];
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    // A held key must not run on after it has been released.
    if (!event.repeat || this.#link.actions.length === 0) this.#link.act(action);
  }
}

/** The last line that a call ran in the function around a line. @param {Call} call @param {Line} focus */
function lastLine({ lines, functions, isPointed }, { number, inProtocol }) {
  const around = functions.find(([first, last]) => first.inProtocol === inProtocol && first.number <= number && number <= last);
  if (isPointed || !around) return number;
  return Math.max(number, ...lines.filter(({ line }) => line.inProtocol === inProtocol && line.number <= around[1]).map(({ line }) => line.number));
}

/** Scrolls a panel, but never the page, until a row is clear of its pinned headings. @param {Element} panel @param {Element} row */
function scrollTo(panel, row) {
  const [inner, outer] = [row.getBoundingClientRect(), panel.getBoundingClientRect()];
  const covered = [...panel.querySelectorAll(".debug-head, thead")].reduce((sum, heading) => sum + heading.clientHeight, 0);
  // What follows the row is worth seeing too.
  const below = inner.bottom > outer.bottom ? inner.bottom - outer.bottom + outer.height / 3 : 0;
  panel.scrollTop += Math.min(inner.top - outer.top - covered, below);
}
