// A first step's markup, as src/lesson_page writes it. The ids are those of the live controls, to
// which early presses are passed on. A browser test holds the two layouts together.

/** @import { Reader, Stage, Still } from "./types.d.ts" */

/** @type {(condition: unknown, html: string) => string} */
const when = (condition, html) => (condition ? html : "");

/** @type {(id: string, classes: string, content: string, attributes?: string) => string} */
const button = (id, classes, content, attributes = "") =>
  `<button id="${id}" class="${classes}" ${attributes}>${content}</button>`;

/**
 * Everything but the pictures, which are chosen once the stage has a size.
 * @param {Still} still
 * @param {Reader} reader
 */
export function page(still, { isPhone, showsTools }) {
  const { legend } = still.stages[0];
  return `${header(still, showsTools)}
    <main id="main" class="lesson ${when(still.isIncident, "briefing")}"
      ${when(!showsTools, "data-tools-hidden")} ${when(isPhone, "data-fills-phone")}>
      <div class="event">
        <h2 id="event" data-reserved="${still.reservedHeading}">${still.heading}</h2>
        ${when(still.slider, slider(still))}
        ${when(showsTools && !still.isIncident, `<div class="view-switch">${viewSwitch(still, still.stages[0])}</div>`)}
      </div>
      <div class="scene">${editor(still)}<div class="stages" id="stages"></div></div>
      ${when(legend !== null, `<div class="legend" aria-hidden="true">${legend}</div>`)}
      ${sentence(still, isPhone)}
      <div class="strip">${player()}${when(!still.isIncident, button("tools", "btn", "Explore this run", 'aria-expanded="false"'))}</div>
      ${still.definitions}
    </main>`;
}

/** @type {(still: Still, showsTools: boolean) => string} */
function header({ slug, system, title, subtitle }, showsTools) {
  const spare = "plain wide-only";
  const hashLabel = '<span class="wide-only">Hash playground</span><span class="narrow-only">Hashes</span>';
  return `<header class="top ${when(!showsTools, "brief")}">
    <a class="logo" href="#/">
      <svg viewBox="0 0 22 16"><path d="M1 8h7l2-6 3 12 2-6h6"/></svg><span class="wide-only"></span>
    </a>
    <a class="title" id="title" href="read/${slug}/"><h1>${title}</h1><small class="wide-only">${subtitle}</small></a>
    <span class="space"></span>
    ${when(system === "sharding", `<a class="plain" id="hash-playground" href="#/hash">${hashLabel}</a>`)}
    <a class="plain" id="article" href="read/${slug}/">Article</a>
    ${button("add-to-story", spare, "Add to a story")}
    ${button("compare", spare, "Compare")}${button("share-run", spare, "Share")}
    ${button("more-toggle", "plain", "Menu")}
  </header>`;
}

/** @type {(still: Still, stage: Stage) => string} */
export function viewSwitch({ panes, followed, hasResults }, { shown, hasRoom }) {
  const runs = panes.map((title, pane) => button(`follow-${pane}`, "", title, `aria-pressed="${pane === followed}"`));
  const views = Object.entries({ mechanism: "Cluster", result: "Results", ...(hasRoom && { both: "Both" }) }).map(
    ([view, words]) => button(`show-${view}`, "", words, `aria-pressed="${view === shown}"`),
  );
  return (
    when(runs.length > 1 && shown !== "result", `<div class="runs">${runs.join("")}</div>`) +
    when(hasResults, `<div class="views">${views.join("")}</div>`)
  );
}

/**
 * It only keeps the live slider's space, because there is no run to change yet.
 * @param {Still} still
 */
function slider({ slider: label }) {
  return `<div class="step-slider reserved">
    <label>${label}</label>
    <div class="rail"><input type="range" disabled><div class="ticks"></div></div>
    <input class="reading" disabled>
  </div>`;
}

/** @param {Still} still */
function editor({ slug, program }) {
  if (!program) return "";
  const name = slug.replace(/^\d+-/, "").replaceAll("-", "_");
  return `<div id="program" class="program ${when(!program.isQuoted, "aside")}"><div class="code"><div class="code-body">
    <div class="code-head"><h2>${name}.py</h2><span class="btn quiet"></span></div>
    <div class="code-editor"><textarea readonly aria-label="The program">${program.text}</textarea></div>
  </div></div></div>`;
}

/** @type {(still: Still, isPhone: boolean) => string} */
function sentence({ say, interim, answers, button: label, stepCount }, isPhone) {
  const options = answers.map((words) => `<button class="answer">${words}</button>`).join("");
  const dots = `<span class="dots"><i class="now"></i>${"<i></i>".repeat(stepCount - 1)}</span>`;
  const words = `<p class="say" id="say"><bdi>${interim ?? say}</bdi></p>`;
  let told = `<div class="told">${words}</div>`;
  let go = options ? `<div class="answers">${options}</div>` : button("go", "black", label);
  if (interim) {
    told = `<div class="told interim"><div>${words}</div><div class="reserved"><p class="say"><bdi>${say}</bdi></p></div></div>`;
    go = button("go", "black", "Skip ahead");
    go += options ? `<div class="answers reserved">${options}</div>` : `<button class="black reserved">${label}</button>`;
  }
  return `<section class="sentence" aria-label="The lesson">
    <div class="words" ${when(isPhone, 'tabindex="0"')}>${told}</div>
    <div class="go">
      ${go}
      <div class="steps">${button("jump", "back step-picker", `${dots}<span>Steps</span>`)}</div>
    </div>
  </section>`;
}

/** Until there is a run to seek in, the timeline's place says why. */
function player() {
  const icon = '<svg viewBox="0 0 24 24"><path class="solid" d="M8 5.5v13l10.5-6.5z"/></svg>';
  return `<div class="player">
    <span id="press-back" class="btn icon"></span>
    ${button("press-play", "btn icon play", icon, 'aria-label="Play"')}
    <p class="timeline muted" role="status">Loading the lab…</p>
  </div>`;
}
