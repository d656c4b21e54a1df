// The State tab: one node's variables and timers, or one variable on every node.

import { make } from "../shared/dom.js";
import { actionButton, expander, linked, menu } from "./controls.js";

/** @import { Child } from "../shared/dom.js" */
/** @import { Shown } from "./screen.js" */
/** @import { ComparedRow, Comparison, Group, Row } from "./view.js" */

/** Deeper parts are indented no further. */
const DEPTH_MAX = 4;

/** @param {Shown} shown @returns {Child[]} */
export function state({ view, waiting, isExpanded }) {
  if (!view) return [make("p.muted", {}, ...waiting)];
  if (view.comparison) return comparison(view.comparison, isExpanded);
  const { node, when, notice, groups } = view.state;
  const name = node && view.nodes.length > 1 ? menu("inspect", "Show the state of this node", view.nodes, node) : node || "Your program";
  const table = variables(groups);
  const anchor = table.querySelector(".suspect") ?? table.querySelector(".changed");
  // A failure can accuse a variable of the call that is already shown.
  anchor?.setAttribute("data-anchor", `${view.call?.index} ${anchor.className}`);
  return [make("div.debug-head", {}, make("p", {}, name, ` ${when}`), expander(isExpanded)), make("p.muted", {}, notice), table];
}

/** @param {Group[]} groups */
export function variables(groups) {
  const hasOrigins = groups.some(({ rows }) => rows.some((row) => row.origin));
  const group = (/** @type {Group} */ { title, rows }) => {
    const heading = make("tr.group", {}, make("th", { colSpan: 2 }, title), hasOrigins && make("th", { colSpan: 2 }, title === "Timers" ? "set" : "last changed"));
    return make("tbody", {}, heading, ...rows.map((row) => variable(row, hasOrigins)));
  };
  return make("table.debug-variables", {}, ...groups.map(group));
}

/** @param {Row} row @param {boolean} hasOrigins */
function variable({ depth, name, isOpen, value, isChanged, isSuspect, difference, origin, compare }, hasOrigins) {
  const label = name.action && isOpen !== null ? actionButton("button.fold", name.action, name.text, { "aria-expanded": String(isOpen) }) : linked(name);
  const change = isChanged && make("small", {}, linked(difference) ?? "(new)");
  const title = `Compare ${name.text} across nodes`;
  return make(
    `tr${isChanged ? ".changed" : ""}${isSuspect ? ".suspect" : ""}`,
    {},
    make("th", { scope: "row", "data-depth": Math.min(depth, DEPTH_MAX) }, label),
    make("td.value", {}, make("code", {}, value), " ", change, isSuspect && make("small.accusation", {}, "(see the failure)")),
    hasOrigins && make("td.origin", {}, linked(origin)),
    hasOrigins && make("td.across", {}, compare && actionButton("button.link", compare, "Compare", { title, "aria-label": title })),
  );
}

/** @param {Comparison} comparison @param {boolean} isExpanded */
function comparison({ title, parent, nodes, rows, more }, isExpanded) {
  const first = rows.find((row) => row.differs);
  const row = (/** @type {ComparedRow} */ compared) =>
    make(
      compared.differs ? "tr.unequal" : "tr",
      compared === first ? { "data-anchor": compared.name.text } : {},
      make("th", { scope: "row" }, linked(compared.name), compared.differs && make("span", { role: "img", "aria-label": "differs" }, " ≠")),
      ...compared.cells.map((cell) => make("td", { title: cell?.text ?? "" }, linked(cell) ?? make("span.muted", { role: "img", "aria-label": "missing" }, "–"))),
    );
  const heading = make("tr", {}, make("td", {}), ...nodes.map((node) => make("th", { scope: "col" }, node)));
  return [
    make("div.debug-head", {}, make("p", {}, title), linked(parent), actionButton("button.link", { compare: null }, "All variables"), expander(isExpanded)),
    make("table.debug-comparison", {}, make("thead", {}, heading), make("tbody", {}, ...rows.map(row))),
    make("p", {}, nodes.length > 0 ? linked(more) : "No node has this variable."),
  ];
}
