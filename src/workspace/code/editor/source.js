// <source-view>: a Python file to read, with the editor's colours and hover help. Its text is the file.

import { pythonLanguage } from "@codemirror/lang-python";
import { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { annotations } from "./annotations.js";
import { debuggedLines } from "./debugging.js";
import { help } from "./help.js";
import { theme } from "./theme.js";
import { wrap } from "./wrap.js";

export class SourceView extends HTMLElement {
  #root = this.attachShadow({ mode: "open" });
  /** @type {EditorView | undefined} */
  #view;

  constructor() {
    super();
    // The arrow keys and the space bar scroll the file, and must not move the run.
    this.addEventListener("keydown", (event) => event.ctrlKey || event.metaKey || event.stopPropagation());
  }

  get view() {
    return this.#view;
  }

  connectedCallback() {
    // The page may add the text after the element.
    queueMicrotask(() => {
      if (!this.isConnected) return;
      this.#view ??= new EditorView({
        root: this.#root,
        parent: this.#root,
        doc: this.textContent ?? "",
        extensions: [
          EditorState.readOnly.of(true),
          EditorView.contentAttributes.of({ "aria-label": "protocol.py", inputmode: "none", tabindex: "0" }),
          debuggedLines(true),
          annotations,
          pythonLanguage,
          help("protocol"),
          theme,
          wrap,
        ],
      });
    });
  }

  disconnectedCallback() {
    this.#view?.destroy();
    this.#view = undefined;
  }
}
