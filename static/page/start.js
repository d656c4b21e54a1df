// Starts the page: loads the program, says so while it does, and says what went wrong if it fails.
// A script of its own, because the page's security policy forbids inline ones.

import { followFragment, home, lessons, route } from "./address.js";
import { firstPaint } from "./first-paint.js";
import { setting, showStill } from "./still.js";

// The folder of this version of the site: program, lessons and looks.
const site = new URL("..", import.meta.url);
// Empty while one works on it.
const published = document.querySelector("meta[name=version]").content;

// Asks for a file that the program begins with; see src/content.rs. A preload would do, but the
// browser warns of one that a slow device has not used after three seconds.
function prefetchCourse(file) {
  // On a fast connection, the program may have asked first.
  if (Object.hasOwn(window.courseFiles ?? {}, file)) return;
  const response = fetch(new URL(`course/${file}`, site));
  response.catch(() => {}); // The program reports it.
  window.courseFiles = { ...window.courseFiles, [file]: response };
}

let titlesRequest;
const allTitles = () => (titlesRequest ??= fetch(new URL("course/titles.json", site)).then((file) => file.json()));

// Shows a still if the address is that of a lesson's first step, and says whether it did.
async function showOpening() {
  const [{ slug, query }, former] = [route(), document.getElementById("main")];
  // Unlike a playground's name, a lesson's begins with its number.
  if (query || !/^\d+-/.test(slug)) return false;
  const isLesson = lessons.length ? lessons.includes(slug) : Object.hasOwn(await allTitles(), slug);
  return isLesson && route().slug === slug && showStill(site, slug, former);
}

// Replaces the home page's introduction with a lesson's first step, or else with a few words on what
// is loading.
async function preview(lesson, isAtStart) {
  const starting = document.getElementById("starting");
  starting.classList.add("preview");
  const [heading, subtitle] = starting.querySelectorAll("h1, .lede");
  heading.textContent = subtitle.textContent = "";
  if (await showOpening()) return;
  const titles = await allTitles();
  if (!Object.hasOwn(titles, lesson) || !starting.isConnected) return;
  [heading.textContent] = titles[lesson];
  if (!isAtStart) return;
  const response = await fetch(new URL(`course/${lesson}.txt`, site));
  if (!response.ok) return;
  const [first, ...rest] = (await response.text()).split("\n");
  subtitle.textContent = first;
  const opening = document.createElement("p");
  opening.className = "opening";
  opening.textContent = rest.join(" ");
  subtitle.after(opening);
}

// What does not load may have gone with this version of the site, when there is a newer one. Then
// the page begins again, once, with the run that its address holds.
async function beginAgain() {
  const now = await fetch(home, { cache: "no-store" });
  const page = new DOMParser().parseFromString(await now.text(), "text/html");
  const newer = page.querySelector("meta[name=version]")?.content;
  if (!newer || newer === published || sessionStorage.getItem("faultline.newer") === newer) return;
  sessionStorage.setItem("faultline.newer", newer);
  // What has just changed is in the address by then.
  setTimeout(() => location.reload(), 1000);
}

function fail(reason) {
  const progress = document.getElementById("progress");
  if (!progress) return; // The page is up; its own error page takes over.
  progress.setAttribute("role", "alert");
  progress.textContent =
    `The lab could not start: ${reason}. Reload to try again. ` +
    "Faultline needs a browser from the last two or three years.";
}

window.addEventListener("unloaded", () => beginAgain().catch(() => {})); // Then it says so itself.

// Says that a script is missing, which may be because the site has a newer version.
function warn(textContent) {
  document.getElementById("unloaded")?.remove();
  document.body.prepend(Object.assign(document.createElement("p"), { id: "unloaded", className: "notice", role: "alert", textContent }));
  window.dispatchEvent(new Event("unloaded"));
}

// The menus' dialogs that are scripts of their own.
for (const [event, script, show] of [
  ["offline-dialog", "shared/offline.js", "showOffline"],
  ["labs-dialog", "live/lab/kept.js", "showKeptLabs"],
]) {
  const refuse = () => warn("That part of the page did not load. Check your connection, and reload the page.");
  window.addEventListener(event, () => import(new URL(script, site)).then((module) => module[show](), refuse));
}

// Keeps what is opened on the device, and says when there is a new version of the site.
async function keep() {
  const worker = navigator.serviceWorker;
  let kept = worker.controller;
  // A page and the files that it loads are of one version: when this tab or another takes a new
  // one over, all begin again, each with the run that its address holds.
  worker.addEventListener("controllerchange", () => {
    if (kept) location.reload();
    kept = worker.controller;
  });
  const registration = await (await import(new URL("shared/offline.js", site))).keepOpened();
  const tell = () => {
    if (registration.waiting && kept) window.dispatchEvent(new Event("new-version"));
  };
  const watch = () => registration.installing?.addEventListener("statechange", tell);
  registration.addEventListener("updatefound", watch);
  window.addEventListener("take-over", () => registration.waiting?.postMessage("take-over"));
  watch();
  tell();
  // This protects the copy when the disk fills up. Firefox would ask the reader.
  if (!isWebKit && !CSS.supports("-moz-appearance", "none")) await navigator.storage?.persist?.();
}

