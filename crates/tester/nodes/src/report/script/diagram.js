// The space-time diagram: the lanes' names, the plot, and the final reads.

import { make, svg } from "../../shared/dom.js";
import { data, isServer, messageOf, seconds } from "./data.js";
import { Labels, along, around, beside, xAt } from "./labels.js";
import { CLIENTS, STRIP_HEIGHT, ScaledLayout, laneOf, stopsNode } from "./layout.js";

/** @import { Layout, Message } from "./data.js" */
/** @import { Segment } from "./labels.js" */

/** @type {(kind: string, d: string) => SVGElement} */
const path = (kind, d) => svg("path", { class: kind, d });

const NAMES_WIDTH = 56;
const READS_WIDTH = 124;

class Plot {
  /** @param {ScaledLayout} layout */
  constructor(layout) {
    const { width, height } = layout;
    this.layout = layout;
    this.labels = new Labels(width);
    this.root = svg("svg", { class: "plot", width, height });
    this.front = svg("g", {});
    /** Long requests, such as transactions, need all the room above the clients' lane. */
    this.isWordy = layout.arrows.some(({ message: { from, label } }) => laneOf(from) === CLIENTS && label.length > 30);
    /** Text is placed after every shape, the most important first. */
    this.later = /** @type {Record<"remarks" | "messages" | "rest", (() => unknown)[]>} */ ({
      remarks: [],
      messages: [],
      rest: [],
    });
  }

  draw() {
    this.lanes();
    this.holders();
    for (const band of this.layout.bands) this.fault(band);
    for (const arrow of this.layout.arrows) this.message(arrow);
    for (const write of Object.values(this.later).flat()) write();
    this.ticks();
    this.root.append(this.front);
    return this.root;
  }

  lanes() {
    const { layout, root } = this;
    for (const y of [...layout.lanes.map((_, row) => layout.rowY(row)), layout.axis]) {
      const gaps = layout.folds.map((x) => `H${x - 11}m22 0`).join("");
      const dots = layout.folds.map((x) => `M${x - 6} ${y}h13`).join("");
      root.append(path("lane", `M0 ${y}${gaps}H${layout.width}`), path("lane fold", dots));
      this.labels.avoid(0, layout.width, y, 1);
    }
  }

  ticks() {
    const { axis } = this.layout;
    let previous = "";
    for (const { time, x } of this.layout.moments()) {
      const text = seconds(time);
      if (text !== previous && this.labels.write(this.root, text, "muted", around(x, [axis + 15], [0.5, 0.4, 0.6]))) {
        this.root.append(path("lane", `M${x} ${axis}v5`));
        this.labels.avoid(x, x + 40, axis + 15, 1);
        previous = text;
      }
    }
  }

  holders() {
    const { layout, labels, root } = this;
    let isExplained = false;
    for (const { message, crash, words } of data.holders.slice().sort((a, b) => a.message - b.message)) {
      const receipt = /** @type {ScaledLayout["arrows"][0]} */ (layout.arrows.find((arrow) => arrow.message.id === message));
      const [from, y] = [receipt.x2, layout.y(receipt.message.to)];
      const to = layout.bands.find(({ fault }) => fault === crash)?.from ?? layout.width;
      root.append(path("holder", `M${from} ${y}H${to}`));
      labels.avoid(from, to, y, 3);
      this.later.rest.push(() => {
        isExplained ||= labels.write(root, words, "blue strong", along(to - 16, from, [y - 13, y + 13]));
      });
    }
  }

  /** @param {ScaledLayout["bands"][0]} band */
  fault({ fault: index, from, to, row, strip }) {
    const { layout, labels, root } = this;
    const fault = data.faults[index];
    const y = row === null ? layout.axis - (Number(strip) + 0.6) * STRIP_HEIGHT : layout.rowY(row);
    if (row === null || stopsNode(fault)) {
      root.append(svg("rect", { class: "outage", x: from, y: y - 10, width: to - from, height: 20, rx: 5 }));
      const brief = { crash: "Crashed", pause: "Paused" }[fault.kind] ?? fault.kind;
      const inside = new Labels(to - 2);
      const choices = row === null ? [fault.words, fault.kind] : [brief];
      if (!choices.some((words) => inside.write(root, words, "bad strong", [[from + 15, y, 0]]))) {
        this.later.rest.push(() => labels.write(root, brief, "bad strong", along(from, to, [y - 19, y + 19])));
      }
      labels.avoid(from, to, y, 10);
    } else {
      root.append(path("rift", `M${from} ${y + 3}${"l5 -6l5 6".repeat(Math.round((to - from) / 10))}`));
      labels.avoid(from, to, y, 2);
      const ys = [y - 13, y + 13, y - 10, y + 10];
      this.later.rest.push(() => {
        labels.write(root, "Partition", "bad strong", along(from + 15, to, ys));
        if (fault.until !== null) labels.write(root, "heals", "bad", [[to + 9, y, 0], ...around(to, ys)]);
      });
    }
    root.append(
      svg("circle", { class: "badge", cx: from, cy: y, r: 10 }),
      svg("text", { class: "number strong", x: from, y: y + 4.5 }, String(index + 1)),
    );
    labels.avoid(from - 10, from + 10, y, 10);
  }

