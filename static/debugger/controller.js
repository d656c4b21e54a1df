// Keeps the engine's debugger in step with the page: one job at a time, and a redraw after each.

import { make } from "../shared/dom.js";
import { Engine } from "./engine.js";
import { Screen } from "./screen.js";

/** @import { Debugging } from "../../src/workspace/code/editor/debugging.js" */
/** @import { Action, Moment, View } from "./view.js" */

/** @typedef {{ code: string, isStaged: boolean } & ({ request: Uint8Array, pane: number } | { key: string })} Subject */

/** A job for a run that has been replaced is abandoned once it has taken this long. */
const PATIENCE_MS = 4000;

const style = new Promise((resolve, reject) => {
  const href = new URL("style.css", import.meta.url).href;
  document.head.append(make("link", { rel: "stylesheet", href, onload: resolve, onerror: reject }));
});

/** @param {Debugging} link */
export async function start(link) {
  await style;
  return new Controller(link);
}

export class Controller {
  #link;
  #engine = new Engine();
  #screen;
  /** The latest view of a subject, or why there is none. @type {{ subject?: Subject, view?: View, error?: string }} */
  #traced = {};
  /** The page's cursor as the engine last heard of it. @type {Moment | undefined} */
  #cursor;
  /** @type {{ subject: Subject, since: number } | undefined} */
  #job;
  #isClosed = false;

  /** @param {Debugging} link */
  constructor(link) {
    this.#link = link;
    this.#screen = new Screen(link, () => {
      this.#traced = {};
      this.update();
    });
    this.#engine.prepare();
  }

  async update() {
    if (this.#isClosed) return;
    const { subject } = this.#link;
    this.#screen.show(this.#traced.subject === subject ? this.#traced : {});
    if (this.#job && this.#job.subject !== subject && performance.now() - this.#job.since > PATIENCE_MS) this.#engine.stop("");
    const work = !this.#job && subject && this.#next(subject);
    if (!work) return;
    this.#job = { subject, since: performance.now() };
    await work.catch((error) => (this.#traced = { subject, error: error.message }));
    this.#job = undefined;
    this.update();
  }

  close() {
    this.#isClosed = true;
    this.#engine.stop("");
    this.#screen.close();
  }

  /** Starts the most urgent job, if there is one. @param {Subject} subject */
  #next(subject) {
    const [link, traced] = [this.#link, this.#traced];
    if (link.unjudged && "request" in subject) return this.#judge(subject, link.unjudged);
    if (link.parts.size === 0 || (traced.subject === subject && traced.error)) return undefined;
    if (traced.subject !== subject || !this.#engine.isRunning) return this.#trace(subject);
    if (subject.isStaged && link.cursor !== this.#cursor) return this.#act(subject, { cursor: (this.#cursor = link.cursor) });
    const action = link.actions.shift();
    return action && this.#act(subject, action);
  }

  /** @param {Subject & { request: Uint8Array }} subject @param {string} scenario */
  async #judge(subject, scenario) {
    /** @type {object | null} */
    const failure = await this.#link
      .suite()
      .then((suite) => (suite ? this.#engine.run({ suite, scenario, request: subject.request }) : { found: "This step has no tests." }))
      .catch((error) => ({ found: error.message }));
    if (this.#isClosed || this.#link.subject !== subject || this.#link.unjudged !== scenario) return;
    this.#link.unjudged = "";
    this.#link.reportVerdict(subject.code, failure);
  }

  /** @param {Subject} subject */
  async #trace(subject) {
    this.#cursor = this.#link.cursor;
    this.#traced = { subject, view: await this.#engine.run({ ...subject, cursor: this.#cursor }) };
  }

  /** @param {Subject} subject @param {Action} action */
  async #act(subject, action) {
    /** @type {View} */
    const view = await this.#engine.run({ action });
    this.#traced = { subject, view };
    if (!view.seek || !subject.isStaged || this.#link.subject !== subject) return;
    // Any cursor that the page reported meanwhile is out of date.
    this.#cursor = this.#link.cursor = view.seek;
    this.#link.ask({ type: "seek", ...view.seek, node: view.call?.node ?? "" });
  }
}
