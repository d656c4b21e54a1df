// Measures a replay in the studio. It must run before the page loads, to see the program's memory.
(() => {
  /** @type {Set<WebAssembly.Memory>} */
  const memories = new Set();
  const buffer = Object.getOwnPropertyDescriptor(WebAssembly.Memory.prototype, "buffer")?.get;
  Object.defineProperty(WebAssembly.Memory.prototype, "buffer", {
    get() {
      memories.add(this);
      return buffer?.call(this);
    },
  });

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
    // WebAssembly's memory never shrinks, so its size is its peak.
    const wasmBytes = [...memories].reduce((sum, memory) => sum + memory.buffer.byteLength, 0);
    return { ms: last - start, longestMs, wasmBytes, reachedMs: slider.valueAsNumber };
  }

  Object.assign(window, { measureSeek });
})();
