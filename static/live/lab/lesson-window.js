// The lab view's line to the instructor's lesson, which has the course and the projector.
// projector.js is its other end.

/** @import { Answers } from "./types.js" */

const PATIENCE_MS = 10_000;
const SILENT = "The lesson’s window did not answer. Keep it open during the lab.";

const channel = new BroadcastChannel("faultline-lab-view");

/**
 * @template {"snapshot" | "outline" | "csv" | "replay" | "project" | "stop" | "projected"} Kind
 * @param {Kind} kind The last three answer with the link of the run that is being projected.
 * @param {object} about
 * @returns {Promise<Kind extends keyof Answers ? Answers[Kind] : string | null>}
 */
export function askLesson(kind, about = {}) {
  const [id, signal] = [crypto.randomUUID(), AbortSignal.timeout(PATIENCE_MS)];
  return new Promise((resolve, reject) => {
    const hear = (/** @type {MessageEvent} */ { data }) => {
      if (data.answers !== id) return;
      if (data.refusal) reject(new Error(data.refusal));
      else resolve(data.answer);
    };
    channel.addEventListener("message", hear, { signal });
    signal.addEventListener("abort", () => reject(new Error(SILENT)));
    channel.postMessage({ id, kind, about });
  });
}
