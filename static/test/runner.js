// The page's end of one worker.

/** @import { Jobs, OnProgress, Row, Test } from "./types.js" */

export class Runner {
  /** @type {OnProgress} */
  onProgress = () => {};
  #worker;
  #signal;
  /** @type {(why: unknown) => void} */
  #reject = () => {};

  /** @param {AbortSignal} signal Ends the worker, whatever it is doing. */
  constructor(signal) {
    signal.throwIfAborted();
    this.#signal = signal;
    this.#worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
    this.#worker.onerror = () => this.#reject("The tester did not load. Check your connection and try again.");
    signal.addEventListener("abort", () => this.close());
  }

  close() {
    this.#worker.terminate();
    this.#worker.onmessage = null;
    this.#reject(this.#signal.reason);
  }

  /**
   * Has a job done, one at a time. It fails with a sentence for the user.
   * @template {keyof Jobs} Name
   * @param {Name} name
   * @param {Parameters<Jobs[Name]>} parameters
   * @returns {Promise<Awaited<ReturnType<Jobs[Name]>>>}
   */
  ask(name, ...parameters) {
    return new Promise((resolve, reject) => {
      this.#signal.throwIfAborted();
      this.#reject = reject;
      this.#worker.onmessage = ({ data: { progress, refusal, result } }) => {
        if (progress) this.onProgress(progress[0], progress[1]);
        else if (refusal) reject(refusal[0].toUpperCase() + refusal.slice(1).replace(/\.?$/, "."));
        else resolve(result);
      };
      this.#worker.postMessage([name, ...parameters]);
    });
  }

  /**
   * @param {Test} test
   * @param {{ command: string, rows?: Row[], shrinks?: boolean }} options
   */
  report(test, options) {
    return this.ask("report", test, { rows: [], shrinks: false, site: location.origin + location.pathname, ...options });
  }
}
