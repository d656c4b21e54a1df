// Publishing and subscribing, through an MQTT broker or between the tabs of one browser. Neither
// promises delivery: the two ends of a room see to that.

/** @import { Connect, Listener, MqttClient } from "./types.js" */

import { random, toHex } from "./bytes.js";

/** The largest padded message, and its envelope. */
export const MESSAGE_BYTES_MAX = 33 * 1024;
/** MQTT 5's retain handling. We retain nothing, so a retained message is somebody's junk. */
const NO_RETAINED = 2;
const RETRY_MS = { first: 500, most: 5_000 };
/** How long a ping may go unanswered before the listener is told, and then before redialling. */
const PATIENCE_MS = { silent: 2_000, dead: 8_000 };

// Reasons for refusing a connection, in MQTT 3.1.1 and 5.
const WRONG_VERSION = [1, 132];
const WRONG_CREDENTIALS = [4, 5, 134, 135];

/**
 * @param {string} broker Empty for a rehearsal.
 * @returns {Promise<Connect>}
 */
export async function transportTo(broker) {
  if (!broker) return betweenTabs;
  const library = await import(new URL("built/mqtt.js", import.meta.url).href).catch(() => {
    throw new Error("This site’s MQTT library could not be loaded. Check your connection, and reload the page.");
  });
  return (listener) => new BrokerConnection(library.connect, broker, listener);
}

/** @type {Connect} */
function betweenTabs({ topics, onMessage, onUp }) {
  const channel = new BroadcastChannel("faultline-rehearsal");
  let isOpen = true;
  channel.onmessage = ({ data }) => topics.includes(data.topic) && onMessage(data.topic, data.message);
  queueMicrotask(onUp);
  return {
    publish: (topic, message) => isOpen && channel.postMessage({ topic, message }),
    reconnect: onUp,
    close() {
      isOpen = false;
      channel.close();
    },
  };
}

/** Stays connected until it is closed, and leaves neither a session nor a message on the broker. */
export class BrokerConnection {
  #dial;
  #listener;
  /** @type {MqttClient | null} */
  #client = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #retry;
  #failures = 0;
  #version = 5;
  #patience;
  /** @type {"down" | "up" | "pinged" | "silent"} */
  #link = "down";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #deadline;

  /**
   * @param {(address: string, options: object) => MqttClient} connect
   * @param {string} broker
   * @param {Listener} listener
   */
  constructor(connect, broker, listener, patience = PATIENCE_MS) {
    const { protocol, host, pathname, search, username, password } = new URL(broker);
    this.#listener = listener;
    this.#patience = patience;
    this.#dial = () =>
      connect(`${protocol}//${host}${pathname}${search}`, {
        // Whoever knows a client's id can disconnect it, so this is random and used only once.
        clientId: toHex(random(11)),
        username: decodeURIComponent(username) || undefined,
        password: decodeURIComponent(password) || undefined,
        protocolVersion: this.#version,
        // With MQTT 5, the broker drops an oversized message before we have to download it.
        properties: this.#version === 5 ? { maximumPacketSize: MESSAGE_BYTES_MAX + 256 } : undefined,
        keepalive: 20,
        connectTimeout: 15_000,
        reconnectPeriod: 0,
        queueQoSZero: false,
        // The default is a worker made from a blob, which the security policy forbids.
        timerVariant: "native",
      });
    this.reconnect();
  }

  reconnect() {
    this.#drop(true);
    const client = (this.#client = this.#dial());
    /** @type {Listener["onDown"]} */
    const fail = (cause) => {
      if (client === this.#client) this.#fail(cause);
    };
    // Any packet will do, because the answer to a ping can be stuck behind a whole class's votes.
    client.on("packetreceive", () => {
      if (client !== this.#client || this.#link === "down") return;
      const wasSilent = this.#link === "silent";
      this.#link = "up";
      clearTimeout(this.#deadline);
      if (wasSilent) this.#listener.onUp();
      this.#listener.onAlive?.();
    });
    client.on("connect", () => {
      // MQTT.js would hang up on a larger packet, and mosquitto 2.0.11 lets one more byte through,
      // so a single message of that size could disconnect the whole class.
      delete client.options.properties?.maximumPacketSize;
      client.subscribe(this.#listener.topics, { qos: 0, rh: NO_RETAINED }, (error, granted) => {
        if (client !== this.#client) return;
        if (error || granted?.some(({ qos }) => qos > 2)) return fail("subscription");
        this.#failures = 0;
        this.#link = "up";
        this.#listener.onUp();
      });
    });
    client.on("message", (topic, message, { retain }) => {
      if (client !== this.#client || retain || message.length > MESSAGE_BYTES_MAX) return;
      this.#listener.onMessage(topic, new Uint8Array(message));
    });
    client.on("error", ({ code }) => {
      if (client === this.#client && this.#version === 5 && WRONG_VERSION.includes(code)) {
        this.#version = 4;
        this.reconnect();
      } else if (WRONG_CREDENTIALS.includes(code)) fail("credentials");
      else fail(typeof code === "number" ? "refused" : "closed");
    });
    client.on("close", () => fail("closed"));
  }

  /**
   * @param {string} topic
   * @param {Uint8Array} message
   */
  publish(topic, message) {
    if (this.#client?.connected) this.#client.publish(topic, message);
  }

  /** A stalled broker keeps its connections open, and MQTT's keep-alive takes 30 seconds to notice. */
  ping() {
    if (this.#link !== "up") return;
    this.#link = "pinged";
    this.#deadline = setTimeout(() => {
      this.#link = "silent";
      this.#deadline = setTimeout(() => this.#fail("closed"), this.#patience.dead);
      this.#listener.onSilent?.();
    }, this.#patience.silent);
    this.#client?.sendPing();
  }

  close() {
    this.#drop(!this.#client?.connected);
  }

  /** @type {Listener["onDown"]} */
  #fail(cause) {
    this.#drop(true);
    // The jitter keeps a whole class from returning at the same moment.
    const delay = Math.min(RETRY_MS.first * 2 ** this.#failures++, RETRY_MS.most) * (0.5 + Math.random() / 2);
    this.#retry = setTimeout(() => this.reconnect(), delay);
    this.#listener.onDown(cause);
  }

  /** @param {boolean} force Whether to abandon what has not been sent. */
  #drop(force) {
    const client = this.#client;
    this.#client = null;
    this.#link = "down";
    clearTimeout(this.#retry);
    clearTimeout(this.#deadline);
    client?.end(force);
  }
}
