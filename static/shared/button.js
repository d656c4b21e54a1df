// The button of the history checker and the node tester.

import { make } from "./dom.js";

/**
 * @param {string} id
 * @param {string} label
 * @param {() => void} onclick
 */
export const button = (id, label, onclick) => make("button", { id, className: "btn", type: "button", onclick }, label);
