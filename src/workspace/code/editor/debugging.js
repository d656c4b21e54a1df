// The editor's link to the debugger. The page tells it what is on the stage, and it loads the
// scripts in static/debugger once a <debug-part> is on the page or a case is to be judged.

import { EditorView, keymap, lineNumbers } from "@codemirror/view";

import { annotate, reveal } from "./annotations.js";
import { tracedLine } from "./statements.js";

/** @import { Controller, Subject } from "../../../../static/debugger/controller.js" */
/** @import { Annotations } from "../../../../static/debugger/notes.js" */
/** @import { Action, Line, Moment } from "../../../../static/debugger/view.js" */
/** @import { SourceView } from "./source.js" */

/**
 * What the debugger asks of the page; src/workspace/code/debugging.rs does it.
 * @typedef {{ type: "seek", node: string } & Moment | { type: "file", isProtocol: boolean } | { type: "open" | "calls" | "run" | "close" }} Request
 */

const address = new URL("../debugger/controller.js", /** @type {HTMLScriptElement} */ (document.currentScript).src);
const UNLOADED = "The debugger did not load. Check your connection, and reload the page.";

/** The link of the editor that is on the page. @type {Debugging | undefined} */
let current;
/** @type {Set<HTMLElement>} */
const parts = new Set();

export class Debugging {
  parts = parts;
  /** What is to be traced; it is replaced, never changed. @type {Subject | undefined} */
  subject;
  /** Whether the page is recording the next subject. */
  isComing = false;
  /** @type {Moment} */
  cursor = { at: 0, entry: null };
  isPlaying = false;
  /** The scenario of the case on the stage, while that awaits a verdict. */
  unjudged = "";
  /** What the debugger has yet to do. @type {Action[]} */
  actions = [];
  /** The line that the learner last clicked or moved to. @type {Line | undefined} */
  caret;
  wantsFocus = false;
  #selection = { node: "", message: "" };
  #view;
  #tell;
  /** @type {Promise<Controller> | undefined} */
  #controller;

  /**
   * @param {EditorView} view
   * @param {(what: "debugger" | "judged", value: object) => void} tell
   * @param {() => Promise<object | undefined>} suite The open exercise's.
   */
  constructor(view, tell, suite) {
    this.#view = view;
    this.#tell = tell;
    this.suite = suite;
    current = this;
  }

  /**
   * @param {Uint8Array} request A view of the page's memory, which is copied.
   * @param {number} pane
   * @param {string} code
   * @param {boolean} isStaged False for a run that failed before it had anything to show.
   */
  setRun(request, pane, code, isStaged) {
    this.#setSubject({ request: request.slice(), pane, code, isStaged });
  }

  /** Has a hash function traced on one key. @param {string} code @param {string} key */
  setKey(code, key) {
    const old = this.subject;
    if (!(old && "key" in old && old.key === key && old.code === code)) this.#setSubject({ code, key, isStaged: false });
  }

  /** @param {boolean} isComing */
  clearRun(isComing) {
    if (this.subject || this.isComing !== isComing) this.#setSubject(undefined);
    this.isComing = isComing;
  }

  /** @param {number} at @param {number} entry @param {boolean} isPlaying */
  setCursor(at, entry, isPlaying) {
    if (at === this.cursor.at && entry === this.cursor.entry && isPlaying === this.isPlaying) return;
    Object.assign(this, { cursor: { at, entry }, isPlaying });
    this.changed();
  }

  /** What is selected on the stage; either may be empty. @param {string} node @param {string} message */
  setSelection(node, message) {
    const old = this.#selection;
    this.#selection = { node, message };
    if (message !== old.message) this.act({ message: message || null });
    if (node && node !== old.node) this.act({ inspect: node });
  }

  /** @param {string} scenario */
  setUnjudged(scenario) {
    if (scenario === this.unjudged) return;
    this.unjudged = scenario;
    this.changed();
  }

