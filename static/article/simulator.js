// Loads the page's program, and asks it for the frames of figures; see src/figures.rs.

/**
 * @typedef {object} Request
 * @property {string} lesson
 * @property {number} figure Its index in the article.
 * @property {string} [value] The slider's, unless that is the run's own.
 * @property {number} to The virtual time to go to, in seconds.
 * @property {number} elapsed Real seconds to play towards it; 0 jumps there.
 * @property {number} speed Virtual seconds per real second.
 * @property {number} width 0 for the wide picture, 1 for the narrow one.
 */

const UNLOADED = "The simulation did not load. Check your connection and reload the page.";
const STOPPED = "The simulation has stopped. Reload the page to start it again.";
/** The figures come before the offline copy. */
const KEEP_AFTER_MS = 5000;

/** @param {string} name A file of this version of the site. */
const address = (name) => new URL(`../${name}`, import.meta.url).href;

/** @type {(answer: string[]) => void} */
let onAnswer = () => {};
/** @type {(request: Request) => void} */
let send = () => {};
/** Why the program will not answer any more. */
let failure = "";
/** @type {Promise<unknown> | undefined} Settles when the program can take another request. */
let turn;

/** @returns {Promise<string[]>} A frame, or else one sentence that says why there is none. */
const nextAnswer = () => new Promise((resolve) => (failure ? resolve([failure]) : (onAnswer = resolve)));

/** @param {string} why */
function fail(why) {
  failure = why;
  onAnswer([why]);
}

const figureHost = {
  /** @param {string[]} answer */
  exchange(answer) {
    onAnswer(answer);
    return new Promise((resolve) => (send = resolve));
  },
  abandon: () => fail(UNLOADED),
};

async function load() {
  Object.assign(window, { figureHost });
  addEventListener("error", ({ error }) => error instanceof WebAssembly.RuntimeError && fail(STOPPED));
  const compiled = document.documentElement.hasAttribute("data-compressed")
    ? import(address("loader.js")).then(({ download }) => download("app"))
    : fetch(address("app_bg.wasm"));
  const [program, code] = await Promise.all([import(address("app.js")), compiled]);
  await program.default({ module_or_path: code });
  setTimeout(keepOffline, KEEP_AFTER_MS);
}

/** On the same terms as page/start.js. */
function keepOffline() {
  const isPublished = document.querySelector("meta[name=version]")?.getAttribute("content");
  if (!isPublished || window.top !== window || !navigator.serviceWorker) return;
  import(address("shared/offline.js"))
    .then(({ keepOpened }) => keepOpened())
    .catch((error) => console.info("Not kept:", error));
}

/** @param {Request} request */
export async function frame(request) {
  turn ??= Promise.all([nextAnswer(), load().catch(() => fail(UNLOADED))]);
  const answer = turn.then(() => {
    send(request);
    return nextAnswer();
  });
  turn = answer;
  const texts = await answer;
  if (texts.length === 1) throw new Error(texts[0]);
  const [shapes, nanoseconds, description, link] = texts;
  return { shapes, now: Number(nanoseconds) / 1e9, description, link };
}
