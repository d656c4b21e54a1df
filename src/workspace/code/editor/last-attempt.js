// The tab keeps its last finished attempt, so that reloading the page does not discard the results.

/** @import { Attempt } from "./testing.js" */
/**
 * The address has the site's version in it, so an update never reads an older attempt.
 * @typedef {{ address: string, step: string, attempt: Attempt | undefined }} Kept
 */

const KEY = "faultline.attempt.v2";

const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
/** A link may bring somebody else's program, which the results say nothing about. */
let isReloaded = arrival?.type === "reload";
addEventListener("hashchange", () => (isReloaded = false));

/** @param {Kept} exercise */
export function keepAttempt({ address, step, attempt }) {
  try {
    sessionStorage.removeItem(KEY);
    if (attempt && !attempt.isRunning) sessionStorage.setItem(KEY, JSON.stringify({ address, step, attempt }));
  } catch {
    // Storage is full or blocked; the tests can be run again.
  }
}

/** An exercise's attempt from before the reload, if any. @param {string} address @param {string} step */
export function keptAttempt(address, step) {
  try {
    /** @type {Kept | null} */
    const kept = JSON.parse(sessionStorage.getItem(KEY) ?? "null");
    return isReloaded && kept?.address === address && kept.step === step ? kept.attempt : undefined;
  } catch {
    return undefined;
  }
}
