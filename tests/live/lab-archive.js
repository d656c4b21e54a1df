// A lab's figures outlive the lab and its room.

/** @import { LabView, Totals } from "../../static/live/lab/types.js" */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { FigureFeed } from "../../static/live/host/figure-feed.js";
import { Archive } from "../../static/live/lab/archive.js";

/** Like `localStorage`, it has its keys as its own properties. */
class Items {
  /** @param {string} key @returns {string | null} */
  getItem(key) {
    return Object.getOwnPropertyDescriptor(this, key)?.value ?? null;
  }

  /** @param {string} key @param {string} text */
  setItem(key, text) {
    Reflect.set(this, key, text);
  }

  /** @param {string} key */
  removeItem(key) {
    Reflect.deleteProperty(this, key);
  }
}

/** Stands in for the page, whose file is tested in crates/teaching/room. @param {Totals} lab */
const csvOf = async (lab) => String(lab.rows[0].solved);

/** @param {number} number @param {number} solved @returns {Totals} */
function totals(number, solved) {
  const counts = { here: 0, reached: 9, solved, hinted: 0, shown: 0, failures: 0 };
  const row = { place: { lesson: "06", step: "goal" }, stuck: null, unmet: null, tests: null, ...counts };
  return { number, assignment: { lesson: "06", title: "Quorums" }, rows: [row] };
}

/** How many students solved the goal, by lab. @param {Archive} archive */
const solvedIn = (archive) => Object.fromEntries(archive.labs().map(({ id, csv }) => [id, Number(csv)]));

test("each lab's latest totals stay with their site until they are discarded or withdrawn", async () => {
  const items = new Items();
  const archive = new Archive(items, "/cs425/");
  await archive.keep({ code: "SAB", lab: totals(1, 2) }, csvOf);
  await archive.keep({ code: "SAB", lab: totals(1, 3) }, csvOf);
  await archive.keep({ code: "SAB", lab: totals(2, 4) }, csvOf);
  await archive.keep({ code: "SCD", lab: totals(1, 5) }, csvOf);
  assert.deepEqual(solvedIn(new Archive(items, "/cs425/")), { "SAB.1": 3, "SAB.2": 4, "SCD.1": 5 });
  for (const other of ["/cs101/", "/"]) assert.deepEqual(new Archive(items, other).labs(), []);

  archive.discard("SAB.2");
  await archive.keep({ code: "SCD", lab: { ...totals(1, 0), rows: [] } }, csvOf);
  assert.deepEqual(Object.keys(items), ["/cs425/faultline-labs.v1.SAB.1"]);
});

test("the stored form is read, the latest first, and a damaged one hides no other", () => {
  const items = new Items();
  items.setItem("/faultline-labs.v1.SAB.1", '{"lesson":"06","title":"Quorums","savedAt":1,"csv":"a"}');
  items.setItem("/faultline-labs.v1.SAB.2", '{"lesson":"09","title":"Bully","savedAt":2,"csv":"b"}');
  items.setItem("/faultline-labs.v1.SAB.3", "null");
  assert.deepEqual(new Archive(items, "/").labs(), [
    { id: "SAB.2", lesson: "09", title: "Bully", savedAt: 2, csv: "b" },
    { id: "SAB.1", lesson: "06", title: "Quorums", savedAt: 1, csv: "a" },
  ]);
});

test("a slow or missing file loses no later figures, and no earlier ones", async () => {
  const items = new Items();
  const archive = new Archive(items, "/");
  const slow = archive.keep({ code: "SAB", lab: totals(1, 1) }, (lab) => sleep(20, lab).then(csvOf));
  await Promise.all([slow, archive.keep({ code: "SAB", lab: totals(1, 2) }, csvOf)]);
  assert.deepEqual(solvedIn(archive), { "SAB.1": 2 });

  const reloaded = new Archive(items, "/");
  await assert.rejects(reloaded.keep({ code: "SAB", lab: totals(1, 3) }, () => Promise.reject(new Error("offline"))));
  assert.deepEqual(solvedIn(reloaded), { "SAB.1": 2 });
  await reloaded.keep({ code: "SAB", lab: totals(1, 3) }, csvOf);
  assert.deepEqual(solvedIn(reloaded), { "SAB.1": 3 });
});

test("totals are sent without desks or runs, and again until they are kept", () => {
  const request = { ticket: 1, desk: "14", run: null, minutes: 0, place: null, isAbsent: false };
  /** @type {LabView | null} */
  let lab = { ...totals(1, 2), sharing: 9, absent: 0, requests: [request] };
  /** @type {Totals[]} */
  const sent = [];
  const feed = new FigureFeed(() => lab, (figures) => sent.push(figures));
  feed.flush();
  feed.flush();
  assert.deepEqual(sent, [totals(1, 2)]);

  feed.confirm(false);
  assert.match(feed.problem ?? "", /cannot keep/);
  feed.flush();
  feed.confirm(true);
  assert.equal(feed.problem, null);
  lab = { ...totals(1, 2), rows: [], sharing: 0, absent: 9, requests: [] };
  feed.flush();
  lab = null;
  feed.flush();
  assert.deepEqual(sent, [totals(1, 2), totals(1, 2)]);
});
