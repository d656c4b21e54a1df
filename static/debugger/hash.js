// The hash playground's *One key*: the hash after each pass of the function's loop.

import { make } from "../shared/dom.js";
import { actionButton } from "./controls.js";

/** @import { Child } from "../shared/dom.js" */
/** @import { Shown } from "./screen.js" */

/** Without such a loop this is empty, and the page shows the hash of each prefix. @param {Shown} shown @returns {Child[]} */
export function hash({ view }) {
  if (!view?.hash.length) return [];
  const fits = (/** @type {bigint} */ value, /** @type {number} */ bits) => [BigInt.asUintN, BigInt.asIntN].some((wrap) => wrap(bits, value) === value);
  const values = view.hash.map(({ value }) => (value === null ? null : BigInt(value)));
  const width = fits(values.at(-1) ?? 0n, 32) ? 32 : 64;
  const rows = view.hash.map(({ label, pass }, index) => {
    const value = values[index];
    const low = BigInt.asUintN(width, value ?? 0n);
    const bits = [...low.toString(2).padStart(width, "0")].map((bit) => make("i", bit === "1" ? { "data-set": "" } : {}));
    return make(
      pass === view.call?.pass ? "tr.selected" : "tr",
      {},
      make("td", {}, actionButton("button.link", { pass }, label, { title: "Show this moment in the program" })),
      make("td", {}, value !== null && make("span.hash-bits", {}, ...bits)),
      make("td", {}, value === null ? "left out" : `${fits(value, width) ? "0x" : "…"}${low.toString(16).padStart(width / 4, "0")}`),
    );
  });
  return [make("table.hash-prefixes", {}, make("caption", {}, "Your hash as your function builds it."), make("tbody", {}, ...rows))];
}
