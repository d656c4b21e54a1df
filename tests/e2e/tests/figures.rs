//! How long things take on the finished page: a frame, a seek, a click, a program. Prints a line of
//! JSON for each, which `cargo xtask bench --page` compares with its budget.

#[path = "figures/debugger.rs"]
mod debugger;
#[path = "figures/features.rs"]
mod features;
#[path = "figures/hashes.rs"]
mod hashes;
#[path = "figures/memory.rs"]
mod memory;
#[path = "figures/room.rs"]
mod room;
#[path = "figures/sliders.rs"]
mod sliders;
#[path = "figures/studio.rs"]
mod studio;

use std::env;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use faultline_compiler::compile;
use faultline_compiler::course_files::read_folder;
use faultline_e2e::size::{ENGINE_BYTES_MAX, engine_gzip_bytes};
use faultline_e2e::{Page, Visit, visit};
use faultline_run::Run;
use faultline_session::sharing::Address;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

/// A thousand nodes that have about five thousand messages in flight at any time.
const LARGE_GOSSIP: [(&str, &str); 3] = [("nodes", "1000"), ("fanout", "5"), ("latency", "1s")];
/// A thousand servers behind one balancer, and ten thousand requests a second.
const HEAVY_LOAD: [(&str, &str); 6] = [
    ("nodes", "1000"),
    ("rate", "10000"),
    ("arrivals", "poisson"),
    ("phase", "off"),
    ("load_factor", "28"),
    ("policy", "round-robin"),
];
/// The virtual time, in nanoseconds, at which the [`LARGE_GOSSIP`] run has had a million events.
const MILLION_EVENTS_AT_NS: u64 = 127_000_000_000;
/// The longest wait for a run to reach a time, or for an exercise's tests to pass.
const TIMEOUT: Duration = Duration::from_secs(180);

/// A script that records how long each frame's work took, and each interaction until its paint, in
/// milliseconds.
const RECORD_TIMINGS: &str = "{
    window.frames_ms = [];
    const ask = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (work) => ask((time) => {
        const start = performance.now();
        work(time);
        window.frames_ms.push(performance.now() - start);
    });
    window.clicks_ms = [];
    new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) {
            if (entry.interactionId) window.clicks_ms.push(entry.duration);
        }
    }).observe({ type: 'event', durationThreshold: 16 });
}";

/// Prints one measurement as JSON: the median, the 95th percentile and the maximum of some times.
fn print(figure: &str, budget_ms: Option<f64>, times: &Value) -> Result<()> {
    let times: Vec<f64> = serde_json::from_value(times.clone()).context("a list of times")?;
    let mut times = times;
    ensure!(!times.is_empty(), "{figure}: nothing was measured");
    times.sort_by(f64::total_cmp);
    let at = |fraction: f64| times[((times.len() - 1) as f64 * fraction).round() as usize];
    let line = json!({
        "figure": figure, "count": times.len(), "budget_ms": budget_ms,
        "median_ms": at(0.5), "p95_ms": at(0.95), "most_ms": at(1.0),
    });
    println!("{line}");
    Ok(())
}

/// The link to a lesson with these parameters, at a time.
fn lesson_link(slug: &str, params: &[(&str, &str)], at: u64) -> Result<String> {
    let pair = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    let system = match slug {
        "08-gossip" => "gossip",
        _ => "service",
    };
    let run = Run {
        lesson: slug.to_owned(),
        params: params.iter().map(pair).collect(),
        at,
        ..Run::of_system(system, 1)
    };
    Ok(Address::of_run(&run, false)?.to_string())
}

/// The link to the gossip lesson with [`LARGE_GOSSIP`], at a time.
fn large_gossip_link(at: u64) -> Result<String> {
    lesson_link("08-gossip", &LARGE_GOSSIP, at)
}

