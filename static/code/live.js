// Records a protocol from the last checkpoint before whatever has changed, which gives the same
// tape as recording from the start. crates/python/worker/src/live.rs is the other side.

import { bytesOf, restore, take } from "./snapshots.js";

/**
 * @typedef {object} LiveEngine
 * @property {(request: Uint8Array) => number | undefined} live_until
 * @property {() => Uint8Array | undefined} position
 * @property {(request: Uint8Array, position: Uint8Array) => boolean} passes_through
 * @property {(request: Uint8Array, spentMs: number, sliceMs: number) => Uint8Array<ArrayBuffer> | undefined} advance
 * @property {(request: Uint8Array, until: number, sliceMs: number) => boolean} approach
 * @property {() => number} state_start
 * @property {() => number} state_end
 * @property {(end: number) => void} restored
 */

/** @typedef {import("./snapshots.js").Snapshot & { position: Uint8Array, time: number }} Checkpoint */

/** A newer request waits for at most this long. */
const SLICE_MS = 10;
/** The work between two checkpoints: while a reply is awaited, and while following the cursor. */
const CHECKPOINT_RECORDING_MS = 200;
const CHECKPOINT_FOLLOWING_MS = 40;
const CHECKPOINTS_MAX = 32;
const BYTES_MAX = 128 << 20;

/** Lets the worker's messages in. A timer would add 4 ms each time. */
function breathe() {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}

export class LiveRecorder {
  /** The time, in nanoseconds, around which checkpoints are worth the most. */
  cursor = 0;
  #engine;
  #memory;
  /** @type {Checkpoint[]} Along the latest request's run, by time. */
  #checkpoints = [];
  #unsavedMs = 0;

  /**
   * @param {LiveEngine} engine
   * @param {WebAssembly.Memory} memory
   */
  constructor(engine, memory) {
    this.#engine = engine;
    this.#memory = memory;
  }

  /** @param {Uint8Array} request */
  suits(request) {
    return this.#engine.live_until(request) !== undefined;
  }

  /**
   * The reply to a request; none if it was abandoned.
   * @param {Uint8Array} request
   * @param {(done: number) => boolean} goesOn Asked between slices, with how much is done, from 0 to 1.
   */
  async record(request, goesOn) {
    const until = this.#engine.live_until(request) ?? 0;
    this.#rewind(request, until);
    for (let spentMs = 0; ; ) {
      const began = performance.now();
      const reply = this.#engine.advance(request, spentMs, SLICE_MS);
      const tookMs = performance.now() - began;
      spentMs += tookMs;
      this.#unsavedMs += tookMs;
      if (reply) return reply;
      this.#offer(CHECKPOINT_RECORDING_MS);
      await breathe();
      if (!goesOn((this.#here()?.time ?? 0) / (until || 1))) return undefined;
    }
  }

  /**
   * Brings a request's run to the cursor, so that a command there has nothing to repeat.
   * @param {Uint8Array} request
   * @param {() => boolean} goesOn Asked between slices.
   */
  async follow(request, goesOn) {
    const until = Math.min(this.cursor, this.#engine.live_until(request) ?? 0);
    this.#rewind(request, until);
    for (let isThere = false; !isThere && goesOn(); ) {
      const began = performance.now();
      isThere = this.#engine.approach(request, until, SLICE_MS);
      this.#unsavedMs += performance.now() - began;
      this.#offer(CHECKPOINT_FOLLOWING_MS);
      await breathe();
    }
  }

  #here() {
    const position = this.#engine.position();
    return position && { position, time: this.#engine.live_until(position) ?? 0 };
  }

  /**
   * Puts the engine as far along a request's run as is known.
   * @param {Uint8Array} request
   * @param {number} until
   */
  #rewind(request, until) {
    const engine = this.#engine;
    this.#checkpoints = this.#checkpoints.filter(({ position }) => engine.passes_through(request, position));
    const best = this.#checkpoints.filter(({ time }) => time <= until).at(-1);
    if (!best) return;
    const here = this.#here();
    if (here && best.time <= here.time && here.time <= until && engine.passes_through(request, here.position)) return;
    restore(this.#memory, best);
    engine.restored(best.end);
    this.#unsavedMs = 0;
  }

  /**
   * Takes a checkpoint if there is none, or this much work has been done since the last.
   * @param {number} everyMs
   */
  #offer(everyMs) {
    const here = this.#here();
    const all = this.#checkpoints;
    const [start, end] = [this.#engine.state_start(), this.#engine.state_end()];
    const isDue = all.length === 0 || this.#unsavedMs >= everyMs;
    if (!here || !isDue || end - start > BYTES_MAX / 2) return;
    this.#unsavedMs = 0;
    const place = all.filter(({ time }) => time <= here.time).length;
    all.splice(place, 0, { ...here, ...take(this.#memory, start, end, all[place - 1]) });
    while (all.length > 2 && (all.length > CHECKPOINTS_MAX || bytesOf(all) > BYTES_MAX)) {
      // The one whose loss leaves the smallest gap, for its distance from the cursor, goes.
      const gaps = all.slice(2).map(({ time }, index) => {
        return (time - all[index].time) / (Math.abs(all[index + 1].time - this.cursor) + 1);
      });
      all.splice(gaps.indexOf(Math.min(...gaps)) + 1, 1);
    }
  }
}
