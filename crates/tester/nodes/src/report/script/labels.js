// Placing text where it covers nothing. A label with no such place is left out.

import { svg } from "../../shared/dom.js";

/** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
/** @typedef {{ x1: number, y1: number, x2: number, y2: number }} Segment */
/** A point, and the share of the text that lies to its left. @typedef {[number, number, number]} Spot */

const HALF_LINE = 7.5;
const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));

/** @type {(a: Box, b: Box) => boolean} */
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** @type {(segment: Segment, y: number) => number} */
export const xAt = ({ x1, y1, x2, y2 }, y) => x1 + (x2 - x1) * Math.max(0, Math.min(1, (y - y1) / (y2 - y1 || 1)));

/** @type {(segment: Segment, box: Box) => boolean} */
function crosses(segment, box) {
  const [left, right] = [xAt(segment, box.top), xAt(segment, box.bottom)].sort((a, b) => a - b);
  const { y1, y2 } = segment;
  return overlap(box, { left, right, top: Math.min(y1, y2), bottom: Math.max(y1, y2) });
}

export class Labels {
  /** @param {number} width */
  constructor(width) {
    this.width = width;
    this.family = getComputedStyle(document.body).fontFamily;
    /** @type {Box[]} */
    this.boxes = [];
    /** @type {Segment[]} */
    this.segments = [];
  }

  /**
   * Keeps labels at a distance from a horizontal line.
   * @param {number} left
   * @param {number} right
   * @param {number} y
   * @param {number} distance
   */
  avoid(left, right, y, distance) {
    this.boxes.push({ left, right, top: y - distance, bottom: y + distance });
  }

  /**
   * Writes text at the first free spot, and returns whether there was one.
   * @param {Element} parent
   * @param {string} text
   * @param {string} kind Its classes.
   * @param {Spot[]} spots
   */
  write(parent, text, kind, spots) {
    ruler.font = `${kind.includes("strong") ? 700 : 400} 13px ${this.family}`;
    const { width } = ruler.measureText(text);
    for (const [anchor, y, share] of spots) {
      const x = anchor - width * share;
      const box = { left: x - 4, right: x + width + 4, top: y - HALF_LINE, bottom: y + HALF_LINE };
      if (x < 0 || x + width > this.width) continue;
      if (this.boxes.some((other) => overlap(other, box)) || this.segments.some((one) => crosses(one, box))) continue;
      this.boxes.push(box);
      parent.append(svg("text", { class: kind, x, y: y + 4.5 }, text));
      return true;
    }
    return false;
  }
}

/**
 * Spots beside a slanting line, from some height outwards.
 * @param {Segment} segment
 * @param {number} centre
 * @returns {Spot[]}
 */
export function beside(segment, centre = (segment.y1 + segment.y2) / 2) {
  const { y1, y2 } = segment;
  /** @type {Spot[]} */
  const spots = [];
  for (let offset = 0; offset < Math.abs(y2 - y1); offset += 3) {
    for (const y of [centre - offset, centre + offset].filter((y) => (y - y1) * (y - y2) < 0)) {
      const edges = [xAt(segment, y - HALF_LINE), xAt(segment, y + HALF_LINE)];
      spots.push([Math.max(...edges) + 6, y, 0], [Math.min(...edges) - 6, y, 1]);
    }
  }
  return spots;
}

/**
 * Spots over or under a point, at each of some heights.
 * @type {(x: number, ys: number[], shares?: number[]) => Spot[]}
 */
export const around = (x, ys, shares = [0.5, 0.25, 0.75, 0, 1]) =>
  ys.flatMap((y) => shares.map((share) => /** @type {Spot} */ ([x, y, share])));

/**
 * Spots along a horizontal stretch, at each of some heights.
 * @type {(from: number, to: number, ys: number[]) => Spot[]}
 */
export const along = (from, to, ys) =>
  [0, 0.15, 0.3, 0.5, 0.7, 1].flatMap((part) => around(from + (to - from) * part, ys, [from < to ? part : 1 - part]));
