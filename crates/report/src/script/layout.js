// Where lanes and events go. A run mixes microseconds with seconds, so events are spaced by their
// order, and long idle stretches are marked as folds.

import { data, isServer } from "./data.js";

/** @import { Fault, Message } from "./data.js" */
/** @typedef {{ time: number, order: number, x: number, of: Message | Fault, isEnd: boolean }} Moment */

/** The lane that all clients share. */
export const CLIENTS = -1;
export const STRIP_HEIGHT = 24;
const TOP = 40;
const AXIS_HEIGHT = 24;
const IDLE_MIN = 20e6;

/** @param {number} node */
export const laneOf = (node) => (data.nodes[node].role === "client" ? CLIENTS : node);

/** @param {Fault} fault */
export const stopsNode = (fault) => fault.kind === "crash" || fault.kind === "pause";

/** @type {(value: number, least: number, most: number) => number} */
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

/**
 * Clients come first and services last. The sides of a partition stay together.
 * @param {Message[]} messages
 * @param {Fault[]} faults
 * @param {boolean} isAll
 */
function chooseLanes(messages, faults, isAll) {
  const used = messages.flatMap(({ from, to }) => [laneOf(from), laneOf(to)]);
  const wrong = data.reads.filter((read) => read.isWrong);
  if (data.reads.length <= 5) used.push(...data.reads.map((read) => read.node));
  else if (wrong.length && !wrong.some((read) => used.includes(read.node))) used.push(wrong[0].node);
  const lanes = [...new Set(used)];
  if (isAll) lanes.sort((a, b) => a - b);
  const side = faults.find((fault) => fault.kind === "partition")?.nodes ?? [];
  const near = side.includes(lanes.find(isServer) ?? 0);
  /** @param {number} lane */
  const rank = (lane) => {
    if (isServer(lane)) return side.includes(lane) === near ? 1 : 2;
    return lane === CLIENTS ? 0 : 3;
  };
  return lanes.sort((a, b) => rank(a) - rank(b));
}

export class Layout {
  /**
   * @param {Message[]} messages
   * @param {boolean} isAll
   * @param {{ width: number, height: number }} room It is exceeded rather than crowded.
   */
  constructor(messages, isAll, room) {
    const [first, last] = [messages[0].sent, messages[messages.length - 1].sent];
    const faults = data.faults.filter(
      (fault) => fault.matters || (isAll && fault.from <= last && (fault.until ?? Infinity) >= first),
    );
    this.messages = messages;
    this.lanes = chooseLanes(messages, faults, isAll);
    this.faults = faults;

    /** The kinds of fault that get a row of their own under the lanes. */
    this.strips = [...new Set(faults.filter((fault) => this.rowOf(fault) === null).map(({ kind }) => kind))];
    const margins = TOP + 28 + this.strips.length * STRIP_HEIGHT + AXIS_HEIGHT;
    const gaps = Math.max(1, this.lanes.length - 1);
    this.pitch = Math.floor(clamp((room.height - margins) / gaps, 36, 110));
    this.height = margins + gaps * this.pitch;
    this.axis = this.height - AXIS_HEIGHT;

    /** @type {Moment[]} */
    this.moments = [];
    for (const message of messages) this.add(message, [message.sent, message.ended], message.id);
    for (const fault of faults) this.add(fault, [fault.from, fault.until], -1);
    this.moments.sort((a, b) => a.time - b.time || a.order - b.order);
    /** The places of the folds. @type {number[]} */
    this.folds = [];
    this.width = this.space(room.width, isAll ? 34 : 22);
  }

  /**
   * @param {Message | Fault} of
   * @param {(number | null)[]} times Its start and end.
   * @param {number} order
   */
  add(of, times, order) {
    times.forEach((time, index) => {
      if (time !== null) this.moments.push({ time, order, x: 0, of, isEnd: index > 0 });
    });
  }

  /**
   * Places the moments and folds, and returns the width that they need.
   * @param {number} width
   * @param {number} stepMin
   */
  space(width, stepMin) {
    const flights = this.messages.map(({ sent, ended }) => ended - sent).sort((a, b) => a - b);
    const idle = Math.max(IDLE_MIN, 3 * flights[Math.floor(flights.length * 0.75)]);
    let steps = 0;
    this.moments.slice(1).forEach((moment, index) => {
      if (moment.time - this.moments[index].time > idle) {
        this.folds.push(steps + 0.9);
        steps += 1.8;
      } else {
        steps += moment.isEnd ? 1 : 0.7;
      }
      moment.x = steps;
    });
    const margin = clamp(width * 0.07, 20, 50);
    const step = clamp((width - 2 * margin) / steps, stepMin, 110);
    for (const moment of this.moments) moment.x = margin + moment.x * step;
    this.folds = this.folds.map((fold) => margin + fold * step);
    return Math.floor(Math.max(width, 2 * margin + steps * step));
  }

  /**
   * Where a message or fault starts and ends.
   * @param {Message | Fault} of
   */
  span(of) {
    const [start, end] = this.moments.filter((moment) => moment.of === of);
    return [start.x, end?.x ?? this.width];
  }

  /** @param {number} row */
  rowY(row) {
    return TOP + row * this.pitch;
  }

  /** @param {number} node */
  y(node) {
    return this.rowY(this.lanes.indexOf(laneOf(node)));
  }

  /**
   * The lane of a stopped node, or halfway between the sides of a partition; null if it has no
   * such place. Services stay reachable, so no partition is drawn across the way to them.
   * @param {Fault} fault
   */
  rowOf({ kind, nodes }) {
    const { lanes } = this;
    if (kind !== "partition") return lanes.includes(nodes[0]) ? lanes.indexOf(nodes[0]) : null;
    const borders = lanes.flatMap((lane, row) =>
      isServer(lanes[row - 1]) && nodes.includes(lane) !== nodes.includes(lanes[row - 1]) ? [row - 0.5] : [],
    );
    return borders.length === 1 && isServer(lanes[lanes.length - 1]) ? borders[0] : null;
  }
}
