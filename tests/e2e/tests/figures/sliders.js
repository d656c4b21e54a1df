// Measures a playground's sliders.
(() => {
  /** The range input's units per stop. */
  const UNITS = 100;
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  /**
   * Drags a slider to each of the stops up to `reach` from its own and back, waiting for each result.
   * @param {HTMLInputElement} slider
   * @param {number} reach
   * @param {{ resultsMs: number[], framesMs: number[] }} times It receives the measurements.
   */
  async function drag(slider, reach, { resultsMs, framesMs }) {
    const own = Math.round(slider.valueAsNumber / UNITS);
    const [low, high] = [Math.max(own - reach, 0), Math.min(own + reach, Number(slider.max) / UNITS)];
    const path = [];
    for (let stop = own + 1; stop <= high; stop += 1) path.push(stop);
    for (let stop = high - 1; stop >= low; stop -= 1) path.push(stop);
    for (let stop = low + 1; stop <= own; stop += 1) path.push(stop);

    slider.dispatchEvent(new PointerEvent("pointerdown", { bubbles: true }));
    for (const stop of path) {
      const start = performance.now();
      let last = start;
      slider.valueAsNumber = stop * UNITS;
      slider.dispatchEvent(new Event("input", { bubbles: true }));
      do {
        await painted();
        framesMs.push(performance.now() - last);
        last = performance.now();
      } while (document.getElementById("say")?.ariaBusy === "true");
      resultsMs.push(last - start);
    }
    slider.dispatchEvent(new PointerEvent("pointerup", { bubbles: true }));
  }

  const sliders = () => document.querySelectorAll(".setting-group input[type=range]");

  /** Moves the cursor to the end of the timeline, which pauses the run. */
  function pauseAtEnd() {
    const scrub = /** @type {HTMLInputElement} */ (document.getElementById("scrub"));
    scrub.value = scrub.max;
    scrub.dispatchEvent(new Event("input", { bubbles: true }));
  }

  Object.assign(window, { drag, pauseAtEnd, sliders });
})();
