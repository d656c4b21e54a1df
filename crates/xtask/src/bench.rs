//! `cargo xtask bench`: the kernel's speed beside a bare event loop, natively and in a browser, and
//! the finished page's times for a frame, a seek, a click and a program.

mod commands;
mod lighthouse;
mod long_runs;
mod nodes;
mod quiz;
mod sweep;
mod usage;

use std::fmt::Write as _;
use std::num::NonZero;
use std::path::{self, Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use clap::Args;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::context::Context;
use crate::end_to_end::{self, Scheduling};
use crate::process;
use crate::setup::browser::Browser;
use crate::setup::{browser, wasm};

/// Each workload's target speeds, as shares of the bare loop's. Without the trace, the target is
/// the speed of desque 0.1, the quickest library we know; with the full trace, a quarter of that.
const TARGETS: [(&str, f64, f64); 3] = [
    ("mm1", 0.82, 0.82 / 4.0),
    ("pingring", 0.44, 0.44 / 4.0),
    ("timers", 0.49, 0.49 / 4.0),
];

/// The share of the native speed that WebAssembly should reach.
const WASM_TARGET: f64 = 0.6;

/// Options of `cargo xtask bench`.
#[derive(Args)]
pub struct Options {
    /// Measure in WebAssembly in a headless browser too, beside the native speed.
    #[arg(long)]
    wasm: bool,
    /// Measure the finished page in `dist/` instead, and fail if it misses a budget.
    #[arg(long, conflicts_with = "wasm")]
    page: bool,
    /// Measure the studio on the finished page instead, and fail if it misses a budget.
    #[arg(long, conflicts_with_all = ["wasm", "page", "nodes", "long_runs"])]
    studio: bool,
    /// Measure a live room of 500 devices on the finished page instead, and fail if it is slow.
    #[arg(long, conflicts_with_all = ["wasm", "page", "studio", "nodes", "long_runs"])]
    room: bool,
    /// Measure the hash playground on the finished page instead, and fail if it misses a budget.
    #[arg(long, exclusive = true)]
    hashes: bool,
    /// Measure the key playgrounds' sliders on the finished page instead, and fail if they are slow.
    #[arg(long, exclusive = true)]
    sliders: bool,
    /// Measure the debugger on the finished page instead, and fail if it misses a budget.
    #[arg(long, exclusive = true)]
    debugger: bool,
    /// Measure the finished page's other features instead, on small and large inputs.
    #[arg(long, exclusive = true)]
    features: bool,
    /// Score the finished page with Lighthouse instead, taking the median of five runs or of RUNS.
    #[arg(long, value_name = "RUNS", num_args = 0..=1, default_missing_value = "5", exclusive = true)]
    lighthouse: Option<NonZero<u8>>,
    /// Measure `faultline test` instead, on every Gossip Glomers challenge.
    #[arg(long, group = "command_line", conflicts_with_all = ["wasm", "page"])]
    nodes: bool,
    /// Measure these systems instead, or all, at one length and at ten times that length.
    #[arg(long, group = "command_line", value_name = "SYSTEM", num_args = 0.., conflicts_with_all = ["wasm", "page", "nodes"])]
    long_runs: Option<Vec<String>>,
    /// Measure `faultline quiz` on a thousand problems instead, and fail if it takes over a minute.
    #[arg(long, group = "command_line", conflicts_with_all = ["wasm", "page", "studio", "room"])]
    quiz: bool,
    /// Measure the other commands instead, on a small input and on one ten times as large.
    #[arg(long, group = "command_line", conflicts_with_all = ["wasm", "page", "studio", "room"])]
    commands: bool,
    /// With --nodes, --long-runs, --quiz or --commands, measure this `faultline` rather than build one.
    #[arg(long, value_name = "FILE", requires = "command_line")]
    program: Option<PathBuf>,
}

/// The `faultline` to measure: the given one, or else a release build.
fn command_line(context: &Context, given: Option<&Path>) -> Result<PathBuf> {
    if let Some(program) = given {
        return Ok(path::absolute(program)?);
    }
    let build = "cargo build --release -p faultline-cli";
    process::run(&mut process::from_line(build, &context.root))?;
    Ok(context.release_program("faultline"))
}

/// How long something takes on the page, as `tests/e2e/tests/figures.rs` prints it.
#[derive(Debug, Deserialize)]
struct PageFigure {
    figure: String,
    count: usize,
    budget_ms: Option<f64>,
    median_ms: f64,
    p95_ms: f64,
    most_ms: f64,
}

impl PageFigure {
    fn is_over_budget(&self) -> bool {
        self.budget_ms.is_some_and(|budget| self.p95_ms > budget)
    }
}

/// The page's peak memory, from the same test.
#[derive(Debug, Deserialize)]
struct PageMemory {
    figure: String,
    megabytes: f64,
    budget_mb: f64,
}

/// The download size of the Python engine and the editor, from the same test.
#[derive(Debug, Deserialize)]
struct EngineSize {
    engine_bytes: u64,
    budget_bytes: u64,
}

/// One workload, as `faultline bench --limit --format json` and the browser print it.
#[derive(Clone, Debug, Deserialize, PartialEq)]
struct Measurement {
    workload: String,
    trace: bool,
    events: u64,
    seconds: f64,
    /// The workload's result, which must be equal wherever it runs.
    check: serde_json::Value,
    /// Allocations during the event loop, on platforms that count them.
    allocations: Option<u64>,
    limit: Limit,
}

/// The bare loop, whose runs alternated with the workload's.
#[derive(Clone, Debug, Deserialize, PartialEq)]
struct Limit {
    seconds: f64,
    agrees: bool,
}

impl Measurement {
    fn events_per_s(&self) -> f64 {
        self.events as f64 / self.seconds
    }

    /// The share of the bare loop's speed.
    fn ratio(&self) -> f64 {
        self.limit.seconds / self.seconds
    }

    fn target(&self) -> f64 {
        let targets = TARGETS.iter().find(|(name, ..)| *name == self.workload);
        targets.map_or(
            f64::NAN,
            |(_, without, with)| {
                if self.trace { *with } else { *without }
            },
        )
    }
}

/// Runs the benchmark that the options select, and prints its results.
pub fn run(context: &Context, options: &Options) -> Result<()> {
    if let Some(systems) = &options.long_runs {
        return long_runs::run(context, systems, options.program.as_deref());
    }
    if options.commands {
        return commands::run(context, options.program.as_deref());
    }
    if options.quiz {
        return quiz::run(context, options.program.as_deref());
    }
    if options.nodes {
        return nodes::run(context, options.program.as_deref());
    }
    if let Some(runs) = options.lighthouse {
        return lighthouse::run(context, runs);
    }
    if options.page {
        return report_page(&measure_page(context, "figures", "ten minutes")?);
    }
    if options.studio {
        return report_with_memory(&measure_page(context, "studio_minutes", "two minutes")?);
    }
    if options.sliders {
        return report_with_memory(&measure_page(context, "slider_drags", "ten minutes")?);
    }
    if options.room {
        end_to_end::prepare(context, Browser::Chromium)?;
    }
    for (is_selected, test, duration) in [
        (options.hashes, "hash_runs", "a minute"),
        (options.debugger, "debugger_calls", "a minute"),
        (options.features, "feature_gestures", "ten minutes"),
        (options.room, "full_room", "a minute"),
    ] {
        if is_selected {
            return fail_if_over_budget(&print_times(&measure_page(context, test, duration)?));
        }
    }
    let native = native(context)?;
    println!("\nNatively, beside a bare loop over the standard library's binary heap");
    print!("{}", native_table(&native));
    println!("\nA sweep takes {}", sweep::report(context)?);
    if options.wasm {
        let browser = in_browser(context)?;
        println!("\nIn WebAssembly, in a headless browser");
        print!("{}", wasm_table(&native, &browser)?);
    }
    println!("\nThe figures are medians; measure on a machine that is otherwise idle.");
    Ok(())
}

/// Measures the finished page, and returns the test's output.
fn measure_page(context: &Context, test: &str, duration: &str) -> Result<String> {
    println!("  measuring the site in dist/, which `cargo xtask build` makes ({duration})");
    let (_driver, mut tests) = end_to_end::tests(
        context,
        &context.dist(),
        "figures",
        Browser::Chromium,
        Scheduling::Normal,
    )?;
    tests.args(["--", "--nocapture", "--exact", test]);
    process::capture(&mut tests)
}

/// Prints the page's figures, and fails if any is over its budget.
fn report_page(output: &str) -> Result<()> {
    let EngineSize {
        engine_bytes,
        budget_bytes,
    } = json_lines(output).pop().context("no size was measured")?;
    let mut missed = print_times(output);
    println!("\nThe engine and the editor after gzip: {engine_bytes} of {budget_bytes} bytes");
    missed.extend((engine_bytes > budget_bytes).then(|| "the engine's size".into()));
    fail_if_over_budget(&missed)
}

/// Like [`report_page`], for a test that measures memory.
fn report_with_memory(output: &str) -> Result<()> {
    let memories: Vec<PageMemory> = json_lines(output);
    ensure!(!memories.is_empty(), "no memory was measured");
    let mut missed = print_times(output);
    for memory in memories {
        println!(
            "{}: {:.0} of {:.0} MB",
            memory.figure, memory.megabytes, memory.budget_mb
        );
        missed.extend((memory.megabytes > memory.budget_mb).then_some(memory.figure));
    }
    fail_if_over_budget(&missed)
}

/// Prints the times, and returns the names of those that are over budget.
fn print_times(output: &str) -> Vec<String> {
    let figures: Vec<PageFigure> = json_lines(output);
    println!("\nThe page in a headless browser, in milliseconds");
    print!("{}", page_table(&figures));
    let missed = figures.into_iter().filter(PageFigure::is_over_budget);
    missed.map(|figure| figure.figure).collect()
}

fn fail_if_over_budget(missed: &[String]) -> Result<()> {
    println!("\nMeasure on a machine that is otherwise idle.");
    ensure!(missed.is_empty(), "over budget: {}", missed.join("; "));
    Ok(())
}

fn page_table(figures: &[PageFigure]) -> String {
    let mut table = format!(
        "{:<44} {:>5} {:>8} {:>8} {:>8} {:>8}\n",
        "what", "count", "median", "95 %", "most", "budget"
    );
    for figure in figures {
        let budget = figure
            .budget_ms
            .map_or("-".into(), |budget_ms| format!("{budget_ms:.0}"));
        let verdict = match figure.budget_ms {
            Some(_) if figure.is_over_budget() => "MISSED",
            Some(_) => "kept",
            None => "",
        };
        let _ = writeln!(
            table,
            "{:<44} {:>5} {:>8.2} {:>8.2} {:>8.2} {budget:>8} {verdict}",
            figure.figure, figure.count, figure.median_ms, figure.p95_ms, figure.most_ms,
        );
    }
    table
}

/// Measures every workload natively, each in a process of its own.
fn native(context: &Context) -> Result<Vec<Measurement>> {
    println!(
        "  measuring natively (some minutes, and ten to build the command line the first time)"
    );
    let mut all = Vec::new();
    for trace in [false, true] {
        for (name, ..) in TARGETS {
            let mut bench = process::command("cargo", &context.root);
            bench
                .args(["run", "--quiet", "--release", "-p", "faultline-cli", "--"])
                .args(["bench", name, "--limit", "--format", "json"]);
            if trace {
                bench.arg("--trace");
            }
            let output = process::capture(&mut bench)?;
            let measurement = serde_json::from_str(&output)
                .with_context(|| format!("not a measurement: {output}"))?;
            all.push(ensure_agrees(measurement)?);
        }
    }
    Ok(all)
}

/// Measures every workload in one page of a headless browser.
fn in_browser(context: &Context) -> Result<Vec<Measurement>> {
    println!("  measuring in a browser (a minute, and one more to build the first time)");
    let toolchain = wasm::Toolchain::new(context)?;
    let mut test = toolchain.cargo(context, "test")?;
    browser::wasm_tests(context, &mut test)?;
    // Use the page's profile, which optimises everything for size, including the kernel.
    test.args(["--profile", "page"])
        .args(["-p", "faultline-conformance"])
        .args(["--test", "speed", "--", "--nocapture"]);
    let output = process::capture(&mut test)?;
    let measurements = medians(&json_lines(&output))?;
    ensure!(
        measurements.len() == 2 * TARGETS.len(),
        "the browser measured {} of {} workloads:\n{output}",
        measurements.len(),
        2 * TARGETS.len()
    );
    measurements.into_iter().map(ensure_agrees).collect()
}

/// The lines of a test's output that parse as the JSON of a `T`.
fn json_lines<T: DeserializeOwned>(output: &str) -> Vec<T> {
    output
        .lines()
        .filter_map(|line| serde_json::from_str(line.trim()).ok())
        .collect()
}

/// Combines the repeated measurements of each workload into one, by taking medians.
fn medians(repeats: &[Measurement]) -> Result<Vec<Measurement>> {
    let mut all = Vec::new();
    for trace in [false, true] {
        for (name, ..) in TARGETS {
            let is_this_workload =
                |repeat: &&Measurement| repeat.workload == name && repeat.trace == trace;
            let repeats: Vec<_> = repeats.iter().filter(is_this_workload).collect();
            let Some(first) = repeats.first() else {
                continue;
            };
            if let Some(other) = repeats.iter().find(|repeat| repeat.check != first.check) {
                bail!("{name} computes {} and then {}", first.check, other.check);
            }
            all.push(Measurement {
                seconds: median(repeats.iter().map(|repeat| repeat.seconds)),
                limit: Limit {
                    seconds: median(repeats.iter().map(|repeat| repeat.limit.seconds)),
                    agrees: repeats.iter().all(|repeat| repeat.limit.agrees),
                },
                ..(*first).clone()
            });
        }
    }
    Ok(all)
}

/// The middle of some values, of which there is at least one.
fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Fails unless the kernel and the bare loop computed the same result, since speed is worthless
/// otherwise.
fn ensure_agrees(measurement: Measurement) -> Result<Measurement> {
    ensure!(
        measurement.limit.agrees,
        "{}: the kernel and the bare loop compute different values",
        measurement.workload
    );
    Ok(measurement)
}

fn native_table(measurements: &[Measurement]) -> String {
    let mut table = format!(
        "{:<9} {:<5} {:>10} {:>10} {:>7} {:>7}         {:>12}\n",
        "workload", "trace", "M events/s", "bare loop", "ratio", "target", "allocations"
    );
    for measurement in measurements {
        let allocations = measurement
            .allocations
            .map_or("-".into(), |count| count.to_string());
        let ratio = measurement.ratio();
        let target = measurement.target();
        let _ = writeln!(
            table,
            "{:<9} {:<5} {:>10.2} {:>10.2} {ratio:>7.3} {target:>7.3} {:<7} {allocations:>12}",
            measurement.workload,
            on_or_off(measurement.trace),
            measurement.events_per_s() / 1e6,
            measurement.events as f64 / measurement.limit.seconds / 1e6,
            verdict(ratio, target),
        );
    }
    table
}

fn wasm_table(native: &[Measurement], browser: &[Measurement]) -> Result<String> {
    let mut table = format!(
        "{:<9} {:<5} {:>10} {:>10} {:>7} {:>7}         {:>12}\n",
        "workload", "trace", "M events/s", "native", "ratio", "target", "of bare loop"
    );
    for (native, wasm) in native.iter().zip(browser) {
        ensure!(
            (&native.workload, &native.check) == (&wasm.workload, &wasm.check),
            "{} computes {} natively and {} in the browser",
            native.workload,
            native.check,
            wasm.check
        );
        let ratio = wasm.events_per_s() / native.events_per_s();
        let _ = writeln!(
            table,
            "{:<9} {:<5} {:>10.2} {:>10.2} {ratio:>7.3} {WASM_TARGET:>7.3} {:<7} {:>12.3}",
            wasm.workload,
            on_or_off(wasm.trace),
            wasm.events_per_s() / 1e6,
            native.events_per_s() / 1e6,
            verdict(ratio, WASM_TARGET),
            wasm.ratio(),
        );
    }
    Ok(table)
}

fn on_or_off(trace: bool) -> &'static str {
    if trace { "on" } else { "off" }
}

