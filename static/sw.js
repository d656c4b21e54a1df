// Keeps what has been opened on the device, so that it works without a network, or the whole course
// if the reader asks. static/shared/offline.js is the page's side.
//
// `cargo xtask build` fills in the version and its files, each with the hash of its content and the
// size of its download. Unfilled, as `cargo xtask serve` gives it, this script takes away what an
// earlier one kept.

const VERSION = "";
const FILES = {};

// Other sites on this host have caches of their own in the same place.
const OURS = `faultline ${registration.scope} `;
const KEPT = OURS + VERSION;
// A cache's entry that says "whole" or "opened".
const EXTENT = "?extent";
const NOT_KEPT =
  "This page is not on this device, and there is no network. To keep every page, choose Use offline in the menu.";
const FOLDER = /^[0-9a-f]{12}\//;
const PATHS = new Map(Object.keys(FILES).map((path) => [placeOf(path), path]));

// Files that any lesson may need on its way to the end, apart from the program's parts.
const COMMON = /^(app\.bin|[\w-]+\.(js|json|svg|webmanifest)|(goal|page|room|shared|sweep|tools)\/.*|course\/(glossary|index|outline|systems)\.bin|course\/titles\.json)$/;
// Learners never need the editor of lessons, so even the whole course leaves it out until it is opened.
const EDITOR = /^(editor\/|editor\.bin$|story_folder\.bin$)/;
// Each feature is kept complete once the first of its parts, or a file that `opens` it, has been
// used. It comes before any feature that it builds on.
const FEATURES = [
  { files: EDITOR, parts: ["editor", "story_folder"] },
  { files: /^hash\//, parts: ["hashes", "sharding", "code_tools"] },
  { parts: ["sharding", "hash_quality"] },
  {
    // A recording only stands in for the engine.
    files: /^(code\/(?!tapes\/.*\.bin)|debugger\/)/,
    opens: /^code\/worker\.js$/,
    parts: ["code_tools", "hosted", "measures"],
  },
  { files: /^studio\//, parts: ["studio", "studio_page", "studio_brief", "design_search"] },
  { files: /^(practice\/|course\/practice\.bin$)/, parts: ["practice"] },
  { files: /^history\//, opens: /^history\/page\.js$/, parts: [] },
  { files: /^test\//, opens: /^test\/page\.js$/, parts: ["node_test"] },
  { files: /^article\//, opens: /^read\//, parts: ["figures"] },
  { parts: ["live_lab"] },
];

/** Places that pages have used, which the cache may not have yet. */
const opened = new Set();
/** The round of downloads that is under way, and whether another must follow it. */
let downloading;
let isDue = false;
let hasFailed = false;

addEventListener("install", (event) => event.waitUntil(VERSION ? keep() : skipWaiting()));
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("message", (event) => event.waitUntil(obey(event.data, event.ports[0])));
addEventListener("fetch", (event) => {
  // A request that refuses stored copies is the page asking which version the server has.
  const { method, cache, url } = event.request;
  const isOurs = VERSION && url.startsWith(registration.scope);
  if (isOurs && method === "GET" && cache !== "no-store") event.respondWith(answer(event));
});

async function obey(message, port) {
  if (message === "take-over") return skipWaiting();
  if (message === "keep-whole") await setExtent("whole");
  for (const address of message.opened ?? []) opened.add(placeOf(fileOf(address)));
  // A browser may stop this worker in the middle of a download, so a question resumes it too.
  const isStalled = !downloading && !hasFailed;
  const work = message !== "status" || isStalled ? keep() : downloading;
  work?.catch(() => {}); // The status reports it.
  port?.postMessage(await status());
  await work;
}

/** How much of the whole course is on the device. */
async function status() {
  const [cache, copies] = await Promise.all([caches.open(KEPT), copiesIn([KEPT])]);
  const places = [...PATHS.keys()].filter((place) => !EDITOR.test(place));
  const missing = places.filter((place) => !copies.has(place));
  const bytesOf = (list) => list.reduce((sum, place) => sum + FILES[PATHS.get(place)][1], 0);
  const isWanted = (await extentOf(cache)) === "whole";
  return { bytes: bytesOf(places), missingBytes: bytesOf(missing), isReady: missing.length === 0, isWanted, hasFailed };
}

/** Downloads whatever the device should have and lacks. */
function keep() {
  isDue = true;
  hasFailed = false;
  return (downloading ??= keepWhileDue().finally(() => (downloading = undefined)));
}

async function keepWhileDue() {
  try {
    while (isDue) {
      isDue = false;
      await fillCache();
      // An earlier release's worker deletes this cache if it takes over meanwhile.
      isDue ||= !(await caches.has(KEPT));
    }
  } catch (error) {
    hasFailed = true;
    throw error;
  }
}

// One file at a time, so that the page's own requests come first; a round that was cut short goes on
// where it ended. Only files that have changed since an earlier version are downloaded.
async function fillCache() {
  const cache = await caches.open(KEPT);
  const [kept, earlier] = await Promise.all([copiesIn([KEPT]), otherVersions().then(copiesIn)]);
  const isWhole = await inheritExtent();
  const add = async (place, obtain = download) => {
    const path = PATHS.get(place);
    if (!path || kept.has(place)) return;
    const copy = (await unchanged(earlier.get(place) ?? [], path).catch(() => undefined)) ?? (await obtain(path));
    if (!copy) return;
    await cache.put(path, copy);
    kept.set(place, []);
  };
  const used = new Set([...opened, ...kept.keys(), ...earlier.keys()].filter((place) => place !== EXTENT));
  // A reader who pays for every byte gets no download that they did not ask for. But the page cannot
  // report what its workers loaded before this one took control, so look in the browser's cache.
  const isThrifty = navigator.connection?.saveData;
  const obtain = isThrifty ? fromBrowserCache : download;
  for (const place of used) await add(place);
  if (used.size > 0) {
    const read = async (place) => {
      await add(place);
      return (PATHS.has(place) && (await (await cache.match(PATHS.get(place))).json())) || {};
    };
    for (const place of companions(used, await read("course/titles.json"), await read("parts.json"))) await add(place, obtain);
  }
  // Such a reader may have played a recording, without the engine that it stands in for.
  if (isThrifty && kept.has("code/worker.js")) {
    for (const place of PATHS.keys()) if (place.startsWith("code/tapes/")) await add(place, obtain);
  }
  if (isWhole) for (const place of PATHS.keys()) if (!EDITOR.test(place)) await add(place);
}

/**
 * The places that the opened lessons and features may ask for later.
 * @param {Set<string>} used
 * @param {Record<string, [string, string[], string | null]>} titles By lesson or playground: its
 *   title, the parts that it begins with, and its protocol.
 * @param {Record<string, string[]>} packs The files of each part of the program.
 */
function companions(used, titles, packs) {
  const places = [...PATHS.keys()];
  const optional = new Set([...Object.values(titles).flatMap(([, own]) => own), ...FEATURES.flatMap(({ parts }) => parts)]);
  const parts = new Set(Object.keys(packs).filter((part) => !optional.has(part)));
  const files = ["", ...places.filter((place) => COMMON.test(place))];
  for (const [slug, [, own, protocol]] of Object.entries(titles)) {
    // A playground has no file of its own but its programs or its protocol.
    if (!["bin", "programs.bin", "protocol.bin"].some((kind) => used.has(`course/${slug}.${kind}`))) continue;
    own.forEach((part) => parts.add(part));
    files.push(`course/${protocol}.protocol.bin`, ...places.filter((place) => place.startsWith(`course/${slug}.`)));
  }
  const addresses = [...used];
  for (const feature of FEATURES) {
    const [first] = feature.parts;
    if (!parts.has(first) && !used.has(`${first}.bin`) && !addresses.some((place) => feature.opens?.test(place))) continue;
    feature.parts.forEach((part) => parts.add(part));
    files.push(...places.filter((place) => feature.files?.test(place)));
  }
  return [...[...parts].flatMap((part) => packs[part] ?? []).map((pack) => `${pack}.bin`), ...files];
}

async function download(path) {
  // The page has probably just loaded the file. But the browser's copy may be of another version.
  for (const cache of ["force-cache", "reload"]) {
    const response = await fetch(path, { cache, priority: "low" });
    const copy = await checked(response, await response.arrayBuffer(), path);
    if (copy) return copy;
  }
  throw new Error(`the server no longer has this version of ${path}`);
}

async function fromBrowserCache(path) {
  const response = await fetch(path, { cache: "only-if-cached", mode: "same-origin" }).catch(() => undefined);
  return response?.ok ? checked(response, await response.arrayBuffer(), path) : undefined;
}

/** A response with this body, if that is the file's content. */
async function checked({ headers }, body, path) {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", body));
  const isRight = `sha256-${btoa(String.fromCharCode(...hash))}` === FILES[path][0];
  // An old response has the old address, against which a script would resolve its imports.
  return isRight ? new Response(body, { headers }) : undefined;
}

async function extentOf(cache) {
  const extent = await (await cache.match(EXTENT))?.text();
  // Releases up to 0.7.0 always kept the whole course, and downloaded its articles last.
  const hasArticles = async () => (await cache.keys()).some(({ url }) => placeOf(url).startsWith("read/"));
  return extent ?? ((await hasArticles()) ? "whole" : "opened");
}

async function setExtent(extent) {
  await (await caches.open(KEPT)).put(EXTENT, new Response(extent));
}

/** Keeps the whole course if any version has, and returns whether it does. */
async function inheritExtent() {
  const all = await Promise.all([KEPT, ...(await otherVersions())].map((name) => caches.open(name)));
  const isWhole = (await Promise.all(all.map(extentOf))).includes("whole");
  // Never overwrite an extent with "opened", because the reader may have just asked for the whole.
  if (isWhole || !(await all[0].match(EXTENT))) await setExtent(isWhole ? "whole" : "opened");
  return isWhole;
}

/** @typedef {{ cache: Cache, request: Request }} Copy A file in a cache. */

/**
 * A file's address within the site, without the folder that is named by a hash.
 * @param {string} address
 */
function placeOf(address) {
  return new URL(address, registration.scope).href.slice(registration.scope.length).replace(FOLDER, "");
}

async function otherVersions() {
  return (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== KEPT);
}

/** What the caches with these names have kept, by place. */
async function copiesIn(names) {
  /** @type {Map<string, Copy[]>} */
  const copies = new Map();
  for (const name of names) {
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      const place = placeOf(request.url);
      copies.set(place, [...(copies.get(place) ?? []), { cache, request }]);
    }
  }
  return copies;
}

/**
 * The first of a file's copies that has not changed, if there is one.
 * @param {Copy[]} copies
 * @param {string} path
 */
async function unchanged(copies, path) {
  for (const { cache, request } of copies) {
    const response = await cache.match(request, { ignoreVary: true });
    if (!response) continue;
    const isPage = request.url.endsWith("/");
    const copy = await checked(response, isPage ? moved(await response.text()) : await response.arrayBuffer(), path);
    if (copy) return copy;
  }
  return undefined;
}

/**
 * Every page names its version's folder, and most differ from the last version's only in that.
 * @param {string} html
 */
function moved(html) {
  const [folder] = (PATHS.get("app.js") ?? "").split("/");
  const former = /name="version" content="(\w+)"/.exec(html)?.[1];
  return new TextEncoder().encode(former ? html.replaceAll(former, folder) : html);
}

async function takeOver() {
  // The cache may have been deleted while this version was waiting.
  if (VERSION) await ((await caches.has(KEPT)) ? inheritExtent() : keep().catch(() => {}));
  for (const name of await otherVersions()) {
    // Any of these may belong to a newer version, which will tidy up when it takes over.
    if (registration.installing || registration.waiting) break;
    await caches.delete(name);
  }
  await (VERSION ? clients.claim() : registration.unregister());
}

/** The address under which a page or a file is kept. A page is kept under that of its folder. */
function fileOf(address) {
  const { origin, pathname } = new URL(address);
  const file = origin + pathname.replace(/\/index\.html$/, "/");
  // A lesson's own page differs from the home page only for chats, so one copy serves for all.
  const slug = placeOf(file).replace(/\.html$/, "");
  return /^\d+-[\w-]+$/.test(slug) && PATHS.has(`course/${slug}.bin`) ? registration.scope : file;
}

async function answer(event) {
  const { request } = event;
  const file = fileOf(request.url);
  const place = placeOf(file);
  if (request.mode === "navigate" && PATHS.has(`${place}/`)) return Response.redirect(`${file}/`);
  const cache = await caches.open(KEPT);
  const kept = await cache.match(file, { ignoreVary: true });
  if (kept) return kept;
  if (place.endsWith(".still.json")) return fetchStill(request);
  const path = PATHS.get(place);
  const isListed = path !== undefined && new URL(path, registration.scope).href === file;
  const isRoom = place.startsWith("live/");
  if (!isListed && !isRoom) return fetch(request);

  const response = await fetch(file).catch((error) => {
    if (request.mode === "navigate") return new Response(NOT_KEPT, { status: 503 });
    throw error;
  });
  // The site has been replaced, and this version's file with it. Make way for the new version.
  if (response.status === 404) {
    if (registration.waiting) registration.waiting.postMessage("take-over");
    else await registration.unregister();
  }
  // Some hosts redirect to drop ".html", and a page may not be answered with such a response.
  const plain = response.redirected ? new Response(response.body, response) : response;
  if (plain.ok) {
    // The live room is kept only by those who use it, to survive a reload without the site.
    const storing = isListed ? keepOpened(cache, path, plain.clone()) : cache.put(file, plain.clone());
    event.waitUntil(storing.catch(() => {}));
  }
  return plain;
}

async function keepOpened(cache, path, response) {
  // A page may already be of a newer version, which must not get into this one's copy.
  const copy = await checked(response, await response.arrayBuffer(), path);
  if (!copy) return;
  await cache.put(path, copy);
  await keep();
}

// Stills are not kept, because the program that they stand in for is. To the page, null means none.
async function fetchStill(request) {
  const response = await fetch(request).catch(() => null);
  return response?.ok ? response : new Response("null");
}
