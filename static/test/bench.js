// From a file to its report. There is one bench, so the module, the settings and the report are
// still there when the user comes back from the workspace or a lesson.

import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";
import { chooser, heading } from "../shared/file-tool.js";
import { counted } from "../shared/words.js";
import { Activity, REPLACED, STOPPED } from "./activity.js";
import { downloads, inspect, offer } from "./files.js";
import { Form } from "./form.js";
import { introduceTester, manual } from "./introduction.js";
import { reportFrame } from "./report-frame.js";
import { Runner } from "./runner.js";
import { Search } from "./search.js";
import { describe, presetFor } from "./settings.js";
import { SteppedRun, execute, takeOf } from "./stepped-run.js";

/** @import { Report, Test } from "./types.js" */

export class Bench {
  activity = new Activity();
  #form = new Form(() => this.#test());
  #name = make("p", { id: "test-name", className: "muted space" });
  #toggle = button("test-settings", "Settings", () => this.#showForm(Boolean(this.#form.element.hidden)));
  #downloads = make("span", { className: "downloads" });
  #tools = make("div", { className: "row", hidden: true }, manual("Manual"), this.#downloads, this.#toggle, chooser("test-another", "Choose a file", offer));
  #message = make("div", { id: "test-message", role: "alert" });
  #said = make("p", { id: "test-said", className: "said", role: "status" });
  #body = make("div", { className: "result" }, introduceTester());
  /** @type {File | undefined} */
  #module;
  /** @type {Report | undefined} */
  #report;
  #hasRun = false;

  elements = [
    heading("Test your own node", this.#name, this.#tools),
    this.#message,
    this.activity.element,
    this.#form.element,
    this.#body,
    this.#said,
  ];

  /**
   * @param {File} file
   * @param {Test} [test] The run on which it was dropped, for a module to repeat.
   */
  open(file, test) {
    this.#work(`Reading ${file.name}…`, `Could not open ${file.name}`, async (signal) => {
      const { isModule, copy } = await inspect(file);
      const runner = this.#runner(signal);
      if (!isModule) return this.openRecording(copy);
      if (test) {
        this.activity.show(0, `Running ${file.name} with the same requests and faults…`);
        const take = await execute(runner, copy, test);
        this.#adopt(copy);
        return this.#step(take, copy);
      }
      await runner.ask("load", copy);
      this.#adopt(copy);
      if (this.#hasRun) this.#form.element.requestSubmit();
      else this.#form.submit.focus();
    });
  }

  /** @param {File} recording @param {number} [moment] */
  openRecording(recording, moment) {
    this.#work(`Replaying ${recording.name}…`, `Could not open ${recording.name}`, async (signal) => {
      this.#step({ recording, replay: await this.#runner(signal).ask("open", recording, moment) });
    });
  }

  /** @param {number} [moment] */
  stepThroughReport(moment) {
    const report = this.#report;
    if (!report) return;
    this.#work("Opening the run…", "Could not open the run", async (signal) => {
      this.#step(await takeOf(this.#runner(signal), report, moment), this.#module);
    });
  }

  /** @param {import("./stepped-run.js").Take} take @param {File} [module] */
  #step(take, module) {
    const onReport = (/** @type {Report} */ report) => module === this.#module && this.#showReport(report);
    new SteppedRun(take, module, onReport).open();
  }

  /** @param {File} module */
  #adopt(module) {
    if (!this.#module) this.#form.set(presetFor(module.name));
    this.#module = module;
    this.#name.textContent = module.name;
    this.#tools.hidden = false;
    this.#showReport(undefined);
  }

  async #test() {
    if (!this.#module) return;
    const search = new Search(this.#module, this.#form.settings);
    const tally = () => `${search.rows.length} of ${counted(search.total, "seed")} done, ${search.failures} failed`;
    const words = () => `Running ${describe(search.settings)}${search.total > 1 ? `: ${tally()}` : "…"}`;
    const failure = `Could not test ${search.module.name}`;
    this.#hasRun = true;
    this.#showReport(undefined);
    const end = await this.#work(words(), failure, async (signal) => {
      await this.#conclude(search, await search.run(signal, (done) => this.activity.show(done, words())));
    });
    if (end !== STOPPED || this.#report) return;
    if (!search.rows.length) return this.say("Stopped", "No run had finished, so there is no verdict.");
    const conclude = () =>
      this.#work(`Running seed ${search.best.seed} again…`, failure, async (signal) => {
        const runner = this.#runner(signal);
        await runner.ask("load", search.module);
        await this.#conclude(search, runner);
      });
    this.say("Stopped", `${tally()}. `, button("test-so-far", "Report on these", conclude));
  }

  /**
   * Shrinking takes many runs, so the failure is shown as it is meanwhile.
   * @param {Search} search
   * @param {Runner} runner
   */
  async #conclude(search, runner) {
    this.#showReport(await search.report(runner, false));
    if (search.best.verdict !== "invalid") return;
    runner.onProgress = (done, attempt) => this.activity.show(done, `Looking for a simpler run that also fails: attempt ${attempt || 1}`);
    runner.onProgress(0, 1);
    this.#showReport(await search.report(runner, true));
  }

  /** @param {Report | undefined} report */
  #showReport(report) {
    this.#report = report;
    this.#body.replaceChildren(...(report ? [reportFrame(report)] : []));
    this.#downloads.replaceChildren(...(report ? downloads(report.recording, report.html) : []));
    this.#said.textContent = report?.headline ?? "";
    this.#toggle.hidden = !report;
    this.#showForm(!report);
  }

  /** @param {boolean} isShown */
  #showForm(isShown) {
    if (!isShown && this.#form.element.contains(document.activeElement)) this.#toggle.focus();
    this.#form.element.hidden = !isShown;
    this.#toggle.ariaExpanded = String(isShown);
  }

  /** @param {AbortSignal} signal */
  #runner(signal) {
    const runner = new Runner(signal);
    runner.onProgress = (done) => this.activity.show(done);
    return runner;
  }

  /**
   * @param {string} words What is being done.
   * @param {string} failure The heading if it fails.
   * @param {(signal: AbortSignal) => Promise<void>} work
   * @returns {Promise<unknown>} Why it ended early, if it did.
   */
  #work(words, failure, work) {
    this.#message.replaceChildren();
    scrollTo(0, 0);
    return this.activity.run(words, work).catch((why) => {
      if (why !== STOPPED && why !== REPLACED) this.say(failure, String(why).replaceAll("`", ""));
      return why;
    });
  }

  /** @param {string} heading @param {(string | Node)[]} text */
  say(heading, ...text) {
    this.#message.replaceChildren(make("h2", {}, heading), make("p", {}, ...text));
  }
}
