// A student's record of a lab, and the report that is made from it.

import { MAX_CONDITION_CHARS, MAX_CONDITIONS, MAX_TASKS } from "./limits.js";

/** @import { Failure, LabRecord, Place, Request, Run, Snapshot, TestOutcome } from "./types.js" */

const NOWHERE = { lesson: "", step: "" };

/** @param {Place} one @param {Place} other */
export const isSamePlace = (one, other) => one.lesson === other.lesson && one.step === other.step;

/** @param {string} room @param {number} lab @returns {LabRecord} */
export const newRecord = (room, lab) => ({ room, lab, isSharing: false, place: NOWHERE, attempts: [], desk: "", request: null });

/** Nothing is recorded without consent, so none of it can be sent later. @param {LabRecord} record @param {boolean} isSharing */
export function setSharing(record, isSharing) {
  record.isSharing = isSharing;
  if (!isSharing) Object.assign(record, { place: NOWHERE, attempts: [] });
}

/** @param {LabRecord} record @param {Snapshot} snapshot */
export function noteSnapshot(record, { lesson, step, task: seen }) {
  if (!record.isSharing) return;
  record.place = { lesson, step };
  if (!seen) return;
  const attempts = attemptsAt(record, record.place);
  const { task } = attempts;
  // Trying things out after a win says nothing about how hard the task was.
  if (task.isSolved) return;
  task.isSolved = seen.isSolved;
  task.isShown ||= seen.isShown;
  task.hints = Math.max(task.hints, seen.hints);
  if (seen.failure && seen.failure.id !== attempts.lastFailure?.id) noteFailure(attempts, seen.failure);
}

/** @param {LabRecord} record @param {TestOutcome} outcome */
export function noteTests(record, { step, hasPassed, passed, all, unmet }) {
  if (!record.isSharing || record.place.step !== step) return;
  const attempts = attemptsAt(record, record.place);
  attempts.task.tests = all;
  if (hasPassed) {
    attempts.task.best = all;
    attempts.lastFailure = null;
  } else if (!attempts.task.isSolved) {
    noteFailure(attempts, { id: 0, met: passed, unmet });
  }
}

/** The call for help, with any run that came with it. @param {LabRecord} record */
export const helpOf = ({ request }) => (request?.desk ? request : null);

/** The run that was sent on its own. @param {LabRecord} record */
export const sentOf = ({ request, sent }) => (request?.desk ? sent : request) ?? null;

/**
 * An instructor with release 0.5.0 reads only `request`, so that is filled first.
 * @param {LabRecord} record
 * @param {Request | null} help
 * @param {Request | null} sent
 */
function setRequests(record, help, sent) {
  record.request = help ?? sent;
  if (help && sent) record.sent = sent;
  else delete record.sent;
}

const newTicket = () => crypto.getRandomValues(new Uint32Array(1))[0];

/**
 * Replaces the call for help; without a desk, cancels it.
 * @param {LabRecord} record
 * @param {string} desk
 * @param {Run | null} run
 */
export function setRequest(record, desk, run) {
  record.desk = desk || record.desk;
  setRequests(record, desk ? { ticket: newTicket(), desk, run } : null, sentOf(record));
}

/**
 * Replaces the run that was sent on its own, or takes it back.
 * @param {LabRecord} record
 * @param {Run | null} run
 */
export function setSentRun(record, run) {
  setRequests(record, helpOf(record), run && { ticket: newTicket(), desk: "", run });
}

/**
 * Forgets the requests that the instructor has dealt with.
 * @param {LabRecord} record
 * @param {number[]} done Their tickets.
 */
export function dropDone(record, done) {
  const [help, sent] = [helpOf(record), sentOf(record)].map((request) => {
    return request && !done.includes(request.ticket) ? request : null;
  });
  setRequests(record, help, sent);
}

/** All that the instructor is to know; null for nothing. @param {LabRecord} record */
export function reportOf({ lab, isSharing, place, attempts, request, sent }) {
  if (!isSharing && !request) return null;
  const current = attempts.find(({ task }) => isSamePlace(task.place, place));
  const progress = { place, unmet: current?.lastFailure?.unmet ?? [], tasks: attempts.map(({ task }) => task) };
  return { lab, progress: isSharing ? progress : null, request, sent };
}

/** @param {LabRecord} record @param {Place} place */
function attemptsAt(record, place) {
  let attempts = record.attempts.find(({ task }) => isSamePlace(task.place, place));
  if (!attempts) {
    attempts = { task: { place, isSolved: false, isShown: false, failures: 0, hints: 0, best: 0, tests: 0 }, lastFailure: null };
    record.attempts = [...record.attempts, attempts].slice(-MAX_TASKS);
  }
  return attempts;
}

/** @param {LabRecord["attempts"][0]} attempts @param {Failure} failure */
function noteFailure(attempts, { id, met, unmet }) {
  attempts.task.failures += 1;
  attempts.task.best = Math.max(attempts.task.best, met);
  attempts.lastFailure = { id, met, unmet: unmet.slice(0, MAX_CONDITIONS).map(shortened) };
}

/** @param {string} condition */
function shortened(condition) {
  const characters = [...condition];
  return characters.length <= MAX_CONDITION_CHARS ? condition : `${characters.slice(0, MAX_CONDITION_CHARS - 1).join("")}…`;
}
