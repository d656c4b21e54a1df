// The parts that the history checker and the node tester share: the heading and the drop zone.

import { button } from "./button.js";
import { make } from "./dom.js";

/**
 * A button that asks for a file. It has no filter, since phones grey out types that they do not know.
 * @param {string} id
 * @param {string} label
 * @param {(file: File) => void} onFile
 */
export function chooser(id, label, onFile) {
  const picker = make("input", { type: "file", hidden: true });
  picker.onchange = () => {
    if (picker.files?.[0]) onFile(picker.files[0]);
    // So that the same file can be chosen again after it has changed.
    picker.value = "";
  };
  return make("span.chooser", {}, button(id, label, () => picker.click()), picker);
}

/**
 * @param {string} title
 * @param {HTMLElement[]} beside The open file's name and the tool's buttons.
 */
export const heading = (title, ...beside) => make("div.row.tool-heading", {}, make("h1", {}, title), ...beside);

/**
 * The whole page takes a dropped file; the zone only shows that it does.
 * @param {string} prompt
 * @param {HTMLElement[]} buttons
 * @param {string} note
 */
function dropZone(prompt, buttons, note) {
  const zone = make("div.drop-zone", {}, make("h2", {}, prompt), make("div.row", {}, ...buttons), make("p.muted", {}, note));
  const leave = () => zone.classList.remove("over");
  zone.ondragover = () => zone.classList.add("over");
  zone.ondragleave = leave;
  // A tool may keep the drop from reaching the zone, and a pointer reports nothing during a drag.
  zone.onpointermove = leave;
  return zone;
}

/**
 * A tool's page before it has a file.
 * @param {object} parts
 * @param {(string | Node)[]} parts.lede
 * @param {string} parts.prompt
 * @param {HTMLElement[]} parts.buttons
 * @param {string} parts.note
 * @param {HTMLElement} [parts.alternative] Another way to give the input, below the drop zone.
 * @param {string[][]} parts.ways For each way to get a file: a title, a sentence and some code.
 * @param {(string | Node)[]} parts.help
 */
export function introduction({ lede, prompt, buttons, note, alternative, ways, help }) {
  const sections = ways.map(([title, sentence, code]) =>
    make("section", {}, make("h2", {}, title), make("p", {}, sentence), make("pre", { translate: false }, code)),
  );
  return make(
    "div.tool-introduction",
    {},
    make("p.lede", {}, ...lede),
    dropZone(prompt, buttons, note),
    ...(alternative ? [alternative] : []),
    make("div.ways", {}, ...sections),
    make("p", {}, ...help),
  );
}

/**
 * Loads the shared style sheet and a tool's own. The tool works without them too.
 * @param {URL} own
 */
export function loadStyles(own) {
  const load = (/** @type {URL} */ { href }) =>
    new Promise((done) => document.head.append(make("link", { rel: "stylesheet", href, onload: done, onerror: done })));
  return Promise.all([new URL("file-tool.css", import.meta.url), own].map(load));
}
