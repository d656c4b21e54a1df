// One piece of work at a time, with its progress and a Stop button.

import { untilBuilt } from "../code/build.js";
import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";

/** Why work has ended early: by the user's hand, or because something else has taken its place. */
export const [STOPPED, REPLACED] = [Symbol("stopped"), Symbol("replaced")];

const WAITING = "Waiting for the build…";

export class Activity {
  #controller = new AbortController();
  #words = make("p", { role: "status" });
  #bar = make("progress", { ariaLabel: "Progress" });
  #stop = button("test-stop", "Stop", () => this.#controller.abort(STOPPED));
  element = make("div", { id: "test-activity", className: "row", hidden: true }, this.#words, this.#bar, this.#stop);

  /**
   * Does some work in place of any other. Its signal fires at the end too, which closes its workers.
   * @template T
   * @param {string} words
   * @param {(signal: AbortSignal) => Promise<T>} work
   */
  async run(words, work) {
    this.cancel();
    const controller = (this.#controller = new AbortController());
    this.element.hidden = false;
    this.show(0, words);
    try {
      await untilBuilt("The tester", () => this.show(0, WAITING), controller.signal);
      this.show(0, words);
      const result = await work(controller.signal);
      controller.signal.throwIfAborted();
      return result;
    } finally {
      if (controller === this.#controller) this.cancel();
    }
  }

  /** @param {number} done From 0 to 1. @param {string} [words] */
  show(done, words) {
    this.#bar.value = done;
    if (words && words !== this.#words.textContent) this.#words.textContent = words;
  }

  cancel() {
    this.#controller.abort(REPLACED);
    if (document.activeElement === this.#stop) document.getElementById("main")?.focus();
    this.element.hidden = true;
  }
}
