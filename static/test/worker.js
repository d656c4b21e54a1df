// The Web Worker that runs modules and reads recordings (crates/tester/nodes-worker).
//
// It is sent the name of one of its `Jobs` and the arguments, and answers with any number of
// { progress }, then { result } or { refusal }.

const CRASHED = "The browser ran out of memory, or the tester crashed. Try a smaller test, or the command line.";
const UNLOADED = "The tester did not load. Check your connection and try again.";
const PROGRESS_EVERY_MS = 100;

let toldAt = 0;

/** @type {import("./types.js").OnProgress} */
function tell(...progress) {
  if (performance.now() - toldAt < PROGRESS_EVERY_MS) return;
  toldAt = performance.now();
  postMessage({ progress });
}

/** @param {Blob} file */
const bytesOf = async (file) => new Uint8Array(await file.arrayBuffer());

/** @returns {Promise<import("./types.js").Jobs>} */
async function start() {
  const tester = await import(new URL("tester.js", import.meta.url).href);
  await tester.default();
  /** @type {{ run: Function, report: Function }} */
  let program;
  return {
    async load(module) {
      program = new tester.Program(await bytesOf(module), module.name);
    },
    run: (test) => program.run(test, tell),
    report: (test, options) => program.report(test, options, tell),
    open: async (recording, moment) => tester.open(await bytesOf(recording), moment, tell),
    testOf: tester.testOf,
  };
}

const jobs = start().catch(() => Promise.reject(UNLOADED));

addEventListener("message", async ({ data: [name, ...parameters] }) => {
  try {
    postMessage({ result: await Reflect.get(await jobs, name)(...parameters) });
  } catch (error) {
    if (typeof error !== "string") console.error(error);
    postMessage({ refusal: typeof error === "string" ? error : CRASHED });
  }
});
