// Marks the challenges that the reader has solved, here or in the lesson.

/**
 * The stored results of a lesson; see "Browser storage" in docs/formats.md.
 * @param {string} site The site's path.
 * @param {string} lesson
 */
function results(site, lesson) {
  try {
    return localStorage.getItem(`${site}faultline.results.v1.${lesson}`)?.split("\n") ?? [];
  } catch {
    return [];
  }
}

/**
 * Call this before a goal's button takes the place of its link.
 * @param {string} lesson
 */
export function markSolved(lesson) {
  const challenges = [...document.querySelectorAll("a.try")].map((element) => {
    const { pathname, hash, parentElement } = /** @type {HTMLAnchorElement} */ (element);
    const mark = Object.assign(document.createElement("strong"), { className: "solved", textContent: "Solved" });
    parentElement?.querySelector("small")?.append(" ", mark);
    return { mark, site: pathname, id: new URLSearchParams(hash.split("?")[1]).get("step") };
  });
  const update = () => {
    for (const { mark, site, id } of challenges) {
      mark.hidden = !results(site, lesson).some((line) => line.startsWith(`goal ${id} solved `));
    }
  };
  update();
  // A goal's frame and other tabs save results, and Back may restore this page as it was left.
  addEventListener("storage", update);
  addEventListener("pageshow", update);
}
