// A history that has been read: the marked operations, the chart with its controls, and the table.

import { Chart } from "./chart.js";
import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";
import { counted } from "../shared/words.js";
import { OUTCOMES, describe } from "./operations.js";

/** How many keys the filter offers besides those of a violation, and how many rows the table has. */
const KEYS_OFFERED = 500;
const ROWS = 40;

const HELP =
  "Time runs to the right, one step per request or response. Dashed: no response, so it may take effect even " +
  "after its bar ends. Struck through: failed. Nemesis events are left out. Arrow keys move; + and − zoom.";
const CAS = " A cas (compare-and-set) writes its second value only if the key holds the first.";

export class Viewer {
  #notes = make("ol", { id: "history-marks" });
  #filter = make("select", { id: "history-filter", className: "select", onchange: () => this.#refilter() });
  #detail = make("p", { id: "history-detail" });
  #quote = make("pre", { id: "history-source" });
  #rows = make("div", {});
  #table = make("details", { id: "history-table", ontoggle: () => this.#tabulate() }, make("summary", {}, "Show as a table"), this.#rows);
  /** @type {import("./types.js").Mark[]} */
  #marks = [];
  #timeline;
  #source;
  #chart;

  /**
   * @param {HTMLElement} host
   * @param {import("./types.js").Timeline} timeline
   * @param {import("./source.js").Source} source
   */
  constructor(host, timeline, source) {
    this.#timeline = timeline;
    this.#source = source;
    this.#chart = new Chart(timeline, () => this.#tell());
    const controls = make(
      "div",
      { className: "row" },
      make("label", {}, "Show ", this.#filter),
      Object.assign(button("history-out", "−", () => this.#chart.zoom(1 / 1.5)), { ariaLabel: "Zoom out" }),
      Object.assign(button("history-in", "+", () => this.#chart.zoom(1.5)), { ariaLabel: "Zoom in" }),
    );
    const hasCas = timeline.bars.some(({ label }) => label.startsWith("cas "));
    const help = make("p", { id: "history-help", className: "muted" }, HELP, hasCas && CAS);
    this.#chart.element.setAttribute("aria-describedby", help.id);
    host.replaceChildren(this.#notes, controls, this.#chart.element, this.#detail, this.#quote, help, this.#table);
    this.mark([]);
  }

  /**
   * Marks a violation, and shows only the keys that it involves.
   * @param {import("./types.js").Mark[]} marks
   */
  mark(marks) {
    this.#marks = marks;
    const { keys, noun, bars } = this.#timeline;
    const involved = [...new Set(marks.flatMap(({ bar }) => bars[bar].keys))];
    const options = [new Option(bars.length > 1 ? `all ${counted(bars.length, noun)}` : `the only ${noun}`, "all")];
    if (marks.length) options.push(new Option(`the marked ${noun}s`, "marked"));
    if (keys.length > 1) {
      if (involved.length > 1) options.push(new Option("the keys involved", "involved"));
      const offered = new Set([...involved, ...keys.slice(0, KEYS_OFFERED).keys()]);
      options.push(...[...offered].map((key) => new Option(`key ${keys[key]}`, String(key))));
    }
    this.#filter.replaceChildren(...options);
    if (keys.length > 1 && involved.length) this.#filter.value = involved.length > 1 ? "involved" : String(involved[0]);
    this.#notes.replaceChildren(
      ...marks.map(({ bar, is_offence, note }, place) => {
        const badge = make("b", { className: "badge" }, String(place + 1));
        const link = make("button", { type: "button", onclick: () => this.#go(bar) }, describe(this.#timeline, bar));
        const where = make("span", { className: "muted" }, ` (${bars[bar].place})`);
        return make("li", { className: is_offence ? "offence" : "context" }, badge, make("span", {}, link, where, `. ${note}`));
      }),
    );
    this.#refilter();
  }

  #refilter() {
    const { bars } = this.#timeline;
    const choice = this.#filter.value;
    const marked = new Set(this.#marks.map(({ bar }) => bar));
    const keys = new Set(choice === "involved" ? [...marked].flatMap((bar) => bars[bar].keys) : [Number(choice)]);
    const isShown = (/** @type {number} */ bar) =>
      choice === "all" || (choice === "marked" ? marked.has(bar) : bars[bar].keys.some((key) => keys.has(key)));
    this.#chart.show([...bars.keys()].filter(isShown), this.#marks);
  }

  /** @param {number} bar */
  #go(bar) {
    const find = () => this.#chart.layout.all.find(({ index }) => index === bar);
    if (!find()) {
      this.#filter.value = "all";
      this.#refilter();
    }
    this.#chart.select(find());
    this.#chart.element.focus();
  }

  #tell() {
    const index = this.#chart.selected?.index;
    if (index === undefined) return;
    const { outcome, place } = this.#timeline.bars[index];
    this.#detail.textContent = `Selected: ${describe(this.#timeline, index)}, ${OUTCOMES[outcome]} (${place}).`;
    this.#source.at(place).then((text) => (this.#quote.textContent = text));
    this.#tabulate();
  }

  /** Lists the operations around the selected one. */
  #tabulate() {
    const { selected, layout } = this.#chart;
    if (!this.#table.open || !selected) return;
    const { bars, noun } = this.#timeline;
    const first = Math.max(0, Math.min(selected.order - ROWS / 2, layout.all.length - ROWS));
    const listed = layout.all.slice(first, first + ROWS);
    const rows = listed.map(({ index, from, to }) => {
      const { end, outcome, place } = bars[index];
      const mark = this.#marks.find(({ bar }) => bar === index);
      const steps = end === null ? `from ${from + 1}` : `${from + 1} to ${to + 1}`;
      const cells = [describe(this.#timeline, index), steps, `${OUTCOMES[outcome]}, ${place}`];
      if (mark) cells[0] += `. ${mark.note}`;
      return make("tr", { className: mark?.is_offence ? "offence" : "" }, ...cells.map((cell) => make("td", {}, cell)));
    });
    const heads = [noun[0].toUpperCase() + noun.slice(1), "Steps", "Outcome"].map((head) => make("th", { scope: "col" }, head));
    const caption = `${first + 1} to ${first + listed.length} of ${counted(layout.all.length, noun)}, in order of their start`;
    const table = make("table", {}, make("caption", {}, caption), make("thead", {}, make("tr", {}, ...heads)), make("tbody", {}, ...rows));
    const turn = (/** @type {string} */ label, /** @type {number} */ by) =>
      button(`history-${label.toLowerCase()}`, label, () => {
        const order = Math.min(Math.max(first + ROWS / 2 + by, 0), layout.all.length - 1);
        this.#chart.select(layout.all[order]);
        document.getElementById(`history-${label.toLowerCase()}`)?.focus();
      });
    const pager = make("div", { className: "row", hidden: layout.all.length <= ROWS }, turn("Earlier", -ROWS), turn("Later", ROWS));
    this.#rows.replaceChildren(pager, table);
  }
}
