// The page on a student's phone.

/** @import { Member } from "../member.js" */
/** @import { MemberView, Shown } from "../types.js" */

import "../../page/menu.js";
import { make, present } from "../../shared/dom.js";
import { labCard } from "../lab/card.js";
import { joinRoom, resumeRoom } from "../member.js";
import { letter, notice, receipt, stage } from "./words.js";

/** How long a room may take to answer before the code is in doubt. */
const PATIENCE_MS = 6_000;
/** @type {Partial<Record<MemberView["link"], string>>} */
const EXITS = { ended: "Join another room", searching: "Change the code" };

const site = new URL("..", location.href).href;
/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {Member | null} */
let member = null;
let typed = "";
let joinedAt = 0;
let isLeaving = false;
/** What the content shows. Redrawing it needlessly would lose the focus, or a tap. */
let drawn = "";

/** @type {(id: string, text: string) => void} */
const write = (id, text) => {
  if (part(id).textContent !== text) part(id).textContent = text;
};

/** @param {string} fragment */
const setFragment = (fragment) => history.replaceState(history.state, "", location.pathname + location.search + fragment);

/** @param {string} [problem] */
function askForCode(problem) {
  const input = make("input", { id: "code", type: "text", value: typed, autocomplete: "off", autocapitalize: "off", spellcheck: false });
  input.setAttribute("autocorrect", "off");
  const submit = make("button.btn.primary", { id: "join" }, "Join");
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    submit.disabled = true;
    join(input.value);
  };
  drawn = "";
  for (const id of ["room", "receipt", "connection"]) write(id, "");
  write("title", "Faultline");
  part("footer").hidden = true;
  part("content").replaceChildren(
    make("h1", {}, "Join a room"),
    make("form.stack", { onsubmit }, make("label.field", {}, "The code on the screen", input), problem && make("p.bad", { id: "problem" }, problem), submit),
    make("p.muted", {}, "You need no account or name. Joining connects to a server that your instructor chose, which relays your answers but cannot read them."),
  );
  input.focus();
}

/** @param {string | null} text Null returns to the last room. */
async function join(text) {
  typed = text ?? "";
  try {
    member = await (text === null ? resumeRoom(draw) : joinRoom(text, site, draw));
  } catch (error) {
    return askForCode(/** @type {Error} */ (error).message);
  }
  if (!member) return askForCode();
  if (location.hash !== `#${text}`) setFragment("");
  joinedAt = performance.now();
  setTimeout(draw, PATIENCE_MS + 100);
  draw();
}

/** @param {Shown} question */
function ballotPaper(question) {
  const options = question.options.map((text, index) => {
    const isCorrect = question.correct.includes(index);
    const tag = isCorrect ? "Correct" : question.played === index && "Played";
    return make(
      isCorrect ? "button.option.correct" : "button.option",
      { type: "button", disabled: question.phase !== "open", onclick: () => member?.vote(index) },
      make("span.letter", { translate: false }, letter(index)),
      make("span", {}, make("bdi", {}, text), tag && make("small", {}, tag)),
    );
  });
  const isLong = options.length > 3 || question.text.length > 110 || question.options.some((text) => text.length > 36);
  return make(
    isLong ? "section.stack.long" : "section.stack",
    {},
    make("p.muted", { id: "stage" }, stage(question)),
    make("h1", { id: "question", dir: "auto" }, question.text),
    make("div.options", { role: "group", "aria-labelledby": "question" }, ...options),
  );
}

/** @param {MemberView} view */
function drawVote(view) {
  const { question, sending, choices } = view;
  if (!question) return write("receipt", "");
  const chosen = sending ?? choices?.[question.round - 1] ?? null;
  document.querySelectorAll(".option").forEach((option, index) => {
    option.setAttribute("aria-pressed", String(index === chosen));
    option.classList.toggle("sending", index === sending);
  });
  const [lead, rest] = receipt(view, question);
  const line = part("receipt");
  line.classList.toggle("received", question.phase === "open" && chosen !== null && sending === null && !view.missed);
  if (line.textContent !== `${lead} ${rest}`) line.replaceChildren(make("span", {}, make("b", {}, lead), ` ${rest}`));
}

function draw() {
  if (!member) return;
  const { view } = member;
  const { link, question, lab, isWithdrawing } = view;
  if (isLeaving && !isWithdrawing) return showDeparture(view.reported);
  const [heading, sentence] = notice(view, performance.now() - joinedAt > PATIENCE_MS);
  const subject = JSON.stringify(question || lab ? [question, lab?.number, lab?.lesson] : heading);
  if (subject !== drawn) {
    drawn = subject;
    const cards = present([labCard(view, site), question && ballotPaper(question)]);
    if (question?.phase === "open") cards.reverse();
    part("content").replaceChildren(...present(cards.length > 0 ? cards : [make("h1", { id: "notice" }, heading), sentence && make("p", {}, sentence)]));
  }
  drawVote(view);
  write("title", view.title || "Faultline");
  write("room", link === "ended" ? "" : view.code);
  write("connection", (question || lab) && link !== "live" ? `${heading} ${sentence}` : "");
  write("route", link === "ended" ? "" : view.host ? `Anonymous and encrypted, via ${view.host}` : "Rehearsal");
  write("leave", isWithdrawing ? "Leave without waiting" : (EXITS[link] ?? "Leave"));
  part("footer").hidden = false;
  if (link === "ended") {
    typed = "";
    setFragment("");
  }
}

/** @param {boolean} isDeleted Whether the instructor has confirmed a withdrawal. */
function showDeparture(isDeleted) {
  member = null;
  isLeaving = false;
  askForCode();
  if (isDeleted) write("receipt", "You have left, and what you shared has been deleted.");
}

part("leave").onclick = () => {
  setFragment("");
  if (isLeaving) return member?.abandon();
  member?.leave();
  isLeaving = Boolean(member?.view.isWithdrawing);
  if (isLeaving) draw();
  else showDeparture(false);
};
// Scanning another room's code may reuse this tab.
addEventListener("hashchange", () => location.reload());
join(location.hash.slice(1) || null);
