// Runs the site assembler under Node.js: `node run.mjs ASSEMBLER ENGINE ARGUMENTS...`.
//
// ASSEMBLER and ENGINE are the scripts that wasm-bindgen wrote for those modules, and
// crates/website/assembler/src/checkout.rs describes the arguments.

import { webcrypto } from "node:crypto";
import fs from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";

/** @typedef {{ initSync: (options: { module: Uint8Array }) => void }} Bindings */
/** @typedef {{ write: (site: string) => void, reply: (address: string) => Uint8Array }} Course */
/** @typedef {{ Course: new (lessons: string, cache?: string) => Course }} Assembler */
/** @typedef {{ warm_up: () => void, answer: (order: Uint8Array, progress: () => void) => Uint8Array }} Engine */

const [assemblerScript, engineScript, mode, lessons, folder] = process.argv.slice(2);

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
const engine = mode === "answer" ? await lazily(engineScript, (exports) => exports.warm_up()) : undefined;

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
    const partial = path.join(path.dirname(file), `.${process.pid}.partial`);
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

// Under this name the engine has no time limit. Node 18 has no global `crypto`, which it needs.
Object.assign(globalThis, { host, name: "unhurried" }, "crypto" in globalThis ? {} : { crypto: webcrypto });

try {
  /** @type {() => Assembler} */
  const assembler = await lazily(assemblerScript);
  const { Course } = assembler();
  if (mode === "lessons") {
    new Course(lessons).write(folder);
  } else if (mode === "answer") {
    const course = new Course(lessons, folder);
    for await (const address of createInterface({ input: process.stdin })) process.stdout.write(course.reply(address));
  } else {
    throw `unknown mode ${mode}; allowed: lessons, answer`;
  }
} catch (error) {
  // A stack trace would quote the whole script, which is its own address.
  console.error(String(error));
  process.exit(1);
}
