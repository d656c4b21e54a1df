// Hands a running lab's totals to the lesson, which keeps them: a worker has no localStorage.

/** @import { LabView, Totals } from "../lab/types.js" */

const UNKEPT = "This browser cannot keep the lab’s figures. Download them before you end the lab.";

export class FigureFeed {
  #view;
  #send;
  #sent = "";
  #isKept = true;

  /**
   * @param {() => LabView | null} view
   * @param {(totals: Totals) => void} send
   */
  constructor(view, send) {
    this.#view = view;
    this.#send = send;
  }

  get problem() {
    return this.#isKept || !this.#view() ? null : UNKEPT;
  }

  /** Sends the totals if they have changed, or were not kept. */
  flush() {
    const lab = this.#view();
    // Once the class has left, the figures to keep are those from while it was there.
    if (!lab || (lab.sharing === 0 && lab.absent > 0)) return;
    const totals = { number: lab.number, assignment: lab.assignment, rows: lab.rows };
    const text = JSON.stringify(totals);
    if (text !== this.#sent) this.#send(totals);
    this.#sent = text;
  }

  /** @param {boolean} isKept The lesson's answer. */
  confirm(isKept) {
    this.#isKept = isKept;
    if (!isKept) this.#sent = "";
  }
}
