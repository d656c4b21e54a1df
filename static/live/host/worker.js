// The instructor's room, in a worker so that no amount of traffic can hold up the stage.
//
// It is sent `start`, with a plan or to resume, then the state machine's commands, and `end`. It
// replies with `{ room, overview }` on every change, and at last with `{ failure }` or `{}`. While
// a development server is still building the state machine, it says `{ awaitsBuild: true }`.
// During a lab it also sends `{ figures }` for the lesson to keep, which answers with `kept`.

/** @import { HostedRoom, Plan } from "../types.js" */

import { untilBuilt } from "../../code/build.js";
import { fingerprint, newHostKeys, roomSecrets } from "../crypto.js";
import { typedForm } from "../invitation.js";
import { answerLabViews } from "../remote.js";
import { transportTo } from "../transport.js";
import { FigureFeed } from "./figure-feed.js";
import { Server } from "./server.js";
import { claim, erase, save } from "./store.js";

const FIGURES_EVERY_MS = 1_000;

async function loadMachine() {
  await untilBuilt("The live room", () => postMessage({ awaitsBuild: true })).catch((reason) => {
    throw new Error(reason);
  });
  try {
    const module = await import(new URL("../built/machine.js", import.meta.url).href);
    await module.default();
    return module;
  } catch {
    throw new Error("The live room could not be loaded. Check your connection, and reload the page.");
  }
}

/**
 * @param {Plan} plan
 * @param {Parameters<typeof newHostKeys>[0]} stretch
 * @returns {Promise<HostedRoom>}
 */
async function newRoom({ letter, broker, site }, stretch) {
  const keys = await newHostKeys(stretch);
  return { code: letter + (await fingerprint(keys.identity)), broker, site, keys };
}

/** @param {Plan} [plan] */
async function start(plan) {
  const { Machine, stretch } = await loadMachine();
  const { room, snapshot } = await claim(plan && (await newRoom(plan, stretch))).catch(() => {
    throw new Error("This browser cannot save the room. Allow this site to store data, or free some disk space.");
  });
  if (!room) throw new Error("The room has ended.");
  const { code, broker, site } = room;
  const machine = new Machine(snapshot);
  const [secrets, connect] = await Promise.all([roomSecrets(code), transportTo(broker)]);
  const onChange = (/** @type {object} */ overview) => postMessage({ room: { code, broker, site }, overview });
  const server = new Server({ room, secrets, machine, connect, save, onChange });
  const lab = () => JSON.parse(machine.lab(Date.now()));
  const feed = new FigureFeed(lab, (totals) => postMessage({ figures: { code, lab: totals } }));
  setInterval(() => feed.flush(), FIGURES_EVERY_MS);
  answerLabViews((command) => {
    if (command) {
      // The command may end the lab.
      feed.flush();
      server.apply({ type: "lab", command });
    }
    const { present, connected, problem } = server.overview;
    return { code: typedForm(room), present, connected, problem: problem ?? feed.problem, lab: lab() };
  });
  return { server, feed };
}

/** @type {ReturnType<typeof start>} */
let starting;

onmessage = async ({ data }) => {
  try {
    const { server, feed } = await (starting ??= start(data.plan));
    if (data.type === "kept") feed.confirm(data.isKept);
    else if (data.type === "end") {
      feed.flush();
      await Promise.all([server.end(), erase()]);
      postMessage({});
    } else if (data.type !== "start") server.apply(data);
  } catch (error) {
    postMessage({ failure: error instanceof Error ? error.message : "This browser’s storage has failed." });
  }
};
