// Keeps a lesson's own page in the address bar, so that a copied link has its preview in a chat.
// The fragment alone says what is open: `SLUG.html` is the home page under another title.

/** The lessons with such a page. The site that one works on has none. */
export const lessons = document.querySelector("meta[name=lessons]")?.getAttribute("content")?.match(/\S+/g) ?? [];

// Some hosts drop the extension.
const own = lessons.find((slug) => location.pathname.replace(/\.html$/, "").endsWith(`/${slug}`));

/** The path of the home page. */
export const home = own ? new URL(".", location.href).pathname : location.pathname;

/** The lesson or playground in the fragment, and what follows its name. */
export function route() {
  const [, slug = "", query = ""] = /^#\/([\w-]+)\/?(.*)/.exec(location.hash) ?? [];
  return { slug, query };
}

/** Has the path follow the fragment from now on. */
export function followFragment() {
  if (own && !location.hash) history.replaceState(null, "", `#/${own}`);
  if (lessons.length === 0 || window.top !== window) return;
  let path = "";
  const follow = () => {
    const { slug, query } = route();
    // A story has a title of its own.
    const hasPage = lessons.some((lesson) => lesson === slug) && !query.includes("story=");
    const address = new URL(location.href);
    address.pathname = hasPage ? new URL(`${slug}.html`, address).pathname : home;
    if (address.href !== location.href) history.replaceState(null, "", address);
    path = location.pathname;
  };
  // Going back to another path is a `hashchange` by the standard, but not in every browser. The
  // program is told exactly once.
  window.addEventListener("popstate", () => {
    if (location.pathname !== path) window.dispatchEvent(new Event("hashchange"));
  });
  window.addEventListener("hashchange", (event) => {
    if (event.oldURL?.split("#")[0] === event.newURL?.split("#")[0]) follow();
    else event.stopImmediatePropagation();
  });
  follow();
}
