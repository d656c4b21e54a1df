// Lists what is printed over the stage, or over other text, on a presenter's screen.
window.overprints = () => {
  /** Lines are set closer than their fonts' boxes, whose top and bottom hold no ink. */
  const BLANK_SHARE = 0.2;
  const TOLERANCE_PX = 2;
  /** These are for screen readers, or open over the stage at the presenter's request. */
  const EXEMPT = ".said, .targets, .popover, [popover], .menu > ul, option, svg";

  // A dialog covers the page, so only its own parts can be seen.
  const screen = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document.getElementById("app");

  const intersection = (a, b) => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = (box) => box.right - box.left > TOLERANCE_PX && box.bottom - box.top > TOLERANCE_PX;

  /** The parts of these boxes of an element that neither a style nor an ancestor hides. */
  function visible(element, boxes) {
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return [];
    for (let outer = element; outer !== document.body; outer = outer.parentElement) {
      const { overflow, clipPath, position } = getComputedStyle(outer);
      if (clipPath === "inset(50%)") return [];
      if (overflow !== "visible") boxes = boxes.map((box) => intersection(box, outer.getBoundingClientRect()));
      if (position === "fixed") break;
    }
    return boxes.filter(hasArea);
  }

  /** Whether an element is on an opaque heading, beneath which the other one scrolls out of sight. */
  function staysAbove(element, other) {
    for (let outer = element; outer !== document.body; outer = outer.parentElement) {
      const { position, backgroundColor } = getComputedStyle(outer);
      if (position !== "sticky" || !backgroundColor.startsWith("rgb(")) continue;
      return !outer.contains(other) && outer.closest("#column")?.contains(other);
    }
    return false;
  }

  function lines(text) {
    const range = document.createRange();
    range.selectNodeContents(text);
    return [...range.getClientRects()].map(({ left, right, top, bottom, height }) => {
      const blank = height * BLANK_SHARE;
      return { left, right, top: top + blank, bottom: bottom - blank };
    });
  }

  // The reminder of the keys comes and goes, and the result must not depend on that.
  const reminder = document.querySelector(".reminder:not(.shown)");
  reminder?.classList.add("shown");

  const marks = [];
  const add = (element, name, boxes) => marks.push({ element, name, boxes: visible(element, boxes) });
  for (const element of screen.querySelectorAll("*")) {
    if (element.closest(EXEMPT)) continue;
    const { localName, id, childNodes } = element;
    if (element.matches("canvas, img, input, select, .black, .btn, .answer")) {
      const isStage = element.matches(".scene canvas");
      add(element, isStage ? "the stage" : id ? `#${id}` : localName, [element.getBoundingClientRect()]);
    }
    for (const node of childNodes) {
      if (node instanceof Text && node.data.trim()) add(element, `“${node.data.trim().slice(0, 40)}”`, lines(node));
    }
  }

  reminder?.classList.remove("shown");

  const faults = [];
  const shown = marks.filter(({ boxes }) => boxes.length > 0);
  for (const [index, mark] of shown.entries()) {
    for (const other of shown.slice(0, index)) {
      // A picture's own labels lie on it, as a button's do.
      const isOwn = other.element.contains(mark.element) || [mark, other].every(({ element }) => element.closest("#stages"));
      const overlaps = mark.boxes.some((box) => other.boxes.some((earlier) => hasArea(intersection(box, earlier))));
      if (overlaps && !isOwn && !staysAbove(other.element, mark.element)) faults.push(`${mark.name} overprints ${other.name}`);
    }
  }
  return [...new Set(faults)];
};
