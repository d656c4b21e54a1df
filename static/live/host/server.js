// Runs an open room: feeds the state machine, stores it, and sends what that releases.

/** @import { Secrets } from "../crypto.js" */
/** @import { Bytes, Connect, HostedRoom, Machine, Overview } from "../types.js" */
/**
 * @typedef {object} Parts
 * @property {HostedRoom} room
 * @property {Secrets} secrets
 * @property {Machine} machine
 * @property {Connect} connect
 * @property {(snapshot: string) => Promise<unknown>} save
 * @property {(overview: Overview) => void} onChange
 */

import { sealAnnouncement } from "../crypto.js";
import { MESSAGE_BYTES_MAX } from "../transport.js";
import { Gate } from "./gate.js";
import { Pacer } from "./pacer.js";

/** The pause between commits, during which requests gather. */
const COMMIT_MS = 100;
/** How often the pacer is asked while it holds messages back. */
const FLUSH_MS = 50;
/** An announcement goes to everyone, so knocking must not be a way to flood the class. */
const REPEAT_MS = { knocked: 1_000, unasked: 10_000 };
/** How long the broker may be quiet before it is pinged. */
const PING_MS = { voting: 500, otherwise: 4_500 };

const OFFLINE = "The broker cannot be reached. Votes that have arrived are safe, and the room is reconnecting.";
const SILENT = "The broker has stopped answering, so votes may be held up there. Those that have arrived are safe.";
const UNSAVED = "This browser cannot save the room, so phones get no new questions or receipts. Free some disk space.";
const TOO_LARGE = "This question is too long to send to phones.";

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

export class Server {
  #parts;
  #gate;
  #pacer;
  #transport;
  #timer;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #nextFlush;
  /** @type {{ revision: number, sealed: Bytes } | null} */
  #announcement = null;
  #announcedAt = -Infinity;
  #wasKnocked = false;
  #isConnected = false;
  #aliveAt = -Infinity;
  /** @type {Set<string>} Questions that have had a round closed since then. */
  #unconfirmed = new Set();
  #isCommitting = false;
  #hasWork = false;
  #isEnded = false;
  /** @type {Record<"storage" | "broker" | "command" | "size", string | null>} Worst first. */
  #problems = { storage: null, broker: null, command: null, size: null };
  #told = "";

