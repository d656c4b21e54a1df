// What the service worker downloads for a new version.

/** @import { Caches, Files } from "./support.js" */

import assert from "node:assert/strict";
import { test } from "node:test";

import { SCOPE, address, cacheName, kept, site, worker } from "./support.js";

const [OLD, NEW] = ["0123456789ab", "ba9876543210"];

/**
 * Installs a site beside some caches, checks its copy, and returns what was downloaded.
 * @param {Files} files
 * @param {Caches} caches
 * @param {Files} [wanted] The files that the copy is to have, if not all.
 */
async function install(files, caches, wanted = files) {
  /** @type {string[]} */
  const downloaded = [];
  await worker("new", files, caches, (path) => void downloaded.push(path)).install();
  for (const [path, content] of Object.entries(wanted)) {
    assert.equal(await caches[cacheName("new")].get(address(path))?.text(), content);
  }
  return downloaded;
}

test("only an edited lesson is downloaded again", async () => {
  const caches = { [`faultline ${SCOPE} old`]: kept(site(OLD, "Before.")) };
  const downloaded = await install(site(NEW, "After."), caches);
  assert.deepEqual(downloaded, ["read/02-edited/", `${NEW}/course/02-edited.bin`]);
});

test("a damaged copy is replaced, and another site's is left alone", async () => {
  const files = site(OLD, "Same.");
  const caches = {
    [`faultline ${SCOPE} old`]: kept({ ...files, [`${OLD}/app.js`]: "The pro" }),
    [`faultline ${SCOPE}other/ old`]: kept(files),
  };
  assert.deepEqual(await install(site(NEW, "Same."), caches), [`${NEW}/app.js`]);
});

test("the editor is downloaded only by a device that has had it before", async () => {
  /** @type {(folder: string, program: string) => Files} */
  const withEditor = (folder, program) => ({
    ...site(folder, "Same."),
    [`${folder}/editor.bin`]: program,
    [`${folder}/editor/style.css`]: "The editor's styles.",
  });
  const files = withEditor(NEW, "The new editor.");
  const learner = { [`faultline ${SCOPE} old`]: kept(site(OLD, "Same.")) };
  assert.deepEqual(await install(files, learner, site(NEW, "Same.")), []);
  const instructor = { [`faultline ${SCOPE} old`]: kept(withEditor(OLD, "The old editor.")) };
  assert.deepEqual(await install(files, instructor), [`${NEW}/editor.bin`]);
});
