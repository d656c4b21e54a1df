// Making elements, and bringing those on the page up to date.

/** @typedef {Node | string | false | null | undefined} Child */

/**
 * Makes an element with attributes. Strings among its children stay text.
 * @param {string} name A tag, perhaps followed by classes: `p.muted`.
 * @param {Record<string, string | number>} attributes
 * @param {Child[]} children
 */
export function tag(name, attributes, ...children) {
  const [kind, ...classes] = name.split(".");
  const made = document.createElement(kind);
  if (classes.length) made.className = classes.join(" ");
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...present(children));
  return made;
}

/** @param {Child[]} children */
const present = (children) => /** @type {(Node | string)[]} */ (children.filter(Boolean));

/**
 * Gives a parent these children, changing as little as it can, so that the focus and a click that
 * has begun survive. The children must have no listeners of their own.
 * @param {ParentNode & Node} parent
 * @param {Child[]} children
 */
export function patch(parent, children) {
  const wanted = present(children).map((child) => (typeof child === "string" ? new Text(child) : child));
  while (parent.childNodes.length > wanted.length) parent.lastChild?.remove();
  wanted.forEach((fresh, index) => {
    const old = parent.childNodes[index];
    if (!old) return parent.append(fresh);
    if (old.isEqualNode(fresh)) return;
    if (!(old instanceof Element && fresh instanceof Element) || old.tagName !== fresh.tagName) return old.replaceWith(fresh);
    for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of fresh.attributes) old.setAttribute(name, value);
    patch(old, [...fresh.childNodes]);
  });
}

/**
 * Keeps the page's hot keys from taking what a shadow tree's controls need: the page sees only the
 * host as an event's target.
 * @param {ShadowRoot} root
 */
export function keepKeys(root) {
  root.addEventListener("keydown", (event) => {
    const { key, ctrlKey, metaKey, target } = /** @type {KeyboardEvent} */ (event);
    const isNeeded = target instanceof HTMLInputElement || key === "Enter" || key === " ";
    if (isNeeded && !ctrlKey && !metaKey) event.stopPropagation();
  });
}