/// Opens an address and waits until the clock shows a time.
async fn open_at(page: &Page, address: &str, time: &str) -> Result<()> {
    page.open(address).await?;
    page.wait_for("[data-time]").await?;
    let start = Instant::now();
    let script = "return document.querySelector('[data-time]')?.textContent ?? '';";
    while page.run(script).await? != time {
        ensure!(start.elapsed() < TIMEOUT, "the run never gets to {time}");
        sleep(Duration::from_millis(200)).await;
    }
    // The rest of the page loads after the lesson.
    sleep(Duration::from_secs(3)).await;
    Ok(())
}

/// The browser's own count of the seconds it was busy with something.
async fn busy_s(page: &Page, names: &[&str]) -> Result<f64> {
    let metrics = page.devtools("Performance.getMetrics", json!({})).await?;
    let metrics = metrics["metrics"].as_array().context("no metrics")?;
    let value_of = |name: &&str| {
        let mut metrics = metrics.iter();
        metrics
            .find(|metric| metric["name"] == **name)
            .and_then(|metric| metric["value"].as_f64())
            .unwrap_or(0.0)
    };
    Ok(names.iter().map(value_of).sum())
}

/// How long a lesson takes to draw its stage when nothing is cached.
async fn opening(page: &Page) -> Result<()> {
    page.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }))
        .await?;
    let watch = format!(
        "(() => {{
            {}
            const look = () => {{
                const all = [...document.querySelectorAll('#stages canvas')]
                    .filter((canvas) => canvas.checkVisibility());
                if (all.length && all.every(painted)) window.drawnAfterMs = performance.now();
                else requestAnimationFrame(look);
            }};
            requestAnimationFrame(look);
        }})();",
        include_str!("browser/support/pixels.js")
    );
    page.before_load(&watch).await?;
    let mut times = Vec::new();
    for _ in 0..20 {
        page.open("#/05-sharding").await?;
        page.until("window.drawnAfterMs").await?;
        times.push(page.run("return window.drawnAfterMs;").await?);
    }
    print("opening a lesson, uncached", Some(1_000.0), &times.into())
}

#[tokio::test]
async fn figures() -> Result<()> {
    let wide = Visit {
        size: (1440, 900),
        ..Visit::default()
    };
    visit("opening", Visit::default(), opening).await?;
    visit("figures", wide, async |page| {
        page.before_load(RECORD_TIMINGS).await?;
        measure_frames(page).await?;
        measure_playgrounds(page).await?;
        measure_heavy_load(page).await?;
        measure_seeks(page).await?;
        measure_clicks(page).await?;
        measure_program(page).await?;
        measure_exercise(page, "13-hash", "a hash function", Some(1_000.0), 15_000.0).await?;
        measure_exercise(page, "34-cut-cable", "broadcast", None, 15_000.0).await?;
        measure_exercise(page, "40-own-store", "Raft", Some(3_000.0), 60_000.0).await?;
        engine_size()
    })
    .await
}

#[tokio::test]
async fn studio_minutes() -> Result<()> {
    let wide = Visit {
        size: (1440, 900),
        ..Visit::default()
    };
    visit("studio", wide, studio::minutes).await
}

#[tokio::test]
async fn slider_drags() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        ..Visit::default()
    };
    visit("sliders", laptop, sliders::drags).await
}

#[tokio::test]
async fn debugger_calls() -> Result<()> {
    visit("debugger", Visit::default(), debugger::calls).await
}

#[tokio::test]
async fn hash_runs() -> Result<()> {
    visit("hashes", Visit::default(), hashes::runs).await
}

#[tokio::test]
async fn feature_gestures() -> Result<()> {
    visit("features", Visit::default(), features::gestures).await
}

#[tokio::test]
async fn full_room() -> Result<()> {
    visit("room", Visit::default(), room::vote).await
}

async fn measure_frames(page: &Page) -> Result<()> {
    open_at(page, &large_gossip_link(20_000_000_000)?, "20.0 s").await?;
    let (frames, mean) = play_and_measure(page).await?;
    print("frame: 1,000 nodes, 5,000 messages", Some(8.0), &frames)?;
    // This mean includes the text that the page updates beside the stage a few times a second.
    print(
        "frame: all script, style and layout, mean",
        Some(8.0),
        &mean,
    )
}

