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
  ["Or as plain text", "Give the client, the event, the operation and its value.", "0 :invoke :write 1\n0 :ok :write 1"],
];

/** @param {string} id @param {string} words */
const term = (id, words) => make("a", { href: `#/glossary/${id}` }, words);

/**
 * @param {number} maxMib
 * @param {(file: File) => void} onFile
 * @param {() => void} onExample
 */
export const introduceChecker = (maxMib, onFile, onExample) =>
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
    ways: WAYS,
    help: ["The same events as JSON work too, as does a history exported from Faultline."],
  });
