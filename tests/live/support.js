// What the tests and the benchmark share.

/** @import { Place } from "../../static/live/member-store.js" */
/** @import { Announcement, Receipt, Shown } from "../../static/live/types.js" */

import { setTimeout as sleep } from "node:timers/promises";

/**
 * Returns a function that draws whole numbers below its argument, from Lehmer's generator.
 * @param {number} seed
 * @returns {(bound: number) => number}
 */
export const dice = (seed) => (bound) => (seed = (seed * 48_271) % 2_147_483_647) % bound;

/** @returns {Place & { items: Map<string, string> }} */
export function memory() {
  const items = new Map();
  return {
    items,
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, value) => items.set(name, value),
    removeItem: (name) => items.delete(name),
  };
}

/** @param {() => unknown} condition */
export async function until(condition) {
  const deadline = Date.now() + 120_000;
  while (!condition()) {
    if (Date.now() > deadline) throw new Error(`never true: ${condition}`);
    await sleep(20);
  }
}

/**
 * @param {number} revision
 * @param {Partial<Shown>} [changes]
 * @returns {Announcement & { question: Shown }}
 */
export function announcement(revision, changes) {
  const question = { id: 0, text: "How many?", options: ["One", "Two", "Three"], round: 1, correct: [], played: null };
  return { protocol: 1, revision, title: "Quorums", lab: null, question: { ...question, phase: "open", ...changes } };
}

/**
 * @param {Partial<Receipt>} changes
 * @returns {Receipt}
 */
export function receipt(changes) {
  return { admitted: true, revision: 1, ballot: 0, lab: 0, question: 0, choices: [null, null], sequence: 0, ticket: "", ...changes };
}
