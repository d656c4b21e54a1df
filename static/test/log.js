// What the nodes have written to standard error, up to the cursor.

import { make } from "../shared/dom.js";
import { counted } from "../shared/words.js";

/** @import { LogLine, Replay } from "./types.js" */

const LINES_MAX = 60;

/**
 * How many of the lines had been written by a time.
 * @param {LogLine[]} lines
 * @param {number} at
 */
function writtenBy(lines, at) {
  let [low, high] = [0, lines.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (lines[middle][0] <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class Log {
  #choice = make("select", { id: "test-log-node", className: "select", ariaLabel: "Whose log", onchange: () => this.#filter() });
  #list = make("ol", { id: "test-log", tabIndex: 0, ariaLabel: "Standard error up to this moment", translate: false });
  /** @type {Pick<Replay, "nodes" | "log">} */
  #replay = { nodes: [], log: [] };
  /** @type {LogLine[]} Those of the chosen node. */
  #lines = [];
  #at = 0;
  #written = 0;

  constructor() {
    new ResizeObserver(() => this.#scroll()).observe(this.#list);
  }

  /** @param {HTMLElement} parent */
  showIn(parent) {
    const heading = make("h2", {}, "Your program’s log ", make("span", { className: "muted" }, "stderr"));
    parent.replaceChildren(make("div", { className: "row" }, heading, this.#choice), this.#list);
  }

  /** @param {Replay} replay */
  load(replay) {
    const chosen = this.#choice.value;
    this.#replay = replay;
    this.#choice.replaceChildren(...["All nodes", ...replay.nodes].map((name) => new Option(name)));
    this.follow(chosen);
  }

  /** @param {string} node Clients and services have no log, and leave the choice as it is. */
  follow(node) {
    if (this.#replay.nodes.includes(node)) this.#choice.value = node;
    this.#filter();
  }

  /** @param {number} at */
  seek(at) {
    this.#at = at;
    if (writtenBy(this.#lines, at) !== this.#written) this.#draw();
  }

  #filter() {
    const chosen = this.#choice.selectedIndex - 1;
    this.#lines = this.#replay.log.filter(([, node]) => chosen < 0 || node === chosen);
    this.#draw();
  }

  #draw() {
    this.#written = writtenBy(this.#lines, this.#at);
    const first = Math.max(0, this.#written - LINES_MAX);
    const items = this.#lines.slice(first, this.#written).map(([at, node, text, isNote]) => {
      const time = make("time", { className: "muted" }, `${(Math.floor(at / 1e6) / 1e3).toFixed(3)} s`);
      return make("li", { className: isNote ? "fault" : "" }, time, " ", make("b", {}, this.#replay.nodes[node]), " ", text);
    });
    const note = (/** @type {string} */ words) => items.unshift(make("li", { className: "muted" }, words));
    if (first) note(`Rewind to see ${counted(first, "earlier line")}.`);
    if (!items.length) note(this.#lines.length ? "Nothing has been logged yet." : "Nothing was logged in this run.");
    this.#list.replaceChildren(...items);
    this.#scroll();
  }

  #scroll() {
    this.#list.scrollTop = this.#list.scrollHeight;
  }
}
