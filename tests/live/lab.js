// What a student's device reports in a lab, and how the figures are put into words.

import assert from "node:assert/strict";
import { test } from "node:test";

import { outcome } from "../../src/workspace/code/editor/outcome.js";
import {
  dropDone,
  newRecord,
  noteSnapshot,
  noteTests,
  reportOf,
  setRequest,
  setSentRun,
  setSharing,
} from "../../static/live/lab/record.js";
import { keepAwake } from "../../static/live/lab/wake-lock.js";
import { headline, standing } from "../../static/live/lab/words.js";

/** @param {object} task */
const atGoal = (task, step = "goal") => ({ lesson: "06", step, task: { isSolved: false, isShown: false, hints: 0, failure: null, ...task } });
/** @param {number} id */
const failed = (id) => atGoal({ failure: { id, met: id, unmet: [`Condition ${id}`] } });
const sharing = () => ({ ...newRecord("room", 1), isSharing: true });

test("nothing from before consent, or from before its withdrawal, is reported", () => {
  const record = newRecord("room", 1);
  noteSnapshot(record, failed(1));
  assert.equal(reportOf(record), null);
  setSharing(record, true);
  assert.deepEqual(reportOf(record)?.progress?.tasks, []);
  noteSnapshot(record, failed(1));
  setSharing(record, false);
  assert.deepEqual(record, newRecord("room", 1));
  setRequest(record, "14", null);
  assert.equal(reportOf(record)?.progress, null);
});

test("an attempt counts once, and its condition stays unmet during the next", () => {
  const record = sharing();
  for (const snapshot of [failed(2), failed(2), atGoal({}), failed(2), failed(1), atGoal({ hints: 2 })]) noteSnapshot(record, snapshot);
  assert.deepEqual(reportOf(record)?.progress?.unmet, ["Condition 1"]);
  for (const snapshot of [atGoal({ isSolved: true }), failed(3)]) noteSnapshot(record, snapshot);
  const { failures, best, hints, isSolved } = record.attempts[0].task;
  assert.deepEqual([failures, best, hints, isSolved], [2, 2, 2, true]);
});

test("test results quote only the suite", () => {
  const row = (/** @type {string} */ kind, /** @type {string} */ expected) => {
    const failure = { verdict: "failed", kind, expected, found: "secret", link: "secret", traceback: [{ function: "secret" }] };
    return { seeds: [1, 2], runs: ["passed", "failed"], failure };
  };
  const rows = [row("error", "secret"), row("liveness", "It replies.")];
  const unmet = ["The program runs without errors.", "It replies."];
  /** @type {any[]} */
  const [specification, report] = [{ suite: { step: "goal" } }, { rows, runs: { passed: 2, made: 4, all: 4 }, unmet }];
  const record = sharing();
  noteSnapshot(record, atGoal({}));
  noteTests(record, outcome(specification, report, false));
  assert.deepEqual(reportOf(record)?.progress?.unmet, unmet);
  assert.match(JSON.stringify(record), /"best":2,"tests":4/);
  assert.doesNotMatch(JSON.stringify(record), /secret/);
});

test("the largest report fits in a message", () => {
  const record = sharing();
  const failure = { id: 1, met: 0, unmet: Array(20).fill("𝄞".repeat(999)) };
  for (let step = 0; step < 99; step++) noteSnapshot(record, { ...atGoal({ failure }, String(step).padEnd(64)), lesson: "x".repeat(64) });
  const run = { link: "x".repeat(8_000), program: 1, isDesign: false, place: record.place };
  setRequest(record, "12345678", run);
  setSentRun(record, run);
  assert.ok(new Blob([JSON.stringify(reportOf(record))]).size < 31_000);
});

test("the headline names a step only if it has the most students", () => {
  /** @type {any} */
  const outlines = new Map([["06", { rows: [1, 2].map((number) => ({ id: `${number}`, number })) }]]);
  const says = (/** @type {number[]} */ ...counts) => {
    /** @type {any[]} */
    const rows = counts.map((here, index) => ({ here, place: { lesson: "06", step: `${index + 1}` } }));
    const lab = { number: 1, assignment: { lesson: "06", title: "" }, sharing: counts.reduce((a, b) => a + b), absent: 0, rows, requests: [] };
    return headline(lab, outlines).join("");
  };
  assert.equal(says(3, 13, 20), "13 of 36 students are on step 2");
  assert.equal(says(2, 2), "The class is spread over 2 steps");
  assert.equal(says(0, 0, 1), "Nobody who is sharing has a lesson open");
  assert.equal(says(0), "Nobody is sharing their progress");
});

test("a request is not said to have arrived before it is confirmed", () => {
  const record = sharing();
  setRequest(record, "14", null);
  assert.match(standing({ link: "live", reported: false, lab: null }, record), /Sending…$/);
  assert.match(standing({ link: "offline", reported: false, lab: null }, record), /No connection/);
  assert.match(standing({ link: "live", reported: true, lab: null }, record), /has your request/);
});

test("a run that was sent on its own stays apart from a call for help, and outlasts it", () => {
  const record = newRecord("room", 1);
  setSentRun(record, { link: "#/run", program: null, isDesign: false, place: record.place });
  const alone = reportOf(record);
  for (const finish of [
    () => setRequest(record, "", null),
    () => dropDone(record, [Number(record.request?.ticket)]),
  ]) {
    setRequest(record, "7", null);
    const { request, sent } = reportOf(record) ?? assert.fail();
    assert.deepEqual([request?.desk, request?.run, sent], ["7", null, alone?.request]);
    finish();
    assert.deepEqual(reportOf(record), alone);
  }
  setRequest(record, "7", null);
  const { request } = record;
  setSentRun(record, null);
  assert.deepEqual([record.request, record.sent], [request, undefined]);
});

test("a lab holds one wake lock, takes it again once it is lost, and gives it back", async () => {
  /** @type {{ released: boolean }[]} */
  const locks = [];
  const request = async () => {
    const lock = { released: false, release: async () => void (lock.released = true) };
    locks.push(lock);
    return lock;
  };
  const browser = { value: { wakeLock: { request } }, configurable: true };
  Object.defineProperty(globalThis, "navigator", browser);
  try {
    assert.deepEqual(await Promise.all([keepAwake(true), keepAwake(true)]), [true, true]);
    locks[0].released = true;
    assert.deepEqual([await keepAwake(true), await keepAwake(false)], [true, false]);
    assert.deepEqual(locks.map(({ released }) => released), [true, true]);
  } finally {
    Reflect.deleteProperty(globalThis, "navigator");
  }
});