// WebKit, and so every browser on iOS, may delete a site's storage after a week without a visit. It
// grants persistence only to sites that are exempt anyway, as Home Screen apps are. Until it does,
// src/app/backup_offer.rs offers backups.
async function guardStorage() {
  const root = document.documentElement;
  root.toggleAttribute("data-storage-at-risk", !navigator.standalone);
  if (!(await navigator.storage?.persist?.())) return;
  root.removeAttribute("data-storage-at-risk");
  window.dispatchEvent(new Event("review-backup"));
}

// Chromium calls itself AppleWebKit too. Chrome on iOS, which is WebKit, calls itself CriOS.
const isWebKit = /AppleWebKit\/(?!.*Chrom(e|ium)\/)/.test(navigator.userAgent) || navigator.vendor?.startsWith("Apple");
if (isWebKit) guardStorage().catch(() => {}); // An error counts as a refusal.

// A student's run must not start before it has been cut off from the instructor's saved work.
const isReplay = window.frameElement?.hasAttribute("data-replay");
if (isReplay) await import(new URL("live/lab/sandbox.js", site));

if (window.frameElement?.hasAttribute("data-preview")) await import(new URL("editor/preview.js", site));

const theme = setting("theme");
if (["light", "dark", "projector"].includes(theme)) document.documentElement.dataset.theme = theme;

followFragment();
// An embedded stage works without it too.
if (window.top !== window && !isReplay) import(new URL("room/slides.js", site)).catch(() => {});
const { slug: lesson, query } = route();
// The program works without either.
const previewed = lesson ? preview(lesson, !query).catch(() => {}) : Promise.resolve();
window.addEventListener("hashchange", () => showOpening().catch(() => {}));

function isFromOfflineCopy() {
  try {
    return Boolean(navigator.serviceWorker?.controller);
  } catch {
    return false; // A sandboxed frame may not even ask.
  }
}

// The files below are useless without the main module, which takes far longer to arrive, so they
// leave the connection to the first words. With an offline copy, there is no connection to share.
if (published && !isFromOfflineCopy()) await firstPaint(previewed);

prefetchCourse("index.bin");
if (lessons.includes(lesson)) prefetchCourse(`${lesson}.bin`);

// Asks for whatever else the first stage needs, which the program would ask for one round trip after
// another. On a slow connection, the main module is still arriving.
async function prefetchStage(prefetchParts) {
  if (!lesson) {
    prefetchCourse("outline.bin");
    return prefetchParts(["course_page"]);
  }
  const titles = await allTitles();
  if (!Object.hasOwn(titles, lesson)) return;
  const [, parts, protocol] = titles[lesson];
  if (protocol) prefetchCourse(`${protocol}.protocol.bin`);
  // The worker that plays a program's tape will find these in the browser's cache.
  const files = parts.includes("code_tools") ? ["code/worker.js", "code/tapes/index.json"] : [];
  const cache = async (file) => (await fetch(new URL(file, site), { priority: "low" })).blob();
  const isPlayground = !/^\d+-/.test(lesson) && lesson !== "studio";
  const controls = isPlayground ? ["link", "playground"] : [];
  await Promise.all([prefetchParts([...parts, ...controls]), ...files.map(cache)]);
}

// The published program's main module, with the parts that this address needs beside it.
async function downloadProgram() {
  const modules = ["loader.js", "parts.js", "app.js"].map((name) => import(new URL(name, site)));
  const [{ download, prefetch }] = await Promise.all(modules);
  return download("app", prefetchStage(prefetch).catch(() => {}));
}

// The stage is laid out with this font's widths, and a canvas is not repainted when a font arrives.
// Its fallbacks have the same widths, so the page starts without it too.
const fonts = Object.entries({ regular: "400", bold: "600 700" }).map(async ([name, weight]) => {
  const source = `url("${new URL(`page/fonts/arimo-${name}.woff2`, site)}")`;
  document.fonts.add(await new FontFace("Arimo", source, { weight }).load());
});
const fontsSettled = Promise.allSettled(fonts);

try {
  const isCompressed = document.querySelector("link[href$='/app.bin']");
  const compiled = isCompressed ? downloadProgram() : fetch(new URL("app_bg.wasm", site));
  const [program, code] = await Promise.all([import(new URL("app.js", site)), compiled, fontsSettled]);
  await program.default({ module_or_path: code });
} catch (error) {
  fail(error instanceof Error ? error.message : String(error));
  window.dispatchEvent(new Event("unloaded"));
  throw error;
}

// The room's page marks the tab in which a student joins a lab.
async function resumeLab() {
  if (!sessionStorage.getItem("faultline-room-lab-tab")) return;
  await import(new URL("live/lab/student.js", site)).catch(() => {
    warn("The lab did not load, so nothing is sent. Reload the page to try again.");
  });
}
if (window.top === window) resumeLab().catch(() => {}); // The lesson works without it.

// A site does not keep itself inside other people's pages, nor while one works on it.
if (published && window.top === window && navigator.serviceWorker) {
  // Where it is refused, the page works all the same, with a network.
  const start = () => keep().catch((error) => console.info("Not kept:", error));
  // The page comes up first.
  setTimeout(start, 5000);
}
