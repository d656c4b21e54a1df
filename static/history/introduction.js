// The history checker's page before it has a file.

import { button } from "../shared/button.js";
import { make } from "../shared/dom.js";
import { chooser, introduction } from "../shared/file-tool.js";

const WAYS = [
  ["Jepsen or Maelstrom", "Use the history, or the log, of the latest test.", "store/latest/history.edn\nstore/latest/jepsen.log"],
  [
    "Your own tests, as EDN",
    "Write a line for each request and each response.",
    "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}",
  ],
  [
    "Or as plain text",
    "Give the process (a client), the type, the function, any key and the value.",
    "alice invoke write x 1\nalice ok write x 1\nbob invoke read x\nbob ok read x 1",
  ],
];

const TYPED_EXAMPLE = [
  "alice invoke write x 1",
  "alice ok write x 1",
  "alice invoke write y 2",
  "alice ok write y 2",
  "bob invoke read x",
  "bob ok read x nil",
].join("\n");

/**
 * A box to type or paste a history into. It stays on the page, so that a line can be corrected.
 * @param {(file: File) => void} onFile
 */
export function pasteBox(onFile) {
  const text = make("textarea", { id: "history-text", className: "field", rows: 6, spellcheck: false, required: true });
  text.setAttribute("autocapitalize", "off");
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    onFile(new File([text.value], "your text"));
  };
  const example = button("history-typed-example", "Insert an example with keys", () => {
    text.value = [text.value.trimEnd(), TYPED_EXAMPLE].filter(Boolean).join("\n");
    text.focus();
  });
  const check = make("button", { id: "history-check-text", className: "btn" }, "Check this text");
  const label = make("label", { htmlFor: text.id }, "Or type or paste a history");
  return make("form", { id: "history-paste", onsubmit }, label, text, make("div.row", {}, check, example));
}

/** @param {string} id @param {string} words */
const term = (id, words) => make("a", { href: `#/glossary/${id}` }, words);

/**
 * @param {number} maxMib
 * @param {(file: File) => void} onFile
 * @param {() => void} onExample
 * @param {HTMLElement} typed
 */
export const introduceChecker = (maxMib, onFile, onExample, typed) =>
  introduction({
    lede: [
      "A history records what each client asked and what it was told. Faultline checks registers and key-value stores for ",
      term("linearizability", "linearizability"),
      ", and transactions for violations of an ",
      term("isolation-level", "isolation level"),
      ", such as lost updates and write skew.",
    ],
    prompt: "Drop a history here",
    buttons: [chooser("history-choose", "Choose a file", onFile), button("history-example", "Open an example", onExample)],
    note: `It never leaves this device, and can be up to ${maxMib} MiB.`,
    alternative: typed,
    ways: WAYS,
    help: ["The same events as JSON work too, as does a history exported from Faultline."],
  });
