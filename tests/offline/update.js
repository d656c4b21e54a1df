// The offline copy stays whole while versions overtake each other.

/** @import { Caches, Files } from "./support.js" */

import assert from "node:assert/strict";
import { test } from "node:test";

import { address, cacheName, kept, site, worker } from "./support.js";

const [FIRST, SECOND, THIRD] = ["1", "2", "3"].map((digit) => site(digit.repeat(12), `Version ${digit}.`));

/** @type {(caches: Caches, version: string, files: Files) => Promise<void>} */
async function assertOnlyCopy(caches, version, files) {
  assert.deepEqual(Object.keys(caches), [cacheName(version)]);
  for (const [path, content] of Object.entries(files)) {
    assert.equal(await caches[cacheName(version)].get(address(path))?.text(), content, path);
  }
}

/** A device that has the first version, with the second waiting to take over. */
const twoVersions = () => ({ [cacheName("first")]: kept(FIRST), [cacheName("second")]: kept(SECOND) });

/** @type {(work: () => Promise<void> | void) => () => Promise<void> | void} */
function once(work) {
  /** @type {Promise<void> | undefined} */
  let done;
  return () => (done ??= Promise.resolve(work()));
}

test("accepting an update leaves alone the copy that a newer version is filling", async () => {
  const caches = twoVersions();
  const second = worker("second", SECOND, caches, () => {});
  const third = worker("third", THIRD, caches, once(async () => {
    second.registration.installing = third;
    await second.activate();
    assert.ok(caches[cacheName("third")]?.size);
  }));
  await third.install();
  await third.activate();
  await assertOnlyCopy(caches, "third", THIRD);
});

test("so it does when the newer version is a return to the first", async () => {
  const caches = twoVersions();
  const offline = () => assert.fail("offline");
  const [second, first] = [worker("second", SECOND, caches, offline), worker("first", FIRST, caches, offline)];
  await first.install();
  second.registration.waiting = first;
  await second.activate();
  await first.activate();
  await assertOnlyCopy(caches, "first", FIRST);
});

test("an installation starts over if an earlier release's worker deletes its copy", async () => {
  const caches = twoVersions();
  let isOnline = true;
  const erase = once(() => void delete caches[cacheName("third")]);
  const third = worker("third", THIRD, caches, () => (isOnline ? erase() : assert.fail("offline")));
  await third.install();
  isOnline = false;
  await third.activate();
  await assertOnlyCopy(caches, "third", THIRD);
});

test("a copy that was deleted after its installation is made again on taking over", async () => {
  const caches = twoVersions();
  const third = worker("third", THIRD, caches, () => {});
  await third.install();
  delete caches[cacheName("third")];
  await third.activate();
  await assertOnlyCopy(caches, "third", THIRD);
});
