// Tells the start-up when the page's first words are on the screen.

/** A hidden tab paints nothing, and a file may stall. Neither may hold up the program. */
const LONGEST_WAIT_MS = 500;
/** How long after its frame a paint counts as done if the browser has not reported it. */
const UNREPORTED_MS = 100;
const PAINT = "largest-contentful-paint";

/** Waits until the document, as it is now, has reached the screen. */
async function nextPaint() {
  const since = performance.now();
  await new Promise((resolve) => requestAnimationFrame(resolve));
  if (!PerformanceObserver.supportedEntryTypes.includes(PAINT)) return;
  /** @type {PerformanceObserver | undefined} */
  let observer;
  await new Promise((resolve) => {
    observer = new PerformanceObserver((paints) => {
      if (paints.getEntries().some((paint) => paint.startTime >= since)) resolve(null);
    });
    observer.observe({ type: PAINT, buffered: true });
    // Only a paint that is larger than all earlier ones is reported.
    setTimeout(resolve, UNREPORTED_MS);
  });
  observer?.disconnect();
}

/**
 * Waits until some content has been painted, or for half a second at most.
 * @param {Promise<unknown>} content Resolves once the content is in the document.
 */
export function firstPaint(content) {
  const timeout = new Promise((resolve) => setTimeout(resolve, LONGEST_WAIT_MS));
  return Promise.race([content.then(nextPaint), timeout]);
}
