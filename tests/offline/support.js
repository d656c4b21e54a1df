// The service worker of one version of a site, with its caches and server in memory.

import { createHash, webcrypto } from "node:crypto";
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";

const SCRIPT = readFileSync(new URL("../../static/sw.js", import.meta.url), "utf8");
export const SCOPE = "https://example.edu/course/";

/** @typedef {Record<string, string>} Files Contents by address within the site. */
/** @typedef {Map<string, Response>} Kept A cache's responses by their whole address. */
/** @typedef {Record<string, Kept>} Caches By name. */

/** @type {(folder: string, sentence: string) => Files} */
export function site(folder, sentence) {
  const page = `<meta name="version" content="${folder}"><script src="${folder}/app.js">`;
  return {
    "./": page,
    "read/01-same/": `${page}Unchanged, in any script: \u03bb`,
    "read/02-edited/": page + sentence,
    [`${folder}/app.js`]: "The program.",
    [`${folder}/course/02-edited.bin`]: sentence,
  };
}

/** @param {string | { url: string }} file */
export const address = (file) => (typeof file === "string" ? new URL(file, SCOPE).href : file.url);

/** @param {string} version */
export const cacheName = (version) => `faultline ${SCOPE} ${version}`;

/** @param {Files} files */
export function kept(files) {
  const entries = Object.entries(files);
  return new Map(entries.map(([path, content]) => [address(path), new Response(content)]));
}

/**
 * @param {string} version
 * @param {Files} files
 * @param {Caches} caches As in a browser, a deleted cache still takes files from whoever has it open.
 * @param {(path: string) => Promise<void> | void} onDownload The download waits for it.
 * @param {{ saveData?: boolean, inBrowserCache?: string[] }} device
 */
export function worker(version, files, caches, onDownload, { saveData = false, inBrowserCache = [] } = {}) {
  const hashes = Object.entries(files).map(([path, content]) => {
    return [path, [`sha256-${createHash("sha256").update(content).digest("base64")}`, content.length]];
  });
  const list = JSON.stringify(Object.fromEntries(hashes));
  const script = SCRIPT.replace('""', `"${version}"`).replace("FILES = {}", `FILES = ${list}`);
  /** @param {Kept} cache */
  const opened = (cache) => ({
    keys: async () => [...cache.keys()].map((url) => ({ url })),
    match: async (/** @type {string} */ file) => cache.get(address(file))?.clone(),
    put: async (/** @type {string} */ file, /** @type {Response} */ response) => {
      cache.set(address(file), response);
    },
  });
  /** @type {Record<string, (event: object) => void>} */
  const listeners = {};
  /** @type {{ scope: string, installing?: object, waiting?: object }} */
  const registration = { scope: SCOPE };
  runInNewContext(script, {
    URL,
    Response,
    TextEncoder,
    btoa,
    addEventListener: (/** @type {string} */ name, /** @type {() => void} */ listener) => (listeners[name] = listener),
    crypto: webcrypto,
    navigator: { connection: { saveData } },
    registration,
    clients: { claim() {} },
    caches: {
      keys: async () => Object.keys(caches),
      has: async (/** @type {string} */ name) => name in caches,
      open: async (/** @type {string} */ name) => opened((caches[name] ??= new Map())),
      delete: async (/** @type {string} */ name) => delete caches[name],
    },
    fetch: async (/** @type {string} */ path, { cache = "default" } = {}) => {
      const isCached = inBrowserCache.includes(path) && ["force-cache", "only-if-cached"].includes(cache);
      if (!isCached && cache === "only-if-cached") throw new TypeError("Failed to fetch");
      if (!isCached) await onDownload(path);
      const content = files[path] ?? files[path.slice(SCOPE.length)];
      return new Response(content, { status: content === undefined ? 404 : 200 });
    },
  });
  /** @type {(name: string, event?: object) => Promise<void>} */
  const dispatch = (name, event) => new Promise((waitUntil) => listeners[name]({ waitUntil, ...event }));
  return {
    registration,
    install: () => dispatch("install"),
    activate: () => dispatch("activate"),
    /** Sends a page's message, and returns the answer once the work is over. @param {unknown} data */
    async tell(data) {
      /** @type {Record<string, number | boolean>} */
      const status = {};
      const port = { postMessage: (/** @type {object} */ answer) => Object.assign(status, answer) };
      await dispatch("message", { data, ports: [port] }).catch(() => {});
      return status;
    },
    /** Makes a page's request, and waits for the work that follows it. @param {string} path */
    async request(path) {
      /** @type {Promise<unknown>[]} */
      const work = [];
      const request = { method: "GET", url: address(path) };
      /** @type {Response} */
      const response = await new Promise((respondWith) => listeners.fetch({ request, respondWith, waitUntil: work.push.bind(work) }));
      await Promise.all(work);
      return response.text();
    },
  };
}
