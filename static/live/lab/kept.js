// The list of the labs whose figures this device has kept, in the lab view and in a lesson's menu.

import { button } from "../../shared/button.js";
import { make } from "../../shared/dom.js";
import { REHEARSAL } from "../invitation.js";
import { Archive } from "./archive.js";
import { addStyle, openDialog } from "./parts.js";

/** How long the browser has to begin a download. */
const DOWNLOAD_MS = 60_000;

/** @param {string} lesson @param {string} csv */
export function saveCsv(lesson, csv) {
  // Without the byte-order mark, Excel garbles quotation marks.
  const href = URL.createObjectURL(new Blob(["\ufeff", csv], { type: "text/csv" }));
  make("a", { href, download: `faultline-lab-${lesson}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
}

/**
 * The list, or null if it would be empty.
 * @param {Archive} archive
 * @param {() => void} onDiscard
 */
export function keptList(archive, onDiscard) {
  const items = archive.labs().map(({ id, lesson, title, savedAt, csv }) => {
    const time = new Date(savedAt).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
    const when = id.startsWith(REHEARSAL) ? `${time}, a rehearsal` : time;
    const download = button(`kept-csv-${id}`, "Download", () => {
      // A running lab's figures may have changed since the list was drawn.
      saveCsv(lesson, archive.labs().find((lab) => lab.id === id)?.csv ?? csv);
    });
    const discard = button(`kept-discard-${id}`, "Discard…", () => {
      if (!confirm(`Delete the figures of “${title}” from ${time}?`)) return;
      archive.discard(id);
      onDiscard();
    });
    download.ariaLabel = `Download ${title}, ${when}`;
    discard.ariaLabel = `Discard ${title}, ${when}`;
    return make("li", {}, make("p", {}, make("b", {}, title), make("span.muted", {}, when)), download, discard);
  });
  return items.length > 0 ? make("ul", { id: "kept-labs" }, ...items) : null;
}

/** The archive of the site whose page this is. */
export const ownArchive = () => new Archive(localStorage, new URL(".", location.href).pathname);

/** Has the page look again whether its menu needs the list. A tab hears only of other tabs' changes. */
export const announceChange = () => dispatchEvent(new Event("storage"));

export function showKeptLabs() {
  addStyle();
  const list = keptList(ownArchive(), () => {
    showKeptLabs();
    announceChange();
  });
  const words = list ? "This browser keeps each lab’s totals until you discard them." : "This browser has no figures from labs.";
  openDialog("Figures from labs", make("p", {}, words), list);
}
