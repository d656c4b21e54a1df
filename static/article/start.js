// Starts an article. The simulator loads only when a figure is about to play.

import { connectChart } from "./chart.js";
import { Figure } from "./figure.js";
import { Goal } from "./goal.js";
import { markSolved } from "./solved.js";

/** A figure plays by itself once so much of it is on the screen, or it fills so much of that. */
const IN_VIEW = 0.7;

const lesson = document.querySelector("article")?.dataset.lesson ?? "";
const figures = new Map(
  [...document.querySelectorAll("figure[data-run]")].map((element, index) => [element, new Figure(element, lesson, index)]),
);
document.querySelectorAll("figure.chart").forEach(connectChart);
markSolved(lesson);
for (const box of document.querySelectorAll(":is(.task, .challenge):has([data-frame])")) new Goal(box);

const watcher = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting, intersectionRatio, intersectionRect } of entries) {
      const share = Math.max(intersectionRatio, intersectionRect.height / innerHeight);
      if (!isIntersecting) figures.get(target)?.leave();
      else if (share >= IN_VIEW) figures.get(target)?.enter();
    }
  },
  { threshold: [0, 0.3, 0.5, IN_VIEW, 1] },
);
// Nothing moves until the reader does.
addEventListener("scroll", () => figures.forEach((_, element) => watcher.observe(element)), { once: true });

// Paper gets the figures that the text describes, and what is folded away, apart from long programs.
addEventListener("beforeprint", () => {
  figures.forEach((figure) => figure.reset());
  const folded = document.querySelectorAll(":is(.terms, .task details):not([open])");
  const toggle = () => folded.forEach((details) => details.toggleAttribute("open"));
  toggle();
  addEventListener("afterprint", toggle, { once: true });
});
