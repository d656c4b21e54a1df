// Scales the rows and steps of page/layout.rs to the room that the window has.

import { data, messageOf } from "./data.js";

/** @import { Fault, Layout, Message } from "./data.js" */

/** The lane that all clients share. */
export const CLIENTS = null;
export const STRIP_HEIGHT = 24;
const TOP = 42;
const PITCH_MIN = 34;
const AXIS_HEIGHT = 24;

/** @param {number} node */
export const laneOf = (node) => (data.nodes[node].role === "client" ? CLIENTS : node);

/** @param {Fault} fault */
export const stopsNode = (fault) => fault.kind === "crash" || fault.kind === "pause";

/** @type {(value: number, least: number, most: number) => number} */
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

/**
 * Each lane's distance from the first.
 * @param {number[]} weights
 * @param {number} height
 */
function stack(weights, height) {
  const share = (height - weights.length * PITCH_MIN) / (weights.reduce((sum, weight) => sum + weight, 0) || 1);
  const rows = [0];
  weights.forEach((weight, above) => {
    rows.push(rows[above] + PITCH_MIN + Math.floor(clamp(weight * share, weight > 1 ? 14 : 0, 110)));
  });
  return rows;
}

export class ScaledLayout {
  /**
   * @param {Layout} layout
   * @param {{ width: number, height: number }} room It is exceeded rather than crowded.
   */
  constructor({ lanes, weights, strips, arrows, bands, folds, length, stepMin }, room) {
    const margins = TOP + 24 + strips * STRIP_HEIGHT + AXIS_HEIGHT;
    this.lanes = lanes;
    this.rows = stack(weights, room.height - margins);
    this.height = margins + this.rows[this.rows.length - 1];
    this.axis = this.height - AXIS_HEIGHT;

    const margin = clamp(room.width * 0.07, 20, 50);
    const step = clamp((room.width - 2 * margin) / (length / 100), stepMin, 110);
    const x = (/** @type {number} */ position) => margin + (position / 100) * step;
    this.width = Math.max(room.width, Math.floor(x(length) + margin));
    this.folds = folds.map(x);
    this.arrows = arrows.map(({ id, start, end, rift }) => {
      return { message: /** @type {Message} */ (messageOf(id)), x1: x(start), x2: x(end), rift };
    });
    this.bands = bands.map((band) => ({ ...band, from: x(band.start), to: band.end === null ? this.width : x(band.end) }));
  }

  /** The times and places of the starts and ends of all arrows and bands, from left to right. */
  moments() {
    const ends = [
      ...this.arrows.flatMap(({ message, x1, x2 }) => [{ time: message.sent, x: x1 }, { time: message.ended, x: x2 }]),
      ...this.bands.flatMap(({ fault, from: x, to }) => {
        const { from, until } = data.faults[fault];
        return until === null ? [{ time: from, x }] : [{ time: from, x }, { time: until, x: to }];
      }),
    ];
    return ends.sort((one, other) => one.time - other.time || one.x - other.x);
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
}
