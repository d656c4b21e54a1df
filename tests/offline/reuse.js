// What the service worker downloads for a new version: `node tests/offline/reuse.js`.

import assert from "node:assert/strict";
import { createHash, webcrypto } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const SCRIPT = readFileSync(new URL("../../static/sw.js", import.meta.url), "utf8");
const SCOPE = "https://example.edu/course/";
const [OLD, NEW] = ["0123456789ab", "ba9876543210"];

/** @typedef {Record<string, string>} Files Contents by address within the site. */
/** @typedef {Map<string, Response>} Kept A cache's responses by their whole address. */

/** @type {(folder: string, sentence: string) => Files} */
function site(folder, sentence) {
  const page = `<meta name="version" content="${folder}"><script src="${folder}/app.js">`;
  return {
    "./": page,
    "read/01-same/": `${page}Unchanged, in any script: \u03bb`,
    "read/02-edited/": page + sentence,
    [`${folder}/app.js`]: "The program.",
    [`${folder}/course/02-edited.bin`]: sentence,
  };
}

/** @param {string | { url: string }} file */
const address = (file) => (typeof file === "string" ? new URL(file, SCOPE).href : file.url);

/** @param {Files} files */
function kept(files) {
  const entries = Object.entries(files);
  return new Map(entries.map(([path, content]) => [address(path), new Response(content)]));
}

/**
 * Installs a site beside some caches, checks its copy, and returns what was downloaded.
 * @param {Files} files
 * @param {Record<string, Kept>} caches
 * @param {Files} [wanted] The files that the copy is to have, if not all.
 */
async function install(files, caches, wanted = files) {
  const hashes = Object.entries(files).map(([path, content]) => {
    return [path, `sha256-${createHash("sha256").update(content).digest("base64")}`];
  });
  const list = JSON.stringify(Object.fromEntries(hashes));
  const script = SCRIPT.replace('""', '"new"').replace("FILES = {}", `FILES = ${list}`);
  /** @param {Kept} cache */
  const opened = (cache) => ({
    keys: async () => [...cache.keys()].map((url) => ({ url })),
    match: async (/** @type {string} */ file) => cache.get(address(file))?.clone(),
    put: async (/** @type {string} */ file, /** @type {Response} */ response) => {
      cache.set(address(file), response);
    },
  });
  /** @type {string[]} */
  const downloaded = [];
  await runInNewContext(`${script}\nkeep()`, {
    URL,
    Response,
    TextEncoder,
    btoa,
    addEventListener() {},
    crypto: webcrypto,
    registration: { scope: SCOPE },
    caches: {
      keys: async () => Object.keys(caches),
      open: async (/** @type {string} */ name) => opened((caches[name] ??= new Map())),
    },
    fetch: async (/** @type {string} */ path) => {
      downloaded.push(path);
      return new Response(files[path]);
    },
  });
  for (const [path, content] of Object.entries(wanted)) {
    assert.equal(await caches[`faultline ${SCOPE} new`].get(address(path))?.text(), content);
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
