// Keys in the editor's own panels.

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
