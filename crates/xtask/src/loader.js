// Loads the published program. split.rs writes the files that this reads.

import { XzReadableStream } from "xz-decompress";

/** A pack has hundreds of chunks, and it takes a while just to hand one to the compiler. */
const CHUNKS_PER_TASK = 64;

/** @type {string[][]} The packs of each part, one of which has the part's name. */
const parts = [];
/** @type {Map<string, Promise<Response>>} Files that are on their way before they are needed. */
const prefetched = new Map();

/** @type {(name: string, options?: RequestInit) => Promise<Response>} */
const request = (name, options) => fetch(new URL(`${name}.bin`, import.meta.url), options);

/**
 * Requests a part that the program is about to ask for, which saves a round trip.
 * @param {string} name
 */
export function prefetch(name) {
  const packs = parts.find((one) => one.includes(name)) ?? [];
  for (const pack of packs.filter((one) => !started.has(one))) {
    // It must not overtake the main module, which index.html preloads with this priority.
    const response = request(pack, { priority: "low" });
    prefetched.set(pack, response);
    response.catch(() => prefetched.delete(pack));
  }
}

/**
 * Downloads and decompresses a file of the program.
 * @param {string} name
 * @returns {Promise<ArrayBuffer>}
 */
export async function download(name) {
  const pending = prefetched.get(name) ?? request(name);
  prefetched.delete(name);
  const response = await pending;
  if (!response.ok || !response.body) throw new Error(`${response.url}: ${response.status}`);
  // A prefetched file would otherwise be decoded in the task that asked for it.
  await nextTask();
  const reader = new XzReadableStream(response.body).getReader();
  const blocks = [];
  // Each read decodes 64 KB. A whole file at once would freeze a phone for 200 ms.
  for (let block; (block = (await reader.read()).value); await nextTask()) blocks.push(block);
  const bytes = new Uint8Array(blocks.reduce((sum, block) => sum + block.length, 0));
  let at = 0;
  for (const block of blocks) {
    bytes.set(block, at);
    at += block.length;
  }
  return bytes.buffer;
}

/** Lets the browser do what is due. Unlike a timer, a message is not throttled in a background tab. */
async function nextTask() {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  port1.close();
}

/** @type {Map<string | number, Promise<unknown>>} Packs by name, and chunks by number. */
const started = new Map();

/**
 * Does something only once, unless it fails.
 * @param {string | number} key
 * @param {() => Promise<unknown>} start
 */
function once(key, start) {
  if (!started.has(key)) {
    const promise = start();
    promise.catch(() => started.delete(key));
    started.set(key, promise);
  }
  return started.get(key);
}

/**
 * A chunk can be in several packs. Instantiating it twice would reset its data.
 * @param {string} name
 * @param {WebAssembly.Exports} main
 */
async function loadPack(name, main) {
  const pack = new DataView(await download(name));
  const chunks = [];
  for (let at = 0; at < pack.byteLength; ) {
    const code = new Uint8Array(pack.buffer, at + 8, pack.getUint32(at + 4));
    chunks.push(once(pack.getUint32(at), () => WebAssembly.instantiate(code, { __wasm_split: main })));
    at += 8 + code.length;
    if (chunks.length % CHUNKS_PER_TASK === 0) await nextTask();
  }
  await Promise.all(chunks);
}

/**
 * Makes the function that `wasm_split_helpers` calls to load a part.
 * @param {() => WebAssembly.Exports & { __indirect_function_table: WebAssembly.Table }} main
 * @param {string[]} packs
 * @returns {(callback: number, data: number) => Promise<void>}
 */
export function part(main, packs) {
  parts.push(packs);
  return async (callback, data) => {
    let loaded = true;
    await Promise.all(packs.map((name) => once(name, () => loadPack(name, main())))).catch((error) => {
      console.error(error);
      loaded = false;
    });
    main().__indirect_function_table.get(callback)(data, loaded);
  };
}
