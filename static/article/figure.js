// A figure's player and slider. crates/website/assembler/src/article/page/figure.rs writes the elements.

import { find, narrow, place, savesData } from "./dom.js";
import { frame } from "./simulator.js";

/**
 * Times are virtual seconds.
 * @typedef {object} Run
 * @property {number} from
 * @property {number} at The moment that the text describes.
 * @property {number} until
 * @property {number} speed
 * @property {number} decimals
 * @property {boolean} needsEngine
 * @property {[string, string][] | null} stops The slider's values, and how each is shown.
 */

/** After a longer gap between frames, time does not catch up. */
const LONGEST_FRAME_S = 0.1;
/** Unasked, a figure plays only for about this long, so that it soon shows what the text says. */
const LEAD_IN_S = 4;
const PATIENCE_MS = 400;
const NANOSECOND = 1e-9;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

export class Figure {
  /** @type {number | undefined} The time up to which it is playing. */
  #target;
  /** @type {number | undefined} The same for when it next comes into view. */
  #postponed;
  /** @type {number | undefined} The time that is to be shown next. */
  #jump;
  /** @type {string | undefined} */
  #value;
  #isBusy = false;
  /** Whether the reader has used a control, and so wants to hear of delays and failures. */
  #isAsked = false;
  /** Counts resets, so that a frame from before one is discarded. */
  #resets = 0;

  /**
   * @param {Element} element
   * @param {string} lesson
   * @param {number} index
   */
  constructor(element, lesson, index) {
    /** @type {Run} */
    this.run = JSON.parse(element.getAttribute("data-run") ?? "");
    this.element = element;
    this.identity = { lesson, figure: index };
    this.now = this.run.at;
    this.picture = find(element, ".picture", HTMLElement);
    this.button = find(element, ".play", HTMLButtonElement);
    this.time = find(element, ".time", HTMLInputElement);
    this.link = find(element, ".open", HTMLAnchorElement);
    this.status = find(element, ".status", HTMLElement);
    this.slider = this.run.stops && find(element, ".setting input", HTMLInputElement);
    this.still = {
      shapes: [...this.picture.children].map((svg) => [...svg.children]),
      description: this.picture.ariaLabel,
      link: this.link.href,
    };
    if (!this.run.needsEngine && !savesData && this.run.from < this.run.at) this.#postponed = this.run.at;
    this.#listen();
    this.#showTime(this.now);
    this.#choose(Number(this.slider?.defaultValue));
  }

  #listen() {
    const { from, until } = this.run;
    /** @param {() => void} act */
    const asked = (act) => () => {
      this.#isAsked = true;
      this.#postponed = undefined;
      act();
    };
    const toggle = () => this.#playTo(this.#target === undefined ? until : undefined);
    const scrub = () => {
      this.#jump = from + ((until - from) * this.time.valueAsNumber) / Number(this.time.max);
      this.#playTo(undefined);
    };
    const slide = () => {
      this.#choose(Number(this.slider?.value));
      this.#redraw();
    };
    const reset = () => {
      this.slider?.focus();
      this.reset();
    };
    this.button.addEventListener("click", asked(toggle));
    this.picture.addEventListener("click", asked(toggle));
    this.time.addEventListener("input", asked(scrub));
    this.slider?.addEventListener("input", asked(slide));
    this.element.querySelector(".reset")?.addEventListener("click", asked(reset));
    narrow.addEventListener("change", () => this.element.classList.contains("live") && this.#redraw());
  }

  /** It has come into view. */
  enter() {
    if (this.#postponed === undefined || (reducedMotion.matches && !this.#isAsked)) return;
    this.#playTo(this.#postponed);
    this.#postponed = undefined;
  }

  /** It has left the screen. */
  leave() {
    if (this.#target === undefined) return;
    this.#postponed = this.#target;
    if (this.#isAsked) this.#playTo(undefined);
    else this.reset();
  }

  /** Brings back the still that the text describes. */
  reset() {
    this.#resets += 1;
    this.#jump = undefined;
    this.#playTo(undefined);
    this.still.shapes.forEach((shapes, width) => this.picture.children[width].replaceChildren(...shapes));
    this.picture.ariaLabel = this.still.description;
    this.link.href = this.still.link;
    this.element.classList.remove("live");
    this.#showTime(this.run.at);
    this.#choose(Number(this.slider?.defaultValue));
  }

  /** @param {number} stop */
  #choose(stop) {
    if (!this.slider || !this.run.stops) return;
    const [value, shown] = this.run.stops[stop];
    const isOwn = stop === Number(this.slider.defaultValue);
    this.#value = isOwn ? undefined : value;
    place(this.slider, stop, shown);
    find(this.element, ".setting b", HTMLElement).textContent = shown;
    find(this.element, ".reset", HTMLButtonElement).disabled = isOwn;
  }

  /** @param {number} now */
  #showTime(now) {
    const { from, until, decimals } = this.run;
    const words = `${now.toFixed(decimals)} s`;
    this.now = now;
    find(this.element, ".clock", HTMLElement).textContent = words;
    // The reader may have dragged on meanwhile.
    if (this.#jump === undefined) place(this.time, (Number(this.time.max) * (now - from)) / (until - from || 1), words);
  }

  /** @param {number | undefined} target None pauses. */
  #playTo(target) {
    this.#target = target;
    this.button.ariaLabel = target === undefined ? "Play" : "Pause";
    this.element.classList.toggle("playing", target !== undefined);
    const { from, at, speed } = this.run;
    if (this.#hasArrived()) this.#jump = this.#isAsked ? from : Math.max(from, at - LEAD_IN_S * speed);
    // A still has no run behind it yet.
    if (target !== undefined) this.#jump ??= this.now;
    this.#work();
  }

  #hasArrived() {
    return this.#target !== undefined && this.now > this.#target - NANOSECOND;
  }

  #redraw() {
    this.#jump ??= this.now;
    this.#work();
  }

  /** Draws frames for as long as there is anything new to show. */
  async #work() {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      for (let last = performance.now(), to; (to = this.#jump ?? this.#target) !== undefined; ) {
        const elapsed = Math.min(Math.max(performance.now() - last, 1) / 1000, LONGEST_FRAME_S);
        const isJump = this.#jump !== undefined;
        last = performance.now();
        this.#jump = undefined;
        await this.#draw(to, isJump ? 0 : elapsed);
        if (this.#jump === undefined && this.#hasArrived()) this.#playTo(undefined);
        await new Promise(requestAnimationFrame);
      }
    } catch (error) {
      this.reset();
      this.#say(error instanceof Error ? error.message : String(error));
    }
    this.#isBusy = false;
  }

  /**
   * @param {number} to
   * @param {number} elapsed
   */
  async #draw(to, elapsed) {
    const [resets, width] = [this.#resets, Number(narrow.matches)];
    const waiting = setTimeout(() => this.#say("Loading the simulation…"), PATIENCE_MS);
    const request = { ...this.identity, value: this.#value, to, elapsed, speed: this.run.speed, width };
    const { shapes, now, description, link } = await frame(request).finally(() => clearTimeout(waiting));
    this.#say("");
    if (resets !== this.#resets) return;
    // The simulator has escaped every text.
    this.picture.children[width].innerHTML = shapes;
    this.picture.ariaLabel = description;
    if (link) this.link.hash = link;
    this.element.classList.add("live");
    this.#showTime(now);
  }

  /** @param {string} words */
  #say(words) {
    if (this.#isAsked) this.status.textContent = words;
  }
}
