// Loads the published program. split.rs writes the files that this reads.

import { XzReadableStream } from "xz-decompress";

/** @typedef {{ number: number, module: Promise<WebAssembly.Module> }} Chunk */

/** A pack has hundreds of chunks, and it takes a while to compile or instantiate each. */
const CHUNKS_PER_TASK = 32;
/** The decoder is slow until the browser has optimised it, so it gets its input in small slices. */
const SLICE_BYTES = 8192;

/** @type {string[][]} The packs of each part, the first of which has the part's name. */
const parts = [];
/** @type {Map<string, Promise<Chunk[]>>} Packs that are on their way before they are needed. */
const prefetched = new Map();

/** @type {(name: string, options?: RequestInit) => Promise<Response>} */
async function request(name, options) {
  const response = await fetch(new URL(`${name}.bin`, import.meta.url), options);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return response;
}

/** @param {Response} response */
async function whenComplete(response) {
  await response.clone().arrayBuffer();
  return response;
}

/**
 * Downloads and compiles the parts that the program is about to ask for.
 * @param {string[]} names
 */
export async function prefetch(names) {
  const packs = names.flatMap((name) => parts.find(([own]) => own === name) ?? []);
  for (const pack of new Set(packs.filter((one) => !started.has(one)))) {
    // It must not overtake the main module, which index.html preloads with this priority.
    const chunks = request(pack, { priority: "low" }).then(whenComplete).then(decompress).then(compile);
    prefetched.set(pack, chunks);
    chunks.catch(() => prefetched.delete(pack));
  }
  await Promise.allSettled(prefetched.values());
}

/**
 * Downloads and decompresses a file of the program.
 * @param {string} name
 * @param {Promise<unknown>} [smaller] The decoder takes one file at a time, so these get their turn
 *   while this one is still arriving.
 */
export async function download(name, smaller) {
  const response = await request(name);
  if (smaller) await Promise.race([smaller, whenComplete(response)]);
  return decompress(response);
}

/** @type {(response: Response) => Promise<ArrayBuffer>} */
async function decompress(response) {
  if (!response.body) throw new Error(`${response.url} is empty`);
  // A cached file would otherwise be decoded in the task that asked for it.
  await nextTask();
  const reader = new XzReadableStream(response.body.pipeThrough(slices())).getReader();
  const blocks = [];
  // Each read decodes one slice. A whole file at once would freeze a phone for 200 ms.
  for (let block; (block = (await reader.read()).value); await nextTask()) blocks.push(block);
  return new Blob(/** @type {BlobPart[]} */ (blocks)).arrayBuffer();
}

/** @returns {TransformStream<Uint8Array, Uint8Array>} */
function slices() {
  return new TransformStream({
    transform(bytes, output) {
      for (let at = 0; at < bytes.length; at += SLICE_BYTES) output.enqueue(bytes.subarray(at, at + SLICE_BYTES));
    },
  });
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

/** @type {Map<string | number, Promise<unknown>>} Packs by name, and chunks' modules and instances. */
const started = new Map();

/**
 * Does something only once, unless it fails.
 * @template T
 * @param {string | number} key
 * @param {() => Promise<T>} start
 */
function once(key, start) {
  if (!started.has(key)) {
    const promise = start();
    promise.catch(() => started.delete(key));
    started.set(key, promise);
  }
  return /** @type {Promise<T>} */ (started.get(key));
}

/**
 * Starts compiling the chunks of a pack.
 * @param {ArrayBuffer} bytes
 * @returns {Promise<Chunk[]>}
 */
async function compile(bytes) {
  const pack = new DataView(bytes);
  const chunks = [];
  for (let at = 0; at < pack.byteLength; ) {
    const [number, code] = [pack.getUint32(at), new Uint8Array(bytes, at + 8, pack.getUint32(at + 4))];
    chunks.push({ number, module: once(`module ${number}`, () => WebAssembly.compile(code)) });
    at += 8 + code.length;
    if (chunks.length % CHUNKS_PER_TASK === 0) await nextTask();
  }
  return chunks;
}

/**
 * A chunk can be in several packs. Instantiating it twice would reset its data.
 * @param {string} name
 * @param {WebAssembly.Exports} main
 */
async function loadPack(name, main) {
  const chunks = prefetched.get(name) ?? download(name).then(compile);
  prefetched.delete(name);
  const instances = [];
  for (const { number, module } of await chunks) {
    if (instances.length % CHUNKS_PER_TASK === 0) await nextTask();
    instances.push(once(number, async () => WebAssembly.instantiate(await module, { __wasm_split: main })));
  }
  await Promise.all(instances);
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
