// Notes how the page shows its elements, and counts the ways that this document has not had before.
// A way is what a screen's size can change of what axe judges: whether an element of some kind is
// seen, has words and scrolls, and the colours and size of its text.
window.noteLooks = () => {
  const seen = (window.seenLooks ??= new Set());
  const before = seen.size;
  const kind = (element) => [element.localName, element.className, element.role, element.tabIndex].join();
  const note = (element, parent, ground) => {
    const place = `${parent} > ${kind(element)}`;
    const style = getComputedStyle(element);
    if (style.display === "none") {
      seen.add(`${place} hidden`);
      return;
    }
    const isClear = style.backgroundColor === "rgba(0, 0, 0, 0)" && style.opacity === "1";
    const own = isClear ? ground : `${ground} ${style.backgroundColor} ${style.opacity}`;
    const overflows = element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth;
    const scrolls = overflows && /auto|scroll/.test(style.overflow);
    const hasWords = Boolean(element.ariaLabel || element.innerText?.trim());
    // Large text needs less contrast: from 18 pt, or 14 pt in bold.
    const isLarge = parseFloat(style.fontSize) >= (style.fontWeight >= 700 ? 18.66 : 24);
    seen.add([place, style.visibility, own, style.color, isLarge, hasWords, scrolls].join());
    for (const child of [...element.children, ...(element.shadowRoot?.children ?? [])]) {
      note(child, kind(element), own);
    }
  };
  note(document.body, "", "");
  return seen.size - before;
};
