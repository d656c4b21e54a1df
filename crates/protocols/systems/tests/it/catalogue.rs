//! Tests that each cover every system. A failure names the command that replays it.

use std::collections::BTreeSet;

use faultline_sim::Time;
use faultline_systems::testing::replay;
use faultline_systems::{
    COMMON_COMMANDS, CommandSpec, Lab, MetricValue, Metrics, ParamKind, PropertyState, SystemInfo,
    Values,
};
use faultline_systems::{find, registry};
use faultline_view::View;
use faultline_view::display::{DisplayList, Geometry, Size};
use faultline_view::picture::Stage;

const SEED: u64 = 42;
const CANVAS: Size = Size::new(800.0, 500.0);
/// The most events that one seek may take: enough for every system's default run.
const EVENTS_MAX: u64 = 5_000_000;

fn lab(info: &'static SystemInfo, params: &[(String, String)]) -> Lab {
    let values = Values::parse(info.params, params).unwrap_or_else(|error| panic!("{error}"));
    (info.start)(&values, SEED)
}

fn end(info: &SystemInfo) -> Time {
    Time::ZERO + info.duration
}

fn run(info: &'static SystemInfo, params: &[(String, String)]) -> Lab {
    let mut lab = lab(info, params);
    seek(&mut lab, end(info));
    lab
}

fn seek(lab: &mut Lab, to: Time) {
    let progress = lab.seek(to, EVENTS_MAX);
    assert!(progress.reached, "{} takes too many events", replay(lab));
    assert_eq!(lab.now(), to);
}

/// The comparable state of a run at its cursor.
fn state(lab: &Lab) -> (u64, u64, Time, Metrics, String) {
    (
        lab.fingerprint(),
        lab.events(),
        lab.now(),
        lab.metrics(),
        lab.text(),
    )
}

/// Whether a metric's name matches a declared one, in which `<...>` stands for any word.
fn matches_declared(name: &str, declared: &str) -> bool {
    let (names, patterns): (Vec<_>, Vec<_>) =
        (name.split('.').collect(), declared.split('.').collect());
    names.len() == patterns.len()
        && names
            .iter()
            .zip(&patterns)
            .all(|(name, pattern)| pattern.starts_with('<') || name == pattern)
}

fn check_metrics(lab: &Lab) {
    let info = lab.info();
    let metrics = lab.metrics();
    for (name, value) in &metrics {
        let declared = info
            .metrics
            .iter()
            .any(|spec| matches_declared(name, spec.name));
        assert!(declared, "{name} is not declared: {}", replay(lab));
        if let MetricValue::Float(value) = value {
            assert!(value.is_finite(), "{name} is {value}: {}", replay(lab));
        }
    }
    for spec in info.metrics {
        let present = metrics
            .iter()
            .any(|(name, _)| matches_declared(name, spec.name));
        assert!(present, "{} is missing: {}", spec.name, replay(lab));
    }
    let names: BTreeSet<_> = metrics.iter().map(|(name, _)| name).collect();
    assert_eq!(
        names.len(),
        metrics.len(),
        "a metric twice: {}",
        replay(lab)
    );
}

fn paint(view: &View) -> DisplayList {
    let mut list = DisplayList::new();
    Stage::new([(view, CANVAS)], &[]).paint([&mut list]);
    list
}

/// The picture without its title and headline, which are painted even if it is empty.
fn picture(view: &View) -> DisplayList {
    paint(&View {
        stage: view.stage.clone(),
        ..View::default()
    })
}

/// Asserts that the picture has both drawings and labels, as it must once something has happened.
fn check_picture(lab: &Lab) {
    let picture = picture(&lab.view());
    let shapes = picture.shapes().iter();
    let labels = shapes
        .filter(|shape| matches!(shape.geometry, Geometry::Text(_)))
        .count();
    assert!(labels > 0, "no label: {}", replay(lab));
    assert!(
        labels < picture.shapes().len(),
        "no drawing: {}",
        replay(lab)
    );
}

/// Asserts that every text is on the canvas and free of NaN.
fn check_stage(lab: &Lab, view: &View) {
    let list = paint(view);
    assert!(!list.shapes().is_empty(), "no stage: {}", replay(lab));
    for shape in list.shapes() {
        let Geometry::Text(text) = &shape.geometry else {
            continue;
        };
        let content = list.str(text.content);
        let bounds = list.text_bounds(text);
        let is_inside = bounds.x.min(bounds.y) >= -0.5
            && bounds.right() <= CANVAS.width + 0.5
            && bounds.bottom() <= CANVAS.height + 0.5;
        assert!(is_inside, "{content:?} is at {bounds:?}: {}", replay(lab));
        let mut parts = content.split(|letter: char| !letter.is_alphabetic());
        assert!(
            !parts.any(|part| ["NaN", "inf"].contains(&part)),
            "{content:?}: {}",
            replay(lab)
        );
    }
}

