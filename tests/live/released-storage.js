// A room survives an upgrade: today's scripts read what those of release 0.5.0 kept.

import assert from "node:assert/strict";
import { test } from "node:test";

import { roomSecrets } from "../../static/live/crypto.js";
import { setupForm } from "../../static/live/host/setup.js";
import { claim, lastUse } from "../../static/live/host/store.js";
import { grouped } from "../../static/live/invitation.js";
import * as records from "../../static/live/lab/record.js";
import { loadRecord, roomPage } from "../../static/live/lab/storage.js";
import { standing } from "../../static/live/lab/words.js";
import { DeviceStore, forgetExpired, joinedRoom, places } from "../../static/live/member-store.js";
import { Member } from "../../static/live/member.js";
import * as pinned from "./pinned.js";

const { Wire, assertCovers, derived, devices, host, messagesOf, saved } = pinned;

/** As in a browser, the items are its own properties. @param {Record<string, string>} items */
function webStorage(items) {
  const storage = Object.create({
    getItem: (/** @type {string} */ name) => storage[name] ?? null,
    setItem: (/** @type {string} */ name, /** @type {string} */ text) => (storage[name] = text),
    removeItem: (/** @type {string} */ name) => delete storage[name],
  });
  return Object.assign(storage, items);
}

/** Just enough of IndexedDB to read pinned databases. @param {Record<string, any>} databases */
function indexedDbOf(databases) {
  /** @param {unknown} result */
  const succeed = (result) => {
    const request = { result, onsuccess() {} };
    queueMicrotask(() => request.onsuccess());
    return request;
  };
  /** @param {Record<string, any>} stores */
  const begin = (stores) => {
    const objectStore = (/** @type {string} */ name) => ({
      get: (/** @type {string} */ key) => succeed(stores?.[name]?.[key]),
      put() {},
      clear() {},
    });
    const transaction = { objectStore, oncomplete() {} };
    setTimeout(() => transaction.oncomplete());
    return transaction;
  };
  /** @param {string} name */
  const open = (name) => succeed({ transaction: () => begin(databases[name]), close() {} });
  return { open };
}

/**
 * A test that has a browser's pinned storage, at the time when that was copied.
 * @param {string} title
 * @param {any} browser
 * @param {(elements: any[]) => unknown} check Is given the elements that have been made.
 */
function testWith(title, browser, check) {
  test(title, async (context) => {
    context.mock.method(Date, "now", () => browser.now);
    /** @type {object[]} */
    const elements = [];
    const createElement = () => {
      elements.push({ append() {}, replaceChildren() {}, setAttribute() {} });
      return elements.at(-1);
    };
    const globals = {
      localStorage: webStorage(browser.localStorage),
      sessionStorage: webStorage(browser.sessionStorage),
      indexedDB: indexedDbOf(browser.indexedDB),
      history: { state: null },
      document: { createElement },
    };
    for (const [name, value] of Object.entries(globals)) {
      Object.defineProperty(globalThis, name, { value, configurable: true });
    }
    try {
      await check(elements);
    } finally {
      for (const name of Object.keys(globals)) Reflect.deleteProperty(globalThis, name);
    }
  });
}

/** Finds the room and the device, as a page does when it loads. */
async function resume() {
  forgetExpired();
  const ofTab = joinedRoom(true);
  const invitation = ofTab ?? joinedRoom(false) ?? assert.fail("the room is forgotten");
  assertCovers(invitation, { code: saved.room.code, broker: saved.room.broker });
  return DeviceStore.open(places(Boolean(ofTab)), invitation);
}

/** A device's last report before its storage was copied. @param {any} browser */
function lastReport(browser) {
  const requests = messagesOf("request").filter(({ device, plain }) => {
    return device === browser.device && plain.lab?.sequence <= browser.now;
  });
  const { lab, progress, request } = requests.at(-1).plain.lab.report;
  return { lab, progress, request };
}

testWith("the instructor's room from 0.5.0 is found with its keys and votes", host, async () => {
  assert.equal(await lastUse(), saved.lease.usedAt);
  assertCovers(await claim(), { room: saved.room, snapshot: saved.snapshot });
});

testWith("the set-up form remembers the broker that was chosen in 0.5.0", host, (elements) => {
  setupForm(saved.room.site, null, () => {});
  assert.equal(elements.find(({ checked }) => checked)?.id, "broker-other");
  const address = elements.find(({ id }) => id === "broker-address");
  assert.equal(new URL(address.value).href, saved.room.broker);
});

for (const [name, browser] of Object.entries(devices)) {
  testWith(`a device from 0.5.0 keeps its room and its keys: ${name}`, browser, async () => {
    const store = await resume();
    assertCovers(store.keys, derived.devices[browser.device].keys);
    assert.equal(store.hasExpired, false);
  });
}

testWith("a vote that 0.5.0 had not delivered is sent again", devices.voting, async () => {
  const { code, broker } = saved.room;
  const [secrets, store, wire] = [await roomSecrets(code), await resume(), new Wire()];
  const parts = { broker, secrets, store, connect: wire.connect, onChange() {} };
  const member = await Member.start(parts);
  try {
    const vote = messagesOf("request").find(({ device, plain }) => {
      return device === devices.voting.device && plain.ballot?.round === 2;
    });
    wire.deliver(messagesOf("announcement").find(({ plain }) => plain.question?.round === 2));
    const { request } = await pinned.readRequest(vote.device, await wire.take(vote.topic));
    assertCovers(request.ballot, vote.plain.ballot);
    assert.ok(request.sequence > vote.plain.sequence);
  } finally {
    member.close();
  }
});

for (const name of ["sharing", "ownTab"]) {
  testWith(`a lab record from 0.5.0 gives the same report: ${name}`, devices[name], () => {
    forgetExpired();
    const record = loadRecord() ?? assert.fail("the record is lost");
    assert.equal(record.room, grouped(saved.room.code));
    assertCovers(records.reportOf(record), lastReport(devices[name]));
    assert.ok(roomPage().startsWith(`${saved.room.site}join/`));
  });
}

testWith("a student keeps their place in the queue of 0.5.0", devices.sharing, () => {
  const record = loadRecord() ?? assert.fail("the record is lost");
  const { lab } = messagesOf("announcement").find(({ plain }) => plain.lab?.queue[1]).plain;
  assert.match(standing({ link: "live", reported: true, lab }, record), /14é is number 2/);
});

test("a new lab record reports a failed attempt and a request as 0.5.0 did", () => {
  const { lab, progress, request } = lastReport(devices.sharing);
  const record = records.newRecord(grouped(saved.room.code), lab);
  const failure = { id: 1, met: progress.tasks[0].best, unmet: progress.unmet };
  const task = { isSolved: false, isShown: false, hints: 0, failure };
  records.setSharing(record, true);
  records.noteSnapshot(record, { ...progress.place, task });
  records.setRequest(record, request.desk, request.run);
  // The ticket is random, but must fit in 32 bits.
  const ticket = Number(record.request?.ticket) >>> 0;
  assertCovers(records.reportOf(record), { lab, progress, request: { ...request, ticket } });
});
