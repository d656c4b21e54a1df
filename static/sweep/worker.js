// The Web Worker that performs a sweep's runs if they need no Python, and the studio's fault search.
// It starts the page's own program, which finds no window and serves requests instead
// (src/sweep/worker.rs).
//
// The page first sends whether the program is compressed, and then one `{ id, bytes }` at a time.
// The replies are those of static/code/worker.js: `{ id, bytes }` or `{ id, unloaded }`.

/** @param {string} name */
const address = (name) => new URL(`../${name}`, import.meta.url).href;

/** The request being answered. Ids count from 1, and loading may fail before the first arrives. */
let id = 1;

const { readable, writable } = new TransformStream();
const [requests, queue] = [readable.getReader(), writable.getWriter()];

/** @returns {Promise<Uint8Array>} */
async function nextRequest() {
  const { value } = await requests.read();
  id = value.id;
  return value.bytes;
}

/** @param {Uint8Array | null} bytes */
function sendReply(bytes) {
  postMessage(bytes ? { id, bytes } : { id, unloaded: true });
}

/** @param {boolean} isCompressed */
async function start(isCompressed) {
  try {
    const download = isCompressed
      ? import(address("loader.js")).then((loader) => loader.download("app"))
      : fetch(address("app_bg.wasm"));
    const [program, code] = await Promise.all([import(address("app.js")), download]);
    await program.default({ module_or_path: code });
  } catch (error) {
    console.info("The simulator did not load:", error);
    sendReply(null);
  }
}

/** @param {Event} event */
function reportCrash(event) {
  event.preventDefault();
  postMessage({ id, crash: "The simulator crashed. It may have run out of memory.", line: 0 });
}

Object.assign(globalThis, { nextRequest, sendReply });
addEventListener("message", ({ data }) => (typeof data === "boolean" ? start(data) : queue.write(data)));
addEventListener("error", reportCrash);
addEventListener("unhandledrejection", reportCrash);
