// The run that is open in the workspace. src/lesson_page/node_test/bridge.rs calls it.

import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";
import { chooser } from "../shared/file-tool.js";
import { Activity } from "./activity.js";
import { downloads, offer } from "./files.js";
import { Log } from "./log.js";
import { Runner } from "./runner.js";
import { quoted } from "./settings.js";

/** @import { Replay, Report, Test } from "./types.js" */
/** @typedef {{ recording: Blob, replay: Replay, report?: Report }} Take One execution. */

export const FRAGMENT = "/test?step=run";
const VERDICTS = { valid: "Passed", invalid: "Failed", unknown: "No verdict" };
/** A slider that is being dragged changes the run many times a second. */
const SETTLE_MS = 150;

/**
 * @param {Runner} runner
 * @param {Report} report
 * @returns {Promise<Take>}
 */
export async function takeOf(runner, report, moment = report.moment) {
  const recording = new Blob([report.recording]);
  return { recording, report, replay: await runner.ask("open", recording, moment) };
}

/**
 * Runs a module through a test whose faults are fixed.
 * @param {Runner} runner
 * @param {File} module
 * @param {Test} test
 */
export async function execute(runner, module, test) {
  await runner.ask("load", module);
  const report = await runner.report(test, { command: `faultline replay run.faultline --bin ${quoted(module.name)}` });
  runner.onProgress = () => {};
  return takeOf(runner, report);
}

export class SteppedRun {
  /** @type {SteppedRun | undefined} */
  static current;
  #activity = new Activity();
  #verdict = make("div", { id: "test-verdict", role: "status" });
  #latest;
  #onReport;
  log = new Log();

  /**
   * @param {Take} take
   * @param {File | undefined} module Without one, the run cannot be changed.
   * @param {(report: Report) => void} onReport Hears of each run that is put on the stage.
   */
  constructor(take, module, onReport) {
    this.take = this.#latest = take;
    this.module = module;
    this.#onReport = onReport;
    this.heading = [this.#verdict, module ? this.#activity.element : chooser("test-add-module", "Add a .wasm build", offer)];
  }

  open() {
    this.accept();
    SteppedRun.current = this;
    Reflect.set(window, "steppedRun", this);
    location.hash = FRAGMENT;
  }

  get tape() {
    return this.take.replay.tape;
  }

  /** @param {Uint8Array} run */
  async rerun(run) {
    const { module } = this;
    if (!module) throw "A recording cannot be changed.";
    const work = this.#activity.run(`Running ${module.name} again from the start…`, async (signal) => {
      await new Promise((done) => setTimeout(done, SETTLE_MS));
      const runner = new Runner(signal);
      runner.onProgress = (done) => this.#activity.show(done);
      return execute(runner, module, await runner.ask("testOf", run));
    });
    this.#latest = await work.catch((why) => {
      throw `${typeof why === "symbol" ? "Stopped." : why} Your change has been taken back.`;
    });
    return this.#latest.replay.tape;
  }

  accept() {
    const { replay, report } = (this.take = this.#latest);
    const { verdict, headline } = report ?? replay;
    const label = verdict === "unknown" && replay.isCutShort ? "Ended early" : VERDICTS[verdict];
    this.#verdict.replaceChildren(
      make("h2", {}, make("b", { className: verdict }, label), " ", headline.replaceAll("`", "")),
      make("p", { className: replay.isFaithful ? "muted" : "fault" }, this.#caption()),
    );
    this.log.load(replay);
    if (report) this.#onReport(report);
  }

  #caption() {
    const { program, test, verdict, isFaithful, isCutShort, unrepaired } = this.take.replay;
    if (!isFaithful) return "This recording replays differently from when it was made: it was edited, or is from another version.";
    if (unrepaired && verdict === "unknown" && !isCutShort) {
      return `Never repaired: ${unrepaired}. Repair it while the clients are still sending requests.`;
    }
    return this.module
      ? `${program}, seed ${test.seed}. Add or remove a fault, and it runs again.`
      : `A recording of ${program}, seed ${test.seed}. Changing its faults needs a .wasm build of the program.`;
  }

  stop() {
    this.#activity.cancel();
  }

  share() {
    const title = "Share this run";
    const why =
      "This run includes everything that your nodes sent and logged, which is too much for a link. Send the recording " +
      "instead: anyone can drop it on this site and step through it, without your program.";
    const dialog = make("dialog", { id: "test-share", ariaLabel: title, onclose: () => dialog.remove() });
    dialog.append(
      make("div", { className: "dialog-head" }, make("h2", {}, title), button("close", "Close", () => dialog.close())),
      make("p", {}, why),
      make("p", { className: "row" }, ...downloads(this.take.recording, this.take.report?.html)),
    );
    addEventListener("hashchange", () => dialog.close(), { once: true });
    document.body.append(dialog);
    dialog.showModal();
  }
}

class RunVerdict extends HTMLElement {
  connectedCallback() {
    this.replaceChildren(...(SteppedRun.current?.heading ?? []));
  }
}

class NodeLog extends HTMLElement {
  static observedAttributes = ["at", "node"];

  connectedCallback() {
    SteppedRun.current?.log.showIn(this);
  }

  /** @param {string} name @param {string | null} _ @param {string | null} value */
  attributeChangedCallback(name, _, value) {
    if (name === "at") SteppedRun.current?.log.seek(Number(value));
    else if (value) SteppedRun.current?.log.follow(value);
  }
}

customElements.define("run-verdict", RunVerdict);
customElements.define("node-log", NodeLog);
