// The page at #/history: takes a file, has a worker check it, and shows the verdict.
//
// src/course_page/mod.rs places the <history-checker> element and loads this script.

import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";
import { chooser, heading, loadStyles } from "../shared/file-tool.js";
import { counted } from "../shared/words.js";
import { introduceChecker, pasteBox } from "./introduction.js";
import { Source } from "./source.js";
import { Viewer } from "./viewer.js";

/** @typedef {import("./types.js").Request} Request */

/** The page holds every operation in memory, so its limit is lower than the command line's. */
const MAX_MIB = 32;
/** How long the first search may take. */
const SECONDS = 30;

const INITIAL_HINT = "Every key is taken to start empty. If yours start with a value, enter it as the initial value below.";

await loadStyles(new URL("style.css", import.meta.url));

class HistoryChecker extends HTMLElement {
  #about = make("p", { id: "history-about", className: "muted space" });
  #verdict = make("div", { id: "history-verdict", role: "status", tabIndex: -1 });
  #actions = make("div", { className: "row" });
  #body = make("div", { className: "body" });
  #settings = make("div", { className: "row" });
  /** @type {Worker | undefined} */
  #worker;
  #typed = pasteBox((file) => this.#open(file));

  connectedCallback() {
    const top = heading("Check a history", this.#about, chooser("history-another", "Choose a file", this.#open));
    this.replaceChildren(top, this.#verdict, this.#actions, this.#body, this.#settings);
    // On a second visit, the application adds its loading message after connecting the element.
    queueMicrotask(() => this.#settings.nextSibling?.remove());
    // Before the rest of the page hears of it, which would look for a run in the file.
    addEventListener("drop", this.#drop, { capture: true });
    // A file that was dropped on another page: see src/workspace/share/open.rs.
    const dropped = Reflect.get(window, "droppedHistory");
    Reflect.deleteProperty(window, "droppedHistory");
    if (dropped instanceof File) this.#open(dropped);
    else this.#introduce();
  }

  #introduce() {
    this.#body.replaceChildren(introduceChecker(MAX_MIB, this.#open, () => this.#example(), this.#typed));
  }

  disconnectedCallback() {
    removeEventListener("drop", this.#drop, { capture: true });
    this.#worker?.terminate();
  }

  #drop = (/** @type {DragEvent} */ event) => {
    const file = event.dataTransfer?.files[0];
    // Modules and recordings are for the page at #/test.
    if (!file || /\.(wasm|faultline)$/.test(file.name)) return;
    event.preventDefault();
    event.stopPropagation();
    this.#open(file);
  };

  async #example() {
    const response = await fetch(new URL("example.edn", import.meta.url)).catch(() => undefined);
    if (response?.ok) this.#open(new File([await response.blob()], "example.edn"));
    else this.#say("The example did not load", "Check your connection and try again.", false);
  }

  #open = (/** @type {File} */ file) => this.#check({ file, chosen: 0, initial: "", seconds: SECONDS });

  /** @param {Request} request */
  #check(request) {
    const { file } = request;
    const refuse = (/** @type {string} */ why) => {
      this.#worker?.terminate();
      this.#say(`Could not check ${file.name}`, `${why[0].toUpperCase()}${why.slice(1).replace(/\.?$/, ".")}`, null);
      if (!this.#body.childElementCount) this.#introduce();
    };
    this.#worker?.terminate();
    this.#about.textContent = file.name;
    this.#body.replaceChildren();
    this.#settings.replaceChildren();
    if (file.size > MAX_MIB * 2 ** 20) {
      const size = Math.ceil(file.size / 2 ** 20);
      return refuse(`it has ${size} MiB, and the limit here is ${MAX_MIB} MiB. On the command line, faultline history reads up to 256 MiB`);
    }
    const worker = (this.#worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" }));
    const stop = button("history-stop", "Stop", () => {
      worker.terminate();
      worker.onmessage = null;
      this.#say("Stopped", "There is no verdict.", null, button("history-again", "Check again", () => this.#check(request)));
    });
    const sayChecking = () => this.#say("Checking…", `The search gives up after ${request.seconds} s.`, null, stop);
    sayChecking();
    this.#verdict.focus();
    /** @type {Viewer | undefined} */
    let viewer;
    worker.onerror = () => refuse("the checker did not load. Check your connection and try again");
    worker.onmessage = ({ data: { waits, read, finding, refusal } }) => {
      if (worker !== this.#worker) return;
      if (waits) return this.#say("Waiting for the build…", "The check starts by itself as soon as the checker is built.", null, stop);
      if (waits === false) return sayChecking();
      if (refusal) return refuse(refusal);
      if (read) return void (viewer = this.#show(request, JSON.parse(read)));
      worker.terminate();
      this.#conclude(request, finding);
      if (finding.marks.length) viewer?.mark(finding.marks);
    };
    worker.postMessage(request);
  }

  /**
   * @param {Request} request
   * @param {[import("./types.js").Timeline, string[]]} read
   */
  #show(request, [timeline, titles]) {
    const { format, model, noun, bars, clients } = timeline;
    const by = clients.length ? ` by ${counted(clients.length, "client")}` : "";
    this.#about.textContent = `${request.file.name}: ${format}, ${model}, ${counted(bars.length, noun)}${by}`;
    if (titles.length > 1) {
      const choice = make("select", { id: "history-choice", className: "select" });
      for (const title of titles) choice.add(new Option(title));
      choice.selectedIndex = request.chosen;
      const open = button("history-open", "Open", () => this.#check({ ...request, chosen: choice.selectedIndex }));
      this.#about.append(". ", make("label", {}, "History ", choice), " ", open);
    }
    if (!bars.length) return undefined;
    const initial = make("input", { id: "history-initial", className: "field", value: request.initial, placeholder: "nil", size: 6 });
    const onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#check({ ...request, initial: initial.value.trim() });
    };
    const again = make("button", { className: "btn" }, "Check again");
    const form = make("form", { className: "row", onsubmit }, make("label", {}, "Initial value of every key ", initial), again);
    if (model !== "list-append") this.#settings.append(form);
    this.append(this.#typed);
    return new Viewer(this.#body, timeline, new Source(request.file));
  }

  /**
   * @param {Request} request
   * @param {import("./types.js").Finding} finding
   */
  #conclude(request, { headline, text, is_correct, is_partial, levels, marks }) {
    const seconds = 4 * request.seconds;
    const longer = () => button("history-longer", `Search for up to ${seconds} s`, () => this.#check({ ...request, seconds }));
    this.#say(headline, text, is_correct, ...(is_partial ? [longer()] : []));
    // A read that nothing else explains is often one of a value that was there from the start.
    if (marks.length === 1 && !request.initial && this.#settings.childElementCount) {
      this.#verdict.append(make("p", { id: "history-hint", className: "muted" }, INITIAL_HINT));
    }
    const items = levels.map(([name, holds]) =>
      make("li", { className: tone(holds) }, `${name}: ${holds === null ? "undecided" : holds ? "yes" : "no"}`),
    );
    if (items.length) this.#verdict.append(make("ul", {}, ...items));
  }

  /**
   * @param {string} headline
   * @param {string} text
   * @param {boolean | null} isGood
   * @param {HTMLElement[]} actions
   */
  #say(headline, text, isGood, ...actions) {
    if (this.#actions.contains(document.activeElement)) this.#verdict.focus();
    this.#verdict.replaceChildren(make("h2", { className: tone(isGood) }, headline), make("p", {}, text));
    this.#actions.replaceChildren(...actions);
  }
}

/** @param {boolean | null} isGood */
const tone = (isGood) => (isGood === null ? "" : isGood ? "good" : "fault");

customElements.define("history-checker", HistoryChecker);
