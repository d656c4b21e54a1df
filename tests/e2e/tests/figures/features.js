// Times the page's features from a gesture to its painted result, at two sizes.
(() => {
  const find = (selector) => document.querySelector(selector);
  const text = (selector) => find(selector)?.textContent ?? "";
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join("\n");
  const isSettled = () => find("#stages canvas") && !find("#app [aria-busy=true]");

  async function until(condition) {
    while (!condition()) await painted();
  }

  async function click(...selectors) {
    for (const selector of selectors) {
      await until(() => find(selector));
      find(selector).click();
    }
  }

  async function enter(selector, value, type = "change") {
    await until(() => find(selector));
    find(selector).value = value;
    find(selector).dispatchEvent(new Event(type, { bubbles: true }));
  }

  function transfer(name, content) {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], name));
    return dataTransfer;
  }

  function drop(name, content) {
    const dataTransfer = transfer(name, content);
    find("#main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }

  /** The ready-made story, with its steps repeated on other seeds. */
  function story(count) {
    const [head, ...steps] = window.samples.story.split("[[steps]]");
    const step = (index) =>
      steps[index % steps.length].replace(/id = ".*"/, `id = "step-${index}"`).replaceAll(/seed = \d+/g, `seed = ${index}`);
    return head + lines(count, (index) => `[[steps]]${step(index)}`);
  }

  /** A run of quorums that is `seconds` old, with a write every 100 ms at first. */
  function runFile(writes, seconds, settings = {}) {
    const commands = Array.from({ length: writes }, (_, index) => ({ at: `${100 * index}ms`, command: `write ${index}` }));
    const params = { scenario: "workload", ...settings };
    return JSON.stringify({ product: "Faultline", version: 3, system: "quorum", seed: 7, params, commands, at: `${seconds}s` });
  }

  const showsTime = (seconds) => text("[data-time]") === `${seconds}.0 s` && isSettled();

  /** A download from *Share*, of a run that is as many seconds old as the size. */
  const download = (name, button) => ({
    name: `${name}, of N seconds`,
    address: "#/",
    size: 60,
    async prepare(seconds) {
      drop("run.json", runFile(0, seconds));
      await until(() => showsTime(seconds));
      await click("#share-run");
      await until(() => find(button));
      let isSaved = false;
      HTMLAnchorElement.prototype.click = () => (isSaved = true);
      return [() => click(button), () => isSaved];
    },
  });

  /** `prepare` takes a size, and returns the gesture and the test for its result. */
  const features = [
    {
      name: "opening a story's file of N steps",
      address: "#/",
      size: 4,
      prepare(steps) {
        const file = story(steps);
        return [() => drop("talk.edits.toml", file), () => text("#edit-result")];
      },
    },
    {
      name: "a keystroke in a story of N steps",
      address: "#/",
      size: 4,
      async prepare(steps) {
        drop("talk.edits.toml", story(steps));
        await click(".places li:first-child [data-id]");
        await until(() => text("#edit-result"));
        return [() => enter("#edit-heading", "Reworded", "input"), () => text(".places").includes("Reworded")];
      },
    },
    {
      name: "the next step of a story of N steps",
      address: "#/",
      size: 4,
      async prepare(steps) {
        drop("talk.edits.toml", story(steps));
        await click("#edit-share");
        await until(() => find("#link"));
        location.href = find("#link").value;
        await until(() => isSettled() && find("#go"));
        return [() => click("#go"), () => text("#event").includes("old news") && isSettled()];
      },
    },
    {
      name: "a keystroke in a lesson's copy, until its preview shows it",
      address: "#/09-bully?edit",
      async prepare() {
        const heading = () => find("#preview")?.contentDocument.querySelector("#event")?.textContent;
        await until(heading);
        return [() => enter("#edit-heading", "Reworded", "input"), () => heading()?.includes("Reworded")];
      },
    },
    {
      name: "opening a run's file with N commands",
      address: "#/",
      size: 100,
      prepare: (writes) => [() => drop("run.json", runFile(writes, writes / 10)), () => showsTime(writes / 10)],
    },
    download("saving the trace", "#save-jsonl"),
    download("saving a ShiViz log", "#save-shiviz"),
    download("saving metrics over time", "#save-csv-over-time"),
    download("saving a picture", "#save-png"),
    download("saving an animation", "#save-results-gif"),
    {
      name: "dropping N keys on the hash playground",
      address: "#/hash",
      size: 10_000,
      async prepare(count) {
        await until(() => text("#hash-sentence"));
        const keys = lines(count, (index) => `ada.${index * 7919}@example.org`);
        const isPlaced = () => text(".hash-sample").includes("ada.") && find("#main:not([data-busy])");
        return [() => drop("keys.txt", keys), isPlaced];
      },
    },
    {
      name: "a sweep with N seeds",
      address: "#/gossip",
      size: 10,
      async prepare(seeds) {
        await click("#what-if");
        const chart = () => find(".sweep[data-complete] canvas")?.ariaLabel;
        await until(chart);
        const before = chart();
        const isPlotted = () => chart() && chart() !== before;
        return [() => enter("#sweep-seeds", seeds), isPlotted];
      },
    },
    {
      name: "repeating a run with N seeds",
      address: "#/06-quorums",
      size: 20,
      async prepare(runs) {
        await click("#tools", "#panel-inspect", "#tab-charts", "#as-many");
        await enter("#many-runs", `${runs} runs`);
        await until(() => text("#many-run").includes(`${runs} times`));
        return [() => click("#many-run"), () => text("#many-said").includes("with seeds")];
      },
    },
    {
      name: "a command in the terminal",
      address: "#/bully",
      async prepare() {
        await click("#panel-terminal");
        await enter("#console-line", "status", "input");
        return [() => click("#console-enter"), () => text("#console-log").includes("$ status")];
      },
    },
    {
      name: "a fault search that finds a violation",
      address: "#/",
      async prepare() {
        drop("run.json", runFile(0, 1, { r: "1", w: "1" }));
        await until(() => showsTime(1));
        await click("#panel-faults");
        await until(() => find("#explore"));
        return [() => click("#explore"), () => text("#explored").includes("see the timeline")];
      },
    },
    {
      name: "testing a brief's design",
      address: "#/86-missing-orders?step=design",
      async prepare() {
        await until(() => isSettled() && find("#go"));
        return [() => click("#go"), () => find("#verdict.lost")];
      },
    },
    {
      name: "the next practice problem",
      address: "#/practice?problem=04-rate-limiting.burst.1",
      async prepare() {
        await enter("#first-offer", "999", "input");
        find("#first-offer").form.requestSubmit();
        await until(() => text("#verdict"));
        const first = text("#question");
        return [() => click("#go"), () => ![first, ""].includes(text("#question"))];
      },
    },
    {
      name: "searching the lessons with N of their words",
      address: "#/?search",
      size: 1,
      async prepare(count) {
        const words = "leader node vote term log quorum crash timeout message election".split(" ");
        await enter("#find", "half-open", "input");
        await until(() => find(".results [data-lesson]"));
        const before = text(".results");
        return [() => enter("#find", words.slice(0, count).join(" "), "input"), () => text(".results") !== before];
      },
    },
    {
      name: "restoring a backup of N programs",
      address: "#/",
      size: 100,
      async prepare(count) {
        const program = (index) => [`faultline.history.13-hash.${index}`, `1 ${index} ran\n${"x = 1\n".repeat(200)}# ${index}`];
        const storage = Object.fromEntries(Array.from({ length: count }, (_, index) => program(index)));
        const file = JSON.stringify({ product: "Faultline progress", version: 2, lessons: {}, storage });
        await click("#your-progress");
        await until(() => find("#open-progress"));
        find("#open-progress").files = transfer("backup.json", file).files;
        return [() => find("#open-progress").dispatchEvent(new Event("change", { bubbles: true })), () => text("#kept")];
      },
    },
    {
      name: "checking a history of N operations",
      address: "#/history",
      size: 10_000,
      async prepare(operations) {
        await until(() => find("#history-example"));
        const history = lines(operations / 2, (value) =>
          `0 :invoke :write ${value}\n1 :invoke :read nil\n0 :ok :write ${value}\n1 :ok :read ${value}`);
        return [() => drop("history.txt", history), () => text("#history-verdict").includes("Linearizable")];
      },
    },
    {
      name: "testing a WASI module for N seconds",
      address: "#/",
      size: 20,
      async prepare(seconds) {
        drop("node.wasm", new Uint8Array(window.samples.module));
        await until(() => find("#test-form:not([hidden])"));
        await enter("#test-preset", "3b: Broadcast on five nodes");
        await enter("#test-time", seconds);
        const isReported = () => find("#test-report")?.contentDocument.querySelector("#verdict");
        return [() => click("#test-run"), isReported];
      },
    },
  ];

  /** Times a feature, and leaves the result in `window.featureTimes`. */
  async function measureFeature(index, size) {
    const pause = () => new Promise((resolve) => setTimeout(resolve, 1000));
    await until(() => find("#main"));
    await pause();
    const [gesture, isDone] = await features[index].prepare(size);
    await pause();
    const start = performance.now();
    let [last, longestFrameMs] = [start, 0];
    await gesture();
    do {
      await painted();
      longestFrameMs = Math.max(longestFrameMs, performance.now() - last);
      last = performance.now();
    } while (!isDone());
    window.featureTimes = { resultMs: last - start, longestFrameMs };
  }

  Object.assign(window, { features, measureFeature });
})();
