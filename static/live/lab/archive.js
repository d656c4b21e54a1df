// The labs' figures, which the instructor's device keeps until they are discarded.

/** @import { Figures, KeptLab, Totals } from "./types.js" */

/**
 * Follows the site's path, and is followed by the room's code and the lab's number. It lacks the
 * prefix that would put it into backups, which people hand on. src/app/storage.rs looks for it too.
 */
const KEY_PREFIX = "faultline-labs.v1.";

/** One site's labs. */
export class Archive {
  #storage;
  #prefix;
  /** @type {Promise<unknown>} Figures that wait for their file must not overwrite later ones. */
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
   * @param {(lab: Totals) => Promise<string>} csvOf
   */
  keep({ code, lab }, csvOf) {
    const id = `${code}.${lab.number}`;
    const saving = this.#turn.then(async () => {
      if (lab.rows.length === 0) return this.discard(id);
      const csv = await csvOf(lab);
      /** @type {KeptLab} */
      const kept = { ...lab.assignment, savedAt: Date.now(), csv };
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