  /** Opens on a failure, or else on the nearest call. @param {string} evidence As JSON, or empty. */
  open(evidence) {
    Object.assign(this, { wantsFocus: true, caret: undefined });
    if (evidence) this.act({ evidence: JSON.parse(evidence) });
    else if (!this.#selection.message) this.act("begin");
  }

  /** @param {Action} action */
  act(action) {
    this.actions.push(action);
    this.changed();
  }

  /** @param {Request} request */
  ask(request) {
    // The page will report this selection back, and it must not be taken for the learner's.
    if (request.type === "seek") this.#selection = { node: request.node, message: "" };
    this.#tell("debugger", request);
  }

  /** @param {string} code @param {object | null} failure */
  reportVerdict(code, failure) {
    this.#tell("judged", { code, failure });
  }

  /** Whether the editor holds another program than the subject's. */
  get isEdited() {
    const { state } = this.#view;
    return this.subject !== undefined && !state.doc.eq(state.toText(this.subject.code));
  }

  /** Lists the calls that ran a line; false if that cannot be known. @param {Line} line */
  findCalls(line) {
    if (!this.subject || "key" in this.subject || this.isEdited) return false;
    this.ask({ type: "calls" });
    this.act({ onlyLine: line });
    return true;
  }

  /** @param {boolean} inProtocol @param {Annotations | null} annotations */
  annotate(inProtocol, annotations) {
    const view = this.#viewOf(inProtocol);
    if (view) annotate(view, annotations);
  }

  /** Brings lines into view, in whichever file they are. @param {Line} first @param {number} last */
  reveal({ number, inProtocol }, last) {
    const view = this.#viewOf(inProtocol);
    if (this.#viewOf(true)) this.ask({ type: "file", isProtocol: inProtocol });
    if (view) reveal(view, number, last);
  }

  /** On a phone, the editor is far beneath the tabs. @param {boolean} inProtocol */
  scrollToEditor(inProtocol) {
    // The page may have yet to show that file.
    requestAnimationFrame(() => this.#viewOf(inProtocol)?.dom.scrollIntoView({ block: "nearest" }));
  }

  /** The debugger hears of it later, because the page or the editor may be in the middle of an update. */
  async changed() {
    if (parts.size > 0 || this.unjudged) this.#controller ??= import(address.href).then((module) => module.start(this));
    const controller = await this.#controller?.catch(() => {
      // static/page/start.js looks whether there is a newer version of the site.
      dispatchEvent(new Event("unloaded"));
      for (const part of parts) part.textContent = UNLOADED;
      if (this.unjudged && this.subject) this.reportVerdict(this.subject.code, { found: UNLOADED });
    });
    if (current === this) controller?.update();
    else controller?.close();
  }

  destroy() {
    if (current === this) current = undefined;
    if (this.#controller) this.changed();
  }

  /** @param {Subject | undefined} subject */
  #setSubject(subject) {
    Object.assign(this, { subject, actions: [] });
    this.changed();
  }

  /** @param {boolean} inProtocol */
  #viewOf(inProtocol) {
    return inProtocol ? /** @type {SourceView | null} */ (document.querySelector("source-view"))?.view : this.#view;
  }
}

/** Line numbers that lead to a line's calls, as F9 does. @param {boolean} inProtocol */
export function debuggedLines(inProtocol) {
  const lineAt = (/** @type {EditorView} */ { state }, position = state.selection.main.head) => ({
    number: tracedLine(state, state.doc.lineAt(position).number),
    inProtocol,
  });
  return [
    lineNumbers({ domEventHandlers: { click: (view, block) => Boolean(current?.findCalls(lineAt(view, block.from))) } }),
    keymap.of([{ key: "F9", run: (view) => Boolean(current?.findCalls(lineAt(view))) }]),
    EditorView.updateListener.of(({ view, docChanged, selectionSet }) => {
      if (!current || !(docChanged || selectionSet)) return;
      current.caret = docChanged ? undefined : lineAt(view);
      if (parts.size > 0) current.changed();
    }),
  ];
}

/** A place for the part of the debugger that its `name` says. */
export class DebugPart extends HTMLElement {
  connectedCallback() {
    parts.add(this);
    current?.changed();
  }

  disconnectedCallback() {
    parts.delete(this);
    current?.changed();
  }
}
