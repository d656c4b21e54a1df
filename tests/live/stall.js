// A broker that stops answering, but keeps its connections open.

/** @import { Connect, Overview } from "../../static/live/types.js" */

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { Duplex } from "node:stream";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

import mqtt from "mqtt";

import { roomSecrets } from "../../static/live/crypto.js";
import { Server } from "../../static/live/host/server.js";
import { BrokerConnection } from "../../static/live/transport.js";
import { until } from "./support.js";

const [CONNACK, SUBACK, PINGRESP] = [0x20, 0x90, 0xd0];

/** Answers in MQTT 5. While it is stalled, its answers wait. */
class Broker {
  dials = 0;
  pings = 0;
  /** @type {(() => void)[] | null} */
  #held = null;

  stall() {
    this.#held = [];
  }

  resume() {
    const held = this.#held ?? [];
    this.#held = null;
    for (const send of held) send();
  }

  /** @type {(address: string, options: object) => mqtt.MqttClient} */
  dial = (_, options) => {
    this.dials += 1;
    /** @type {Duplex} */
    const socket = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done(), final: () => socket.destroy() });
    /** @type {(type: number, body: number[]) => void} */
    const reply = (type, body) => {
      const send = () => socket.push(Buffer.from([type, body.length, ...body]));
      if (this.#held) this.#held.push(send);
      else queueMicrotask(send);
    };
    reply(CONNACK, [0, 0, 0]);
    return new mqtt.MqttClient(() => socket, options).on("packetsend", ({ cmd, messageId = 0 }) => {
      if (cmd === "subscribe") reply(SUBACK, [messageId >> 8, messageId % 256, 0, 0]);
      if (cmd !== "pingreq") return;
      this.pings += 1;
      reply(PINGRESP, []);
    });
  };
}

/**
 * Hosts a room with one open question, whose state machine only remembers its phase.
 * @param {number} dead How long a silent connection is kept.
 * @param {(server: Server, broker: Broker, told: Overview[]) => Promise<void>} lecture
 */
async function withOpenVote(dead, lecture) {
  const question = { key: "quorum#1", round: 1, phase: "open" };
  /** @type {any} */
  const machine = {
    apply: () => (question.phase = "closed"),
    beginCommit() {},
    finishCommit: () => JSON.stringify({ announcement: {}, receipts: {} }),
    overview: () => JSON.stringify({ current: question.key, questions: [question] }),
  };
  const signing = await crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, false, ["sign"]);
  /** @type {any} */
  const room = { keys: { signing: signing.privateKey, identity: new Uint8Array() } };
  const [broker, secrets] = [new Broker(), await roomSecrets("ROOM")];
  /** @type {Connect} */
  const connect = (listener) => new BrokerConnection(broker.dial, "wss://a.example", listener, { silent: 200, dead });
  /** @type {Overview[]} */
  const told = [];
  const server = new Server({ room, secrets, machine, connect, async save() {}, onChange: (overview) => told.push(overview) });
  try {
    await until(() => server.overview.connected);
    await lecture(server, broker, told);
  } finally {
    broker.resume();
    await server.end();
  }
}

test("closing a vote checks the broker, and flags the result until that answers", () =>
  withOpenVote(600_000, async (server, broker, told) => {
    broker.stall();
    server.apply({ type: "show" });
    assert.equal(broker.pings, 1);
    await until(() => told.at(-1)?.unconfirmed.includes("quorum#1"));
    assert.match(server.overview.problem ?? "", /stopped answering/);
    broker.resume();
    await until(() => server.overview.connected);
    assert.deepEqual([server.overview.problem, server.overview.unconfirmed, broker.dials], [null, [], 1]);
  }));

test("a stall during a vote is noticed without a press, and a long one leads to a new connection", () =>
  withOpenVote(200, async (server, broker) => {
    broker.stall();
    await until(() => broker.dials > 1);
    assert.deepEqual([server.overview.connected, broker.pings], [false, 1]);
    broker.resume();
    await until(() => server.overview.connected);
  }));

test("a stall that begins after the broker has confirmed the closing casts no doubt on the result", (context) =>
  withOpenVote(600_000, async (server, broker) => {
    server.apply({ type: "show" });
    await setImmediate();
    broker.stall();
    const later = performance.now() + 60_000;
    context.mock.method(performance, "now", () => later);
    await until(() => !server.overview.connected);
    assert.deepEqual(server.overview.unconfirmed, []);
  }));
