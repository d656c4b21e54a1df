// Times the debugger from inside the page, frame by frame.

const nextFrame = () => new Promise(requestAnimationFrame);
const callNumber = () => document.querySelector(".debug-controls input");

/** The time from an action until another call's lines have been painted. */
async function timed(act) {
  const [before, start] = [callNumber()?.dataset.value, performance.now()];
  const editor = document.getElementById("code-editor").shadowRoot;
  act();
  do await nextFrame();
  while (callNumber()?.dataset.value === before || !editor.querySelector(".cm-ran"));
  await new Promise((resolve) => setTimeout(resolve));
  const took = performance.now() - start;
  await new Promise((resolve) => setTimeout(resolve, 150));
  return took;
}

window.measureDebugger = async () => {
  const times = { first: await timed(() => document.getElementById("tab-state").click()), neighbour: [], distant: [] };
  const count = Number(callNumber().parentElement.textContent.replace(/\D/g, ""));
  for (const share of [0.1, 0.9, 0.5]) {
    callNumber().value = Math.round(share * count);
    times.distant.push(await timed(() => callNumber().dispatchEvent(new Event("change"))));
    for (const name of ["Previous", "Previous", "Next", "Next"]) {
      times.neighbour.push(await timed(() => document.querySelector(`[aria-label="${name} call"]`).click()));
    }
  }
  window.debuggerTimes = times;
};
