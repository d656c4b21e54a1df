// Opens a goal in its box, as a frame of the lesson page. Nothing is loaded until the reader asks.

import { find } from "./dom.js";

/** @type {Goal | undefined} Each frame runs a program of its own, so only one stays open. */
let openGoal;

export class Goal {
  /** @type {HTMLIFrameElement | undefined} */
  #frame;

  /** @param {Element} box A challenge whose link has the address of a frame. */
  constructor(box) {
    const link = find(box, ".try", HTMLAnchorElement);
    this.box = box;
    this.address = link.dataset.frame ?? "";
    this.title = (link.ariaLabel ?? "").replace("Try it: ", "");

    // The link stays for a frame that does not load, and for a reader who wants the whole lesson.
    this.button = Object.assign(document.createElement("button"), { type: "button", className: "try" });
    link.className = "whole-lesson";
    link.textContent = "Open in the lesson";
    link.removeAttribute("aria-label");
    link.after(this.button);
    this.#showState();

    this.button.addEventListener("click", () => (this.#frame ? this.#return() : this.#open()));
    box.querySelector(".picture")?.addEventListener("click", () => this.#open());
  }

  #open() {
    openGoal?.close();
    openGoal = this;
    const frame = Object.assign(document.createElement("iframe"), { src: this.address, title: this.title });
    frame.addEventListener("load", () => this.#connect(frame));
    find(this.box, ".turn", HTMLElement).after(frame);
    this.#frame = frame;
    this.#showState();
    this.box.scrollIntoView();
    this.button.focus({ preventScroll: true });
  }

  /** @param {HTMLIFrameElement} frame */
  #connect(frame) {
    // Without a connection, the browser may show an error page of another origin.
    const page = frame.contentDocument?.defaultView;
    if (!page) return;
    // src/lesson_page/effects.rs sends both.
    page.addEventListener("goal-left", () => this.#return());
    page.addEventListener("goal-won", () => {
      this.box.querySelector(".outcome")?.setAttribute("open", "");
      this.#return();
    });
    page.addEventListener("click", leaveFrameByLink, { capture: true });
    if (document.activeElement === this.button) page.focus();
  }

  /** Closes it, and leaves the reader where they began. */
  #return() {
    this.close();
    this.button.focus();
  }

  close() {
    const frame = this.#frame;
    this.#frame = undefined;
    if (frame) frame.hidden = true;
    // Its program may be in the middle of the call that asked for this.
    setTimeout(() => frame?.remove());
    this.#showState();
  }

  #showState() {
    const isOpen = this.#frame !== undefined;
    this.box.classList.toggle("in-play", isOpen);
    this.button.textContent = isOpen ? "Close" : "Try it";
    this.button.ariaLabel = `${this.button.textContent}: ${this.title}`;
    this.button.ariaExpanded = String(isOpen);
  }
}

/**
 * A link leads to a whole page, for which the frame is no place.
 * @param {Event} event
 */
function leaveFrameByLink(event) {
  /** @type {Element} */ (event.target).closest("a[href]:not([target])")?.setAttribute("target", "_top");
}
