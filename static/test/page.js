// The page at #/test, and the ways by which a file reaches it.
//
// src/course_page/node_test.rs places the <node-tester> element and loads this script.

import { loadStyles } from "../shared/file-tool.js";
import { Bench } from "./bench.js";
import { shownFrame } from "./report-frame.js";
import { FRAGMENT, SteppedRun } from "./stepped-run.js";

await loadStyles(new URL("style.css", import.meta.url));

const bench = new Bench();

/** src/workspace/share/open.rs leaves a file here, and then goes to this page even if it is open. */
function takeDropped() {
  const file = Reflect.get(window, "droppedNode");
  Reflect.deleteProperty(window, "droppedNode");
  const run = Reflect.get(window, "droppedAt") === FRAGMENT ? SteppedRun.current : undefined;
  if (file) bench.open(file, run?.take.replay.test);
}

/**
 * Any page may have opened this one, so what it sends is only ever read as a recording.
 * @param {MessageEvent} event
 */
function hear({ source, data }) {
  if (!source) return;
  const moment = Number.isFinite(data?.moment) ? data.moment : undefined;
  if (data?.type === "faultline-step" && source === shownFrame()?.contentWindow) {
    bench.stepThroughReport(moment);
  } else if (data?.type === "faultline-recording" && source === opener && data.bytes instanceof Uint8Array) {
    bench.openRecording(new File([data.bytes], "run.faultline"), moment);
  }
}

class NodeTester extends HTMLElement {
  connectedCallback() {
    this.replaceChildren(...bench.elements);
    // On a second visit, the application adds its loading message after connecting the element.
    queueMicrotask(() => bench.elements.at(-1)?.nextSibling?.remove());
    addEventListener("hashchange", takeDropped);
    addEventListener("message", hear);
    // src/lesson_page/node_test.rs has sent the user back.
    const problem = Reflect.get(window, "steppingProblem");
    Reflect.deleteProperty(window, "steppingProblem");
    if (problem) bench.say("Could not open the run", problem);
    takeDropped();
  }

  disconnectedCallback() {
    removeEventListener("hashchange", takeDropped);
    removeEventListener("message", hear);
    bench.activity.cancel();
  }
}

customElements.define("node-tester", NodeTester);

// A report.html that has opened this page answers with its recording. A file has no origin to name.
opener?.postMessage({ type: "faultline-ready" }, "*");
