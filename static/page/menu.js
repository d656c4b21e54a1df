// The site menu's theme button on a static page. It follows crates/teaching/page/src/site/theme.rs.

const KEY = "faultline.theme";
const root = document.documentElement;
const button = document.getElementById("theme");

/** The first press changes the look, whatever the device prefers. */
function themes() {
  const looks = matchMedia("(prefers-color-scheme: dark)").matches ? ["light", "dark"] : ["dark", "light"];
  return ["automatic", ...looks, "projector"];
}

/** @param {string | null} choice */
function show(choice) {
  root.dataset.theme = themes().find((theme) => theme === choice) ?? "automatic";
  const label = `Theme: ${root.dataset.theme}`;
  button?.setAttribute("title", label);
  button?.firstElementChild?.replaceChildren(label);
}

try {
  show(localStorage.getItem(KEY));
} catch {
  show(null);
}

button?.removeAttribute("hidden");
button?.addEventListener("click", () => {
  const order = themes();
  const next = order[(order.indexOf(root.dataset.theme ?? "") + 1) % order.length];
  show(next);
  try {
    localStorage.setItem(KEY, next);
  } catch {
    // Without storage, the choice lasts as long as this page.
  }
});
