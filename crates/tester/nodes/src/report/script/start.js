// The report's controls: tabs, the choice of messages, and the selected one.

import { make } from "../../shared/dom.js";
import { counted } from "../../shared/words.js";
import { data, isServer, messageOf, seconds } from "./data.js";
import { drawDiagram } from "./diagram.js";
import { byId, reveal, rove } from "./controls.js";
import { startHandover } from "./handover.js";
import { followInLog, startLog } from "./log.js";

/** Where style.css fits the report to the window. Elsewhere the diagram chooses its height. */
const fitted = matchMedia("screen and (min-width: 62rem) and (min-height: 34rem)");
const diagram = byId("diagram");
let selected = data.key;

/** @param {string} id */
const isPressed = (id) => byId(id).ariaPressed === "true";

/** @param {number | null} id */
function select(id) {
  const message = messageOf(id);
  if (!message) return;
  selected = id;
  for (const item of diagram.querySelectorAll("[data-id]")) {
    const isIt = item.getAttribute("data-id") === String(id);
    item.ariaPressed = String(isIt);
    item.setAttribute("tabindex", isIt ? "0" : "-1");
    const tip = item.querySelector(".head, .drop");
    if (isIt && tip) reveal(diagram, tip, Math.min(124, diagram.clientWidth / 5));
    else if (isIt) reveal(diagram, item);
  }
  byId("detail").replaceChildren(
    make("p", {}, make("mark", {}, seconds(message.sent)), " ", message.words),
    make("code", {}, message.body),
  );
  followInLog(message);
}

/**
 * @param {number} count
 * @param {(number | null)[]} lanes
 */
function caption(count, lanes) {
  const messages = counted(count, "message");
  let what = `${messages} ${data.topic}`;
  if (isPressed("show-all")) {
    what = count === data.total ? "every message" : `the nearest ${messages} of ${data.total.toLocaleString("en")}`;
  }
  const [shown, all] = [lanes.filter(isServer).length, data.logs.length];
  const nodes = shown < all ? `, on ${shown} of ${all} nodes` : "";
  const hint = diagram.scrollWidth > diagram.clientWidth ? "Scroll sideways for more." : "Select one to read it.";
  return `Showing ${what}${nodes}. Time is not to scale. ${hint}`;
}

function redraw() {
  const [isAll, isEmpty] = [isPressed("show-all"), data.total === 0];
  byId("story").classList.toggle("in-words", isPressed("in-words") || isEmpty);
  byId("options").hidden = isEmpty || !byId("story").matches(".current");
  if (isEmpty) byId("words").replaceChildren(make("li", {}, "The test ended before any message was sent."));
  if (!diagram.offsetWidth) return;
  const hadFocus = diagram.contains(document.activeElement);
  const layout = isAll ? data.nearby : data.story;
  diagram.replaceChildren();
  const room = { width: diagram.clientWidth - 1, height: fitted.matches ? diagram.clientHeight - 1 : 340 };
  drawDiagram(diagram, layout, room);
  // A scroll bar in one direction must not cause one in the other.
  const [across, down] = [diagram.offsetWidth - diagram.clientWidth, diagram.offsetHeight - diagram.clientHeight];
  if (across || down) drawDiagram(diagram, layout, { width: room.width - across, height: room.height - down });
  byId("showing").textContent = caption(layout.arrows.length, layout.lanes);
  select(diagram.querySelector(`[data-id="${selected}"]`) ? selected : data.key);
  if (hadFocus) /** @type {HTMLElement} */ (diagram.querySelector('[tabindex="0"]')).focus({ preventScroll: true });
}

function startTabs() {
  const list = /** @type {HTMLElement} */ (document.querySelector("[role=tablist]"));
  const tabs = [...list.querySelectorAll("button")];
  /** @param {HTMLElement} chosen */
  const choose = (chosen) => {
    for (const tab of tabs) {
      tab.ariaSelected = String(tab === chosen);
      tab.tabIndex = tab === chosen ? 0 : -1;
      byId(tab.getAttribute("aria-controls") ?? "").classList.toggle("current", tab === chosen);
    }
    redraw();
  };
  for (const tab of tabs) tab.onclick = tab.onfocus = () => choose(tab);
  rove(list, "button:not([hidden])");
  choose(tabs[0]);
}

function startDiagram() {
  for (const [id, other] of [
    ["in-words", "show-all"],
    ["show-all", "in-words"],
  ]) {
    byId(id).onclick = () => {
      byId(id).ariaPressed = String(!isPressed(id));
      byId(other).ariaPressed = "false";
      redraw();
    };
  }
  for (const type of ["click", "focusin"]) {
    diagram.addEventListener(type, ({ target }) => {
      const item = /** @type {Element} */ (target).closest("[data-id]");
      if (item) select(Number(item.getAttribute("data-id")));
    });
  }
  rove(diagram, "[data-id]");
  new ResizeObserver(() => requestAnimationFrame(redraw)).observe(diagram, { box: "border-box" });
}

async function copyCommand() {
  try {
    await navigator.clipboard.writeText(byId("command").textContent ?? "");
    byId("copy").textContent = "Copied";
    setTimeout(() => (byId("copy").textContent = "Copy"), 2000);
  } catch {
    getSelection()?.selectAllChildren(byId("command"));
  }
}

document.documentElement.classList.add("has-script");
byId("copy").onclick = copyCommand;
startHandover();
startLog();
startDiagram();
startTabs();

// A panic states its cause first, and other last words end with it.
const evidence = document.getElementById("evidence");
if (evidence && !/^.*(panic|fatal error)/.test(evidence.textContent ?? "")) evidence.scrollTop = evidence.scrollHeight;
