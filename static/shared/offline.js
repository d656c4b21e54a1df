// The page's side of the offline copy, which static/sw.js keeps, and the dialog in which a reader
// asks for the whole course.

import { showDialog } from "./dialog.js";
import { make } from "./dom.js";

/** @typedef {{ bytes: number, missingBytes: number, isReady: boolean, isWanted: boolean, hasFailed: boolean }} Status */

const STATUS_EVERY_MS = 500;
const KEEP_WHOLE = "Keep the whole course on this device";
const ABOUT = "Lessons that you have opened stay on this device, and work without a network. Before a journey, you can download all the others too.";
const ABOUT_THRIFTY = "The steps that you have opened stay on this device. Your browser asks to save data, so the rest is downloaded only if you ask.";
const UNAVAILABLE =
  "This page cannot be kept. That needs a published site at an https address, and a window that is not private.";

const isPublished = Boolean(document.querySelector("meta[name=version]")?.getAttribute("content"));
const site = new URL("../../", import.meta.url).href;

/** @type {Promise<ServiceWorkerRegistration> | undefined} */
let registered;

/** Starts keeping what this page opens. It fails where the browser refuses a service worker. */
export function keepOpened() {
  return (registered ??= register());
}

async function register() {
  if (!isPublished) throw new Error("the site is a preview");
  const registration = await navigator.serviceWorker.register(`${site}sw.js`, { updateViaCache: "none" });
  await navigator.serviceWorker.ready;
  // The worker has not seen what was loaded before it took control.
  const report = (/** @type {string[]} */ addresses) => {
    const opened = addresses.filter((address) => address.startsWith(site));
    if (opened.length > 0) registration.active?.postMessage({ opened });
  };
  report([location.href]);
  new PerformanceObserver((list) => {
    const files = /** @type {PerformanceResourceTiming[]} */ (list.getEntries());
    report(files.filter(({ workerStart }) => workerStart === 0).map(({ name }) => name));
  }).observe({ type: "resource", buffered: true });

  const keepWhole = () => registration.active?.postMessage("keep-whole");
  addEventListener("appinstalled", keepWhole);
  if (matchMedia("(display-mode: standalone)").matches || Reflect.get(navigator, "standalone")) keepWhole();
  return registration;
}

/**
 * @param {"status" | "keep-whole"} message
 * @returns {Promise<Status>}
 */
async function ask(message) {
  const { active } = await keepOpened();
  if (!active) throw new Error("the service worker has gone");
  const { port1, port2 } = new MessageChannel();
  active.postMessage(message, [port2]);
  return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
}

/** @param {number} bytes */
const megabytes = (bytes) => `${Math.max(1, Math.round(bytes / 1e6))} MB`;

class OfflineCopy extends HTMLElement {
  #button = make("button.btn", { id: "keep-whole", type: "button", disabled: true }, KEEP_WHOLE);
  #progress = make("progress", { hidden: true, "aria-label": "Downloading the course" });
  #remaining = make("span.muted", { hidden: true });
  #status = make("p", { id: "offline-status", role: "status", tabIndex: -1 });
  #timer = 0;

  connectedCallback() {
    this.#button.onclick = () => {
      this.#status.focus();
      void this.#update("keep-whole");
    };
    this.replaceChildren(make("p", {}, this.#button, this.#progress, this.#remaining), this.#status);
    void this.#update("status");
  }

  /** @param {"status" | "keep-whole"} message */
  async #update(message) {
    const status = await ask(message).catch(() => undefined);
    clearTimeout(this.#timer);
    if (!status) return this.#say(UNAVAILABLE);
    this.#show(status);
    if (this.isConnected && !status.isReady) this.#timer = window.setTimeout(() => this.#update("status"), STATUS_EVERY_MS);
  }

  /** @param {Status} status */
  #show({ bytes, missingBytes, isReady, isWanted, hasFailed }) {
    const isDownloading = isWanted && !isReady && !hasFailed;
    Object.assign(this.#button, { disabled: false, hidden: isReady || isDownloading });
    Object.assign(this.#progress, { hidden: !isDownloading, max: bytes, value: bytes - missingBytes });
    Object.assign(this.#remaining, { hidden: !isDownloading, textContent: `${megabytes(missingBytes)} to go` });
    if (isReady) this.#say("The whole course is on this device, and works without a network.");
    else if (isDownloading) this.#say("Downloading the course. You can close this and carry on with a lesson.");
    else if (isWanted) this.#say(`The download stopped with ${megabytes(missingBytes)} to go. Check your connection and free space, and try again.`);
    else this.#say(`That downloads about ${megabytes(missingBytes)}.`);
  }

  /** A screen reader would repeat a sentence that was set again. @param {string} sentence */
  #say(sentence) {
    if (this.#status.textContent !== sentence) this.#status.textContent = sentence;
  }
}

customElements.define("offline-copy", OfflineCopy);

export function showOffline() {
  // A double click can ask twice while this script loads.
  if (document.getElementById("offline-dialog")) return;
  const { connection } = /** @type {{ connection?: { saveData: boolean } }} */ (navigator);
  showDialog("offline", "Use offline", make("p", {}, connection?.saveData ? ABOUT_THRIFTY : ABOUT), new OfflineCopy());
}
