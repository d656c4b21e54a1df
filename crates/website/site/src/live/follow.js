// Follows the build: fills in progress.html, or shows a strip above any other page, and reloads
// when there is something newer to show. Only `cargo xtask serve` and `faultline serve` add this.

import { make } from "../../../../../static/shared/dom.js";

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {"waiting" | "running" | "done" | "failed"} phase
 * @property {number} seconds
 * @property {{ done: number, total: number, crates: string } | null} count Cargo's own.
 * @property {string} error
 * @property {string[]} products The prefixes of the files that are withheld until it is done.
 */
/** @typedef {{ news: number, version: number, message: string, seconds: number, steps: Step[] }} News */

const PAUSE_MS = 100;
const POLL_MS = 1000;

/** The progress page's heading and advice. */
const WORDS = {
  building: [
    "Building the lab",
    "The first build takes a while, and later starts take seconds. Leave this tab open: it turns into the lab by itself.",
  ],
  later: ["This page is waiting for the build", "It opens by itself as soon as it is ready. The lab is already running."],
  failed: ["The build failed", "Fix the error below. This page carries on by itself when the build runs again."],
  stopped: ["The server has stopped", "The terminal may say why. Start it again, and this page carries on by itself."],
};

const script = new URL(import.meta.url);
const isProgressPage = document.documentElement.id === "build-page";

/** @type {News | undefined} Undefined while the server does not answer. */
let latest;
let heardAt = 0;

/** @param {string} name */
const part = (name) => /** @type {HTMLElement} */ (document.getElementById(`build-${name}`));

/**
 * Leaves unchanged text alone, so that it stays selected and is not announced again.
 * @param {Element} element
 * @param {string} text
 */
function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** @param {number} seconds */
function spoken(seconds) {
  const whole = Math.floor(seconds);
  return whole < 60 ? `${whole} s` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

/** @param {number} seconds As of the latest news. */
const ticking = (seconds) => spoken(seconds + (performance.now() - heardAt) / 1000);

/** @param {Step["phase"]} phase */
const firstStep = (phase) => latest?.steps.find((step) => step.phase === phase);

/** Later failures usually repeat the first. */
const errors = () => [firstStep("failed")?.error, latest?.message].filter(Boolean).join("\n\n");

/** @param {Step} step */
function stateOf({ phase, seconds }) {
  const done = seconds < 1 ? "Done" : `Done in ${spoken(seconds)}`;
  return { waiting: "To do", running: ticking(seconds), done, failed: "Failed" }[phase];
}

/** @param {Step} step */
function newRow({ name }) {
  return make("li", {}, make("span", {}, name), make("span", {}), make("progress", { ariaLabel: name }), make("small", {}));
}

/** @param {Step[]} steps */
function showSteps(steps) {
  const list = part("steps");
  if (list.childElementCount !== steps.length) list.replaceChildren(...steps.map(newRow));
  steps.forEach((step, index) => {
    const { count, phase } = step;
    const row = list.children[index];
    const [, state, bar, detail] = row.children;
    row.className = count ? `${phase} counted` : phase;
    row.ariaCurrent = phase === "running" ? "step" : null;
    write(state, stateOf(step));
    if (!count) return;
    Object.assign(bar, { max: count.total, value: count.done });
    write(detail, `${count.done}/${count.total} compiled${count.crates && ` · ${count.crates}`}`);
  });
}

function situation() {
  if (!latest) return "stopped";
  if (errors() && !firstStep("running")) return "failed";
  return latest.version ? "later" : "building";
}

function showPage() {
  const [heading, advice] = WORDS[situation()];
  const running = firstStep("running");
  document.title = `${running?.count ? `${running.count.done}/${running.count.total} · ` : ""}${heading} · Faultline`;
  write(part("heading"), heading);
  write(part("advice"), advice);
  write(part("said"), running?.name ?? "");
  write(part("elapsed"), latest && running ? `${ticking(latest.seconds)} so far` : "");
  part("lab").hidden = !latest?.version;
  showSteps(latest?.steps ?? []);
  // An error may be why the server has stopped, so it stays.
  if (!latest) return;
  write(part("errors"), errors());
  part("errors").hidden = !errors();
}

function addStrip() {
  const line = make("p", { id: "build-line" }, make("span", { id: "build-said", role: "status" }), make("span", { id: "build-count" }));
  const summary = make("summary", {}, make("span", { id: "build-heading", role: "alert" }));
  const text = make("pre", { id: "build-errors", role: "region", ariaLabel: "Errors", tabIndex: 0 });
  const problems = make("details", { id: "build-problems", open: true }, summary, text);
  const strip = make("aside", { id: "build-strip", ariaLabel: "Build", hidden: true }, line, problems);
  // Space and the arrow keys would otherwise also drive the player.
  strip.addEventListener("keydown", (event) => event.stopPropagation());
  document.head.append(make("link", { rel: "stylesheet", href: new URL("live.css", script).href }));
  document.body.prepend(strip);
}

function showStrip() {
  const [running, failed] = [firstStep("running"), firstStep("failed")];
  part("strip").hidden = !running && !errors();
  part("line").hidden = !running || Boolean(errors());
  part("problems").hidden = !errors();
  write(part("heading"), failed ? `${failed.name} failed` : errors() && "There is something to fix");
  write(part("errors"), errors());
  write(part("said"), running ? `${running.name}…` : "");
  if (!running) return;
  const { count, seconds } = running;
  write(part("count"), `${count ? `${count.done}/${count.total} · ` : ""}${ticking(seconds)}`);
}

/** @param {News} news */
function hasNewerPage({ version, steps }) {
  if (!version) return false;
  if (!isProgressPage) return String(version) !== script.searchParams.get("version");
  const isHere = (/** @type {string} */ prefix) => location.href.startsWith(new URL(prefix, script).href);
  return steps.every(({ phase, products }) => phase === "done" || !products.some(isHere));
}

/** A browser has six connections to a server, so only a visible tab holds one to wait for news. */
async function listen() {
  const request = new AbortController();
  const { signal } = request;
  document.addEventListener("visibilitychange", () => request.abort(), { signal });
  try {
    const known = document.hidden ? 0 : (latest?.news ?? 0);
    latest = await (await fetch(new URL(`news?${known}`, script), { signal })).json();
    heardAt = performance.now();
  } catch {
    if (!signal.aborted) latest = undefined;
  } finally {
    request.abort();
  }
}

// A function, because a script that waits for ever would keep the page from having loaded.
async function follow() {
  const show = isProgressPage ? showPage : showStrip;
  setInterval(() => latest && show(), 1000);
  for (;;) {
    await listen();
    if (latest && hasNewerPage(latest)) return location.reload();
    show();
    await new Promise((resolve) => setTimeout(resolve, latest && !document.hidden ? PAUSE_MS : POLL_MS));
  }
}

function applyTheme() {
  try {
    const theme = localStorage.getItem("faultline.theme") ?? "";
    if (["light", "dark", "projector"].includes(theme)) document.documentElement.dataset.theme = theme;
  } catch {
    // Without storage, the device's preference counts.
  }
}

if (isProgressPage) applyTheme();
else addStrip();
follow();
