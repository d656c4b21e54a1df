// A test's settings: the presets, and the test and command line that they stand for.

import { counted } from "../shared/words.js";

/** Everything is text, as in a form. `nemesis` is a list with commas. */
const BASE = {
  workload: "echo",
  nodes: "1",
  time: "20",
  rate: "5",
  latency: "0",
  concurrency: "1",
  availability: "0",
  consistency: "strict-serializable",
  nemesis: "",
};

/** @typedef {typeof BASE & { seed: string, seeds: string }} Settings */

const broadcast = { ...BASE, workload: "broadcast", rate: "10" };
const kafka = { ...BASE, workload: "kafka", concurrency: "2", rate: "1000" };
const transactions = { ...kafka, workload: "txn-rw-register", consistency: "read-uncommitted", availability: "1" };
const nemesis = "partition";

/** @type {Record<string, typeof BASE>} The challenges of Gossip Glomers. */
export const PRESETS = {
  "1: Echo": { ...BASE, time: "10" },
  "2: Unique IDs": { ...BASE, workload: "unique-ids", nodes: "3", time: "30", rate: "1000", availability: "1", nemesis },
  "3a: Broadcast on one node": broadcast,
  "3b: Broadcast on five nodes": { ...broadcast, nodes: "5" },
  "3c: Broadcast with partitions": { ...broadcast, nodes: "5", nemesis },
  "3d, 3e: Efficient broadcast": { ...broadcast, nodes: "25", rate: "100", latency: "100" },
  "4: Grow-only counter": { ...BASE, workload: "g-counter", nodes: "3", rate: "100", nemesis },
  "5a: Log on one node": kafka,
  "5b, 5c: Log on two nodes": { ...kafka, nodes: "2" },
  "6a: Transactions on one node": transactions,
  "6b: Read uncommitted": { ...transactions, nodes: "2", nemesis },
  "6c: Read committed": { ...transactions, nodes: "2", nemesis, consistency: "read-committed" },
};

/**
 * The first challenge that a file's name suggests.
 * @param {string} name
 */
export function presetFor(name) {
  const word = /unique|broadcast|counter|kafka|txn/.exec(name.toLowerCase())?.[0] ?? "echo";
  return Object.values(PRESETS).find(({ workload }) => workload.includes(word)) ?? BASE;
}

/** @param {Settings} settings */
export const hasTransactions = ({ workload }) => workload.startsWith("txn-");

/**
 * @param {Settings} settings
 * @returns {import("./types.js").Test}
 */
export function testOf(settings) {
  const { workload, nodes, time, rate, latency, concurrency, availability, consistency, nemesis, seed } = settings;
  const params = {
    workload,
    nodes,
    // As with --node-count.
    first_node: "0",
    clients: String(Number(concurrency) * Number(nodes)),
    rate,
    time_limit: `${time}s`,
    latency: `${latency}ms`,
    availability,
    ...(hasTransactions(settings) && { consistency }),
  };
  return { params: Object.entries(params), seed, nemesis: nemesis.split(",").filter(Boolean), commands: [] };
}

/**
 * A word as it must be typed into a shell.
 * @param {string} word
 */
export const quoted = (word) => (/^[\w.-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * The command that runs the first seed.
 * @param {Settings} settings
 * @param {string} name
 */
export function commandOf(settings, name) {
  const { workload, nodes, time, rate, latency, concurrency, availability, consistency, nemesis, seed } = settings;
  const parts = [
    `faultline test -w ${workload} --bin ${quoted(name)} --node-count ${nodes} --time-limit ${time} --rate ${rate}`,
    latency !== "0" && `--latency ${latency}`,
    concurrency !== "1" && `--concurrency ${concurrency}n`,
    availability === "1" && "--availability total",
    hasTransactions(settings) && `--consistency-models ${consistency}`,
    nemesis && `--nemesis ${nemesis}`,
    `--seed ${seed}`,
  ];
  return parts.filter(Boolean).join(" ");
}

/** @param {Settings} settings */
export const describe = ({ workload, nodes }) => `${workload} on ${counted(Number(nodes), "node")}`;
