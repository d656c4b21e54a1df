// In the instructor's lesson: answers the lab view, and shows a student's run over the lesson.

import { askPage } from "./page.js";
import { addStyle, closeDialog, reasonOf } from "./parts.js";
import { showReplay } from "./replay.js";
import { nounOf } from "./words.js";

/** @import { Run } from "./types.js" */

/** @type {{ link: string, dialog: HTMLDialogElement } | undefined} */
let projection;

/** @param {() => boolean} isHost Whether this tab has the room. */
export function serveLabView(isHost) {
  const channel = new BroadcastChannel("faultline-lab-view");
  channel.onmessage = async ({ data: { id, kind, about } }) => {
    if (!kind || !isHost()) return;
    try {
      channel.postMessage({ answers: id, answer: await answer(kind, about) });
    } catch (error) {
      channel.postMessage({ answers: id, refusal: reasonOf(error) });
    }
  };
}

/** @param {string} kind @param {Run} about */
async function answer(kind, about) {
  addStyle();
  if (kind === "snapshot" || kind === "outline" || kind === "csv" || kind === "replay") return askPage(kind, about);
  if (kind === "stop") closeDialog();
  if (kind === "project") {
    const address = new URL(`${await askPage("replay", about)}&embed`, location.href);
    projection = { link: about.link, dialog: showReplay(`A ${nounOf(about)} from the class`, address, "projector") };
  }
  return projection?.dialog.open ? projection.link : null;
}
