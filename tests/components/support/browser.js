// What the tests need of the browser and cannot ask through the page's own bindings.

const DRAWING = ["beginPath", "moveTo", "lineTo", "arc", "rect", "roundRect", "fill", "stroke", "fillRect", "fillText"];

// By canvas, the calls since it was last cleared.
const calls = new WeakMap();
// Counts what has been painted or changed in the document.
let changes = 0;

function record(context, name, values) {
  if (!calls.has(context.canvas)) calls.set(context.canvas, []);
  calls.get(context.canvas).push({
    name,
    numbers: values.filter((value) => typeof value !== "string").map(Number),
    text: values.find((value) => typeof value === "string") ?? "",
    scale: context.getTransform().a,
    colour: name === "stroke" ? context.strokeStyle : context.fillStyle,
    alpha: context.globalAlpha,
    is_dashed: context.getLineDash().length > 0,
    align: context.textAlign,
    font_size: Number(/([\d.]+)px/.exec(context.font)[1]),
  });
}

// Each call still reaches the real context, so the pixels can be read as well.
const prototype = CanvasRenderingContext2D.prototype;
for (const name of [...DRAWING, "clearRect"]) {
  const original = prototype[name];
  prototype[name] = function (...values) {
    changes += 1;
    if (name === "clearRect") calls.delete(this.canvas);
    else record(this, name, values);
    return original.apply(this, values);
  };
}
for (const name of ["fillStyle", "strokeStyle"]) {
  const { get, set } = Object.getOwnPropertyDescriptor(prototype, name);
  Object.defineProperty(prototype, name, {
    get,
    set(value) {
      record(this, name, [value]);
      set.call(this, value);
    },
  });
}

new MutationObserver(() => (changes += 1)).observe(document.body, {
  subtree: true,
  childList: true,
  attributes: true,
  characterData: true,
});

export function changeCount() {
  return changes;
}

export function callsOn(canvas) {
  return JSON.stringify(calls.get(canvas) ?? []);
}

export function pixelsOf(canvas) {
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  return new Uint8Array(data.buffer);
}

// Resolves once the browser has drawn a frame, and run the timers that were due by then.
export function nextFrame() {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

const served = new Map();
const fetchFromRunner = window.fetch.bind(window);
window.fetch = async (address, options) => {
  const bytes = served.get(new URL(address, location.href).pathname);
  return bytes ? new Response(bytes) : fetchFromRunner(address, options);
};

export function serve(path, bytes) {
  // The bytes are a view of the program's memory.
  served.set(path, bytes.slice());
}

export function linkStyle(id, href) {
  return new Promise((onload, reject) => {
    const onerror = () => reject(new Error(`${href} did not load`));
    const link = document.createElement("link");
    document.head.append(Object.assign(link, { id, rel: "stylesheet", href, onload, onerror }));
  });
}

export function enterText(element, text) {
  element.textContent = text;
  element.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
}

export function changeValue(field, value) {
  field.value = value;
  field.dispatchEvent(new Event("change", { bubbles: true }));
}
