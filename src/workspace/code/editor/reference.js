// <api-reference system="lab">: the API tab.

import { element, loadApi, paragraphs, usage } from "./api.js";

/** @import { Entry } from "./api.js" */

const style = new CSSStyleSheet();
style.replaceSync(`
  :host { display: block; font-size: 0.92rem; line-height: 1.35; }
  h3 { margin: 0.9em 0 0.2em; font-size: 1em; }
  h3:first-child { margin-top: 0; }
  dl, dd, p { margin: 0; }
  dt { margin-top: 0.4em; color: var(--code-name); font-weight: 600; }
  dt, code { font-family: var(--mono); font-size: 0.92em; }
  dd { padding-left: 1em; }
  p + p { margin-top: 0.25em; }
`);

/** @param {Entry} entry @param {Entry[]} all */
function heading({ owner, kind, name }, all) {
  const isClass = all.some((entry) => entry.owner === name);
  if (owner === "node" || name === "NodeContext") return "The node argument of those functions";
  if (owner || isClass) return owner || name;
  if (kind !== "handler") return "Built in";
  const hasNodeClass = all.some((entry) => entry.owner === "Node");
  return hasNodeClass ? "Functions that you can define instead of a class" : "Functions that you define";
}

export class ApiReference extends HTMLElement {
  async connectedCallback() {
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [style];
    const api = await loadApi(this.getAttribute("system") ?? "");
    if (!api) {
      const retry = element("button", "Try again");
      retry.onclick = () => this.connectedCallback();
      root.replaceChildren(element("p", "The reference did not load. Check your connection. ", retry));
      return;
    }
    /** @type {Map<string, HTMLElement>} */
    const lists = new Map();
    for (const entry of api.entries) {
      const title = heading(entry, api.entries);
      const list = lists.get(title) ?? element("dl");
      list.append(element("dt", usage(entry)), element("dd", ...paragraphs(entry)));
      lists.set(title, list);
    }
    root.replaceChildren(
      ...[...lists].flatMap(([title, list]) => [element("h3", title), list]),
      element("h3", "Modules that you can import"),
      element("p", element("code", api.modules.join(", "))),
    );
  }
}
