// <pane-divider>: the handle between the editor and the stage. It sets `--editor-share`, which
// static/page/code.css keeps within limits.

const KEY = "faultline.divider";
const [LEAST, MOST] = [25, 75];
const STEP = 2;

/** @param {number} percent Of the window's width; NaN for the default. */
function apply(percent) {
  document.documentElement.style.setProperty("--editor-share", percent > 0 ? `${percent}%` : "");
}

/** @param {number} percent */
function remember(percent) {
  try {
    if (percent > 0) localStorage.setItem(KEY, String(percent));
    else localStorage.removeItem(KEY);
  } catch {
    // Without storage the position lasts for this visit.
  }
}

try {
  apply(Number(localStorage.getItem(KEY)));
} catch {
  // The default position.
}

export class PaneDivider extends HTMLElement {
  connectedCallback() {
    Object.assign(this, {
      role: "separator",
      tabIndex: 0,
      title: "Drag to resize the editor. Double-click to reset.",
      ariaLabel: "Editor width",
      ariaOrientation: "vertical",
      ariaValueMin: LEAST,
      ariaValueMax: MOST,
    });
    this.report();
    this.onfocus = () => this.report();
    this.onpointerdown = (/** @type {PointerEvent} */ event) => this.setPointerCapture(event.pointerId);
    this.onpointermove = (/** @type {PointerEvent} */ event) => {
      if (this.hasPointerCapture(event.pointerId)) this.moveTo(this.percentAt(event.clientX));
    };
    this.ondblclick = () => this.moveTo(NaN);
    this.onkeydown = (/** @type {KeyboardEvent} */ event) => {
      const now = this.position();
      const wanted = { ArrowLeft: now - STEP, ArrowRight: now + STEP, Home: LEAST, End: MOST, Enter: NaN }[event.key];
      if (wanted === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      this.moveTo(wanted);
    };
  }

  /** @param {number} x */
  percentAt(x) {
    return (100 * x) / document.documentElement.clientWidth;
  }

  position() {
    const { left, width } = this.getBoundingClientRect();
    return this.percentAt(left + width / 2);
  }

  report() {
    this.ariaValueNow = this.position().toFixed();
  }

  /** @param {number} percent */
  moveTo(percent) {
    const allowed = Math.round(10 * Math.min(MOST, Math.max(LEAST, percent))) / 10;
    apply(allowed);
    remember(allowed);
    this.report();
  }
}
