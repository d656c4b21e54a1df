// The editor's look. Its colours are the page's, so it follows the page's theme.

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

export const tint = (/** @type {string} */ colour, /** @type {number} */ percent) =>
  `color-mix(in srgb, var(--${colour}) ${percent}%, transparent)`;

const look = EditorView.theme({
  "&": { height: "100%", fontSize: "var(--code-size)", color: "var(--ink)", backgroundColor: "var(--paper)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.38", scrollbarWidth: "thin" },
  ".cm-content": { caretColor: "var(--ink)", paddingBlock: "4px" },
  ".cm-line": { padding: "0 2px 0 10px" },
  ".cm-cursor": { borderLeft: "2px solid var(--ink)" },
  ".cm-gutters": { backgroundColor: "var(--surface)", color: "var(--muted)", border: "0" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "3em", padding: "0 0.6em 0 0" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLine:not(.cm-lit)": { backgroundColor: tint("ink", 4) },
  "&.cm-focused .cm-activeLineGutter": { color: "var(--ink)" },
  ".cm-untested": {
    backgroundImage: "linear-gradient(var(--muted) 50%, transparent 50%)",
    backgroundSize: "3px 25%",
    backgroundRepeat: "repeat-y",
  },
  ".cm-line.cm-lit": { backgroundColor: tint("mark", 20), boxShadow: "inset 4px 0 var(--mark)" },
  ".cm-quoted": { backgroundColor: "var(--mark)", borderRadius: "3px" },
  ".cm-line .cm-quoted, .cm-line .cm-quoted *": { color: "var(--on-mark)" },
  // Beneath the line, where it is visible however long the line is.
  ".cm-lit[data-note]::after": {
    content: "attr(data-note)",
    display: "block",
    position: "sticky",
    left: "4.2em",
    width: "fit-content",
    padding: "0 0.5em",
    borderRadius: "4px",
    backgroundColor: "var(--mark)",
    color: "#14171c",
    font: "600 0.93em/1.5 var(--sans)",
  },
  ".cm-selectionBackground": { backgroundColor: `${tint("code-name", 22)} !important` },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: tint("ink", 15) },
  ".cm-tooltip": {
    backgroundColor: "var(--paper)",
    color: "var(--ink)",
    border: "1px solid var(--edge)",
    borderRadius: "6px",
    boxShadow: "0 4px 14px rgb(0 0 0 / 16%)",
    fontFamily: "var(--sans)",
    maxWidth: "min(32rem, 90vw)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)", maxWidth: "min(22rem, 88vw)", maxHeight: "14em" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0.2em 0.6em" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { backgroundColor: tint("code-name", 16), color: "var(--ink)" },
  ".cm-completionMatchedText": { textDecoration: "none", fontWeight: "700" },
  ".cm-completionDetail": { margin: "0", color: "var(--muted)", fontStyle: "normal" },
  ".cm-tooltip.cm-completionInfo": { padding: "0" },
  ".cm-help": { padding: "0.5em 0.7em", lineHeight: "1.4" },
  ".cm-help b, .cm-help code": { fontFamily: "var(--mono)", fontSize: "0.93em" },
  ".cm-help p": { margin: "0.3em 0 0" },
  ".cm-diagnostic-error": { borderLeft: "4px solid var(--bad)" },
  ".cm-lintRange-error": {
    backgroundImage: "none",
    backgroundColor: tint("bad", 10),
    textDecoration: "underline wavy var(--bad) 1.5px",
    textUnderlineOffset: "3px",
  },
  ".cm-panels": { zIndex: "2", border: "0", backgroundColor: "var(--surface)", color: "var(--ink)" },
  ".cm-keys": { display: "var(--code-keys, none)", gap: "4px", padding: "4px" },
  ".cm-keys button": {
    flex: "auto",
    minWidth: "2.5rem",
    minHeight: "2.5rem",
    border: "1px solid var(--edge)",
    borderRadius: "6px",
    backgroundColor: "var(--paper)",
    color: "inherit",
    font: "0.9rem var(--sans)",
    touchAction: "manipulation",
  },
});

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], fontWeight: "700" },
  { tag: tags.string, color: "var(--ok)" },
  { tag: [tags.number, tags.escape], color: "var(--code-number)" },
  { tag: tags.comment, color: "var(--muted)" },
  {
    tag: [
      tags.function(tags.variableName),
      tags.function(tags.definition(tags.variableName)),
      tags.definition(tags.className),
      tags.meta,
    ],
    color: "var(--code-name)",
  },
]);

export const theme = [look, syntaxHighlighting(colours)];
