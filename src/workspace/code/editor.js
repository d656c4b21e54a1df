// The code editor: CodeMirror for Python, bundled by the build and loaded when a lesson with code
// is opened. It offers `globalThis.codeEditor.mount`, and defines the workspace's custom elements.
//
// It lives in a shadow tree, because there CodeMirror brings its style sheets as objects; in the
// document it would write style elements, which the page's security policy forbids.

import { acceptCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore } from "@codemirror/commands";
import { pythonLanguage } from "@codemirror/lang-python";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { lintKeymap, linter, setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import {
  EditorView,
  drawSelection,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
} from "@codemirror/view";

import { make } from "../../../static/shared/dom.js";
import { annotations } from "./editor/annotations.js";
import { loadApi } from "./editor/api.js";
import { DebugPart, Debugging, debuggedLines } from "./editor/debugging.js";
import { PaneDivider } from "./editor/divider.js";
import { download, readProgram } from "./editor/files.js";
import { help } from "./editor/help.js";
import { TAB_SIZE, spacesOnly, withSpaces } from "./editor/indentation.js";
import { diagnostic, light, lit, position, quote, quoted, quotes } from "./editor/marks.js";
import { ApiReference } from "./editor/reference.js";
import { SourceView } from "./editor/source.js";
import { TestCount, TestResults, Tests } from "./editor/tests.js";
import { theme } from "./editor/theme.js";
import { touchKeys } from "./editor/touch.js";
import { markUntested, untestedMarks } from "./editor/untested.js";
import { wrap } from "./editor/wrap.js";

/** @import { Fault } from "./editor/marks.js" */

const KEYS =
  "Press Escape to leave the editor, Ctrl+Enter to run the program, Ctrl+Space for completions, " +
  "F8 to go to the error, or F9 to find the calls that ran this line.";

/**
 * Puts an editor into an element, over the plain field in it, whose text and cursor it takes over.
 * @param {HTMLElement} host
 * @param {string} text
 * @param {string} system Whose API is completed.
 * @param {number} maxBytes The largest file that can be opened.
 * @param {(what: string, value: string | object) => void} tell See `Event` in editor.rs.
 */
function mount(host, text, system, maxBytes, tell) {
  const plain = /** @type {HTMLTextAreaElement} */ (host.querySelector("textarea"));
  const { selectionStart: anchor, selectionEnd: head, scrollTop } = plain;
  const isWriting = document.activeElement === plain;
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });

  const open = (/** @type {File} */ file) =>
    readProgram(file, maxBytes).then(
      (program) => tell("opened", withSpaces(program)),
      (error) => tell("refused", error.message),
    );
  const chooser = make("input", { type: "file", accept: ".py,.star", hidden: true });
  chooser.onchange = () => {
    if (chooser.files?.length) open(chooser.files[0]);
    chooser.value = "";
  };
  root.replaceChildren(chooser);

  const run = () => (tell("run", ""), true);
  // Tab and Shift+Tab skip the contents of a shadow host that has a negative tabindex.
  const leave = () => ((host.tabIndex = -1), host.focus(), true);
  const allowEntry = () => host.removeAttribute("tabindex");

  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: text,
      selection: isWriting ? { anchor, head } : undefined,
      extensions: [
        debuggedLines(false),
        annotations,
        linter(null),
        lit,
        quoted,
        untestedMarks,
        history(),
        drawSelection(),
        indentOnInput(),
        indentUnit.of(" ".repeat(TAB_SIZE)),
        EditorState.tabSize.of(TAB_SIZE),
        spacesOnly,
        bracketMatching(),
        highlightActiveLine(),
        highlightActiveLineGutter(),
        pythonLanguage,
        help(system),
        touchKeys,
        theme,
        wrap,
        // Code copied from web pages often has characters that only look like spaces.
        EditorView.clipboardInputFilter.of((pasted) =>
          pasted.replace(/[\u00a0\u2000-\u200a\u202f\u3000]/g, " ").replace(/[\u200b\u2060\ufeff]/g, ""),
        ),
        EditorView.contentAttributes.of({
          "aria-label": plain.ariaLabel ?? "",
          "aria-description": KEYS,
          autocapitalize: "off",
          autocorrect: "off",
          spellcheck: "false",
          tabindex: "0",
        }),
        keymap.of([
          { key: "Mod-Enter", run },
          // On a Mac, Mod is Command; Ctrl+Enter works there too.
          { key: "Ctrl-Enter", run },
          { key: "Tab", run: (editor) => acceptCompletion(editor) || indentMore(editor), shift: indentLess },
          { key: "Escape", run: leave },
          ...lintKeymap,
          ...historyKeymap,
          ...defaultKeymap,
        ]),
        EditorView.domEventHandlers({
          focus: allowEntry,
          drop(event) {
            const file = event.dataTransfer?.files[0];
            if (!file || /\.(wasm|faultline)$/.test(file.name)) return false;
            // Elsewhere on the page, a dropped file is taken for a run file.
            event.stopPropagation();
            open(file);
            return true;
          },
        }),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged) return;
          tell("changed", update.state.doc.toString());
          tests.edited(update.transactions.some((one) => one.isUserEvent("input") || one.isUserEvent("delete")));
        }),
      ],
    }),
  });
  view.scrollDOM.scrollTop = scrollTop;
  if (isWriting) view.focus();
  loadApi(system);

  host.addEventListener("blur", allowEntry);
  host.addEventListener("keydown", (event) => {
    const hasLeft = event.composedPath()[0] === host;
    // The page's hot keys must not fire while someone types.
    const isEntering = hasLeft && event.key === "Enter" && !event.ctrlKey && !event.metaKey;
    if (!hasLeft || isEntering) event.stopPropagation();
    if (isEntering) {
      event.preventDefault();
      view.focus();
    }
  });

  /** Scrolls a line to the middle of the editor, without scrolling the page. @param {number} line */
  const centre = (line) =>
    view.requestMeasure({
      read: () => view.lineBlockAt(position(view.state.doc, line, 1)),
      write({ top, bottom }) {
        const box = view.scrollDOM;
        const isVisible = top >= box.scrollTop && bottom + 8 <= box.scrollTop + box.clientHeight;
        if (!isVisible) box.scrollTop = top - box.clientHeight / 2;
      },
    });

  const setLit = (/** @type {number} */ line, /** @type {string} */ note) => {
    view.dispatch({ effects: light.of({ line, note }) });
    if (line && !view.hasFocus) centre(line);
  };
  const goTo = (/** @type {number} */ line, column = 1) => {
    const at = position(view.state.doc, line, column);
    view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { yMargin: 60 }) });
    view.focus();
  };
  const setUntested = (/** @type {number[]} */ lines) => view.dispatch({ effects: markUntested.of(lines) });
  const tests = new Tests({ text: () => view.state.doc.toString(), setUntested, goTo, tell });
  const debugging = new Debugging(view, tell, () => tests.suite());

  // In an exercise, the shortcut works outside the editor too.
  const runAnywhere = (/** @type {KeyboardEvent} */ event) => {
    const isShortcut = event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.defaultPrevented;
    if (!isShortcut || !tests.hasExercise || document.querySelector("dialog[open]")) return;
    event.preventDefault();
    run();
  };
  document.addEventListener("keydown", runAnywhere);

  return {
    setText(/** @type {string} */ insert) {
      if (insert === view.state.doc.toString()) return;
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    },
    setFault(/** @type {Fault | null} */ fault) {
      view.dispatch(setDiagnostics(view.state, fault ? [diagnostic(view.state.doc, fault)] : []));
    },
    debugging,
    setLit,
    setQuoted(/** @type {string} */ phrases) {
      if (phrases === view.state.field(quoted)) return;
      view.dispatch({ effects: quote.of(phrases) });
      const [first] = quotes(view.state.doc, phrases);
      if (first && !view.hasFocus) centre(view.state.doc.lineAt(first.from).number);
    },
    goTo,
    setExercise: tests.setExercise.bind(tests),
    runTests: () => tests.run(),
    stopTests: () => tests.stop(),
    chooseFile: () => chooser.click(),
    download: (/** @type {string} */ name) => download(name, view.state.doc.toString()),
    focus: () => view.focus(),
    destroy() {
      document.removeEventListener("keydown", runAnywhere);
      tests.destroy();
      debugging.destroy();
      view.destroy();
    },
  };
}

if (!("codeEditor" in globalThis)) {
  customElements.define("pane-divider", PaneDivider);
  customElements.define("api-reference", ApiReference);
  customElements.define("source-view", SourceView);
  customElements.define("test-results", TestResults);
  customElements.define("test-count", TestCount);
  customElements.define("debug-part", DebugPart);
  Object.assign(globalThis, { codeEditor: { mount } });
}
