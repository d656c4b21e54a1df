// Where lanes and events go. A run mixes microseconds with seconds, so events are spaced by their
// order, and long idle stretches are marked as folds.

import { data, isServer } from "./data.js";

/** @import { Fault, Message } from "./data.js" */
/** @typedef {{ time: number, order: number, x: number, of: Message | Fault, isEnd: boolean }} Moment */

/** The lane that all clients share. */
export const CLIENTS = -1;
export const STRIP_HEIGHT = 24;
const TOP = 42;
const PITCH_MIN = 34;
const AXIS_HEIGHT = 24;
const IDLE_MIN = 20e6;
const INSTANT = 0.2e6;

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

/**
 * The steps between two consecutive moments. Messages that are sent together fan out from one point.
 * @param {Moment} before
 * @param {Moment} moment
 */
function stride(before, moment) {
  const [a, b] = [before.of, moment.of];
  if (!("id" in a && "id" in b)) return 1;
  const isFan = a.from === b.from && laneOf(a.to) !== laneOf(b.to) && before.isEnd === moment.isEnd;
  if (isFan && moment.time - before.time < INSTANT) return 0;
  if (moment.isEnd) return 1.2;
  return before.isEnd && a.to === b.from && laneOf(a.to) !== CLIENTS ? 0.35 : 0.7;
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
    const margins = TOP + 24 + this.strips.length * STRIP_HEIGHT + AXIS_HEIGHT;
    this.rows = this.stack(room.height - margins);
    this.height = margins + this.rows[this.rows.length - 1];
    this.axis = this.height - AXIS_HEIGHT;

    /** @type {Moment[]} */
    this.moments = [];
    for (const message of messages) this.add(message, [message.sent, message.ended], message.id);
    for (const fault of faults) this.add(fault, [fault.from, fault.until], -1);
    this.moments.sort((a, b) => a.time - b.time || a.order - b.order);
    /** The places of the folds. @type {number[]} */
    this.folds = [];
    this.width = this.space(room.width, isAll ? this.crowdedStep() : 16);
  }

  /**
   * Each lane's distance from the first. Spare height goes to partitions, and none to idle lanes.
   * @param {number} height
   */
  stack(height) {
    const weights = this.lanes.slice(1).map(
      /** @returns {number} */ (lane, above) => {
        if (this.faults.some((fault) => this.rowOf(fault) === above + 0.5)) return 3;
        return this.messages.some(({ from, to, fate }) => from === lane || (to === lane && fate !== "cut")) ? 1 : 0;
      },
    );
    const share = (height - weights.length * PITCH_MIN) / (weights.reduce((sum, weight) => sum + weight, 0) || 1);
    const rows = [0];
    weights.forEach((weight, above) => {
      rows.push(rows[above] + PITCH_MIN + Math.floor(clamp(weight * share, weight > 1 ? 14 : 0, 110)));
    });
    return rows;
  }

  /** The more messages are in flight at once, the smaller the step, or their arrows would lie flat. */
  crowdedStep() {
    let [open, sum] = [0, 0];
    for (const { isEnd } of this.moments) {
      open += isEnd ? -1 : 1;
      sum += open;
    }
    return clamp((120 * this.moments.length) / sum, 2, 34);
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
        steps += stride(this.moments[index], moment);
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
    return TOP + (this.rows[Math.floor(row)] + this.rows[Math.ceil(row)]) / 2;
  }

  /** @param {number} node */
  y(node) {
    return this.rowY(this.lanes.indexOf(laneOf(node)));
  }

  /**
   * The height halfway from a node's lane to the next, in the direction of another node.
   * @param {number} node
   * @param {number} towards
   */
  gap(node, towards) {
    const [row, other] = [node, towards].map((one) => this.lanes.indexOf(laneOf(one)));
    return this.rowY(row + Math.sign(other - row) / 2);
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
