// Times the hash playground from inside the page, frame by frame.

const nextFrame = () => new Promise(requestAnimationFrame);

/** Puts a program in the editor, presses Run, and notes when each verdict appears. */
window.measureHash = async (program) => {
  const editor = document.getElementById("code-editor").shadowRoot.querySelector(".cm-content");
  editor.focus();
  editor.dispatchEvent(new KeyboardEvent("keydown", { key: "a", ctrlKey: true }));
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", program);
  editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  await new Promise((resolve) => setTimeout(resolve, 500));

  const start = performance.now();
  const times = { longest: 0 };
  document.getElementById("code-run").click();
  for (let last = start; !(times.spread && times.avalanche); ) {
    await nextFrame();
    const now = performance.now();
    times.longest = Math.max(times.longest, now - last);
    last = now;
    for (const test of ["spread", "avalanche"]) {
      if (document.querySelector(`#hash-tab-${test} [role=img]`)) times[test] ??= now - start;
    }
  }
  window.hashTimes = times;
};