/// Every system's mechanism and result, side by side at the size of its lessons.
async fn measure_playgrounds(page: &Page) -> Result<()> {
    let mut medians = Vec::new();
    for system in faultline_systems::registry() {
        page.open(&format!("#/{}", system.name)).await?;
        page.wait_for("#press-play[aria-label=Pause]").await?;
        sleep(Duration::from_secs(1)).await;
        page.run("window.frames_ms.length = 0;").await?;
        sleep(Duration::from_secs(2)).await;
        let median = "return frames_ms.sort((a, b) => a - b)[frames_ms.length >> 1];";
        let median = page.run(median).await?;
        eprintln!("{}: {median} ms a frame", system.name);
        medians.push(median);
    }
    print(
        "frame: each system's playground",
        Some(4.0),
        &json!(medians),
    )
}

async fn measure_heavy_load(page: &Page) -> Result<()> {
    measure_load(
        page,
        "02-scaling",
        &HEAVY_LOAD,
        "1,000 servers, 10,000 requests/s",
    )
    .await?;
    // Two balancers side by side, each with its own policy, servers and requests.
    let [params @ .., _] = &HEAVY_LOAD;
    measure_load(page, "03-balancing", params, "twice that, side by side").await
}

async fn measure_load(page: &Page, slug: &str, params: &[(&str, &str)], label: &str) -> Result<()> {
    let at = lesson_link(slug, params, 5_000_000_000)?;
    open_at(page, &at, "5.0 s").await?;
    let (frames, mean) = play_and_measure(page).await?;
    let budget = Some(1000.0 / 60.0);
    print(&format!("frame: {label}"), budget, &frames)?;
    print("frame: all script, style and layout, mean", budget, &mean)?;
    let count = frames.as_array().map_or(0, Vec::len);
    let virtual_s = page
        .run("return document.querySelector('[data-time]').textContent;")
        .await?;
    eprintln!(
        "{label}: {} frames a second; after nine seconds from 5 s the clock shows {virtual_s}",
        count as f64 / 8.0
    );
    Ok(())
}

/// Plays for nine seconds. Returns the frame times of the last eight, and the mean per frame of all
/// the browser's work for the page.
async fn play_and_measure(page: &Page) -> Result<(Value, Value)> {
    page.devtools("Performance.enable", json!({})).await?;
    let page_metrics = ["ScriptDuration", "RecalcStyleDuration", "LayoutDuration"];
    // Slow motion would spare the frames most of their events.
    page.click("#slow-motion").await?;
    page.click("#press-play").await?;
    sleep(Duration::from_secs(1)).await;
    page.run("window.frames_ms.length = 0;").await?;
    let before = busy_s(page, &page_metrics).await?;
    sleep(Duration::from_secs(8)).await;
    let busy_ms = (busy_s(page, &page_metrics).await? - before) * 1e3;
    let frames = page.run("return window.frames_ms;").await?;
    page.click("#press-play").await?;
    let count = frames.as_array().map_or(1, Vec::len).max(1);
    Ok((frames, json!([busy_ms / count as f64])))
}

async fn measure_seeks(page: &Page) -> Result<()> {
    open_at(page, &large_gossip_link(MILLION_EVENTS_AT_NS)?, "127.0 s").await?;
    let script = "
        const done = arguments[0];
        const scrub = document.getElementById('scrub');
        const shown = () => document.querySelector('[data-time]').textContent;
        const written = (ms) => `${(Math.floor(ms / 100) / 10).toFixed(1)} s`;
        const work = [], painted = [];
        let seed = 1;
        const next = () => {
            if (work.length === 60) return done({ work, painted });
            seed = (seed * 48271) % 2147483647;
            scrub.value = 1000 + Math.floor(seed / 2147483647 * 126000);
            const goal = written(scrub.valueAsNumber);
            window.frames_ms.length = 0;
            const start = performance.now();
            scrub.dispatchEvent(new Event('input', { bubbles: true }));
            const called = performance.now() - start;
            const wait = () => setTimeout(() => {
                if (shown() !== goal) return wait();
                painted.push(performance.now() - start);
                work.push(called + window.frames_ms.reduce((sum, one) => sum + one, 0));
                setTimeout(next, 300);
            });
            wait();
        };
        next();
    ";
    let times = page.client.execute_async(script, Vec::new()).await?;
    print(
        "seek: 1,000,000 events, its work",
        Some(50.0),
        &times["work"],
    )?;
    print("seek: until it is painted", None, &times["painted"])?;
    Ok(())
}

