// The debugger's own worker, so that neither the stage nor the tests ever wait for a trace.
// static/code/worker.js lists its messages.

/** @import { Action, Moment } from "./view.js" */

/**
 * @typedef {{ request: Uint8Array, pane: number, cursor: Moment }
 *   | { code: string, key: string }
 *   | { action: Action }
 *   | { suite: object, scenario: string, request: Uint8Array }} Job
 */

/** The engine reports every second, except during one long operation of a program or a checker. */
const SILENCE_MAX_MS = 20_000;

const STUCK = `The run took too long: it reported nothing for ${SILENCE_MAX_MS / 1000} seconds, and was stopped.`;
const UNLOADED = "The Python engine did not load. Check your connection and try again.";

export class Engine {
  /** @type {Worker | undefined} */
  #worker;
  /** @type {((error: Error) => void) | undefined} */
  #reject;
  #id = 0;
  #watchdog = 0;

  /** Whether it still has what it last traced. */
  get isRunning() {
    return this.#worker !== undefined;
  }

  /**
   * Does one job at a time. After a failure, the next starts a fresh worker.
   * @template Reply
   * @param {Job} job
   * @returns {Promise<Reply>}
   */
  run(job) {
    return new Promise((resolve, reject) => {
      const [worker, id] = [this.prepare(), ++this.#id];
      this.#reject = reject;
      if (!worker) return this.stop(UNLOADED);
      worker.onmessage = ({ data }) => {
        if (data.id !== id || worker !== this.#worker) return;
        clearTimeout(this.#watchdog);
        if (data.json) resolve(JSON.parse(data.json));
        else if (data.unloaded) this.stop(data.why ?? UNLOADED);
        else if (data.crash) this.stop(data.line ? `Line ${data.line}: ${data.crash}.` : data.crash);
        else this.#watchdog = setTimeout(() => this.stop(STUCK), SILENCE_MAX_MS);
      };
      worker.postMessage({ id, debug: job });
    });
  }

  /** Starts the worker and its interpreter, unless the browser refuses. */
  prepare() {
    if (this.#worker) return this.#worker;
    try {
      const worker = new Worker(new URL("../code/worker.js", import.meta.url), { type: "module" });
      worker.onerror = () => worker === this.#worker && this.stop(UNLOADED);
      worker.postMessage({ isUrgent: true });
      return (this.#worker = worker);
    } catch {
      // A sandboxed frame may not start workers.
      return undefined;
    }
  }

  /** Ends the worker, and fails its job. @param {string} why */
  stop(why) {
    clearTimeout(this.#watchdog);
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#reject?.(new Error(why));
  }
}
