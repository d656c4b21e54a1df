// A report inside the page.

import { make } from "../shared/dom.js";
import { offer } from "./files.js";

const FOLDER = new URL("report/", import.meta.url);

/**
 * The frame inherits the site's security policy, which forbids inline code, so it gets the site's
 * copies. A program's own text is escaped, and cannot match these patterns.
 * @param {string} html
 */
const forSite = (html) =>
  html
    .replace("<html", `<html data-theme="${document.documentElement.dataset.theme}"`)
    // The page has its own, and the diagram needs the height.
    .replace("<header>", '<header style="visibility: hidden; height: 0.5rem; min-height: 0; padding: 0">')
    .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "")
    .replace(/<style>.*?<\/style>/s, () => `<link rel="stylesheet" href="${FOLDER}style.css">`)
    .replace(/<script type="module">.*?<\/script>/s, () => `<script type="module" src="${FOLDER}start.js"></script>`);

/** @param {import("./types.js").Report} report */
export function reportFrame({ html, headline, fingerprint }) {
  const frame = make("iframe", { id: "test-report", title: `Report: ${headline}`, srcdoc: forSite(html) });
  frame.dataset.fingerprint = fingerprint;
  frame.onload = () => {
    followTheme();
    // The frame covers most of the page, and has drops of its own.
    frame.contentDocument?.addEventListener("dragover", (event) => event.preventDefault());
    frame.contentDocument?.addEventListener("drop", (event) => {
      event.preventDefault();
      if (event.dataTransfer?.files[0]) offer(event.dataTransfer.files[0]);
    });
  };
  return frame;
}

export const shownFrame = () => /** @type {HTMLIFrameElement | null} */ (document.getElementById("test-report"));

function followTheme() {
  const root = shownFrame()?.contentDocument?.documentElement;
  if (root) root.dataset.theme = document.documentElement.dataset.theme;
}

new MutationObserver(followTheme).observe(document.documentElement, { attributeFilter: ["data-theme"] });
