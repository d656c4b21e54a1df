// Files on their way in and out.

import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";

/** The worker has the last word on sizes; this saves reading a file that is far too large. */
const MAX_MIB = 256;
const RECORDING = "faultline-recording ";

/**
 * Says what a file is, and copies it: a browser cannot read one again once it has been rebuilt.
 * @param {File} file
 * @throws {string} A sentence for the user.
 */
export async function inspect(file) {
  const unreadable = () => Promise.reject("The browser could not read it. If it has changed, choose it again.");
  const head = await file.slice(0, RECORDING.length).text().catch(unreadable);
  const isModule = head.startsWith("\0asm");
  if (!head) throw "It is empty.";
  if (!isModule && head !== RECORDING) {
    throw "It is neither a WebAssembly module nor a recording. Compile your program for WASI, or run it with faultline test.";
  }
  if (file.size > MAX_MIB * 2 ** 20) throw `It has ${Math.ceil(file.size / 2 ** 20)} MiB, and the limit is ${MAX_MIB} MiB.`;
  const copy = await new Response(file.stream()).blob().catch(unreadable);
  return { isModule, copy: new File([copy], file.name) };
}

/**
 * Opens a file as if it had been dropped on the page.
 * @param {File} file
 */
export function offer(file) {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(file);
  document.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
}

/** @param {string} download @param {BlobPart} content */
function save(download, content) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  make("a", { href, download }).click();
  // The browser has taken the file by then.
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}

/** @param {BlobPart} recording @param {string} [html] */
export const downloads = (recording, html) => [
  ...(html ? [button("test-save-report", "Download report", () => save("report.html", html))] : []),
  button("test-save-run", "Download recording", () => save("run.faultline", recording)),
];
