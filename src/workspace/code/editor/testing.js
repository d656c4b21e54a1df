// Runs test suites in a worker of their own, so that the stage never waits for them.
// static/code/worker.js lists its messages.

/** @import { Report, Suite, Verdict } from "./suite.js" */

/**
 * One program's way through a suite.
 * @typedef {object} Attempt
 * @property {string} code
 * @property {Report | null} report The results so far.
 * @property {boolean} isRunning
 * @property {number | null} loading How much of the engine has arrived, while it loads.
 * @property {boolean} [awaitsBuild] Whether a development server is still building the engine.
 * @property {Ending | null} ending Why it ended early.
 */
/** @typedef {{ verdict: Verdict, why: string, line?: number }} Ending */

const address = new URL("worker.js", /** @type {HTMLScriptElement} */ (document.currentScript).src);

/** The engine reports every second, except during one long operation of a program or a checker. */
const SILENCE_MAX_MS = 20_000;

const STOPPED = "You stopped the tests before they had finished.";
const STUCK = `A run took too long: it reported nothing for ${SILENCE_MAX_MS / 1000} seconds, and was stopped.`;
const UNLOADED = "The Python engine did not load. Check your connection and try again.";

/**
 * An attempt's verdict. It is undecided until the last run, unless something has failed.
 * @param {Attempt} attempt
 * @returns {Verdict}
 */
export function verdict({ report, ending, isRunning }) {
  if (report?.verdict === "failed") return "failed";
  return ending?.verdict ?? (report && !isRunning ? report.verdict : "undecided");
}

export class Tester {
  /** @type {Worker | undefined} */
  #worker;
  /** @type {Attempt | undefined} */
  #running;
  #id = 0;
  #watchdog = 0;
  #onChange;

  /** @param {() => void} onChange Called whenever the running attempt has changed. */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  /** Has the engine start in the background, so that the first result comes sooner. */
  prepare() {
    if (!this.#worker) this.#connect()?.postMessage({});
  }

  /**
   * Begins an attempt, and stops any that is running.
   * @param {Suite} suite
   * @param {string} code
   * @returns {Attempt}
   */
  start(suite, code) {
    this.stop();
    const attempt = { code, report: null, isRunning: true, loading: null, ending: null };
    this.#running = attempt;
    const worker = this.#connect();
    if (worker) worker.postMessage({ id: ++this.#id, suite: JSON.stringify(suite), code });
    else this.#abort({ verdict: "undecided", why: UNLOADED });
    return attempt;
  }

  stop() {
    if (this.#running) this.#abort({ verdict: "undecided", why: STOPPED });
  }

  /** Ends the worker. The next attempt starts another. */
  close() {
    clearTimeout(this.#watchdog);
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  #connect() {
    if (this.#worker) return this.#worker;
    try {
      const worker = new Worker(address, { type: "module" });
      // Messages that were on their way may still arrive after a worker has been ended.
      worker.onmessage = ({ data }) => worker === this.#worker && this.#hear(data);
      worker.onerror = () => worker === this.#worker && this.#abort({ verdict: "undecided", why: UNLOADED });
      return (this.#worker = worker);
    } catch {
      // A sandboxed frame may not start workers.
      return undefined;
    }
  }

  /** @param {{ id?: number, loading?: number | null, report?: string, crash?: string, line?: number, isEngineFault?: true, unloaded?: true, why?: string, awaitsBuild?: true }} message */
  #hear({ id, loading, report, crash, line, isEngineFault, unloaded, why, awaitsBuild }) {
    const attempt = this.#running;
    if (!attempt || (id && id !== this.#id)) return;
    if (unloaded) return this.#abort({ verdict: "undecided", why: why ?? UNLOADED });
    if (isEngineFault && line) return this.#abort({ verdict: "undecided", why: `${crash}.`, line });
    // Otherwise, only a program that has exceeded its memory limit ends the engine at a known line.
    if (crash && line) return this.#abort({ verdict: "failed", why: `The program was stopped: ${crash}.`, line });
    if (crash) return this.#abort({ verdict: "undecided", why: crash });
    clearTimeout(this.#watchdog);
    attempt.loading = loading ?? null;
    attempt.awaitsBuild = awaitsBuild;
    if (report) attempt.report = JSON.parse(report);
    if (attempt.report?.is_over) this.#finish(null);
    else if (id) this.#watchdog = setTimeout(() => this.#abort({ verdict: "undecided", why: STUCK }), SILENCE_MAX_MS);
    this.#onChange();
  }

  /** @param {Ending} ending */
  #abort(ending) {
    this.close();
    this.#finish(ending);
    this.#onChange();
  }

  /** @param {Ending | null} ending */
  #finish(ending) {
    if (this.#running) Object.assign(this.#running, { isRunning: false, loading: null, ending });
    this.#running = undefined;
  }
}
