// The Web Worker that reads and checks one history (crates/checkers/history-worker). The page stops a check
// by terminating it.
//
// It is sent a `Request`, and answers with some of:
//
//   { waits }     whether a development server is still building the checker
//   { read }      the timeline and the titles of the file's histories, as JSON text
//   { finding }   the verdict
//   { refusal }   why there is none

import { untilBuilt } from "../code/build.js";

/**
 * @typedef {object} Checker
 * @property {() => Promise<unknown>} default
 * @property {(bytes: Uint8Array, chosen: number, initial: string | undefined, budget: number, onRead: (json: string) => void) => string} check
 */

const UNLOADED = "the checker did not load. Check your connection and try again";
const UNREADABLE = "the browser could not read it. If it has changed, choose it again";
const CRASHED = "the checker ran out of memory or crashed. Try faultline history on the command line";

async function awaitBuild() {
  let hasWaited = false;
  await untilBuilt("The checker", () => {
    if (!hasWaited) postMessage({ waits: true });
    hasWaited = true;
  });
  if (hasWaited) postMessage({ waits: false });
}

/** @returns {Promise<Checker>} */
async function load() {
  const checker = await import(new URL("checker.js", import.meta.url).href);
  await checker.default();
  return checker;
}

/** @param {import("./types.js").Request} request */
async function answer({ file, chosen, initial, seconds }) {
  await awaitBuild();
  const [checker, bytes] = await Promise.all([
    load().catch(() => Promise.reject(UNLOADED)),
    file.arrayBuffer().catch(() => Promise.reject(UNREADABLE)),
  ]);
  const finding = checker.check(new Uint8Array(bytes), chosen, initial || undefined, 1000 * seconds, (read) =>
    postMessage({ read }),
  );
  postMessage({ finding: JSON.parse(finding) });
}

addEventListener("message", ({ data }) =>
  answer(data).catch((error) => postMessage({ refusal: typeof error === "string" ? error : CRASHED })),
);
