// The client timelines: a scrolling list box that only holds the bars in view.

import { make } from "../shared/dom.js";
import { OUTCOMES, describe } from "./operations.js";
import { firstWhere, layOut } from "./layout.js";

/** @typedef {import("./layout.js").Placed} Placed */

/** In pixels, as in style.css. */
const LANE = 36;
const NAMES = 76;
/** The limits of a column's width. */
const [NARROWEST, WIDEST] = [3, 240];
/** Firefox cannot lay out a much wider element. */
const MAX_WIDTH = 16e6;
/** Room for the label of a bar that has no end. */
const TAIL = 110;

export class Chart {
  #content = make("div", { className: "lanes", role: "presentation" });
  element = make("div", { id: "history-chart", role: "listbox", tabIndex: 0, ariaLabel: "Client timelines" }, this.#content);
  /** @type {ReturnType<typeof layOut>} */
  layout = { all: [], lanes: [], columns: 0 };
  /** @type {Placed | undefined} */
  selected;
  /** @type {Map<number, { number: number, is_offence: boolean }>} */
  #marks = new Map();
  /** The bars in the document, which stay put while they are in view. @type {Map<Placed, HTMLElement>} */
  #drawn = new Map();
  #names = make("div", { ariaHidden: "true" });
  #step = 40;
  #timeline;
  #onSelect;

  /**
   * @param {import("./types.js").Timeline} timeline
   * @param {() => void} onSelect
   */
  constructor(timeline, onSelect) {
    this.#timeline = timeline;
    this.#onSelect = onSelect;
    this.element.addEventListener("scroll", () => this.#draw());
    this.element.addEventListener("keydown", (event) => this.#press(event));
    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  /**
   * Shows these bars, opening at the marked ones.
   * @param {number[]} shown
   * @param {import("./types.js").Mark[]} marks
   */
  show(shown, marks) {
    this.#marks = new Map(marks.map(({ bar, is_offence }, place) => [bar, { number: place + 1, is_offence }]));
    this.layout = layOut(this.#timeline, shown, this.#marks);
    const { all, lanes, columns } = this.layout;
    this.#content.style.height = `${lanes.length * LANE}px`;
    const marked = all.filter(({ index }) => this.#marks.has(index));
    const from = marked[0]?.from ?? 0;
    const to = marked.reduce((last, { to }) => Math.max(last, to), from);
    const room = this.element.clientWidth - NAMES;
    const usual = Math.max(this.#timeline.noun === "operation" ? 54 : 80, (room - TAIL) / columns);
    // Narrower columns bring all the marks into view, unless the labels would become useless.
    const fitting = room / (to - from + 2);
    this.#scale(fitting >= 36 ? Math.min(usual, fitting) : usual);
    this.element.scrollTo(((from + to + 1) * this.#step - room) / 2, 0);
    this.select(marked.filter(({ index }) => this.#marks.get(index)?.is_offence).at(-1) ?? all[0]);
  }

  /** @param {number} factor */
  zoom(factor) {
    const { scrollLeft, clientWidth } = this.element;
    const half = (clientWidth - NAMES) / 2;
    const middle = (scrollLeft + half) / this.#step;
    this.#scale(this.#step * factor);
    this.element.scrollLeft = middle * this.#step - half;
    this.#draw();
  }

  /**
   * Selects a bar, and scrolls to it if it is out of view.
   * @param {Placed | undefined} placed
   */
  select(placed) {
    if (placed) {
      this.selected = placed;
      const view = this.element;
      const [left, right, room] = [placed.from * this.#step, (placed.to + 1) * this.#step, view.clientWidth - NAMES];
      if (left < view.scrollLeft || right > view.scrollLeft + room) {
        view.scrollLeft = right - left > room ? right - room + 20 : (left + right - room) / 2;
      }
      const top = placed.lane * LANE;
      view.scrollTop = Math.min(top, Math.max(view.scrollTop, top + LANE - view.clientHeight));
      this.element.setAttribute("aria-activedescendant", `bar-${placed.index}`);
    }
    this.#draw();
    this.#onSelect();
  }

  /** @param {number} step */
  #scale(step) {
    this.#step = Math.min(Math.max(step, NARROWEST), WIDEST, MAX_WIDTH / this.layout.columns);
    this.#content.style.width = `${Math.floor(NAMES + this.layout.columns * this.#step + TAIL)}px`;
    this.#drawn.clear();
    this.#content.replaceChildren(this.#names);
  }

  #draw() {
    const { scrollLeft, scrollTop, clientWidth, clientHeight } = this.element;
    const [first, last] = [scrollLeft / this.#step - 1, (scrollLeft + clientWidth) / this.#step];
    const top = Math.floor(scrollTop / LANE);
    const lanes = this.layout.lanes.slice(Math.max(top, 0), top + Math.ceil(clientHeight / LANE) + 1);
    const wanted = new Set(this.selected ? [this.selected] : []);
    const names = lanes.map((lane) => {
      const start = firstWhere(lane, ({ to }) => to >= first);
      for (let at = Math.max(start - 1, 0); lane[at]?.from <= last; at++) wanted.add(lane[at]);
      const { client, lane: number } = lane[Math.min(start, lane.length - 1)];
      const name = client === null ? "" : `client ${this.#timeline.clients[client]}`;
      const row = make("div", { className: "lane" }, make("span", { title: name }, name));
      row.style.top = `${number * LANE}px`;
      return row;
    });
    this.#names.replaceChildren(...names);
    for (const [placed, bar] of this.#drawn) {
      if (!wanted.has(placed) && this.#drawn.delete(placed)) bar.remove();
    }
    for (const placed of wanted) {
      const bar = this.#drawn.get(placed) ?? this.#content.appendChild(this.#bar(placed));
      this.#drawn.set(placed, bar);
      bar.ariaSelected = String(placed === this.selected);
    }
  }

  /** @param {Placed} placed */
  #bar(placed) {
    const { index, from, to, client, order } = placed;
    const { label, outcome, end } = this.#timeline.bars[index];
    const lane = this.layout.lanes[placed.lane];
    const place = firstWhere(lane, (other) => other.from >= from);
    const mark = this.#marks.get(index);
    const kind = mark ? (mark.is_offence ? "offence" : "context") : "";
    const words = `${describe(this.#timeline, index)}, ${OUTCOMES[outcome]}`;
    // In a shared lane, a client's first bar says who has taken over.
    const successor = client !== null && place > 0 && lane[place - 1].client !== client;
    const bar = make(
      "div",
      {
        id: `bar-${index}`,
        className: `bar ${outcome} ${kind}`,
        role: "option",
        title: words,
        ariaPosInSet: String(order + 1),
        ariaSetSize: String(this.layout.all.length),
        onclick: () => this.select(placed),
      },
      make(
        "span",
        { ariaHidden: "true" },
        !!mark && make("b", { className: "badge" }, String(mark.number)),
        successor ? `${label} (client ${this.#timeline.clients[client]})` : label,
      ),
      make("i", { className: "said" }, mark ? `Mark ${mark.number}. ${words}` : words),
    );
    const gap = ((lane[place + 1]?.from ?? Infinity) - from) * this.#step;
    const width = end === null ? Math.min(TAIL, gap) : (to - from + 1) * this.#step;
    Object.assign(bar.style, {
      left: `${NAMES + from * this.#step + 1}px`,
      top: `${placed.lane * LANE + 4}px`,
      width: `${Math.max(width - 2, 1)}px`,
    });
    return bar;
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const { selected, layout } = this;
    if (!selected || event.altKey || event.ctrlKey || event.metaKey) return;
    const nearest = (/** @type {Placed[] | undefined} */ lane) =>
      lane?.[Math.min(firstWhere(lane, ({ to }) => to >= selected.from), lane.length - 1)];
    /** @type {Record<string, () => void>} */
    const actions = {
      ArrowLeft: () => this.select(layout.all[selected.order - 1]),
      ArrowRight: () => this.select(layout.all[selected.order + 1]),
      ArrowUp: () => this.select(nearest(layout.lanes[selected.lane - 1])),
      ArrowDown: () => this.select(nearest(layout.lanes[selected.lane + 1])),
      Home: () => this.select(layout.all[0]),
      End: () => this.select(layout.all.at(-1)),
      "+": () => this.zoom(1.5),
      "-": () => this.zoom(1 / 1.5),
    };
    if (!Object.hasOwn(actions, event.key)) return;
    event.preventDefault();
    actions[event.key]();
  }
}
