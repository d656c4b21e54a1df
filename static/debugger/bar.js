// The bar beneath the editor: which call is shown, and the way to the others.

import { make } from "../shared/dom.js";
import { actionButton, commandButton, lineName, linked, menu } from "./controls.js";
import { spoken } from "./notes.js";

/** @import { Child } from "../shared/dom.js" */
/** @import { Shown } from "./screen.js" */
/** @import { Call, View } from "./view.js" */

/** @param {Shown} shown @returns {Child[]} */
export function bar(shown) {
  const { view, isKey } = shown;
  const close = !isKey && commandButton("button.close", "close", "×", { title: "Close the debugger", "aria-label": "Close the debugger" });
  const controls = make(
    "div.debug-controls",
    { role: "group", tabIndex: -1, "aria-label": "Debugger", "aria-description": "Left and right step through calls, up and down through lines." },
    make("div", {}, ...(view && !isKey ? filters(view) : [])),
    make("div", {}, ...(isKey ? [] : callSteps(view))),
    make("div", {}, ...lineSteps(shown.isEdited ? undefined : view?.call)),
    close,
  );
  return [make("div.debug-status", {}, make("p", { role: "status" }, ...status(shown)), !isKey && lineFilter(shown)), controls];
}

/** @param {Shown} shown @returns {Child[]} */
function status({ view, waiting, isEdited, isPlaying, isKey }) {
  if (!view) return waiting;
  if (isEdited) return ["You have edited the program since this run. ", !isKey && commandButton("button.link", "run", "Run it again")];
  if (isPlaying) return ["Pause to see the latest call."];
  const { message, call, notice } = view;
  if (message) return [make("b", {}, message.title), message.sender && " · ", linked(message.sender), " · ", linked(message.fate)];
  if (!call) return [notice];
  const outcome = [call.changes && (call.changes.length ? "changed state" : "changed nothing"), `sent ${call.sent.length || "nothing"}`];
  const details = commandButton("button.link", "calls", outcome.slice(0, call.node && view.nodes.length > 1 ? 2 : 1).filter(Boolean).join(", ") || "details");
  const links = [...call.related.map(linked), !isKey && details, notice].filter(Boolean);
  return [make("b", {}, call.heading), ...links.flatMap((link) => [" · ", link]), make("span.said", {}, spoken(call))];
}

/** The line whose calls are stepped through, or else the one that could be. @param {Shown} shown */
function lineFilter({ view, caret, isEdited }) {
  if (!view || isEdited) return false;
  const { line } = view.filter;
  const isOther = caret && (!line || lineName(line) !== lineName(caret));
  return make(
    "div",
    {},
    line && actionButton("button.chip", { onlyLine: null }, `Only ${lineName(line)} ×`, { title: "Step through all calls again" }),
    isOther && commandButton("button.link", "find", `Calls of ${lineName(caret)}`, { title: "Find the calls that ran this line (F9)" }),
    !line && !caret && make("span.muted.debug-tip", {}, "Click a line to find its calls"),
  );
}

/** @param {View} view */
const filters = ({ nodes, handlers, filter }) => [
  nodes.length > 1 && menu("onlyNode", "Step through the calls of this node", nodes, filter.node, "All nodes"),
  menu("onlyHandler", "Step through the calls of this handler", handlers, filter.handler, "All handlers"),
];

/** @param {View | undefined} view */
function callSteps(view) {
  const [count, value] = [view?.count ?? 0, view?.number ?? ""];
  const number = make("input", { inputMode: "numeric", size: Math.max(2, String(count).length), "aria-label": "Number of the call", "data-value": value });
  return [
    step({ call: "previous" }, "‹ Previous", "Previous call", "Alt+,", view?.hasPrevious),
    make("label", {}, number, ` of ${count.toLocaleString("en")}`),
    step({ call: "next" }, "Next ›", "Next call", "Alt+.", view?.hasNext),
  ];
}

/** @param {Call | null | undefined} call */
function lineSteps(call) {
  const isStepping = call && call.pass !== null;
  return [
    step({ line: "previous" }, "↑", "Previous line", "Alt+Shift+,", Boolean(call?.passes)),
    step({ line: "next" }, "↓", "Next line", "Alt+Shift+.", Boolean(call?.passes)),
    isStepping
      ? actionButton("button.chip", { pass: null }, `${Number(call.pass) + 1} of ${call.passes} ×`, { title: "Show the whole call again" })
      : make("span.muted", {}, "Line by line"),
  ];
}

/**
 * A button that keeps the focus even when it has nowhere left to go.
 * @param {Record<string, string>} action
 * @param {string} words
 * @param {string} name
 * @param {string} key
 * @param {boolean | undefined} isPossible
 */
const step = (action, words, name, key, isPossible) =>
  actionButton("button.step", action, words, { title: `${name} (${key})`, "aria-label": name, "aria-disabled": String(!isPossible) });
