// Handing the recorded run to the site, from window to window, or to the reader as a file.

import { make } from "../../shared/dom.js";
import { data } from "./data.js";
import { byId } from "./controls.js";

const PATIENCE_MS = 4000;
const isFramed = window.parent !== window;
let attempt = new AbortController();

const recording = () => Uint8Array.from(atob(data.recording ?? ""), (byte) => byte.charCodeAt(0));

/** @param {string} problem Empty if there is none. */
function advise(problem) {
  byId("no-answer").hidden = !problem;
  byId("no-answer-cause").textContent = problem;
  if (problem) byId("no-answer").scrollIntoView({ block: "center" });
}

function stepThrough() {
  const { site, moment } = data;
  if (isFramed) return window.parent.postMessage({ type: "faultline-step", moment }, "*");
  if (!data.recording) return advise("This report does not hold the recording.");
  if (!URL.canParse(site)) return advise("This report does not name a site.");
  const opened = window.open(`${site}#/test`);
  if (!opened) return advise("Your browser blocked the new tab.");

  attempt.abort();
  attempt = new AbortController();
  const timer = setTimeout(() => advise(`${site} has not answered.`), PATIENCE_MS);
  attempt.signal.onabort = () => clearTimeout(timer);
  const { origin } = new URL(site);
  /** @param {MessageEvent} event */
  const answer = (event) => {
    if (event.source !== opened || event.origin !== origin || event.data?.type !== "faultline-ready") return;
    clearTimeout(timer);
    advise("");
    opened.postMessage({ type: "faultline-recording", bytes: recording(), moment }, origin);
  };
  // It keeps listening, so that reloading the other tab works too.
  window.addEventListener("message", answer, { signal: attempt.signal });
}

/** On a phone the footer is several screens down, so the way on follows the verdict instead. */
function placeStepButton() {
  const phone = matchMedia("(max-width: 36rem)");
  const place = () => byId(phone.matches ? "verdict" : "repeat").after(byId("step"));
  phone.addEventListener("change", place);
  place();
}

function download() {
  const href = URL.createObjectURL(new Blob([recording()], { type: "application/octet-stream" }));
  make("a", { href, download: "run.faultline" }).click();
  setTimeout(() => URL.revokeObjectURL(href), PATIENCE_MS);
}

export function startHandover() {
  document.documentElement.classList.toggle("framed", isFramed);
  placeStepButton();
  byId("step").onclick = stepThrough;
  byId("step").hidden = data.total === 0;
  byId("download").onclick = download;
  byId("download").hidden = isFramed || !data.recording;
}
