// Lists the texts of a step's slider that overlap each other or are cut off.
window.sliderFaults = () => {
  const slider = document.querySelector(".step-slider");
  const faults = [];
  const boxOf = (element) => {
    if (element.localName === "input") return element.getBoundingClientRect();
    const range = document.createRange();
    range.selectNodeContents(element);
    return range.getBoundingClientRect();
  };
  const texts = [...slider.querySelectorAll("label, .notch, .reading, :scope > b")]
    .filter((element) => element.checkVisibility())
    .map((element) => ({ element, box: boxOf(element), words: element.value ?? element.textContent }));
  const bounds = slider.getBoundingClientRect();
  for (const [index, { element, box, words }] of texts.entries()) {
    const isOutside = box.left < bounds.left - 1 || box.right > Math.min(bounds.right, innerWidth) + 1;
    if (isOutside || element.scrollWidth > element.clientWidth + 1) faults.push(`“${words}” is cut off`);
    for (const other of texts.slice(0, index)) {
      const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
      const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
      if (across > 0 && down > 0) faults.push(`“${words}” overlaps “${other.words}”`);
    }
  }
  if (slider.querySelector(".ticks").checkVisibility() && !slider.querySelector(".notch")) {
    faults.push("no stop has a label");
  }
  return faults;
};
