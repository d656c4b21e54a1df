// The description of Faultline's API, which completion, hover help and the reference share.

import { make } from "../../../../static/shared/dom.js";

/**
 * @typedef {object} Entry
 * @property {string} name
 * @property {string} owner The class or object that it belongs to; empty at the top level.
 * @property {"class" | "function" | "method" | "property" | "handler" | "value"} kind
 * @property {string} signature
 * @property {string} doc Plain text, with code between backticks.
 * @property {string[]} systems
 */
/** @typedef {{ modules: string[], entries: Entry[] }} Api */

const address = new URL("api.json", /** @type {HTMLScriptElement} */ (document.currentScript).src);

/** @type {Promise<Api | null> | null} */
let loading = null;

/**
 * The part of the API that a system offers, or null if it did not load. The next call retries.
 * @param {string} system
 * @returns {Promise<Api | null>}
 */
export async function loadApi(system) {
  loading ??= fetch(address)
    .then((response) => response.json())
    .catch(() => (loading = null));
  const api = await loading;
  return api && { ...api, entries: api.entries.filter((entry) => entry.systems.includes(system)) };
}

/** What a program usually calls an instance. @type {Record<string, string>} */
const INSTANCES = { Node: "self", Message: "msg" };

/** An entry as a program writes it, such as `self.send(to, type, **fields)`. @param {Entry} entry */
export function usage({ owner, kind, signature }) {
  if (kind === "handler") {
    return `def ${owner ? signature.replace("(", "(self, ").replace(", )", ")") : signature}:`;
  }
  if (!owner) return signature;
  return `${INSTANCES[owner] ?? owner.replace(/.*(?=[A-Z])/, "").toLowerCase()}.${signature}`;
}

/** An entry's documentation. @param {Entry} entry */
export function paragraphs({ doc }) {
  return doc.split("\n\n").map((text) => {
    const parts = text.split("`").map((part, index) => (index % 2 ? make("code", {}, part) : part));
    return make("p", {}, ...parts);
  });
}
