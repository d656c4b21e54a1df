// <api-reference system="lab">: the API tab. An entry takes one line until it is opened or found.

import { make } from "../../../../static/shared/dom.js";
import { loadApi, paragraphs, usage } from "./api.js";
import { keepKeys } from "./keep-keys.js";

/** @import { Api, Entry } from "./api.js" */

const style = new CSSStyleSheet();
style.replaceSync(`
  :host { display: block; font-size: 0.92rem; line-height: 1.35; }
  h3 { margin: 0.6em 0 0.1em; font-size: 1em; }
  p { margin: 0; }
  code { font-family: var(--mono); font-size: 0.92em; }
  .search { position: sticky; top: -0.5rem; margin-top: -0.5rem; padding: 0.4rem 0 0.2rem; background: var(--paper); }
  input { box-sizing: border-box; width: 100%; padding: 0.25em 0.6em; border: 1.5px solid var(--edge); border-radius: 8px; background: none; color: inherit; font: inherit; }
  :focus-visible { outline: 2px solid var(--ink); outline-offset: -2px; border-radius: 6px; }
  summary { padding-block: 0.15rem; min-height: 1.25rem; cursor: pointer; scroll-margin-top: 2.5rem; }
  .entry:not([open]) > summary { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .entry > summary code { margin-right: 0.6em; color: var(--code-name); font-weight: 600; }
  .entry > summary span, [role="status"] { color: var(--muted); }
  .entry[open] > summary span { display: none; }
  .entry > p { margin: 0 0 0.3em 1.1em; }
  .functions { margin-top: 0.6em; }
  .functions > summary { font-weight: 700; }
  @media (pointer: coarse) {
    input { min-height: 2.5rem; font-size: 16px; }
    summary { padding-block: 0.6rem; }
  }
`);

/** Whether an entry belongs to the functions that a program can define instead of a `Node`. @param {Entry} entry @param {Entry[]} all */
function isAlternative({ owner, kind, name }, all) {
  const hasNodeClass = all.some((entry) => entry.owner === "Node");
  return hasNodeClass && (owner === "node" || name === "NodeContext" || (!owner && kind === "handler"));
}

/** @param {Entry} entry @param {Entry[]} all */
function heading({ owner, kind, name }, all) {
  const isClass = all.some((entry) => entry.owner === name);
  if (owner === "node" || name === "NodeContext") return "The node argument of those functions";
  if (owner || isClass) return owner || name;
  return kind === "handler" ? "Functions that you define" : "Built in";
}

/** Entries under their headings. @param {Entry[]} entries @param {Entry[]} all @param {boolean} isOpen */
function listing(entries, all, isOpen) {
  const item = (/** @type {Entry} */ entry) => {
    const summary = make("summary", {}, make("code", {}, usage(entry)), " ", make("span", {}, entry.doc.split(/(?<=\.)\s/)[0].replaceAll("`", "")));
    return make("details.entry", isOpen ? { open: true } : {}, summary, ...paragraphs(entry));
  };
  const titles = new Set(entries.map((entry) => heading(entry, all)));
  return [...titles].flatMap((title) => [make("h3", {}, title), ...entries.filter((entry) => heading(entry, all) === title).map(item)]);
}

/** What matches every word of a query, with the entries that it names first. @param {Api} api @param {string} query */
function found({ entries, modules }, query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (/** @type {string} */ text) => words.every((word) => text.toLowerCase().includes(word));
  const isNamed = (/** @type {Entry} */ entry) => Number(matches(usage(entry)));
  const hits = entries.filter((entry) => matches(`${usage(entry)} ${entry.doc}`)).sort((a, b) => isNamed(b) - isNamed(a));
  const others = hits.filter((entry) => isAlternative(entry, entries));
  const main = hits.filter((entry) => !others.includes(entry));
  const names = modules.filter(matches);
  // A short reference needs no folding.
  const isOpen = words.length > 0 || entries.length <= 8;
  const parts = listing(main, entries, isOpen);
  if (names.length) parts.push(make("h3", {}, "Modules that you can import"), make("p", {}, make("code", {}, names.join(", "))));
  if (others.length) {
    const title = make("summary", {}, "The function API, for programs without a Node class");
    parts.push(make("details.functions", parts.length ? {} : { open: true }, title, ...listing(others, entries, isOpen)));
  }
  return parts;
}

export class ApiReference extends HTMLElement {
  #root = this.attachShadow({ mode: "open" });

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [style];
    keepKeys(this.#root);
  }

  async connectedCallback() {
    const api = await loadApi(this.getAttribute("system") ?? "");
    if (!api) {
      const retry = make("button", {}, "Try again");
      retry.onclick = () => this.connectedCallback();
      this.#root.replaceChildren(make("p", {}, "The reference did not load. Check your connection. ", retry));
      return;
    }
    const field = make("input", { type: "search", placeholder: "Search the API", ariaLabel: "Search the API" });
    const [list, status] = [make("div", {}, ...found(api, "")), make("p", { role: "status" })];
    field.oninput = () => {
      list.replaceChildren(...found(api, field.value));
      status.textContent = list.firstChild ? "" : "Nothing in the API matches that.";
      this.parentElement?.scrollTo(0, 0);
    };
    this.#root.replaceChildren(make("div.search", {}, field), status, list);
  }
}
