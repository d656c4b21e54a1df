// The debugger's buttons and menus. They name what they do, and screen.js does it.

import { make } from "../shared/dom.js";

/** @import { Attributes, Child } from "../shared/dom.js" */
/** @import { Action, Line, Link } from "./view.js" */

/**
 * A button that sends an action to the engine.
 * @param {`button.${string}`} name
 * @param {Action} action
 * @param {Child} words
 * @param {Attributes | Partial<HTMLButtonElement>} more
 */
export const actionButton = (name, action, words, more = {}) =>
  make(name, { type: "button", "data-action": JSON.stringify(action), ...more }, words);

/**
 * A button that needs no engine.
 * @param {`button.${string}`} name
 * @param {"close" | "run" | "calls" | "find" | "retry" | "expand" | "repeats"} command
 * @param {Child} words
 * @param {Attributes | Partial<HTMLButtonElement>} more
 */
export const commandButton = (name, command, words, more = {}) => make(name, { type: "button", "data-command": command, ...more }, words);

/** @param {Link | null} link */
export const linked = (link) => link && (link.action ? actionButton("button.link", link.action, link.text || "(blank)") : make("span", {}, link.text));

/**
 * A menu whose choice is the argument of an action.
 * @param {string} action
 * @param {string} label
 * @param {string[]} choices
 * @param {string | null} chosen
 * @param {string} [all] What choosing none of them is called, if that is possible.
 */
export function menu(action, label, choices, chosen, all) {
  const options = choices.map((value) => make("option", { value }, value));
  const attributes = { "aria-label": label, "data-choice": action, "data-value": chosen ?? "" };
  return make("select", attributes, all && make("option", { value: "" }, all), ...options);
}

/** @param {Line} line */
export const lineName = ({ number, inProtocol }) => `${inProtocol ? "protocol.py " : ""}line ${number}`;

/** Lets a tab take the place of the stage. @param {boolean} isExpanded */
export const expander = (isExpanded) => commandButton("button.link.expand", "expand", isExpanded ? "Show the stage" : "Expand");
