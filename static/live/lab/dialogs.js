// A student's three dialogs: sharing progress, asking for help, and sending a run or a design.

import { button } from "../../shared/button.js";
import { make } from "../../shared/dom.js";
import { route, terms } from "./consent.js";
import { MAX_DESK_CHARS, MAX_LINK_BYTES } from "./limits.js";
import { askPage } from "./page.js";
import { closeDialog, mainButton, openDialog, reasonOf } from "./parts.js";
import { helpOf, reportOf, sentOf, setRequest, setSentRun, setSharing } from "./record.js";
import { nounOf } from "./words.js";

/** @import { Member } from "../member.js" */
/** @import { LabRecord, Run } from "./types.js" */
/** @typedef {Member["view"]} RoomView */
/** @typedef {{ act: (change: (record: LabRecord) => void) => void, leave: () => void }} Actions */

const DESIGN =
  "A design has your parts, their settings and your faults, but not its title, note or comments.";

/** @param {Actions} actions @param {(record: LabRecord) => void} change */
const closingWith = (actions, change) => () => {
  closeDialog();
  actions.act(change);
};

/** @param {RoomView} view @param {LabRecord} record @param {Actions} actions */
export function reviewSharing(view, record, actions) {
  const report = reportOf(record);
  const toggle = closingWith(actions, (own) => setSharing(own, !record.isSharing));
  openDialog(
    record.isSharing ? "You are sharing your progress" : "Share your progress?",
    terms(view.host),
    report && make("details", {}, make("summary", {}, "Your latest report"), make("pre", { tabIndex: 0 }, JSON.stringify(report, null, 2))),
    make("div.row", {}, mainButton("lab-toggle", record.isSharing ? "Stop sharing" : "Share my progress", toggle), button("lab-leave", "Leave the lab", actions.leave)),
  );
}

/** @param {RoomView} view @param {LabRecord} record @param {Actions} actions */
export async function askForHelp(view, record, actions) {
  const { run, text, refusal } = await currentRun(view, helpOf(record)?.run, sentOf(record)?.run);
  const desk = make("input.field", { id: "lab-desk", value: record.desk, maxLength: MAX_DESK_CHARS, required: true, pattern: ".*\\S.*", autocomplete: "off" });
  const attach = make("input", { id: "lab-attach", type: "checkbox" });
  const form = make(
    "form",
    {},
    make("label.row", {}, "Your desk number", desk),
    run && make("label.row", {}, attach, `Send my ${nounOf(run)} too`),
    make("p.muted", {}, run ? contentsOf(run) : refusal),
    run && textToCheck(run, text),
    make("p", {}, record.isSharing ? "Your instructor sees your request beside the step that you are on." : "Your instructor sees only this request."),
    route(view.host),
    make("button.btn.lab-main", { id: "lab-ask" }, "Ask for help"),
  );
  const ask = closingWith(actions, (own) => {
    setRequest(own, desk.value.trim(), attach.checked && run ? run : null);
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    ask();
  });
  openDialog("Ask for help", form);
  desk.focus();
}

/** @param {RoomView} view @param {LabRecord} record @param {Actions} actions */
export async function offerRun(view, record, actions) {
  const earlier = sentOf(record)?.run;
  const { run, text, refusal } = await currentRun(view, earlier, helpOf(record)?.run);
  /** @param {Run | null} next */
  const replaceWith = (next) => closingWith(actions, (own) => setSentRun(own, next));
  openDialog(
    run ? `Send this ${nounOf(run)} to your instructor?` : "This cannot be sent",
    make("p", {}, run ? contentsOf(run) : refusal),
    run && textToCheck(run, text),
    run && route(view.host),
    run && earlier && make("p", {}, `It replaces the ${nounOf(earlier)} that you sent earlier.`),
    make(
      "div.row",
      {},
      run && mainButton("lab-confirm", `Send the ${nounOf(run)}`, replaceWith(run)),
      earlier && button("lab-take-back", `Take back the earlier ${nounOf(earlier)}`, replaceWith(null)),
    ),
  );
}

/** @param {Run} run */
function contentsOf({ isDesign }) {
  const contents = isDesign ? DESIGN : "A run has your settings and your moves, but no code.";
  return `${contents} Your instructor can replay it, and may show it to the class without saying whose it is.`;
}

/**
 * A replay needs these as they are, so only the student can keep their own name out.
 * @param {Run} run
 * @param {string[]} [text]
 */
function textToCheck({ isDesign }, text = []) {
  const summary = make("summary", {}, "Check that its names and commands do not identify you");
  const list = make("pre", { id: "lab-text", tabIndex: 0 }, text.join(", "));
  return text.length > 0 && make("details", { open: isDesign }, summary, list);
}

/**
 * The run on the stage, or why it cannot be sent.
 * @param {RoomView} view
 * @param {Run | null} [replaced] The student's earlier run that it would replace.
 * @param {Run | null} [kept] Their other one, which travels in the same message.
 * @returns {Promise<{ run?: Run, text?: string[], refusal?: string }>}
 */
async function currentRun(view, replaced, kept) {
  if (view.lab?.takesRuns === false && !replaced) {
    return { refusal: "Your instructor’s list of runs is full. Try again later." };
  }
  try {
    const answers = await Promise.all([askPage("run"), askPage("snapshot")]);
    const [{ text, ...run }, { lesson, step }] = answers;
    if (run.link.length + (kept?.link.length ?? 0) > MAX_LINK_BYTES) {
      const beside = kept ? ` beside the ${nounOf(kept)} that your instructor has` : "";
      return { refusal: `This ${nounOf(run)} is too large to send${beside}.` };
    }
    return { run: { ...run, place: { lesson, step } }, text };
  } catch (error) {
    return { refusal: reasonOf(error) };
  }
}
