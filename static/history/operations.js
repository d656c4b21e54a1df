// Putting operations into words.

/** @typedef {import("./types.js").Timeline} Timeline */

export const OUTCOMES = { ok: "completed", failed: "failed", unknown: "outcome unknown" };

/**
 * An operation with its client and its key: "Client 3: read → 1 on key 7".
 * @param {Timeline} timeline
 * @param {number} index
 */
export function describe({ bars, clients, keys, noun }, index) {
  const { client, label, keys: used } = bars[index];
  const key = noun === "operation" && keys.length > 1 ? ` on key ${keys[used[0]]}` : "";
  if (client === null) return label + key;
  return noun === "operation" ? `Client ${clients[client]}: ${label}${key}` : `${label} (client ${clients[client]})`;
}
