// The instructor's room document. It draws the dialog, and stands between the lesson and the worker.

/** @import { Invitation, Overview, Plan, RoomStatus } from "../types.js" */

import { button } from "../../shared/button.js";
import { make } from "../../shared/dom.js";
import { joinLink, siteSettings, typedForm } from "../invitation.js";
import { attempt } from "../member-store.js";
import { roomPanel } from "./panel.js";
import { setupForm } from "./setup.js";
import { erase, lastUse } from "./store.js";

/** Names the lock that the hosting tab holds, and the flag that makes it resume after a reload. */
const HOSTING = "faultline-room-host";
/** How long the document from before a reload may take to release the lock. */
const HANDOVER_MS = 3_000;
/** How often a tab without the room looks whether another has opened or ended it. */
const WATCH_MS = 2_000;

const ownSite = new URL(".", parent.location.href).href;
const content = make("div.stack", {}, make("p.muted", {}, "Loading…"));
// A site that was built without npm has no such library, and can only rehearse.
const qrLibrary = import(new URL("../built/qr.js", import.meta.url).href).catch(() => null);

/** @type {Worker | null} */
let worker = null;
/** Whether this tab holds the lock, or is waiting for it. */
let isClaiming = false;

/** @param {object} message */
const tellLesson = (message) => parent.postMessage(message, location.origin);
/** @param {object} command */
const send = (command) => worker?.postMessage(command);

const moveButton = () => document.getElementById("move");

/** @param {Node[]} nodes */
function showWithoutRoom(...nodes) {
  content.replaceChildren(...nodes);
  tellLesson({ status: { room: null, elsewhere: moveButton() !== null } });
}

/** @param {string} [failure] */
async function offerSetup(failure) {
  attempt(() => sessionStorage.removeItem(HOSTING));
  showWithoutRoom(setupForm(ownSite, await siteSettings(ownSite), (plan) => host({ plan }), failure));
}

function showWaiting() {
  const words = "The live room is still being built, and will open by itself in a few minutes.";
  if (content.textContent !== words) content.replaceChildren(make("p", { role: "status" }, words));
}

function offerMove() {
  attempt(() => sessionStorage.removeItem(HOSTING));
  showWithoutRoom(
    make("p", {}, "The room is open in another tab of this browser. You can move it here, with its code and all its votes."),
    make("div.actions", {}, button("move", "Move the room here", () => host({ steal: true }))),
    make("p.muted", {}, "A remote’s forward button moves it too, and its back button declines."),
  );
}

/** Only a reload resumes a room unasked: an earlier class's would bring its revealed answers along. */
async function begin() {
  const usedAt = await lastUse();
  if (usedAt === null) return offerSetup();
  if (attempt(() => sessionStorage.getItem(HOSTING))) return host({});
  if (await isHostedElsewhere()) return offerMove();
  const time = new Date(usedAt).toLocaleTimeString("en-GB", { timeStyle: "short" });
  showWithoutRoom(
    make("p", {}, `A room that was last used at ${time} has not been ended. You can resume it, with its code and votes, or delete it and start afresh for another class.`),
    make("div.actions", {}, button("resume", "Resume the room", () => host({})), discardButton()),
  );
}

const isHostedElsewhere = async () => (await navigator.locks.query()).held?.some(({ name }) => name === HOSTING);

async function watchOtherTabs() {
  const isHosted = Boolean(await isHostedElsewhere());
  if (!isClaiming && isHosted !== (moveButton() !== null)) begin();
}

function discardButton() {
  return button("discard", "Delete it and start afresh", async () => {
    if (await isHostedElsewhere()) return offerMove();
    await erase();
    offerSetup();
  });
}

/** @param {string} failure */
function offerRetry(failure) {
  showWithoutRoom(
    make("p", {}, "Your room is saved, but could not be resumed."),
    make("p.bad", {}, failure),
    make("div.actions", {}, button("retry", "Try again", () => host({})), discardButton()),
  );
}

/**
 * Hosts a new room or the saved one, until it ends or another tab takes it.
 * @param {{ plan?: Plan, steal?: boolean }} how
 */
async function host({ plan, steal }) {
  isClaiming = true;
  content.replaceChildren(make("p.muted", { role: "status" }, "Opening the room…"));
  const options = steal ? { steal } : { signal: AbortSignal.timeout(HANDOVER_MS) };
  const outcome = await navigator.locks.request(HOSTING, options, () => runWorker(plan)).catch(() => null);
  worker?.terminate();
  worker = null;
  isClaiming = false;
  if (!outcome) offerMove();
  else if (outcome.failure && (await lastUse())) offerRetry(outcome.failure);
  else if (outcome.failure) offerSetup(outcome.failure);
  else announceEnd();
}

async function announceEnd() {
  await offerSetup();
  content.prepend(make("p.ok", { id: "ended", role: "alert" }, make("b", {}, "The room has ended."), " Its code no longer works. You can open a new room below."));
}

/**
 * @param {Plan} [plan]
 * @returns {Promise<{ failure?: string }>}
 */
async function runWorker(plan) {
  const qr = await qrLibrary;
  const started = (worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" }));
  attempt(() => sessionStorage.setItem(HOSTING, "yes"));
  send({ type: "start", plan });
  /** @type {ReturnType<typeof describe>} */
  let description;
  /** @type {ReturnType<typeof roomPanel>} */
  let panel;
  return new Promise((resolve) => {
    started.onerror = () => resolve({ failure: "The live room has stopped. Check your connection, and reload the page." });
    started.onmessage = ({ data }) => {
      if (data.awaitsBuild) return showWaiting();
      if (data.figures) return tellLesson(data);
      if (!data.room) return resolve(data);
      const room = { ...(description ??= describe(data.room, qr?.renderSVG)), ...data.overview };
      if (!panel) {
        panel = roomPanel(room, ownSite, { send, download: () => parent.dispatchEvent(new Event("room-csv")) });
        content.replaceChildren(panel.element);
      }
      panel.update(room);
      tellLesson({ status: { room } });
    };
  });
}

/**
 * @param {Invitation & { site: string }} room
 * @param {(text: string, options: object) => string} [drawQr]
 * @returns {Omit<RoomStatus, keyof Overview>}
 */
function describe(room, drawQr) {
  const link = joinLink(room, room.site);
  const picture = attempt(() => drawQr?.(link, { border: 4, pixelSize: 1 })) ?? '<svg xmlns="http://www.w3.org/2000/svg"/>';
  return {
    code: typedForm(room),
    address: `${room.site.replace(/^https?:\/\//, "")}join`,
    link,
    qr: `data:image/svg+xml,${encodeURIComponent(picture)}`,
    rehearsal: !room.broker,
  };
}

const close = () => tellLesson({ close: true });
document.body.append(make("main.stack", {}, make("header", {}, make("h1", {}, "Live room"), button("close", "Close", close)), content));
new ResizeObserver(() => tellLesson({ height: document.body.offsetHeight })).observe(document.body);
// A presenter's remote has no Escape key.
addEventListener("keydown", ({ key, repeat }) => {
  if (repeat) return;
  if (key === "PageDown" && moveButton()) moveButton()?.click();
  else if (["Escape", "PageDown", "PageUp"].includes(key)) close();
});
addEventListener("message", ({ source, origin, data }) => source === parent && origin === location.origin && send(data));

if (!isSecureContext) {
  showWithoutRoom(make("p.bad", {}, "A room needs encryption, which browsers offer only on https:// sites and on localhost."));
} else begin().then(() => setInterval(watchOtherTabs, WATCH_MS));
