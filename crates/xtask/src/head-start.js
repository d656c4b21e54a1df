// Requests the published program at once on a slow link, which must not lie idle. Otherwise a round
// trip costs little, and static/page/start.js lets the first paint go first.

const SLOW_ROUND_TRIP_MS = 50;

const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
// If start.js has run, the program may be on its way already.
if (visit && visit.responseEnd - visit.requestStart > SLOW_ROUND_TRIP_MS && !("courseFiles" in window)) {
  const href = new URL("app.bin", import.meta.url).href;
  const preload = { rel: "preload", as: "fetch", crossOrigin: "", fetchPriority: "low", href };
  document.head.append(Object.assign(document.createElement("link"), preload));
}
