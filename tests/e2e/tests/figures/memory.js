// Defines wasmBytes(). It must run before the page loads, to see the program's memory.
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

  // WebAssembly's memory never shrinks, so its size is its peak.
  const wasmBytes = () => [...memories].reduce((sum, memory) => sum + memory.buffer.byteLength, 0);
  Object.assign(window, { wasmBytes });
})();
