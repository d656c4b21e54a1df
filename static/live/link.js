// The lesson's end of a live room. The room runs in a frame, which outlives each lesson and has a
// security policy of its own; the dialog around it only decides whether it can be seen.

/** @import { Figures } from "./lab/types.js" */
/** @import { Status } from "./types.js" */

import { make } from "../shared/dom.js";
import { announceChange, ownArchive } from "./lab/kept.js";
import { askPage } from "./lab/page.js";
import { serveLabView } from "./lab/projector.js";

const frame = make("iframe", { id: "live-room", title: "Live room", src: new URL("host.html", import.meta.url).href });
const dialog = make("dialog", { "aria-label": "Live room" }, frame);
dialog.style.cssText = "padding: 0; width: min(46rem, 96vw); max-width: none; max-height: none; overflow: hidden";
frame.style.cssText = "display: block; border: 0; width: 100%; height: 28rem; max-height: 94dvh";

let isHosting = false;
/** @type {object | null} What the lesson showed while there was no room to tell. */
let unsent = null;
/** @type {ReturnType<typeof ownArchive> | undefined} */
let archive;

/** @param {object} command */
const tellRoom = (command) => frame.contentWindow?.postMessage(command, location.origin);

/** Returns whether the figures were kept. @param {Figures} figures */
async function keepFigures(figures) {
  try {
    archive ??= ownArchive();
    const before = archive.labs().length;
    await archive.keep(figures, (lab) => askPage("csv", { totals: JSON.stringify(lab) }));
    if (archive.labs().length !== before) announceChange();
    return true;
  } catch {
    return false;
  }
}

/** Gives the frame the lesson's colours and size of type, and the keyboard. */
function present() {
  const root = frame.contentDocument?.documentElement;
  if (!root || !dialog.open) return;
  root.dataset.theme = document.documentElement.dataset.theme ?? "";
  root.style.fontSize = getComputedStyle(document.documentElement).fontSize;
  frame.contentWindow?.focus();
}

/**
 * Loads the room's document, which resumes any open room. Later calls do nothing.
 * @param {(status: Status) => void} onStatus
 */
export function attach(onStatus) {
  if (dialog.isConnected) return;
  addEventListener("message", ({ source, origin, data }) => {
    if (source !== frame.contentWindow || origin !== location.origin) return;
    if (data.close) dialog.close();
    if (data.height) frame.style.height = `${data.height + 1}px`;
    if (data.figures) keepFigures(data.figures).then((isKept) => tellRoom({ type: "kept", isKept }));
    if (!data.status) return;
    isHosting = data.status.room !== null;
    onStatus(data.status);
    if (unsent) send(unsent);
  });
  frame.onload = present;
  dialog.onclick = () => dialog.close();
  dialog.onclose = () => {
    frame.blur();
    window.focus();
  };
  document.body.append(dialog);
  serveLabView(() => isHosting);
}

/** @param {object | string} message `{ type: "dialog" }`, or a command for the room; either may be JSON. */
export function send(message) {
  const command = typeof message === "string" ? JSON.parse(message) : message;
  if (command.type === "dialog") {
    if (!dialog.open) dialog.showModal();
    return present();
  }
  unsent = isHosting ? null : command;
  if (isHosting) tellRoom(command);
}
