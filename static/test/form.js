// The form that holds a test's settings.

import { make } from "../shared/dom.js";
import { PRESETS, hasTransactions } from "./settings.js";

/** @import { Settings } from "./settings.js" */

const WORKLOADS = "echo unique-ids broadcast g-set g-counter pn-counter kafka lin-kv txn-rw-register txn-list-append";
const MODELS = "read-uncommitted read-committed read-atomic snapshot-isolation repeatable-read serializable strict-serializable";
const FAULTS = { partition: "Partitions", crash: "Crashes", pause: "Pauses", loss: "Message loss", duplication: "Duplication" };
const CUSTOM = "Your own settings";
/** Requests times nodes, from which a Go program takes minutes for each seed. */
const SLOW = 15_000;

/** @param {string[]} names */
const list = (names) => make("select", { className: "select" }, ...names.map((name) => new Option(name)));

/** @param {number} min @param {number} max */
const number = (min, max, step = "1") =>
  make("input", { className: "field", type: "number", required: true, min: `${min}`, max: `${max}`, step, value: `${min}` });

/** @param {string} words @param {HTMLElement} control */
const labelled = (words, control) => make("label", { className: "setting" }, words, control);

/** @param {HTMLElement[]} children */
const row = (...children) => make("div", { className: "row" }, ...children);

export class Form {
  #preset = Object.assign(list([...Object.keys(PRESETS), CUSTOM]), { id: "test-preset" });
  #fields = {
    workload: list(WORKLOADS.split(" ")),
    consistency: list(MODELS.split(" ")),
    nodes: number(1, 100),
    concurrency: number(1, 10),
    time: number(1, 3000),
    rate: number(0.1, 100_000, "any"),
    latency: number(0, 60_000),
    seed: make("input", { className: "field", required: true, inputMode: "numeric", pattern: "\\d{1,19}", title: "A whole number", value: "1" }),
    seeds: number(1, 1000),
  };
  #faults = Object.keys(FAULTS).map((value) => make("input", { type: "checkbox", id: `test-${value}`, value }));
  #total = make("input", { type: "checkbox", id: "test-availability" });
  #consistency = labelled("Consistency model", this.#fields.consistency);
  #slow = make("p", { className: "muted" }, "This may take minutes in a browser. Most bugs also show at a lower rate.");

  /** @param {() => void} onRun */
  constructor(onRun) {
    const { workload, nodes, concurrency, time, rate, latency, seed, seeds } = this.#fields;
    for (const [name, field] of Object.entries(this.#fields)) field.id = `test-${name}`;
    const faults = Object.values(FAULTS).map((words, index) => make("label", {}, this.#faults[index], words));
    this.submit = make("button", { id: "test-run", className: "black" }, "Run the test");
    this.element = make(
      "form",
      { id: "test-form", ariaLabel: "Settings", hidden: true },
      row(labelled("Gossip Glomers challenge", this.#preset), labelled("Workload", workload), this.#consistency),
      row(
        labelled("Nodes", nodes),
        labelled("Clients per node", concurrency),
        labelled("Time (s)", time),
        labelled("Requests/s", rate),
        labelled("Latency (ms)", latency),
      ),
      make("fieldset", {}, make("legend", {}, "Faults"), row(...faults)),
      make("label", {}, this.#total, "Every request must succeed (total availability)"),
      row(labelled("First seed", seed), labelled("Number of seeds", seeds)),
      row(this.submit, this.#slow),
    );
    this.element.onchange = ({ target }) => {
      if (target !== this.#preset) this.#refresh();
      else if (this.#preset.value !== CUSTOM) this.set(PRESETS[this.#preset.value]);
    };
    this.element.onsubmit = (event) => {
      event.preventDefault();
      onRun();
    };
  }

  /** @returns {Settings} */
  get settings() {
    // A number field also accepts forms such as 1e2.
    const texts = Object.entries(this.#fields).map(([name, { type, value }]) => [name, type === "number" ? `${Number(value)}` : value]);
    const nemesis = this.#faults.flatMap((box) => (box.checked ? box.value : [])).join();
    return { ...Object.fromEntries(texts), nemesis, availability: this.#total.checked ? "1" : "0" };
  }

  /** @param {Record<string, string>} preset */
  set(preset) {
    for (const [name, field] of Object.entries(this.#fields)) field.value = preset[name] ?? field.value;
    for (const box of this.#faults) box.checked = preset.nemesis.includes(box.value);
    this.#total.checked = preset.availability === "1";
    this.#refresh();
  }

  #refresh() {
    const { settings } = this;
    const fits = (/** @type {string} */ title) =>
      Object.entries(PRESETS[title]).every(([name, value]) => Reflect.get(settings, name) === value);
    this.#preset.value = Object.keys(PRESETS).find(fits) ?? CUSTOM;
    const lacksNetwork = settings.nodes === "1" && /partition|loss|duplication/.test(settings.nemesis);
    this.#fields.nodes.setCustomValidity(lacksNetwork ? "Network faults need at least two nodes." : "");
    this.#consistency.hidden = !hasTransactions(settings);
    this.#slow.hidden = Number(settings.rate) * Number(settings.time) * Number(settings.nodes) < SLOW;
  }
}
