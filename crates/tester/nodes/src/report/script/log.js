// The nodes' standard error, one node at a time.

import { make } from "../../shared/dom.js";
import { data, isServer, seconds } from "./data.js";
import { byId, reveal } from "./controls.js";

/** @import { Message } from "./data.js" */

const BUTTONS_MAX = 5;
const HEAD_START = 250e6;
/** Go's logger starts each line with the wall clock, which the run's own time replaces. */
const WALL_CLOCK = /^\d{4}\/\d\d\/\d\d [\d:.]+ /;
/** @type {Message | undefined} */
let followed;

/**
 * The line closest in time. Libraries log every message, so one that quotes it has a head start.
 * @param {Message} message
 * @param {number} node
 */
function nearestLine({ from, to, sent, ended, body }, node) {
  const [time, peer] = to === node ? [ended, from] : [sent, to];
  const [quote, name] = [body.slice(0, 200), new RegExp(`\\b${data.nodes[peer].name}\\b`)];
  const distances = data.logs[node].map(({ at, text, kind }) => {
    if (kind === "gap") return Infinity;
    return Math.abs(at - time) - (text.includes(quote) && name.test(text) ? HEAD_START : 0);
  });
  return distances.indexOf(Math.min(...distances));
}

/** @param {number} node */
function showLog(node) {
  const [box, picker, lines] = [byId("log"), byId("log-nodes"), data.logs[node]];
  picker.querySelectorAll("button").forEach((button, index) => (button.ariaPressed = String(index === node)));
  picker.querySelectorAll("option").forEach((option, index) => (option.selected = index === node));
  const items = lines.map(({ at, text, kind }) => {
    const time = make("span", { className: "time" }, kind === "gap" ? "⋮" : seconds(at));
    return make("li", { className: kind }, time, text.replace(WALL_CLOCK, ""));
  });
  box.replaceChildren(...items);
  if (!lines.some(({ kind }) => kind === "output")) {
    const hint = `${data.nodes[node].name} wrote nothing to standard error. Anything that it logs there appears here.`;
    box.append(make("li", { className: "gap" }, hint));
  }
  if (!followed || !lines.length) return;
  const nearest = items[nearestLine(followed, node)];
  nearest.ariaCurrent = "true";
  reveal(box, nearest);
}

/**
 * Highlights the line nearest to a message, in the log of the node that sent or else received it.
 * @param {Message} message
 */
export function followInLog(message) {
  followed = message;
  const ends = [message.from, message.to];
  showLog(ends.find((node) => node === data.culprit) ?? ends.find(isServer) ?? 0);
}

export function startLog() {
  const names = data.logs.map((_, node) => data.nodes[node].name);
  if (names.length > BUTTONS_MAX) {
    const options = names.map((name) => new Option(name));
    const menu = make("select", { "aria-label": "Node" }, ...options);
    menu.onchange = () => showLog(menu.selectedIndex);
    byId("log-nodes").append(menu);
  } else {
    names.forEach((name, node) => {
      byId("log-nodes").appendChild(make("button", {}, name)).onclick = () => showLog(node);
    });
  }
  showLog(data.culprit ?? 0);
}
