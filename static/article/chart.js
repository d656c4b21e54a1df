// The slider beneath a sweep's chart. crates/website/assembler/src/article/page/chart.rs has drawn every stop.

import { find, narrow, place } from "./dom.js";

/**
 * @typedef {object} Chart
 * @property {{ shapes: string[], frames: number[][], places: number[] }[]} widths Wide, then narrow.
 * @property {string[]} readings
 * @property {number} selected
 */

/** @type {Record<string, number>} Stops may be unevenly spaced, so the slider's own steps will not do. */
const KEYS = { ArrowLeft: -1, ArrowDown: -1, PageDown: -1, ArrowRight: 1, ArrowUp: 1, PageUp: 1 };

/** @param {Element} element */
export function connectChart(element) {
  /** @type {Chart} */
  const { widths, readings, selected } = JSON.parse(find(element, "script", HTMLScriptElement).text);
  const slider = find(element, ".axis input", HTMLInputElement);
  const { places } = widths[0];
  const last = places.length - 1;
  const shares = places.map((at) => (at - places[0]) / (places[last] - places[0] || 1));
  let stop = selected;
  let isDragged = false;

  function align() {
    const { places } = widths[Number(narrow.matches)];
    slider.style.setProperty("--from", `${100 * places[0]}%`);
    slider.style.setProperty("--to", `${100 * places[last]}%`);
    place(slider, shares[stop], readings[stop]);
  }

  /** @param {number} wanted */
  function select(wanted) {
    stop = Math.max(0, Math.min(wanted, last));
    element.querySelectorAll("svg").forEach((picture, width) => {
      const { shapes, frames } = widths[width];
      picture.innerHTML = frames[stop].map((index) => shapes[index]).join("");
    });
    align();
  }

  slider.addEventListener("pointerdown", () => (isDragged = true));
  slider.addEventListener("blur", () => (isDragged = false));
  slider.addEventListener("input", () => {
    const distances = shares.map((share) => Math.abs(share - slider.valueAsNumber));
    const nearest = distances.indexOf(Math.min(...distances));
    // A screen reader's swipe nudges the value, and must not snap back.
    select(nearest === stop && !isDragged ? stop + Math.sign(slider.valueAsNumber - shares[stop]) : nearest);
  });
  slider.addEventListener("keydown", (event) => {
    if (!(event.key in KEYS) || event.altKey || event.metaKey) return;
    event.preventDefault();
    select(stop + KEYS[event.key]);
  });
  narrow.addEventListener("change", align);
  align();
  slider.classList.add("aligned");
}
