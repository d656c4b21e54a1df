// Finding the report's controls, and moving among them.

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Scrolls a box, and never the page, to centre something that is out of sight.
 * @param {Element} box
 * @param {Element} inner
 * @param {number} [covered] The width at either side that sticky columns may cover.
 */
export function reveal(box, inner, covered = 0) {
  const [outer, { left, right, top, bottom }] = [box, inner].map((one) => one.getBoundingClientRect());
  if (left < outer.left + covered || right > outer.right - covered) {
    box.scrollLeft += (left + right - outer.left - outer.right) / 2;
  }
  if (top < outer.top || bottom > outer.bottom) box.scrollTop += (top + bottom - outer.top - outer.bottom) / 2;
}

/**
 * Lets the arrow keys, Home and End move the focus among a container's items.
 * @param {HTMLElement} container
 * @param {string} selector
 */
export function rove(container, selector) {
  container.addEventListener("keydown", (event) => {
    const items = /** @type {HTMLElement[]} */ ([...container.querySelectorAll(selector)]);
    const at = items.findIndex((item) => item === event.target);
    const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (next === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    items.at(next % items.length)?.focus({ preventScroll: true });
  });
}
