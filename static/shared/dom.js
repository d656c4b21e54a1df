// Making elements, for every script outside Yew. Text is only ever appended as text.
//
// The HTML report and the build's progress page paste this file in front of their own scripts, so it
// must import nothing.

/** @typedef {Node | string | false | null | undefined} Child Anything empty or false is left out. */
/** @typedef {Record<`${"aria" | "data"}-${string}`, string | number>} Attributes */

/**
 * Makes an HTML element.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag | `${Tag}.${string}`} name A tag, perhaps followed by classes: `p.muted`.
 * @param {Partial<HTMLElementTagNameMap[Tag]> | Attributes} properties A name with a hyphen is an attribute.
 * @param {Child[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function make(name, properties, ...children) {
  const [tag, ...classes] = name.split(".");
  const element = document.createElement(/** @type {Tag} */ (tag));
  if (classes.length) element.className = classes.join(" ");
  for (const [key, value] of Object.entries(properties)) {
    if (key.includes("-")) element.setAttribute(key, String(value));
    else Object.assign(element, { [key]: value });
  }
  element.append(...present(children));
  return element;
}

/**
 * Makes an SVG element, whose properties can only be set as attributes.
 * @param {keyof SVGElementTagNameMap} tag
 * @param {Record<string, string | number>} attributes
 * @param {Child[]} children
 * @returns {SVGElement}
 */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...present(children));
  return element;
}

/**
 * The children that are not left out.
 * @param {Child[]} children
 */
export const present = (children) => /** @type {(Node | string)[]} */ (children.filter(Boolean));
