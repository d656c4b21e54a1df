// The lab view: a window for the instructor's own screen. It keeps nothing, and asks the room for
// its figures every second.

import { button } from "../../shared/button.js";
import { make } from "../../shared/dom.js";
import { askLab } from "../remote.js";
import { Archive } from "./archive.js";
import { keptList, saveCsv } from "./kept.js";
import { askLesson } from "./lesson-window.js";
import { closeDialog, mainButton, openDialog, reasonOf, redraw } from "./parts.js";
import { showReplay } from "./replay.js";
import { requestLists } from "./requests.js";
import { lessonsOf, stepTables } from "./steps.js";
import { keepAwake } from "./wake-lock.js";
import { headline, nounOf, students } from "./words.js";

/** @import { LabView, Waiting } from "./types.js" */
/** @import { Outlines } from "./words.js" */

const REFRESH_MS = 1_000;
const MAY_SLEEP = " Keep this computer awake: this browser cannot.";

const part = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Only the path is taken from the address, so that no link can have another site framed here. */
const site = new URL(location.origin);
site.pathname = new URL(new URLSearchParams(location.search).get("site") ?? "../..", location.href).pathname;

/** The titles of the course's lessons, by slug. @type {Map<string, string>} */
const titles = new Map();
/** @type {Outlines} */
const outlines = new Map();
/** The links of the runs that are open here and on the projector. @type {Record<"opened" | "projected", string | null>} */
const links = { opened: null, projected: null };

/** Has an action say why it failed. @param {() => Promise<unknown>} action */
const attempt = (action) => action().catch((error) => openDialog("That did not work", make("p", {}, reasonOf(error))));

/** @param {object} order */
function command(order) {
  closeDialog();
  attempt(() => refresh(order));
}

async function loadTitles() {
  /** @type {Record<string, [string]>} */
  const all = await (await fetch(new URL("../../course/titles.json", import.meta.url))).json();
  // Unlike a playground's name, a lesson's begins with its number.
  for (const [slug, [title]] of Object.entries(all)) if (/^\d+-/.test(slug)) titles.set(slug, title);
}

/** @param {LabView} lab */
async function loadOutlines(lab) {
  const slugs = new Set([...lessonsOf(lab), ...lab.requests.map(({ run }) => run?.place.lesson ?? "")]);
  const missing = [...slugs].filter((lesson) => titles.has(lesson) && !outlines.has(lesson));
  await Promise.all(missing.map(async (lesson) => outlines.set(lesson, await askLesson("outline", { lesson }))));
}

/** @param {string} chosen @param {string} label */
function lessonChooser(chosen, label) {
  const options = [...titles].map(([slug, title]) => new Option(`${slug.split("-")[0]}. ${title}`, slug, slug === chosen, slug === chosen));
  const list = make("select.select", { id: "lesson", "aria-label": "Lesson" }, ...options);
  const start = () => command({ type: "start", lesson: list.value, title: titles.get(list.value) });
  return make("div.row", {}, list, mainButton("start", label, start));
}

/** @param {Waiting} request */
async function openRun({ desk, run }) {
  if (!run) return;
  const address = new URL(await askLesson("replay", run), site);
  const title = desk ? `The ${nounOf(run)} from desk ${desk}` : `A ${nounOf(run)} from the class`;
  const dialog = showReplay(title, address, document.documentElement.dataset.theme ?? "automatic");
  const project = async () => {
    links.projected = await askLesson("project", run);
    closeDialog();
  };
  part("lab-close").before(mainButton("project", "Project it, unnamed", () => attempt(project)));
  links.opened = run.link;
  dialog.addEventListener("close", () => (links.opened = null));
}

/** A run that has been taken back leaves the screens too. @param {LabView | null} lab */
async function closeWithdrawnRuns(lab) {
  const isGone = (/** @type {string | null} */ link) => link !== null && !lab?.requests.some(({ run }) => run?.link === link);
  if (isGone(links.opened)) openDialog("This run has been withdrawn", make("p", {}, "Its sender has taken it back, or sent another."));
  links.projected = await askLesson(isGone(links.projected) ? "stop" : "projected");
}