fn verdict(ratio: f64, target: f64) -> &'static str {
    if ratio >= target { "reached" } else { "MISSED" }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A line as the browser prints it, amid the test runner's output.
    fn line(workload: &str, seconds: f64, end_ns: u64) -> String {
        format!(
            r#"    {{"workload":"{workload}","trace":false,"events":1000000,"seconds":{seconds},
               "check":{{"end_ns":{end_ns}}},"limit":{{"seconds":0.5,"agrees":true}}}}"#
        )
        .replace('\n', " ")
    }

    #[test]
    fn the_medians_of_the_repeats_are_compared_with_the_targets() {
        let lines = [
            line("mm1", 9.0, 7),
            line("mm1", 1.0, 7),
            line("mm1", 0.8, 7),
        ];
        let output = format!("running 1 test\n{}\ntest result: ok", lines.join("\n"));
        let medians = medians(&json_lines(&output)).unwrap();
        let [mm1] = medians.as_slice() else {
            panic!("{medians:?}");
        };
        assert_eq!((mm1.seconds, mm1.ratio(), mm1.target()), (1.0, 0.5, 0.82));
        assert!(native_table(&medians).contains("0.820 MISSED"));
    }

    #[test]
    fn a_slow_run_or_a_large_engine_fails_the_page() {
        let report = |p95_ms: u32, engine_bytes: u32| {
            let figure = serde_json::json!({
                "figure": "Raft", "count": 5, "budget_ms": 3000,
                "median_ms": 1, "p95_ms": p95_ms, "most_ms": p95_ms,
            });
            let size = serde_json::json!({ "engine_bytes": engine_bytes, "budget_bytes": 50 });
            report_page(&format!("{figure}\n{size}")).map_err(|error| error.to_string())
        };
        assert_eq!(report(3000, 50), Ok(()));
        assert_eq!(report(3001, 50), Err("over budget: Raft".into()));
        assert_eq!(report(1, 51), Err("over budget: the engine's size".into()));
    }

    #[test]
    fn too_much_memory_fails_the_studio() {
        let report = |megabytes: u32| {
            report_with_memory(&format!(
                r#"{{"figure":"memory","megabytes":{megabytes},"budget_mb":200}}"#
            ))
        };
        assert!(report(200).is_ok());
        assert_eq!(report(201).unwrap_err().to_string(), "over budget: memory");
        assert!(report_with_memory("running 0 tests").is_err());
    }

    #[test]
    fn differing_results_are_rejected() {
        let output = [line("timers", 1.0, 7), line("timers", 1.0, 8)].join("\n");
        assert!(medians(&json_lines(&output)).is_err());
        let measure = |end_ns| medians(&json_lines(&line("timers", 1.0, end_ns))).unwrap();
        assert!(wasm_table(&measure(7), &measure(7)).is_ok());
        assert!(wasm_table(&measure(7), &measure(8)).is_err());
    }
}
