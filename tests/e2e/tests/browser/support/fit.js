// Lists what a step fails to show on a phone's first screen.
window.fitFaults = () => {
  const PICTURE_MIN_PX = 200;
  const TEXT_MIN_PX = 60;
  const faults = [];

  const shown = (selector) =>
    [...document.querySelectorAll(selector)].filter(
      (element) => element.checkVisibility({ visibilityProperty: true }) && getComputedStyle(element).clipPath === "none",
    );

  function expectInFull(name, elements) {
    if (elements.length === 0) faults.push(`there is no ${name}`);
    for (const element of elements) {
      const { top, bottom, left, right } = element.getBoundingClientRect();
      if (top < -1 || left < -1 || bottom > innerHeight + 1 || right > innerWidth + 1) {
        faults.push(`the ${name} is cut off: it spans ${Math.round(top)} to ${Math.round(bottom)} px`);
        continue;
      }
      const isCovered = [top + 3, (top + bottom) / 2, bottom - 3].some(
        (y) => !element.contains(document.elementFromPoint((left + right) / 2, y)),
      );
      if (isCovered) faults.push(`the ${name} is covered`);
    }
  }

  scrollTo(0, 0);
  const picture = shown("[data-fills-phone] .program, #viewport, #stages, #dashboard, #reading, #post-mortem").slice(0, 1);
  expectInFull("headline", shown("#event"));
  expectInFull("picture", picture);
  expectInFull("main button", shown("#go, .answer, #goal-controls :is(button, input)"));
  if (!document.querySelector(".turn, .workspace, .on-call")) expectInFull("Play button", shown("#press-play"));
  if (document.querySelector(".banner")) expectInFull("alert", shown("#alert"));
  if (picture[0]?.clientHeight < PICTURE_MIN_PX) faults.push("the picture is too small");
  for (const words of shown("[data-fills-phone] .words")) {
    expectInFull("text", [words]);
    if (words.clientHeight < TEXT_MIN_PX) faults.push("there is no room for the text");
    const arrow = getComputedStyle(words, "::after");
    const overlap = parseFloat(arrow.width) + parseFloat(arrow.marginRight);
    if (arrow.visibility === "visible" && overlap > 0.5) faults.push("the scroll arrow covers the text");
  }
  if (document.documentElement.scrollWidth > innerWidth) faults.push("the page is too wide");
  return faults;
};