async function download() {
  const lab = (await askLab())?.lab;
  if (!lab) throw new Error("No lab is running.");
  saveCsv(lab.assignment.lesson, await askLesson("csv", { totals: JSON.stringify(lab) }));
}

function confirmEnd() {
  const words = "This deletes the queue, the runs and each student’s report, and keeps the class’s totals. The room stays open, and students keep their own work.";
  const end = mainButton("end-confirm", "End the lab", () => command({ type: "end" }));
  openDialog("End the lab?", make("p", {}, words), end);
}

/** @param {LabView} lab */
function drawLab(lab) {
  const [words, place] = headline(lab, outlines);
  const { lesson, title } = lab.assignment;
  const change = () => openDialog("Change the lesson", make("p", {}, "Students get a link to it, and their progress so far stays here."), lessonChooser(lesson, "Change"));
  const open = (/** @type {Waiting} */ request) => attempt(() => openRun(request));
  const waiting = lab.requests.filter(({ desk }) => desk).length;
  document.title = waiting ? `(${waiting}) Lab view` : "Lab view";
  redraw(part("subject"), `${title}, ${students(lab.sharing)} sharing`);
  redraw(part("headline"), words, place && make("mark", {}, place), ".");
  redraw(part("steps"), ...stepTables(lab, outlines));
  redraw(part("requests"), ...requestLists(lab, outlines, { open, close: ({ ticket }) => command({ type: "done", ticket }) }));
  redraw(
    part("controls"),
    links.projected !== null && mainButton("stop", "Stop projecting", () => attempt(() => askLesson("stop"))),
    button(`change-${lesson}`, "Change the lesson", change),
    button("csv", "Download the figures", () => attempt(download)),
    button("end", "End the lab", confirmEnd),
  );
}

function drawKeptLabs() {
  let list = null;
  try {
    list = keptList(new Archive(localStorage, site.pathname), drawKeptLabs);
  } catch {
    // A browser that blocks storage has kept nothing.
  }
  redraw(part("requests"), list && make("h2", {}, "Figures from earlier labs"), list);
}

/** @param {string} heading @param {string} words @param {Node} [control] */
function drawWithoutLab(heading, words, control) {
  document.title = "Lab view";
  for (const id of ["subject", "controls"]) redraw(part(id));
  drawKeptLabs();
  redraw(part("headline"), heading);
  redraw(part("steps"), make("p", {}, words), control);
}

/** @param {boolean} isConnected @param {string} words */
function drawConnection(isConnected, words) {
  part("connection").toggleAttribute("data-connected", isConnected);
  redraw(part("connection"), isConnected && make("b", {}, "Connected. "), words);
}

/** @param {object} [order] */
async function refresh(order) {
  if (titles.size === 0) await loadTitles();
  const room = await askLab(order);
  const maySleep = !(await keepAwake(Boolean(room?.lab))) && room?.lab && !document.hidden;
  if (!room) {
    drawConnection(false, "Not connected.");
    return drawWithoutLab("No room is open.", "In a lesson, choose Menu, then Live room. Keep that window open during the lab.");
  }
  const { code, connected, problem, lab } = room;
  const standing = connected ? `The room’s code is ${code}.` : "Connecting…";
  drawConnection(connected && !problem, problem ?? standing + (maySleep ? MAY_SLEEP : ""));
  await closeWithdrawnRuns(lab);
  if (lab) {
    await loadOutlines(lab);
    return drawLab(lab);
  }
  const words = "Everyone in the room is invited to open the lesson. You see the progress of those who agree to share it, and anyone can ask for help.";
  drawWithoutLab("Start a lab.", words, lessonChooser((await askLesson("snapshot")).lesson, "Start the lab"));
}

async function keepRefreshing() {
  await refresh().catch((error) => drawConnection(false, `These figures may be out of date. ${reasonOf(error)}`));
  setTimeout(keepRefreshing, REFRESH_MS);
}

part("icon").setAttribute("href", new URL("icon.svg", site).href);
const chosenTheme = localStorage.getItem("faultline.theme");
const isDark = chosenTheme === "dark" || (chosenTheme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
document.documentElement.dataset.theme = isDark ? "dark" : "light";
keepRefreshing();