fn check_outputs(lab: &Lab) {
    check_metrics(lab);
    let view = lab.view();
    check_stage(lab, &view);
    assert!(!view.title.is_empty(), "no title: {}", replay(lab));
    assert!(
        !lab.text().trim().is_empty(),
        "no text; call `Outbox::log` or implement `System::text`: {}",
        replay(lab)
    );
    assert!(!lab.node_names().is_empty(), "no nodes: {}", replay(lab));
}

/// Asserts that every charted metric is numeric.
fn check_charts(lab: &Lab) {
    let info = lab.info();
    assert!(!info.charts.is_empty(), "{} has no chart", info.name);
    let metrics = lab.metrics();
    for name in info.stopwatches {
        assert!(
            info.metrics.iter().any(|spec| spec.name == *name),
            "{} has no metric {name}",
            info.name
        );
    }
    for name in info.charts {
        let spec = info.metrics.iter().find(|spec| spec.name == *name);
        let spec = spec.unwrap_or_else(|| panic!("{}: no metric {name}", info.name));
        let mut values = metrics.iter().filter(|(name, _)| spec.describes(name));
        let is_text = values.any(|(_, value)| matches!(value, MetricValue::Text(_)));
        assert!(!is_text, "{}: {name} is no number", info.name);
    }
}

#[test]
fn every_system_is_found_by_its_name_and_documented() {
    let mut names = BTreeSet::new();
    for info in registry() {
        assert!(names.insert(info.name), "{} twice", info.name);
        assert!(std::ptr::eq(find(info.name).unwrap(), *info));
        assert!(info.summary.ends_with('.'), "{}", info.summary);
        for spec in info.params {
            assert!(spec.help.ends_with('.'), "{}: {}", spec.name, spec.help);
            let text = spec.kind.default_value().to_string();
            assert_eq!(
                spec.parse(&text),
                Ok(spec.kind.default_value()),
                "{}",
                spec.name
            );
        }
        for spec in info.commands.iter().chain(COMMON_COMMANDS) {
            assert!(spec.help.ends_with('.'), "{}: {}", spec.usage, spec.help);
        }
        for spec in info.metrics {
            assert!(spec.help.ends_with('.'), "{}: {}", spec.name, spec.help);
        }
    }
    assert!(find("no such system").is_none());
}

#[test]
fn every_system_is_deterministic_and_keeps_its_properties() {
    for info in registry() {
        let first = run(info, &[]);
        let other = run(info, &[]);
        assert_eq!(state(&first), state(&other), "{}", replay(&first));
        assert_eq!(first.view(), other.view(), "{}", replay(&first));
        check_outputs(&first);
        check_picture(&first);
        check_charts(&first);
        for property in first.properties() {
            let is_satisfied = match property.state {
                PropertyState::Held { .. } => true,
                PropertyState::Open => property.kind != "eventually",
                PropertyState::Violated { .. } => false,
            };
            assert!(is_satisfied, "{property:?}: {}", replay(&first));
        }
    }
}

#[test]
fn every_stage_shows_the_progress_of_a_run_and_an_outage() {
    for info in registry() {
        let shapes = |lab: &Lab| picture(&lab.view()).shapes().to_vec();
        let mut broken = lab(info, &[]);
        let healthy = shapes(&run(info, &[]));
        assert!(shapes(&broken) != healthy, "{} stands still", info.name);
        for node in broken.node_names() {
            broken
                .insert(Time::from_secs(2), &format!("crash {node}"))
                .unwrap();
        }
        seek(&mut broken, end(info));
        check_outputs(&broken);
        check_picture(&broken);
        assert!(shapes(&broken) != healthy, "{}", replay(&broken));
    }
}

#[test]
fn another_seed_gives_another_run() {
    for info in registry() {
        let values = Values::defaults(info.params);
        let mut fingerprints = BTreeSet::new();
        for seed in 1..=3 {
            let mut lab = (info.start)(&values, seed);
            seek(&mut lab, end(info));
            fingerprints.insert(lab.fingerprint());
        }
        assert_eq!(fingerprints.len(), 3, "{}", info.name);
    }
}

