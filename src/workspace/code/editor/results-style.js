// The look of the Tests tab. Its colours are the page's, so it follows the page's theme. Every
// verdict has a shape as well as a colour.

const COLUMNS = [1, 2, 3, 4, 5, 6].map((count) => `.columns-${count} { --columns: ${count}; }`);

export const resultsStyle = new CSSStyleSheet();
resultsStyle.replaceSync(`
  :host { display: block; font-size: 0.9rem; line-height: 1.3; --pitch: 1.85em; }
  * { box-sizing: border-box; }
  p, ul, ol, h3, h4 { margin: 0; padding: 0; font-size: 1em; }
  li { list-style: none; }
  code { font: 0.92em var(--mono); }
  button { padding: 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: pointer; scroll-margin-top: 2rem; }
  :focus-visible { outline: 3px solid var(--ink); outline-offset: 1px; border-radius: 6px; }
  .muted, .head, .detail, .many, .count { color: var(--muted); }
  .said { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  .link { min-height: 24px; color: var(--ink); text-decoration: underline; text-underline-offset: 0.2em; }
  .passed { --tone: var(--code-name); }
  .failed { --tone: var(--bad); }
  .undecided { --tone: var(--muted); }

  .mark { flex: none; position: relative; display: inline-block; width: 1.2em; height: 1.2em; border-radius: 50%; }
  .mark::before, .mark::after { position: absolute; inset: 0; margin: auto; color: var(--paper); }
  .mark:is(.passed, .failed) { background: var(--tone); }
  .mark.passed::before { content: ""; width: 0.24em; height: 0.48em; border: solid; border-width: 0 0.14em 0.14em 0; transform: translateY(-0.06em) rotate(45deg); }
  .mark.failed::before, .mark.failed::after { content: ""; width: 0.66em; height: 0; border-top: 0.15em solid; transform: rotate(45deg); }
  .mark.failed::after { transform: rotate(-45deg); }
  .mark.undecided { border: 1.5px solid var(--ink); border-radius: 0.25em; }
  .mark.undecided::before { content: "?"; color: var(--ink); font: 700 0.9em/1.2 var(--sans); text-align: center; }
  .mark.waiting { border: 1.5px solid var(--edge); opacity: 0.6; }
  .mark.skipped::before { content: ""; width: 0.6em; height: 0; border-top: 2px solid var(--edge); }

  .count, .count span, .kinds, .kinds li, h4, .seeds { display: flex; align-items: center; gap: 0.4em; }
  .count { gap: 0.8em; white-space: nowrap; }
  .expand { display: var(--expander, none); }
  .key li { display: flex; align-items: center; gap: 0.4em; margin-top: 0.2em; }
  .kinds { flex-wrap: wrap; gap: 0 1.1em; color: var(--ink); }

  .banner { display: flex; align-items: center; gap: 0.4em 0.7em; margin: 0 -0.6em 0.5rem; padding: 0.45em 0.6em; border-radius: 10px; }
  .banner, .open { background: color-mix(in srgb, var(--tone, var(--muted)) 8%, var(--paper)); }
  .banner.passed { flex-wrap: wrap; box-shadow: inset 0 0 0 2px var(--tone); }
  .banner.passed > .mark { font-size: 1.8em; }
  .banner.passed b { font-size: 1.2em; }
  .banner.passed .kinds { gap: 0 0.8em; font-size: 0.92em; }
  .explored, .untested { margin-bottom: 0.5rem; }
  .buttons { display: flex; gap: 0.5em; margin-left: auto; }
  .plain, .black, .show { min-height: 2.6em; padding: 0 1em; border: 1.5px solid var(--edge); border-radius: 8px; background: var(--paper); text-align: center; }
  .black, .show { border: 2px solid var(--ink); font-weight: 700; }
  .black { background: var(--ink); color: var(--paper); }

  ${COLUMNS.join("")}
  .table { container-type: inline-size; }
  .head { display: flex; align-items: end; justify-content: space-between; gap: 0.6em; margin: -0.5rem -0.6em 0; padding: 0.4rem 0.6em 0.2em; }
  .standing { display: flex; flex-wrap: wrap; align-items: center; gap: 0 1.1em; }
  .standing > :empty { display: none; }
  .pinned { position: sticky; z-index: 1; top: -0.5rem; background: var(--paper); }
  .rows { display: grid; grid-template-columns: fit-content(11.5em) minmax(0, 1fr) auto; column-gap: 0.9em; margin-inline: -0.6em; }
  .rows > li, .line { grid-column: 1 / -1; display: grid; grid-template-columns: subgrid; align-items: center; }
  .rows > li { padding-inline: 0.6em; }
  .line { min-height: 1.8em; padding-block: 0.1em; }
  .line[data-action] { cursor: pointer; }
  .name { font-weight: 700; }
  button.name { min-height: 24px; }
  .name[aria-expanded="false"] { text-decoration: underline; text-decoration-color: var(--edge); text-underline-offset: 0.2em; }
  .detail { display: var(--detail-display, block); line-height: 1.15; }
  .marks { flex: none; display: grid; grid-template-columns: repeat(var(--columns), var(--pitch)); place-items: center; margin-right: -0.3em; }
  .many span { grid-column: 2 / -1; justify-self: start; padding-left: 0.3em; }
  .stale .mark { filter: grayscale(1); opacity: 0.45; }

  .open { margin-block: 0.15em; padding-block: 0.1em 0.5em; border-radius: 10px; }
  .stale .open { --tone: var(--muted); }
  .explanation { grid-column: 1 / -1; display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: start; gap: 0.15em 1em; }
  .explanation > div { display: contents; overflow-wrap: anywhere; }
  .explanation > div > :not(.found) { grid-column: 1 / -1; }
  .found { font-size: 1.04em; white-space: pre-wrap; }
  .found b { color: var(--tone); }
  .schedule { font-size: 0.92em; }
  .source { padding: 0 0.3em; border-radius: 4px; background: var(--mark); color: #14171c; white-space: nowrap; }
  .show { grid-area: 1 / 2; flex: none; width: calc(5 * var(--pitch) - 0.6em); margin-top: 0.2em; padding: 0; }
  .frames li { display: flex; align-items: baseline; gap: 0.8em; white-space: nowrap; }
  .frames code { overflow: hidden; text-overflow: ellipsis; }

  section { margin-top: 0.6em; padding-top: 0.5em; border-top: 1px solid var(--hair); }
  h4 { flex-wrap: wrap; margin-top: 0.45em; }
  h4 .muted { font-weight: 400; }
  section li { margin: 0.15em 0 0 2.7em; list-style: disc; }
  section > .muted { margin-top: 0.45em; }

  @container (max-width: 30em) {
    .head, .line { --pitch: 1.55em; }
    .name, .detail { grid-column: 1 / 3; }
    .line .marks { grid-area: 1 / 3 / 3; font-size: var(--marks-size, 1em); }
    .head .kinds { display: var(--detail-display, flex); }
    .seeds { display: none; }
    .explanation { display: flex; flex-direction: column; align-items: stretch; gap: 0.3em; }
    .explanation > div { display: var(--detail-display, contents); }
    .found { order: -2; }
    .show { order: var(--show-order, -1); width: auto; min-height: var(--show-height, 2.6em); }
  }
  @media (pointer: coarse) {
    .link, .line[data-action], .plain, .black, .show { min-height: 2.5rem; }
  }
  @media (forced-colors: active) {
    .mark:is(.passed, .failed) { border: 1px solid; }
  }
`);
