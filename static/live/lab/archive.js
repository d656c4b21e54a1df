// The labs' figures, which the instructor's device keeps until they are discarded.

import { lessonsOf } from "./steps.js";
import { labCsv } from "./table.js";

/** @import { Figures, KeptLab, Outline } from "./types.js" */
/** @import { Outlines } from "./words.js" */

/**
 * Follows the site's path, and is followed by the room's code and the lab's number. It lacks the
 * prefix that would put it into backups, which people hand on. src/app/storage.rs looks for it too.
 */
const KEY_PREFIX = "faultline-labs.v1.";

/** One site's labs. */
export class Archive {
  #storage;
  #prefix;
  /** @type {Outlines} */
  #outlines = new Map();
  /** @type {Promise<unknown>} Figures that wait for an outline must not overwrite later ones. */
  #turn = Promise.resolve();

  /**
   * @param {Pick<Storage, "getItem" | "setItem" | "removeItem">} storage
   * @param {string} site The site's folder, with a slash at both ends.
   */
  constructor(storage, site) {
    this.#storage = storage;
    this.#prefix = site + KEY_PREFIX;
  }

  /** The latest first. @returns {(KeptLab & { id: string })[]} */
  labs() {
    const keys = Object.keys(this.#storage).filter((key) => key.startsWith(this.#prefix));
    const labs = keys.flatMap((key) => {
      const lab = parse(this.#storage.getItem(key));
      return lab ? [{ ...lab, id: key.slice(this.#prefix.length) }] : [];
    });
    return labs.sort((one, other) => other.savedAt - one.savedAt);
  }

  /** @param {string} id */
  discard(id) {
    this.#storage.removeItem(this.#prefix + id);
  }

  /**
   * Saves a lab's latest figures, or forgets it if every student has withdrawn theirs. If the storage
   * is full or a lesson does not load, this fails and leaves the earlier figures.
   * @param {Figures} figures
   * @param {(lesson: string) => Promise<Outline | null>} outlineOf
   */
  keep({ code, lab }, outlineOf) {
    const id = `${code}.${lab.number}`;
    const saving = this.#turn.then(async () => {
      if (lab.rows.length === 0) return this.discard(id);
      for (const lesson of lessonsOf(lab)) {
        if (!this.#outlines.has(lesson)) this.#outlines.set(lesson, await outlineOf(lesson));
      }
      const now = new Date();
      /** @type {KeptLab} */
      const kept = { ...lab.assignment, savedAt: now.getTime(), csv: labCsv(lab, this.#outlines, now) };
      this.#storage.setItem(this.#prefix + id, JSON.stringify(kept));
    });
    this.#turn = saving.catch(() => {});
    return saving;
  }
}

/** @param {string | null} text @returns {KeptLab | null} */
function parse(text) {
  try {
    const lab = JSON.parse(text ?? "");
    return typeof lab.csv === "string" && Number.isFinite(lab.savedAt) ? lab : null;
  } catch {
    return null;
  }
}