  /** @param {Parts} parts */
  constructor(parts) {
    this.#parts = parts;
    this.#pacer = new Pacer(parts.secrets.topics);
    this.#gate = new Gate(parts.room, (device, request) => {
      if (parts.machine.receive(device, request, Date.now())) this.#work();
    });
    this.#transport = parts.connect({
      topics: [parts.secrets.topics.requests],
      onMessage: (_, message) => {
        if (message.length !== 1) return this.#gate.take(message);
        this.#wasKnocked = true;
        this.#repeat();
        this.#flush();
      },
      onUp: () => {
        this.#noteAlive();
        this.#setBrokerProblem(null);
      },
      onAlive: () => this.#noteAlive(),
      onSilent: () => this.#setBrokerProblem(SILENT),
      onDown: () => this.#setBrokerProblem(OFFLINE),
    });
    this.#timer = setInterval(() => {
      const pause = this.#openRound() ? PING_MS.voting : PING_MS.otherwise;
      if (performance.now() - this.#aliveAt >= pause) this.#transport.ping?.();
      this.#work();
    }, REPEAT_MS.knocked);
    this.#work();
  }

  /** @returns {Overview} */
  get overview() {
    const problem = Object.values(this.#problems).find(Boolean) ?? null;
    // A healthy broker confirms a closing within milliseconds, which is not worth a warning.
    const unconfirmed = this.#isConnected ? [] : [...this.#unconfirmed];
    return { ...JSON.parse(this.#parts.machine.overview(Date.now())), connected: this.#isConnected, problem, unconfirmed };
  }

  /** @param {{ type: string, command?: unknown }} command */
  apply(command) {
    const before = this.#openRound();
    try {
      this.#parts.machine.apply(JSON.stringify(command));
      if (command.type === "show") this.#problems.command = null;
    } catch (error) {
      this.#problems.command = /** @type {Error} */ (error).message;
    }
    const after = this.#openRound();
    if (before?.key !== after?.key || before?.round !== after?.round) {
      if (before) this.#unconfirmed.add(before.key);
      this.#transport.ping?.();
    }
    this.#work();
  }

  /** Tells phones to forget the room. Nothing acknowledges that, so it is said a few times. */
  async end() {
    const { secrets, room } = this.#parts;
    this.#isEnded = true;
    clearInterval(this.#timer);
    const farewell = await sealAnnouncement(secrets, room.keys, { ended: true });
    for (let count = 0; count < 3; count++) {
      this.#transport.publish(secrets.topics.announcements, farewell);
      await sleep(300);
    }
    this.#transport.close();
  }

  /** The question that is taking votes, if any. */
  #openRound() {
    const { current, questions } = this.overview;
    return current ? questions.find(({ key, phase }) => key === current && phase === "open") : undefined;
  }

  #noteAlive() {
    this.#aliveAt = performance.now();
    this.#unconfirmed.clear();
  }

  /** @param {string | null} problem */
  #setBrokerProblem(problem) {
    this.#isConnected = problem === null;
    this.#problems.broker = problem;
    this.#announcedAt = -Infinity;
    this.#work();
  }

  async #work() {
    this.#hasWork = true;
    if (this.#isCommitting) return;
    this.#isCommitting = true;
    while (this.#hasWork && !this.#isEnded) {
      this.#hasWork = false;
      const pause = sleep(COMMIT_MS);
      await this.#commit();
      await pause;
    }
    this.#isCommitting = false;
  }

  async #commit() {
    const { machine, secrets, room, save } = this.#parts;
    // Only receipts need wait for the disk.
    this.#tell();
    const snapshot = machine.beginCommit();
    try {
      if (snapshot !== undefined) await save(snapshot);
      this.#problems.storage = null;
    } catch {
      this.#problems.storage = UNSAVED;
    }
    if (this.#isEnded) return;
    this.#tell();
    if (this.#problems.storage) return;
    const { announcement, receipts } = JSON.parse(machine.finishCommit());
    if (announcement.revision !== this.#announcement?.revision) {
      const sealed = await sealAnnouncement(secrets, room.keys, announcement);
      this.#problems.size = sealed.length > MESSAGE_BYTES_MAX ? TOO_LARGE : null;
      this.#announcement = this.#problems.size ? null : { revision: announcement.revision, sealed };
      this.#announcedAt = -Infinity;
    }
    this.#repeat();
    const sending = Object.entries(receipts).map(async ([device, receipt]) => {
      const sealed = await this.#gate.sealReceipt(device, receipt);
      if (sealed) this.#pacer.answer(device, sealed, this.#gate.takesBatches(device));
    });
    await Promise.all(sending);
    this.#flush();
  }

  /** Publishes what the pacer allows, and comes back for the rest. */
  #flush() {
    if (this.#isEnded) return;
    for (const { topic, message } of this.#pacer.take(performance.now())) {
      this.#transport.publish(topic, message);
    }
    clearTimeout(this.#nextFlush);
    if (!this.#pacer.isIdle) this.#nextFlush = setTimeout(() => this.#flush(), FLUSH_MS);
  }

  #repeat() {
    const pause = this.#wasKnocked ? REPEAT_MS.knocked : REPEAT_MS.unasked;
    if (!this.#announcement || this.#isEnded || performance.now() - this.#announcedAt < pause) return;
    this.#announcedAt = performance.now();
    this.#wasKnocked = false;
    this.#pacer.announce(this.#announcement.sealed);
  }

  #tell() {
    const { overview } = this;
    const text = JSON.stringify(overview);
    if (text !== this.#told) this.#parts.onChange(overview);
    this.#told = text;
  }
}
