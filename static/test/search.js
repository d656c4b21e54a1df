// Running many seeds in parallel, and choosing the one to report as `faultline test` does.

import { Runner } from "./runner.js";
import { commandOf, testOf } from "./settings.js";

/** @import { Row } from "./types.js" */

const WORKERS_MAX = 8;
/** Each node has a memory of its own, so large clusters get fewer workers. */
const INSTANCES_MAX = 48;

export class Search {
  /** @type {Row[]} By the seed's index, with gaps for those under way. */
  #rows = [];
  /** @type {Map<Row, Runner>} */
  #ranBy = new Map();

  /** @param {File} module @param {import("./settings.js").Settings} settings */
  constructor(module, settings) {
    this.module = module;
    this.settings = settings;
    this.total = Number(settings.seeds);
  }

  get rows() {
    return this.#rows.slice(0, this.total).filter(Boolean);
  }

  get failures() {
    return this.rows.filter((row) => row.verdict === "invalid").length;
  }

  get best() {
    return this.rows.reduce((best, row) => (row.rank < best.rank ? row : best));
  }

  /**
   * Runs the seeds, and returns the worker that holds the best one's outcome.
   * @param {AbortSignal} signal
   * @param {(done: number) => void} onProgress
   */
  async run(signal, onProgress) {
    const room = Math.ceil(INSTANCES_MAX / Number(this.settings.nodes));
    const length = Math.min(this.total, navigator.hardwareConcurrency || 2, WORKERS_MAX, room);
    const runners = Array.from({ length }, () => new Runner(signal));
    /** @type {number[]} How far each seed that has begun has come. */
    const shares = [];
    const work = async (/** @type {Runner} */ runner) => {
      await runner.ask("load", this.module);
      while (shares.length < this.total) {
        const index = shares.push(0) - 1;
        runner.onProgress = (done) => {
          shares[index] = done;
          onProgress(shares.reduce((sum, share) => sum + share) / this.total);
        };
        const seed = String(BigInt(this.settings.seed) + BigInt(index));
        const row = await runner.ask("run", testOf({ ...this.settings, seed }));
        this.#rows[index] = row;
        this.#ranBy.set(row, runner);
        if (row.isHopeless) this.total = Math.min(this.total, index + 1);
        runner.onProgress(1, 0);
      }
    };
    await Promise.all(runners.map(work));
    const holder = this.#ranBy.get(this.best) ?? runners[0];
    for (const runner of runners) if (runner !== holder) runner.close();
    return holder;
  }

  /** @param {Runner} runner @param {boolean} shrinks */
  report(runner, shrinks) {
    const settings = { ...this.settings, seed: this.best.seed };
    const isUnshrunk = !shrinks && this.best.verdict === "invalid";
    const command = commandOf(settings, this.module.name) + (isUnshrunk ? " --no-shrink" : "");
    return runner.report(testOf(settings), { rows: this.rows, command, shrinks });
  }
}