  /** @param {ScaledLayout["arrows"][0]} arrow */
  message({ message, x1, x2, rift }) {
    const { layout, labels } = this;
    const [y1, y2] = [layout.y(message.from), layout.y(message.to)];
    const line = { x1, y1, x2, y2 };
    // A message that did not arrive stops at the partition, or short of its lane.
    const stop = rift === undefined ? y2 - Math.sign(y2 - y1) * 18 : layout.rowY(rift);
    const y = message.fate === "delivered" ? y2 : stop;
    const x = y === y2 ? x2 : xAt(line, y);
    // A message to oneself arches over its lane.
    const bend = [(x1 + x) / 2, y1 === y2 ? y - 28 : (y1 + y) / 2];
    const route = `M${x1} ${y1}Q${bend} ${x} ${y}`;
    const group = svg(
      "g",
      {
        class: message.matters ? "message" : "message other",
        role: "button",
        "data-id": message.id,
        "aria-label": `${seconds(message.sent)}: ${message.words} ${message.remark ?? ""}`,
      },
      path("halo", route),
      path("line", route),
      path("unreached", `M${x} ${y}L${x2} ${y2}`),
    );
    if (message.fate === "cut" || message.fate === "dropped") {
      const cross = path("cross", `M${x - 3} ${y - 3}l6 6m0 -6l-6 6`);
      group.append(svg("circle", { class: "drop", cx: x, cy: y, r: 9 }), cross);
      labels.avoid(x - 8, x + 8, y, 8);
    } else {
      const transform = `translate(${x} ${y}) rotate(${(Math.atan2(y - bend[1], x - bend[0]) * 180) / Math.PI})`;
      group.append(svg("path", { class: "head", d: "M0 0l-12 -5v10z", transform }));
    }
    this.root.append(group);
    const travelled = { x1, y1, x2: x, y2: y };
    labels.segments.push(travelled);
    // The button's name already says all that its labels do.
    const text = this.front.appendChild(svg("g", { class: "labels", "aria-hidden": "true" }));
    text.onclick = () => group.focus({ preventScroll: true });
    this.label(message, text, travelled);
  }

  /**
   * @param {Message} message
   * @param {Element} group
   * @param {Segment} line
   */
  label({ from, to, label, remark, matters }, group, line) {
    const { layout } = this;
    const { x1, y1, x2, y2 } = line;
    // Next to a lane that the message only crosses, its label would seem to be that node's.
    const spots = beside(line, isServer(from) ? layout.gap(from, to) : layout.gap(to, from));
    const isClient = [from, to].map(laneOf).includes(CLIENTS);
    if (laneOf(from) === CLIENTS) spots.unshift(...around(x1, [y1 - 13, y1 - 30], [0.7, 0.5, 0.3, 0.1]));
    else if (isClient && !this.isWordy) spots.unshift(...around(x2, [y2 - 13, y2 - 30], [0.3, 0.1, 0.5, 0.7, 0.9]));
    else spots.push(...around(x1, [y1 + (y2 < y1 ? 13 : -13)]), ...around(x2, [y2 + (y2 < y1 ? -13 : 13)]));
    const kind = `${matters ? "blue" : "muted"} ${matters && isClient ? "strong" : ""}`;
    const shorter = [36, 22].filter((most) => label.length > most + 2).map((most) => `${label.slice(0, most)}…`);
    this.later[matters ? "messages" : "rest"].push(() =>
      [label, ...shorter, label.split(" ")[0]].some((text) => this.labels.write(group, text, kind, spots)),
    );
    if (remark === null) return;
    const ys = (laneOf(to) === CLIENTS ? [14, 30] : [0, 13, -13, 10, -10]).map((offset) => y2 + offset);
    const close = [14, 28].flatMap((gap) => [...around(x2 + gap, ys, [0]), ...around(x2 - gap, ys, [1])]);
    close.push(...around(x2, [y2 + 18, y2 + 32, y2 - 18]), ...beside(line));
    this.later.remarks.push(() =>
      [remark, remark.split(",")[0]].some((text) => this.labels.write(group, text, "bad strong", close)),
    );
  }
}

/**
 * Puts an element of a side column level with a lane.
 * @type {(element: HTMLElement, y: number) => HTMLElement}
 */
function level(element, y) {
  element.style.top = `${y}px`;
  return element;
}

/** @param {ScaledLayout} layout */
function laneNames(layout) {
  const names = layout.lanes.map((lane, row) => {
    const { name, role } = lane === CLIENTS ? { name: "Clients", role: "client" } : data.nodes[lane];
    return level(make("b", { className: role }, name), layout.rowY(row));
  });
  return make("div", { className: "names" }, ...names, level(make("small", {}, "Time"), layout.axis + 14));
}

/** @param {ScaledLayout} layout */
function finalReads(layout) {
  const reads = layout.lanes.flatMap((lane) => data.reads.filter(({ node }) => node === lane));
  const buttons = reads.map(({ message, node, words, isWrong }) => {
    const properties = {
      className: isWrong ? "wrong" : "",
      "data-id": message,
      "aria-label": `Final read at ${data.nodes[node].name}: ${words}`,
    };
    return level(make("button", properties, words), layout.y(node));
  });
  const time = make("small", {}, seconds(messageOf(data.reads[0].message)?.sent ?? 0));
  const heading = level(make("b", {}, "Final reads"), 16);
  return make("div", { className: "reads" }, heading, ...buttons, level(time, layout.axis + 14));
}

/**
 * Draws a layout into a box.
 * @param {HTMLElement} box
 * @param {Layout} unscaled
 * @param {{ width: number, height: number }} room
 */
export function drawDiagram(box, unscaled, room) {
  const readsWidth = data.reads.length ? Math.min(READS_WIDTH, Math.floor(room.width * 0.21)) : 0;
  const layout = new ScaledLayout(unscaled, { ...room, width: room.width - NAMES_WIDTH - readsWidth });
  const columns = make("div", {}, laneNames(layout), new Plot(layout).draw());
  if (readsWidth) columns.append(finalReads(layout));
  columns.style.gridTemplateColumns = `${NAMES_WIDTH}px auto ${readsWidth}px`;
  columns.style.setProperty("--width", String(NAMES_WIDTH + layout.width + readsWidth));
  box.replaceChildren(columns);
}
