// The Calls and Output tabs: lists in the order of time, which follow the cursor.

import { make } from "../shared/dom.js";
import { counted } from "../shared/words.js";
import { expander, lineName, linked } from "./controls.js";
import { variables } from "./state.js";

/** @import { Child } from "../shared/dom.js" */
/** @import { Shown } from "./screen.js" */
/** @import { Call, Listed, Page } from "./view.js" */

/** @param {Shown} shown @returns {Child[]} */
export function calls({ view, waiting, isExpanded }) {
  if (!view) return [make("p.muted", {}, ...waiting)];
  const { call, count, filter, number, notice } = view;
  const scope = [filter.handler && `of ${filter.handler}`, filter.node && `on ${filter.node}`, filter.line && `ran ${lineName(filter.line)}`];
  const title = count ? [counted(count, "call"), ...scope].filter(Boolean).join(" ") : notice;
  return [
    make("div.debug-head", {}, make("p", {}, title), expander(isExpanded)),
    // A link can lead to a call that is not listed, such as one in the lesson's protocol.
    make("div", {}, call && !number && make("div.selected", { "data-anchor": call.index }, make("b", {}, call.heading), details(call))),
    list(view.calls, "Calls", ({ link, detail, isSelected }) => [
      make("p", { title: detail }, linked(link), " ", (!isSelected || filter.line) && make("span.detail", {}, detail)),
      isSelected && call && details(call),
    ]),
  ];
}

/** @param {Call} call */
function details({ input, changes, sent }) {
  const entry = (/** @type {string} */ name, /** @type {Child[][]} */ items) =>
    items.length > 0 && make("div", {}, make("dt", {}, name), ...items.map((item) => make("dd", {}, ...item)));
  const code = (/** @type {string} */ text) => make("code", {}, text);
  return make(
    "dl",
    {},
    entry("Given", input ? [[code(input)]] : []),
    changes && entry("Changed", changes.length > 0 ? changes.map((change) => [code(change)]) : [["nothing"]]),
    entry("Sent", sent.map(({ title, fields, fate }) => [`${title}, `, linked(fate), fields && ": ", code(fields)])),
  );
}

/** Until there is a view, the page shows the plain output. @param {Shown} shown @returns {Child[]} */
export function output({ view, isExpanded }) {
  if (!view) return [];
  const { failure, locals, output: printed } = view;
  return [
    expander(isExpanded),
    failure && make("p.debug-failure", {}, "It happened in this call: ", linked(failure)),
    locals.length > 0 && variables(locals),
    printed.items.length > 0 && list(printed, "Program output", ({ link }) => [make("samp", {}, linked(link))], !failure),
  ];
}

/**
 * @param {Page} page
 * @param {string} label
 * @param {(item: Listed) => Child[]} content
 * @param {boolean} follows Whether the panel scrolls to keep up with the cursor.
 */
function list({ earlier, items, later }, label, content, follows = true) {
  const anchor = items.find((item) => item.isSelected) ?? items.filter((item) => !item.isLater && item.time).at(-1) ?? items[0];
  const row = (/** @type {Listed} */ item) =>
    make(
      item.isSelected ? "li.selected" : item.isLater ? "li.later" : "li",
      { "aria-current": String(item.isSelected), ...(follows && item === anchor && { "data-anchor": JSON.stringify(item.link.action) }) },
      make("span.when", {}, item.time),
      make("span.node", {}, item.node),
      make("div", {}, ...content(item)),
    );
  return make("div.debug-list", {}, make("p", {}, linked(earlier)), make("ol", { "aria-label": label }, ...items.map(row)), make("p", {}, linked(later)));
}
