// What the page says before it has a file.

import { make } from "../shared/dom.js";
import { chooser, introduction } from "../shared/file-tool.js";
import { offer } from "./files.js";

const WAYS = [
  ["Go", "Your code and Maelstrom’s library work unchanged.", "GOOS=wasip1 GOARCH=wasm go build -o node.wasm"],
  ["Rust", "The program must not start threads.", "rustup target add wasm32-wasip1\ncargo build --release --target wasm32-wasip1"],
  ["Any language", "Test it in a terminal, then drop its run.faultline here.", "faultline test -w echo --bin ./node \\\n  --time-limit 10"],
];

/** @param {string} words */
export const manual = (words) => make("a", { href: new URL("manual.html", import.meta.url).href, target: "_blank" }, words);

const LEDE =
  "A node is a program that reads and writes JSON messages, as in Maelstrom and Gossip Glomers. Faultline runs a " +
  "cluster of them, breaks the network and checks every response. If something goes wrong, you can rewind to see why.";

export const introduceTester = () =>
  introduction({
    lede: [LEDE],
    prompt: "Drop a .wasm module or a run.faultline here",
    buttons: [chooser("test-choose", "Choose a file", offer)],
    note: "It never leaves this device, and a module cannot reach your files or the network.",
    ways: WAYS,
    help: ["No node yet? ", manual("The manual"), " takes you from an empty folder to your first report."],
  });
