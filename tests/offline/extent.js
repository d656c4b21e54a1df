// A device keeps what has been opened, and the whole course only on request.

/** @import { Caches, Files } from "./support.js" */

import assert from "node:assert/strict";
import { test } from "node:test";

import { SCOPE, address, cacheName, kept, site, worker } from "./support.js";

const [OLD, NEW] = ["0123456789ab", "ba9876543210"];
const TITLES = { "01-plain": ["", ["bully"], null], "02-edited": ["", ["raft"], null], "03-code": ["", ["raft", "code_tools"], null] };
const PARTS = { bully: ["bully", "chunk_1"], raft: ["raft"], goals: ["goals"], code_tools: ["code_tools"], editor: ["editor"] };
const FOR_ANY_LESSON = ["./", "app.js", "course/titles.json", "goals.bin", "parts.json"];
const FOR_PLAIN = ["bully.bin", "chunk_1.bin", "course/01-plain.bin", "course/01-plain.goals.bin"];
const FOR_CODE = ["code/engine_bg.wasm", "code/worker.js", "code_tools.bin", "course/03-code.bin", "raft.bin"];

/** @type {(folder: string) => Files} */
function course(folder) {
  const places = [...FOR_PLAIN, ...FOR_CODE, "goals.bin", "editor.bin", "code/tapes/1.bin"];
  return {
    ...site(folder, "Same."),
    ...Object.fromEntries(places.map((place) => [`${folder}/${place}`, place])),
    [`${folder}/course/titles.json`]: JSON.stringify(TITLES),
    [`${folder}/parts.json`]: JSON.stringify(PARTS),
  };
}

