// Keeps what the reader does to a still, and does it to the live page. Only the last press counts,
// so that impatience skips no step.

/** The lead-in may be playing already, and an early press was not meant to pause it. */
const PLAY = "#press-play[aria-label=Play]";

/** @type {(selector: string, within?: ParentNode) => HTMLElement | null} */
const find = (selector, within = document) => within.querySelector(selector);

/**
 * A selector for the same control on the live page.
 * @param {Element} control
 */
function twinOf(control) {
  if (control.id) return `#${control.id}`;
  if (control.matches(".term")) return `#say [popovertarget="${control.getAttribute("popovertarget")}"]`;
  if (!control.matches(".answer")) return "#main";
  // A reader who has answered on an earlier visit gets one button instead.
  return `.answer:nth-child(${[...(control.parentElement?.children ?? [])].indexOf(control) + 1}), #go`;
}

export class EarlyInput {
  #root;
  /** @type {(() => void) | undefined} */
  #press;
  /** @type {MouseEvent | undefined} */
  #stageClick;

  /**
   * @param {ShadowRoot} root The still.
   * @param {AbortSignal} signal Ends the listening.
   */
  constructor(root, signal) {
    this.#root = root;
    root.addEventListener("click", (event) => this.#onClick(/** @type {MouseEvent} */ (event)), { signal });
    window.addEventListener("keydown", (event) => this.#onKey(event), { signal, capture: true });
  }

  /** @param {MouseEvent} event */
  #onClick(event) {
    const control = /** @type {Element} */ (event.target).closest("button:not(.term), #stages");
    if (control?.id === "stages") {
      this.#stageClick = event;
    } else if (control) {
      this.#keep(control, () => find(control.id === "press-play" ? PLAY : twinOf(control))?.click());
    }
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, code, shiftKey } = event;
    // The live page listens for a moment before it is seen, and must not get a key twice.
    event.stopPropagation();
    if (event.ctrlKey || event.metaKey || event.altKey || !/^(.|Enter|PageDown)$/.test(key)) return;
    if ([" ", "Enter"].includes(key) && this.#root.activeElement?.matches("a, button")) return;
    event.preventDefault();
    if (key === " ") return find(PLAY, this.#root)?.click();
    const control = key.length > 1 ? find("#go", this.#root) : this.#root.querySelectorAll(".answer")[Number(key) - 1];
    const copy = new KeyboardEvent("keydown", { key, code, shiftKey, bubbles: true });
    if (control || !this.#press) this.#keep(control, () => document.dispatchEvent(copy));
  }

  /**
   * @param {Element | null} control
   * @param {() => void} press
   */
  #keep(control, press) {
    find("[aria-busy]", this.#root)?.removeAttribute("aria-busy");
    control?.setAttribute("aria-busy", "true");
    this.#press = press;
  }

  /** Passes on the focus, the place in the text and the press, once the live controls are there. */
  toControls() {
    const focused = this.#root.activeElement;
    if (focused) find(twinOf(focused))?.focus({ preventScroll: true });
    const top = find(".words", this.#root)?.scrollTop;
    if (top) find(".words")?.scrollTo({ top });
    const definition = [...this.#root.querySelectorAll(".definition")].find((one) => one.clientHeight);
    if (definition) find(`#say [popovertarget="${definition.id}"]`)?.click();
    // The page may have left the end of its first update to a timer.
    if (this.#press) setTimeout(this.#press, 0);
  }

  /** Passes on a click on the picture, once the live one is drawn. */
  toStage() {
    const click = this.#stageClick;
    if (!click || this.#press) return;
    const picture = document.elementFromPoint(click.clientX, click.clientY)?.closest(".picture");
    picture?.dispatchEvent(new PointerEvent("click", click));
  }
}
