// Keeps one whole version of the site on the device, so that it works without a network.
//
// `cargo xtask build` fills in the version and its files, each with the hash of its content.
// Unfilled, as `cargo xtask serve` gives it, this script takes away what an earlier one kept.

const VERSION = "";
const FILES = {};

// Other sites on this host have caches of their own in the same place.
const OURS = `faultline ${registration.scope} `;
const KEPT = OURS + VERSION;
// The editor of lessons is kept only on a device that has opened it, so learners never download it.
const EDITOR = /^(editor\/|editor\.bin$|story_folder\.bin$)/;

addEventListener("install", (event) => event.waitUntil(VERSION ? keep() : skipWaiting()));
addEventListener("activate", (event) => event.waitUntil(takeOver()));
addEventListener("message", (event) => {
  if (event.data === "take-over") skipWaiting();
  if (event.data === "keep-editor") event.waitUntil(keep({ wantsEditor: true }));
});
addEventListener("fetch", (event) => {
  // A request that refuses stored copies is the page asking which version the server has.
  const { method, cache } = event.request;
  if (VERSION && method === "GET" && cache !== "no-store") event.respondWith(answer(event.request));
});

// This version is there when all of it is there. One file at a time, so that the page's own
// requests come first; an installation that was cut short goes on where it ended. Only files that
// have changed since an earlier version are downloaded.
async function keep({ wantsEditor = false } = {}) {
  const [cache, earlier] = await Promise.all([caches.open(KEPT), earlierCopies()]);
  const program = Object.keys(FILES).find((path) => path.endsWith("/app.js")) ?? "";
  const [folder] = program.split("/");
  const hasEditor = wantsEditor || [...earlier.keys()].some((place) => EDITOR.test(place));
  for (const [path, integrity] of Object.entries(FILES)) {
    if (EDITOR.test(placeOf(path)) && !hasEditor) continue;
    if (await cache.match(path)) continue;
    const copies = earlier.get(placeOf(path)) ?? [];
    const copy = await unchanged(copies, integrity, folder).catch(() => undefined);
    // A file of another version, from the server or a cache on the way, does not have the hash.
    const download = () => fetch(path, { cache: "no-cache", integrity, priority: "low" });
    await cache.put(path, copy ?? (await download()));
  }
  // An earlier release's worker deletes this cache if it takes over meanwhile.
  if (!(await caches.has(KEPT))) await keep({ wantsEditor: hasEditor });
}

/** @typedef {{ cache: Cache, request: Request }} Copy A file in another version's cache. */

/**
 * A file's address within the site, without the folder that is named by a hash.
 * @param {string} address
 */
function placeOf(address) {
  const path = new URL(address, registration.scope).href.slice(registration.scope.length);
  return path.replace(/^[0-9a-f]{12}\//, "");
}

/** What this site's other versions have kept, by place. */
async function earlierCopies() {
  /** @type {Map<string, Copy[]>} */
  const copies = new Map();
  for (const name of await caches.keys()) {
    if (!name.startsWith(OURS) || name === KEPT) continue;
    const cache = await caches.open(name);
    for (const request of await cache.keys()) {
      const place = placeOf(request.url);
      copies.set(place, [...(copies.get(place) ?? []), { cache, request }]);
    }
  }
  return copies;
}

/**
 * The first of a file's copies that has this hash, if any has.
 * @param {Copy[]} copies
 * @param {string} integrity
 * @param {string} folder This version's.
 */
async function unchanged(copies, integrity, folder) {
  for (const { cache, request } of copies) {
    const response = await cache.match(request, { ignoreVary: true });
    if (!response) continue;
    const isPage = request.url.endsWith("/");
    const body = isPage ? movedTo(folder, await response.text()) : await response.arrayBuffer();
    const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", body));
    if (`sha256-${btoa(String.fromCharCode(...hash))}` !== integrity) continue;
    // The old response has the old address, against which a script would resolve its imports.
    return new Response(body, { headers: response.headers });
  }
  return undefined;
}

/**
 * Every page names its version's folder, and most differ from the last version's only in that.
 * @param {string} folder
 * @param {string} html
 */
function movedTo(folder, html) {
  const former = /name="version" content="(\w+)"/.exec(html)?.[1];
  return new TextEncoder().encode(former ? html.replaceAll(former, folder) : html);
}

async function takeOver() {
  // The cache may have been deleted while this version was waiting.
  if (VERSION && !(await caches.has(KEPT))) await keep().catch(() => {});
  for (const name of await caches.keys()) {
    // Any of these may belong to a newer version, which will tidy up when it takes over.
    if (registration.installing || registration.waiting) break;
    if (name.startsWith(OURS) && name !== KEPT) await caches.delete(name);
  }
  await (VERSION ? clients.claim() : registration.unregister());
}

async function answer(request) {
  const cache = await caches.open(KEPT);
  // A page is kept under the address of its folder.
  const { origin, pathname } = new URL(request.url);
  const isPage = request.mode === "navigate";
  const file = isPage ? origin + pathname.replace(/\/index\.html$/, "/") : request;
  if (isPage && (await cache.match(`${file}/`, { ignoreVary: true }))) return Response.redirect(`${file}/`);
  const kept = await cache.match(isPage && isLessonPage(file) ? "./" : file, { ignoreVary: true });
  const place = placeOf(request.url);
  if (!kept && (place.startsWith("live/") || EDITOR.test(place))) return keepOnUse(cache, file);
  return kept ?? (pathname.endsWith(".still.json") ? fetchStill(request) : fetch(request));
}

// The live room and the editor are kept by those who use them, to survive a reload without the site.
async function keepOnUse(cache, file) {
  const response = await fetch(file);
  // The site has been replaced, and this version's file with it. Make way for the new version.
  if (response.status === 404) {
    if (registration.waiting) registration.waiting.postMessage("take-over");
    else await registration.unregister();
  }
  // Some hosts redirect to drop ".html", and a page may not be answered with such a response.
  const plain = response.redirected ? new Response(response.body, response) : response;
  if (plain.ok) await cache.put(file, plain.clone()).catch(() => {});
  return plain;
}

// Stills are not kept, because the program that they stand in for is. To the page, null means none.
async function fetchStill(request) {
  const response = await fetch(request).catch(() => null);
  return response?.ok ? response : new Response("null");
}

// A lesson's own page differs from the home page only for chats, so one copy serves for all.
function isLessonPage(address) {
  const slug = address.slice(registration.scope.length).replace(/\.html$/, "");
  return /^\d+-[\w-]+$/.test(slug) && Object.keys(FILES).some((path) => path.endsWith(`/course/${slug}.bin`));
}
