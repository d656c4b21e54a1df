// Adds a QR code to the worksheet of an edited copy, whose link is too long to type.

/** A phone's camera needs modules of about this size on paper. */
const MODULE_MM = 0.5;
const MIN_WIDTH_MM = 30;

// A browser that prints waits for nothing, so the library has to be here already.
const qr = await import(new URL("built/qr.js", import.meta.url).href).catch(() => null);

function addCode() {
  const link = document.querySelector(".paper .copy-link:not(:has(svg))");
  if (!qr || !(link instanceof HTMLAnchorElement)) return;
  let markup;
  try {
    markup = qr.renderSVG(link.href, { border: 2, pixelSize: 1 });
  } catch {
    // A QR code holds 2,953 bytes, and the words still say where to go.
    return;
  }
  const picture = new DOMParser().parseFromString(markup, "image/svg+xml").documentElement;
  const modules = Number(picture.getAttribute("viewBox")?.split(" ")[2]);
  picture.style.width = `${Math.max(modules * MODULE_MM, MIN_WIDTH_MM)}mm`;
  link.append(" Or scan this code.", picture);
}

const app = document.getElementById("app");
if (app) new MutationObserver(addCode).observe(app, { childList: true });
