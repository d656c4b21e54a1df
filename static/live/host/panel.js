// The dialog of an open room. It may be on the projector, so it never shows a split.

/** @import { RoomStatus } from "../types.js" */

import { button } from "../../shared/button.js";
import { make } from "../../shared/dom.js";
import { counted } from "../../shared/words.js";

const ENDING =
  "Ending the room disconnects everyone and deletes their ballots and reports. " +
  "The totals of the votes and the labs are kept, and you can download them from a lesson’s menu.";

/**
 * @param {RoomStatus} room
 * @param {string} ownSite
 * @param {{ send(command: object): void, download(): void }} actions
 */
export function roomPanel(room, ownSite, { send, download }) {
  const newTab = { target: "_blank", rel: "noopener" };
  const status = make("p", { id: "status" });
  const lock = make("input", { type: "checkbox", id: "lock", onchange: () => send({ type: "lock", locked: lock.checked }) });
  const [code, broker] = room.code.split(/(?= @)/);
  const csv = button("csv", "Download the results", download);
  const lab = make("a.btn", { ...newTab, id: "lab", href: `lab/view.html?site=${encodeURIComponent(ownSite)}` }, "Open the lab view");
  // A tab would open on the projector, whereas a window can go to the instructor's own screen.
  lab.onclick = (event) => {
    event.preventDefault();
    open(lab.href, "_blank", "popup,noopener,width=1240,height=760");
  };
  const end = button("end", "End the room…", () => confirmEnd(true));
  const keep = button("keep", "Keep it open", () => confirmEnd(false));
  const confirm = button("end-confirm", "End the room", () => {
    confirm.disabled = keep.disabled = true;
    send({ type: "end" });
  });
  const warning = make("p.bad", { hidden: true, role: "alert" }, ENDING);
  const nextStep = make("p", { id: "next-step" }, "To take a vote, close this dialog and present the lesson (Menu, Presenter mode). Page ↓ or your remote moves through it and opens the vote at each question, and A asks a question of your own.");
  const actions = make("div.actions", {}, csv, lab, end);

  /** @param {boolean} isAsking */
  function confirmEnd(isAsking) {
    warning.hidden = !isAsking;
    nextStep.hidden = isAsking;
    actions.replaceChildren(csv, ...(isAsking ? [confirm, keep] : [lab, end]));
    (isAsking ? keep : end).focus();
  }

  const instructions = make(
    "div.stack",
    {},
    room.rehearsal
      ? make("p", {}, "This is a rehearsal, so only tabs of this browser can join.")
      : make("p", {}, "Scan the QR code, or go to ", make("b", {}, room.address), " and type:"),
    make("p", { id: "code", translate: false }, code, broker && make("small", {}, broker)),
    make("a", { ...newTab, id: "link", href: room.link }, "Open a student’s page in a new tab"),
    status,
    make("label.choice", {}, lock, "Let no more devices join"),
  );
  const qr = !room.rehearsal && make("img", { src: room.qr, alt: "QR code for joining the room" });
  return {
    element: make("div.stack", {}, make("div.invitation", {}, qr, instructions), nextStep, warning, actions),
    /** @param {RoomStatus} room */
    update({ problem, connected, present, locked, questions }) {
      const late = questions.flatMap((question) => question.late).reduce((sum, count) => sum + count, 0);
      const turnout = `Connected. ${counted(present, "device")} ${present === 1 ? "is" : "are"} in the room.`;
      status.textContent = problem ?? (connected ? turnout : "Connecting…");
      if (late > 0) status.append(` So far, ${counted(late, "vote")} ${late === 1 ? "has" : "have"} arrived too late to count.`);
      status.className = problem ? "bad" : "";
      lock.checked = locked;
    },
  };
}
