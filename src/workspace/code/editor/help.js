// Completion and hover help.

import { autocompletion, snippet } from "@codemirror/autocomplete";
import { globalCompletion, localCompletionSource } from "@codemirror/lang-python";
import { syntaxTree } from "@codemirror/language";
import { hoverTooltip } from "@codemirror/view";

import { make } from "../../../../static/shared/dom.js";
import { loadApi, paragraphs, usage } from "./api.js";

/** @import { Completion, CompletionContext } from "@codemirror/autocomplete" */
/** @import { EditorState } from "@codemirror/state" */
/** @import { Api, Entry } from "./api.js" */

const PROSE = ["String", "FormatString", "Comment"];
const KEYWORDS = (
  "and as assert async await break class continue def del elif else except finally for from global if " +
  "import in is lambda nonlocal not or pass raise return try while with yield"
).split(" ");
const IMPORTED_MODULE = /^\s*(from\s+|import\s+(\w+\s*,\s*)*)$/;
/** The classes of the values that programs conventionally give these names. @type {Record<string, string>} */
const CLASSES = { msg: "Message", message: "Message", reply: "Message", worker: "Server", sim: "Simulation" };

/**
 * The API's members of whatever a program calls `name`.
 * @param {Api} api
 * @param {string} name
 * @param {string} before The program up to here.
 */
function members({ entries }, name, before) {
  const last = (/** @type {RegExp} */ pattern) => [...before.matchAll(pattern)].at(-1)?.[1];
  const owners =
    name === "self"
      ? // Any base class may derive from Node.
        [last(/^class \w+(\(\w|)/gm) ? "Node" : null]
      : [last(new RegExp(`\\b${name} = (\\w+)\\(`, "g")), name, CLASSES[name], name[0].toUpperCase() + name.slice(1)];
  const owner = owners.find((one) => one && entries.some((entry) => entry.owner === one));
  return entries.filter((entry) => entry.owner === owner && entry.kind !== "handler");
}

/**
 * What the API offers for a word that begins at a position, and whether Python's own names fit there too.
 * @param {Api} api
 * @param {EditorState} state
 * @param {number} from
 */
function lookUp(api, state, from) {
  const line = state.sliceDoc(state.doc.lineAt(from).from, from);
  const receiver = /(\w*)\.$/.exec(line)?.[1];
  if (receiver !== undefined) {
    return { line, receiver, entries: receiver ? members(api, receiver, state.sliceDoc(0, from)) : [] };
  }
  const definition = /^(\s*)(async )?def $/.exec(line);
  const entries = api.entries.filter(({ kind, owner }) =>
    definition ? kind === "handler" && Boolean(owner) === Boolean(definition[1]) : kind !== "handler" && !owner,
  );
  return { line, receiver, entries };
}

/** @param {Entry} entry */
function card(entry) {
  const help = make("div", {}, make("b", {}, usage(entry)), ...paragraphs(entry));
  help.className = "cm-help";
  return help;
}

/** @param {Entry} entry @returns {Completion} */
function option(entry) {
  return {
    label: entry.name,
    detail: entry.signature.slice(entry.name.length),
    apply: entry.kind === "handler" ? snippet(`${usage(entry).slice("def ".length)}\n\t\${}`) : undefined,
    info: () => card(entry),
    boost: 1,
  };
}

/** The attributes and methods that the program itself uses on `receiver`. @param {string} text @param {string} receiver */
function ownMembers(text, receiver) {
  const used = [...text.matchAll(new RegExp(`\\b${receiver}\\.(\\w+)`, "g"))];
  const methods = receiver === "self" ? text.matchAll(/^\s+(?:async )?def (?!on_|__)(\w+)/gm) : [];
  return new Set([...used, ...methods].map((match) => match[1]));
}

/** @param {string} system @param {CompletionContext} context */
async function complete(system, context) {
  const { state, pos, explicit } = context;
  if (PROSE.includes(syntaxTree(state).resolveInner(pos, -1).name)) return null;
  const api = (await loadApi(system)) ?? { modules: [], entries: [] };
  const from = context.matchBefore(/\w+/)?.from ?? pos;
  const { line, receiver, entries } = lookUp(api, state, from);
  const isNumber = /^\d/.test(receiver ?? state.sliceDoc(from, pos));
  if (isNumber || (from === pos && !receiver && !explicit)) return null;

  let options = entries.map(option);
  if (IMPORTED_MODULE.test(line)) {
    options = api.modules.map((label) => ({ label }));
  } else if (receiver) {
    const rest = state.sliceDoc(0, from) + " " + state.sliceDoc(pos);
    options.push(...[...ownMembers(rest, receiver)].map((label) => ({ label })));
  } else if (/^\s*from (?!faultline )/.test(line)) {
    return null;
  } else if (receiver === undefined && !/\b(def|class|import) $/.test(line)) {
    options.push(...KEYWORDS.map((label) => ({ label })));
    for (const source of [localCompletionSource, globalCompletion]) {
      // Without their snippets, so that `for` and `if` complete as plain words.
      const found = (await source(context))?.options ?? [];
      options.push(...found.map(({ label }) => ({ label })));
    }
  }
  const isFirst = (/** @type {Completion} */ one, /** @type {number} */ index) =>
    options.findIndex(({ label }) => label === one.label) === index;
  // Enter must start a new line once a name is complete, so an exact match closes the list.
  const word = state.sliceDoc(from, pos);
  if (!explicit && options.some(({ label, apply }) => label === word && !apply)) return null;
  return { from, options: options.filter(isFirst).filter(({ label }) => label.startsWith(word)) };
}

/** Completion and hover help for a system's programs. @param {string} system */
export function help(system) {
  return [
    autocompletion({ override: [(context) => complete(system, context)], icons: false }),
    hoverTooltip(async ({ state }, pos) => {
      const word = state.wordAt(pos);
      const api = await loadApi(system);
      if (!word || !api || PROSE.includes(syntaxTree(state).resolveInner(word.from, 1).name)) return null;
      const name = state.sliceDoc(word.from, word.to);
      const entry = lookUp(api, state, word.from).entries.find((one) => one.name === name);
      return entry ? { pos: word.from, end: word.to, create: () => ({ dom: card(entry) }) } : null;
    }),
  ];
}
