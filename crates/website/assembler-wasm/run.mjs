// Runs the site assembler under Node.js: `node run.mjs ASSEMBLER ENGINE ARGUMENTS...`.
//
// ASSEMBLER and ENGINE are the scripts that wasm-bindgen wrote for those modules, and
// crates/website/assembler/src/checkout.rs describes the arguments.

import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { Worker, isMainThread, threadId, workerData } from "node:worker_threads";

/** @typedef {{ initSync: (options: { module: Uint8Array }) => void }} Bindings */
/**
 * @typedef {object} Course
 * @property {(site: string) => void} write
 * @property {(site: string) => void} write_all
 * @property {(index: number) => boolean} cache_lesson
 * @property {(address: string) => Uint8Array} reply
 */
/** @typedef {{ Course: { new (lessons: string, cache?: string): Course, has_secrets: (lessons: string) => boolean } }} Assembler */
/** @typedef {{ warm_up: () => void, answer: (order: Uint8Array, progress: () => void) => Uint8Array }} Engine */

/** Each thread has an assembler and an engine of its own, which take hundreds of megabytes. */
const THREADS_MAX = 4;

const argv = process.argv.slice(2);
const [assemblerScript, engineScript, mode, lessons, folder, cache] = argv;

/**
 * Imports a module's bindings, and returns a function that starts the module on its first call.
 * @template Exports
 * @param {string} script
 * @param {(exports: Exports) => void} [prepare]
 * @returns {Promise<() => Exports>}
 */
async function lazily(script, prepare) {
  // Node would take a file that ends in .js for CommonJS.
  /** @type {Exports & Bindings} */
  const bindings = await import(`data:text/javascript;base64,${fs.readFileSync(script, "base64")}`);
  let isStarted = false;
  return () => {
    if (!isStarted) {
      bindings.initSync({ module: fs.readFileSync(script.replace(/\.js$/, "_bg.wasm")) });
      prepare?.(bindings);
      isStarted = true;
    }
    return bindings;
  };
}

/** @type {(() => Engine) | undefined} The lessons are compiled before the engine has been built. */
const engine =
  mode === "lessons" ? undefined : await lazily(engineScript, (exports) => exports.warm_up());

/** What src/host.rs imports. */
const host = {
  /** @param {string} folder */
  list: (folder) => fs.readdirSync(folder),
  /** @param {string} file */
  size(file) {
    const status = fs.statSync(file, { throwIfNoEntry: false });
    return status?.isDirectory() ? undefined : (status?.size ?? 0);
  },
  /** @param {string} file */
  read: (file) => fs.readFileSync(file),
  /**
   * @param {string} file
   * @param {Uint8Array} content
   */
  write(file, content) {
    const partial = path.join(path.dirname(file), `.${process.pid}-${threadId}.partial`);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(partial, content);
    fs.renameSync(partial, file);
  },
  /** @param {string} file */
  remove: (file) => fs.rmSync(file, { recursive: true }),
  /** @param {Uint8Array} order */
  answer: (order) => engine?.().answer(order, () => {}),
  /** @param {string} message */
  complain: (message) => console.error(message),
};

// Under this name the engine has no time limit.
Object.assign(globalThis, { host, name: "unhurried" });

/**
 * Caches the files of one lesson after another, until none is left.
 * @param {Course} course
 * @param {Int32Array} next The index of the first lesson that no thread has taken.
 */
function cacheLessons(course, next) {
  while (course.cache_lesson(Atomics.add(next, 0, 1)));
}

/**
 * Fills the cache on several threads, and then writes the site from it.
 * @param {Course} course
 */
async function writeAll(course) {
  const next = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const workers = Array.from(
    { length: Math.min(os.cpus().length, THREADS_MAX) - 1 },
    () => new Worker(new URL(import.meta.url), { argv, workerData: next }),
  );
  cacheLessons(course, next);
  // Whatever a failed thread has left undone is made again here, where an error ends the build.
  await Promise.allSettled(workers.map((worker) => once(worker, "exit")));
  course.write_all(folder);
}

try {
  /** @type {() => Assembler} */
  const assembler = await lazily(assemblerScript);
  const { Course } = assembler();
  if (mode === "lessons") {
    new Course(lessons).write(folder);
  } else if (mode === "answer") {
    const course = new Course(lessons, folder);
    for await (const address of createInterface({ input: process.stdin })) process.stdout.write(course.reply(address));
  } else if (mode === "secrets") {
    process.stdout.write(`${Course.has_secrets(lessons)}\n`);
  } else if (mode === "all") {
    const course = new Course(lessons, cache);
    if (isMainThread) await writeAll(course);
    else cacheLessons(course, workerData);
  } else {
    throw `unknown mode ${mode}; allowed: lessons, answer, secrets, all`;
  }
} catch (error) {
  // A stack trace would quote the whole script, which is its own address.
  console.error(String(error));
  process.exit(1);
}