#[test]
fn seeking_back_and_forth_equals_running_straight_there() {
    for info in registry() {
        let mut seeking = run(info, &[]);
        let nanos = info.duration.as_nanos();
        for part in [3, 1, 7, 0, 9, 5, 10, 2] {
            let to = Time(nanos / 10 * part);
            seek(&mut seeking, to);
            let mut straight = lab(info, &[]);
            seek(&mut straight, to);
            assert_eq!(
                state(&seeking),
                state(&straight),
                "{to}: {}",
                replay(&straight)
            );
            assert_eq!(
                seeking.view(),
                straight.view(),
                "{to}: {}",
                replay(&straight)
            );
            check_outputs(&seeking);
        }
    }
}

#[test]
fn steps_forward_and_back_cancel_out() {
    for info in registry() {
        let mut lab = lab(info, &[]);
        seek(&mut lab, Time(info.duration.as_nanos() / 8));
        // Stepping back stops just after an event, so the test must start there too.
        assert!(lab.step(), "{}", replay(&lab));
        let mut states = vec![state(&lab)];
        for _ in 0..20 {
            assert!(lab.step(), "{}", replay(&lab));
            states.push(state(&lab));
        }
        while let Some(expected) = states.pop() {
            assert_eq!(state(&lab), expected, "{}", replay(&lab));
            if !states.is_empty() {
                assert!(lab.step_back());
            }
        }
    }
}

#[test]
fn every_parameter_runs_at_its_extremes() {
    for info in registry() {
        for spec in info.params {
            let others = spec.kind.extremes().into_iter();
            for value in others.filter(|value| *value != spec.kind.default_value()) {
                let params = [(spec.name.to_string(), value.to_string())];
                let mut lab = lab(info, &params);
                // A long run need not finish.
                lab.seek(end(info), 100_000);
                check_outputs(&lab);
            }
        }
        // All parameters at their minimum together, then all at their maximum.
        for last in [false, true] {
            let params: Vec<_> = info
                .params
                .iter()
                .filter(|spec| !matches!(spec.kind, ParamKind::Choice { .. }))
                .filter_map(|spec| {
                    let extremes = spec.kind.extremes();
                    let value = if last {
                        extremes.last()
                    } else {
                        extremes.first()
                    };
                    value.map(|value| (spec.name.to_string(), value.to_string()))
                })
                .collect();
            let mut lab = lab(info, &params);
            lab.seek(Time::from_millis(1_500), 200_000);
            check_outputs(&lab);
        }
    }
}

/// Example commands: each usage with its placeholders filled in.
fn examples(specs: &[CommandSpec], lab: &Lab) -> Vec<String> {
    let names = lab.node_names();
    let last = names.last().unwrap();
    let fill = |spec: &CommandSpec| {
        spec.usage
            .replace("<nodes>|<nodes>", &format!("{}|{last}", names[0]))
            .replace("<from>><to>", &format!("{}>{last}", names[0]))
            .replace("<text>", "hello")
            .replace("<caller>", "Shop")
            .replace("<part>", "A")
            .replace("<zone>", "a")
            .replace("[target]", "A")
            .replace("<number>", "5")
            .replace("<load-factor>", "30")
            .replace("<workers>", "4")
            .replace("<node>", last)
            .replace("<client> <server> <request>", "c1 n1 read x")
            .replace("[node]", "")
            .replace("[number]", "1")
            .replace("[--empty]", "--empty")
            .replace("<factor>", "2.5")
            .replace("<weight>", "2")
            .replace("<percent>", "10")
            .replace("<a>-<b>ms", "5-20ms")
            .replace("<message>", &format!("{last}.1"))
            .replace("<per-second>", "5")
            .replace("<time>", "500ms")
            .replace("<key>", "user_123")
            .replace("<one>", "Ann")
            .replace("<other>", "Ben")
    };
    specs.iter().map(fill).collect()
}

#[test]
fn every_command_reads_its_own_normal_form_and_can_be_taken_back() {
    for info in registry() {
        let at = Time(info.duration.as_nanos() / 5);
        let untouched = state(&run(info, &[]));
        let start = lab(info, &[]);
        for text in examples(info.commands, &start)
            .iter()
            .chain(&examples(COMMON_COMMANDS, &start))
        {
            let mut lab = lab(info, &[]);
            seek(&mut lab, at);
            let id = lab
                .insert(at, text)
                .unwrap_or_else(|error| panic!("{text}: {error}"));
            let normal = lab.commands()[0].text.clone();
            lab.edit(id, at, &normal)
                .unwrap_or_else(|error| panic!("{normal}: {error}"));
            assert_eq!(lab.commands()[0].text, normal);
            assert_eq!(lab.commands()[0].id, id);
            seek(&mut lab, end(info));
            check_outputs(&lab);
            check_picture(&lab);
            // Removing a past command while at the end keeps the cursor, and restores the original
            // run.
            let ran = state(&lab);
            assert!(lab.remove(id));
            assert!(!lab.remove(id));
            assert_eq!(state(&lab), untouched, "{text}: {}", replay(&lab));
            lab.insert(at, text).unwrap();
            assert_eq!(state(&lab), ran, "{text}: {}", replay(&lab));
        }
    }
}