async fn measure_clicks(page: &Page) -> Result<()> {
    open_at(page, "#/05-sharding", "2.0 s").await?;
    for control in [
        "#show-both",
        "#mechanism .pane:not([hidden]) .target",
        "[data-item=Crash]",
        "#press-play",
        "#press-forward",
        "#press-back",
        "#show-result",
        "#show-both",
        "#tools",
        "#panel-inspect",
        "#tab-log",
        "#tab-charts",
        "#close-panel",
        "#more-toggle",
        "#more-help",
    ] {
        page.click(control).await?;
        sleep(Duration::from_millis(400)).await;
    }
    // The browser does not report clicks under 16 ms, so they count as 16 ms.
    let script = "const clicks = window.clicks_ms;
        while (clicks.length < 15) clicks.push(16);
        return clicks;";
    let clicks = page.run(script).await?;
    print("click to paint", Some(100.0), &clicks)
}

/// Measures a program that hashes 100,000 keys, from pressing Run until the metrics are shown.
async fn measure_program(page: &Page) -> Result<()> {
    let params = [
        ("strategy", "modulo"),
        ("nodes", "4"),
        ("change", "none"),
        ("keys", "100000"),
    ];
    let run = Run {
        lesson: "13-hash".to_owned(),
        params: params
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into(),
        code: include_str!("../../../lessons/13-hash/starter.py").to_owned(),
        at: 500_000_000,
        ..Run::of_system("sharding", 1)
    };
    let address = Address::of_run(&run, false)?.to_string();
    page.run("localStorage.setItem('faultline.door', 'figures');")
        .await?;
    open_at(page, &address, "0.5 s").await?;
    // FNV-1a is in the list of examples. An unchanged program is not run again, so it has to differ
    // each time.
    let script = "
        const done = arguments[0];
        const wait = (what) => new Promise((go) => {
            const look = () => what() ? go() : setTimeout(look, 5);
            look();
        });
        const by = (id) => document.getElementById(id);
        const bars = () => document.querySelector(\"td[data-pane='run'][data-metric='node.A.keys']\");
        const load = async (label) => {
            const list = by('code-load');
            const option = [...list.options].find((one) => one.textContent.startsWith(label));
            list.value = option.value;
            list.dispatchEvent(new Event('change', { bubbles: true }));
            await new Promise((go) => setTimeout(go, 700));
        };
        const run = async () => {
            const before = bars().textContent;
            window.frames_ms.length = 0;
            const start = performance.now();
            by('code-run').click();
            await wait(() => by('code-said').textContent.startsWith('Ran in') && bars().textContent !== before);
            await new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
            return performance.now() - start;
        };
        (async () => {
            await wait(() => by('code-load') && bars());
            const times = [];
            for (let round = 0; round < 5; round += 1) {
                await load('FNV-1a');
                times.push(await run());
                await load('The length');
                await run();
            }
            done({ times, held: bars().textContent });
        })();
    ";
    let found = page.client.execute_async(script, Vec::new()).await?;
    ensure!(
        found["held"] == "9000",
        "9,000 keys have a length that 4 divides, not {}",
        found["held"]
    );
    print("100,000 keys by a program", Some(2_000.0), &found["times"])
}

/// A lesson's last exercise: from pressing Run tests on its solution until the stage is painted, the
/// first test has a verdict, and all have passed.
async fn measure_exercise(
    page: &Page,
    slug: &str,
    label: &str,
    stage_budget_ms: Option<f64>,
    suite_budget_ms: f64,
) -> Result<()> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let files = read_folder(&folder).map_err(anyhow::Error::msg)?;
    let course = compile(&files).ok().context("the lessons have faults")?;
    let lesson = course.lesson(slug).context("no such lesson")?;
    let step = lesson.steps.iter().rposition(|step| step.by_code);
    let step = step.context("the lesson has no exercise")?;
    let address = Address::of_run(&lesson.moment(step), false)?.to_string();
    let script = "
        const [program, done] = arguments;
        const by = (id) => document.getElementById(id);
        const pause = (ms) => new Promise((go) => setTimeout(go, ms));
        const content = by('code-editor').shadowRoot.querySelector('.cm-content');
        (async () => {
            content.focus();
            const modifier = navigator.platform.startsWith('Mac') ? 'metaKey' : 'ctrlKey';
            content.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', [modifier]: true }));
            const clipboardData = new DataTransfer();
            clipboardData.setData('text/plain', program);
            content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
            await pause(1000);
            const start = performance.now();
            by('code-run').click();
            const when = async (find) => {
                while (!find()) await pause(20);
                return performance.now() - start;
            };
            const results = () => document.querySelector('test-results')?.shadowRoot;
            window.tested = {};
            when(() => results()?.querySelector('.marks .passed')).then((ms) => (tested.first = ms));
            when(() => document.querySelector('#goal.passed')).then((ms) => (tested.all = ms));
            let hasRun = false;
            while (!hasRun || by('code-said').querySelector('progress')) {
                hasRun ||= Boolean(by('code-said').querySelector('progress'));
                await pause(0);
            }
            await new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
            done({ ms: performance.now() - start, said: by('code-said').textContent });
        })();
    ";
    let mut times = Vec::new();
    let mut firsts = Vec::new();
    let mut suites = Vec::new();
    for round in 0..5 {
        // A new page each time, so that this is always the engine's first run.
        page.open(&address).await?;
        page.wait_for("progress[aria-label='Loading Python']")
            .await?;
        page.wait_for("#code-said:not(:has(progress))").await?;
        page.until("document.getElementById('code-editor').shadowRoot")
            .await?;
        // Add a comment, so that the program matches no tape and the engine must run it.
        let program = format!("{}# {round}\n", lesson.solution(lesson.steps.get(step)));
        let arguments = vec![json!(program)];
        let ran = page.client.execute_async(script, arguments).await?;
        let status = ran["said"].as_str().unwrap_or_default();
        ensure!(status.starts_with("Ran in"), "{slug}: {status}");
        times.push(ran["ms"].clone());
        let start = Instant::now();
        while page.run("return Boolean(tested.all);").await? == false {
            ensure!(start.elapsed() < TIMEOUT, "{slug}: the tests never pass");
            sleep(Duration::from_millis(200)).await;
        }
        firsts.push(page.run("return tested.first ?? tested.all;").await?);
        suites.push(page.run("return tested.all;").await?);
    }
    let figures = [
        ("Run to result", stage_budget_ms, times),
        ("Run to first test", Some(3_000.0), firsts),
        ("Run to whole suite", Some(suite_budget_ms), suites),
    ];
    figures
        .into_iter()
        .try_for_each(|(figure, budget_ms, times)| {
            print(&format!("{figure}: {label}"), budget_ms, &json!(times))
        })
}

/// Prints the size of the engine and the editor after `gzip -9`.
fn engine_size() -> Result<()> {
    let dist = env::var_os("FAULTLINE_DIST").context("FAULTLINE_DIST is not set")?;
    let bytes = engine_gzip_bytes(Path::new(&dist))?;
    let size = json!({ "engine_bytes": bytes, "budget_bytes": ENGINE_BYTES_MAX });
    println!("{size}");
    Ok(())
}
