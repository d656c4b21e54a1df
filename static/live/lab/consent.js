// What a student reads before anything is sent. It must cover every field of `reportOf` in record.js.

import { make } from "../../shared/dom.js";

const SHARED = [
  "The lesson and the step that you are on",
  "The goals and exercises that you have solved, and the conditions that you have not met yet",
  "How many attempts have failed, and how many tests pass",
  "Whether you have used hints or looked at a solution",
];

/** @param {string} host The broker's host name; empty in a rehearsal. */
export function route(host) {
  if (!host) return make("p", {}, "This room is a rehearsal, so nothing leaves this browser.");
  return make("p", {}, "It travels through ", make("b", {}, host), ", encrypted so that only your instructor can read it.");
}

/** @param {string} host */
export function terms(host) {
  return make(
    "div.lab-terms",
    {},
    make("p", {}, "Sharing your progress shows your instructor where the class is stuck. This is what is sent:"),
    make("ul", {}, ...SHARED.map((item) => make("li", {}, item))),
    route(host),
    make("p", {}, make("b", {}, "Your name and your code are never sent."), " You can stop at any time, which deletes what you have shared. After the lab, your instructor keeps only the class’s totals."),
  );
}