/// A wrong clock replays like any other fault, and does not stop any node.
#[test]
fn every_system_is_deterministic_with_wrong_clocks() {
    for info in registry() {
        let baseline = run(info, &[]);
        let names = baseline.node_names();
        let mut has_changed = false;
        for (index, factor) in [(0, "3"), (0, "0.2"), (1, "3"), (names.len() - 1, "0.2")] {
            let mut lab = lab(info, &[]);
            let at = Time(info.duration.as_nanos() / 5);
            let text = format!("clock {} {factor}", names[index]);
            lab.insert(at, &text).unwrap();
            let mut replayed = lab.clone();
            seek(&mut lab, end(info));
            check_outputs(&lab);
            for to in [end(info), at, end(info)] {
                seek(&mut replayed, to);
            }
            assert_eq!(state(&replayed), state(&lab), "{text}: {}", replay(&lab));
            has_changed |= lab.metrics() != baseline.metrics();
        }
        assert!(has_changed, "{}: no clock matters", info.name);
    }
}

#[test]
fn a_fork_with_the_same_commands_equals_its_original() {
    for info in registry() {
        let mut lab = lab(info, &[]);
        seek(&mut lab, Time(info.duration.as_nanos() / 20));
        let mut fork = lab.clone();
        let crash = format!("crash {}", lab.node_names().last().unwrap());
        let at = Time(info.duration.as_nanos() / 10);
        lab.insert(at, &crash).unwrap();
        seek(&mut lab, end(info));
        let without_crash = state(&run(info, &[]));
        assert_ne!(state(&lab).0, without_crash.0);
        fork.insert(at, &crash).unwrap();
        seek(&mut fork, end(info));
        assert_eq!(state(&lab), state(&fork), "{}", replay(&lab));
    }
}

#[test]
fn unknown_commands_and_nodes_are_refused_with_what_is_allowed() {
    for info in registry() {
        let mut lab = lab(info, &[]);
        let error = lab.insert(Time::ZERO, "explode").unwrap_err().to_string();
        for spec in COMMON_COMMANDS.iter().chain(info.commands) {
            let verb = spec.usage.split(' ').next().unwrap();
            assert!(error.contains(verb), "{error}");
        }
        let error = lab
            .insert(Time::ZERO, "crash nobody")
            .unwrap_err()
            .to_string();
        for name in lab.node_names() {
            assert!(error.contains(&*name), "{error}");
        }
        assert!(lab.insert(Time::ZERO, &"x".repeat(10_000)).is_err());
        assert!(lab.edit(12_345, Time::ZERO, "heal").is_err());
        assert!(!lab.remove(12_345));
        assert!(lab.commands().is_empty());
    }
}

#[test]
fn the_trace_reads_in_pages_and_ends_at_the_cursor() {
    for info in registry() {
        let mut lab = run(info, &[]);
        seek(&mut lab, Time(info.duration.as_nanos() / 8));
        let mut all = Vec::new();
        loop {
            let from = all
                .last()
                .map_or(0, |entry: &faultline_systems::LogEntry| entry.id + 1);
            let page = lab.trace(from, 100);
            assert!(page.len() <= 100);
            if page.is_empty() {
                break;
            }
            all.extend(page);
        }
        assert!(all.len() > 1, "nothing follows another: {}", replay(&lab));
        for (entry, next) in all.iter().zip(all.iter().skip(1)) {
            assert_eq!(entry.id + 1, next.id);
            assert!(entry.at <= next.at && next.at <= lab.now());
            assert!(next.cause.is_none_or(|cause| cause < next.id));
        }
    }
}

/// The page loads systems by their module names.
#[test]
fn every_system_is_found_by_its_module() {
    macro_rules! modules {
        ($($system:ident)*) => { [$((stringify!($system), faultline_systems::$system::INFO.name)),*] };
    }
    for (module, system) in faultline_systems::each_system!(modules) {
        assert_eq!(faultline_systems::module_name(system), module);
    }
}