/** @type {(caches: Caches, version: string) => string[]} */
function placesIn(caches, version) {
  const paths = [...caches[cacheName(version)].keys()].map((url) => url.slice(SCOPE.length) || "./");
  return paths.filter((path) => !path.startsWith("?")).map((path) => path.replace(/^\w{12}\//, "")).sort();
}

/** @type {(caches: Caches, version: string) => void} */
function assertWhole(caches, version) {
  const places = placesIn(caches, version);
  assert.equal(places.length, Object.keys(course(OLD)).length - 1);
  assert.ok(!places.includes("editor.bin"));
}

/** A device on which a lesson without code was opened before the worker took control. */
async function afterOneLesson(onDownload = () => {}) {
  /** @type {Caches} */
  const caches = {};
  const first = worker("old", course(OLD), caches, onDownload);
  await first.install();
  await first.activate();
  assert.deepEqual(placesIn(caches, "old"), []);
  await first.tell({ opened: [address("01-plain.html#/01-plain"), address(`${OLD}/course/01-plain.bin`)] });
  return { caches, first };
}

test("an opened lesson is kept with all that its later steps need, and no other lesson is", async () => {
  const { caches, first } = await afterOneLesson();
  assert.deepEqual(placesIn(caches, "old"), [...FOR_ANY_LESSON, ...FOR_PLAIN].sort());
  assert.equal(await first.request(`${OLD}/course/03-code.bin`), "course/03-code.bin");
  assert.deepEqual(placesIn(caches, "old"), [...FOR_ANY_LESSON, ...FOR_PLAIN, ...FOR_CODE].sort());
});

test("a browser that saves data keeps what it has loaded, and gets the rest only on request", async () => {
  const loaded = ["app.js", "code/tapes/1.bin", "code/worker.js", "course/03-code.bin", "course/titles.json"];
  const inBrowserCache = ["./", ...loaded.map((place) => `${OLD}/${place}`)];
  /** @type {[Caches, string[]]} */
  const [caches, downloads] = [{}, []];
  const first = worker("old", course(OLD), caches, (path) => void downloads.push(path), { saveData: true, inBrowserCache });
  await first.install();
  await first.tell({ opened: [address("./"), address(`${OLD}/course/03-code.bin`)] });
  assert.deepEqual(placesIn(caches, "old"), ["./", ...loaded, "parts.json"]);
  assert.deepEqual(downloads, [`${OLD}/parts.json`]);
  await first.request(`${OLD}/course/01-plain.bin`);
  assert.deepEqual(placesIn(caches, "old").filter((place) => FOR_PLAIN.includes(place)), ["course/01-plain.bin"]);
  await first.tell("keep-whole");
  assertWhole(caches, "old");
});

test("a new version keeps as much as the last, even if an article was opened", async () => {
  const { caches, first } = await afterOneLesson();
  await first.request("read/01-same/");
  const before = placesIn(caches, "old");
  await worker("new", course(NEW), caches, () => assert.fail("nothing has changed")).install();
  assert.deepEqual(placesIn(caches, "new"), before);
  assert.ok(before.includes("read/01-same/") && !before.includes("read/02-edited/"));
});

test("the whole course is kept on request, after a failure too, and by later versions", async () => {
  let isOnline = true;
  const { caches, first } = await afterOneLesson(() => assert.ok(isOnline));
  const offer = await first.tell("status");
  assert.ok(!offer.isWanted && !offer.isReady && offer.missingBytes < offer.bytes);

  isOnline = false;
  await first.tell("keep-whole");
  assert.deepEqual(await first.tell("status"), { ...offer, isWanted: true, hasFailed: true });
  isOnline = true;
  await first.tell("keep-whole");
  assert.deepEqual(await first.tell("status"), { ...offer, isWanted: true, isReady: true, missingBytes: 0 });
  assertWhole(caches, "old");

  await worker("new", course(NEW), caches, () => {}).install();
  assertWhole(caches, "new");
});

test("an earlier release's whole copy stays whole, and one that it never finished does not grow", async () => {
  const finished = { [cacheName("old")]: kept(site(OLD, "Same.")) };
  await worker("new", course(NEW), finished, () => {}).install();
  assertWhole(finished, "new");

  const begun = { [cacheName("old")]: kept({ [`${OLD}/app.js`]: "The program." }) };
  await worker("new", course(NEW), begun, () => {}).install();
  assert.deepEqual(placesIn(begun, "new"), FOR_ANY_LESSON);
});

test("a page of a newer version is shown, but not kept in this one's copy", async () => {
  const files = course(OLD);
  /** @type {Caches} */
  const caches = {};
  const first = worker("old", files, caches, () => {});
  await first.install();
  files["read/01-same/"] = "Newer.";
  assert.equal(await first.request("read/01-same/"), "Newer.");
  assert.deepEqual(placesIn(caches, "old"), []);
});

test("a story is kept with every system that it has loaded, and with the engine for its protocol", async () => {
  const loaded = ["bully.bin", "course/stories.bin", "course/swim.protocol.bin", "course/talk.story.bin", "raft.bin", "story/style.css"];
  const later = ["code/engine_bg.wasm", "code/worker.js", "code_tools.bin", "hosted.bin", "lesson_copy.bin"];
  const files = course(OLD);
  for (const place of [...loaded, ...later]) files[`${OLD}/${place}`] = place;
  files[`${OLD}/course/titles.json`] = JSON.stringify({ ...TITLES, swim: ["", ["hosted", "code_tools"], "swim"] });
  files[`${OLD}/parts.json`] = JSON.stringify({ ...PARTS, hosted: ["hosted"], lesson_copy: ["lesson_copy"] });
  let isOnline = true;
  const first = worker("old", files, {}, () => assert.ok(isOnline));
  await first.install();
  await first.tell({ opened: [address("./#/story?story=course.talk"), ...loaded.map((place) => address(`${OLD}/${place}`))] });
  isOnline = false;
  assert.equal(await first.request("./"), files["./"]);
  for (const place of [...loaded, ...later]) assert.equal(await first.request(`${OLD}/${place}`), place);
});

test("a feature is kept with the files that it loads later", async () => {
  const later = ["history/worker.js", "hash_quality.bin"];
  const files = course(OLD);
  for (const place of ["history/page.js", "sharding.bin", ...later]) files[`${OLD}/${place}`] = place;
  files[`${OLD}/parts.json`] = JSON.stringify({ ...PARTS, sharding: ["sharding"], hash_quality: ["hash_quality"] });
  /** @type {Caches} */
  const caches = {};
  const first = worker("old", files, caches, () => {});
  await first.install();
  const keptOfLater = () => later.filter((place) => placesIn(caches, "old").includes(place));
  await first.request(`${OLD}/history/page.js`);
  assert.deepEqual(keptOfLater(), ["history/worker.js"]);
  await first.request(`${OLD}/sharding.bin`);
  assert.deepEqual(keptOfLater(), later);
});
