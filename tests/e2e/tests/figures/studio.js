// Measures a replay in the studio.
(() => {
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  /**
   * Moves the slider, and waits until the stage shows that moment.
   * @param {number} toMs
   */
  async function measureSeek(toMs) {
    const slider = /** @type {HTMLInputElement} */ (document.getElementById("scrub"));
    const start = performance.now();
    let [last, longestMs] = [start, 0];
    slider.valueAsNumber = toMs;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    do {
      await painted();
      // No task is longer than the gap between two frames.
      longestMs = Math.max(longestMs, performance.now() - last);
      last = performance.now();
    } while (slider.hasAttribute("aria-busy"));
    return { ms: last - start, longestMs, reachedMs: slider.valueAsNumber };
  }

  Object.assign(window, { measureSeek });
})();
