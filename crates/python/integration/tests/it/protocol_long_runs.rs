//! Checks that a protocol's cost is linear: a run that is ten times as long takes about ten times
//! the interpreter steps. That includes its observers, the functions that compute its metrics,
//! properties and pictures.

use std::path::Path;
use std::{env, fs};

use faultline_run::recording::{RecordingPane, RecordingRequest};
use faultline_script::{Live, exclusively};
use faultline_systems::hosted;
use faultline_systems::protocol::{FILE, Protocol, Scenario};

use crate::lessons::engine;

/// Seconds that do not count, because the program is loading and the pictures are filling up.
const WARM_UP_SECONDS: u64 = 30;
const SHORT_RUN_SECONDS: u64 = 20;
/// The factor by which the observers' work may grow faster than the run's length.
const TOLERANCE: f64 = 1.3;
/// Python that, appended to a protocol, disables its observers and leaves only its nodes.
const WITHOUT_OBSERVERS: &str = "
for _one in list(globals().values()):
    if hasattr(_one, 'faultline_role'):
        del _one.faultline_role
";

/// The protocols of all lessons, or of those in `FAULTLINE_LESSONS`.
fn protocols() -> Vec<Protocol> {
    let root = Path::new(&env::var("CARGO_MANIFEST_DIR").unwrap()).join("../../../lessons");
    let share = env::var("FAULTLINE_LESSONS").ok();
    let read = |folder: fs::DirEntry| {
        let slug = folder.file_name().into_string().unwrap();
        let source = fs::read_to_string(folder.path().join(FILE)).ok()?;
        let is_wanted = |share: &String| share.split(',').any(|listed| listed == slug);
        let protocol = || faultline_declarations::read(&format!("long-{slug}"), &source).unwrap();
        share.as_ref().is_none_or(is_wanted).then(protocol)
    };
    let folders = fs::read_dir(root).unwrap().map(Result::unwrap);
    folders.filter_map(read).collect()
}

/// The steps that a program takes in the shorter and in the longer run.
fn steps(protocol: &Protocol, scenario: &Scenario, code: &str) -> [f64; 2] {
    let commands = scenario.commands.iter();
    let commands = commands.map(|(ms, text)| (ms * 1_000_000, text.clone()));
    let mut pane = RecordingPane {
        params: scenario.params.clone(),
        commands: commands.collect(),
    };
    pane.commands.sort_by_key(|(at, _)| *at);
    let mut request = RecordingRequest {
        system: protocol.name.clone(),
        code: code.to_owned(),
        seed: scenario.seed,
        until: 0,
        panes: vec![pane],
        protocol: protocol.source.clone(),
    };
    let python = engine();
    let [before, short, long] = exclusively(|| {
        let mut live = Live::start(&python, &request).unwrap();
        [0, SHORT_RUN_SECONDS, 10 * SHORT_RUN_SECONDS].map(|seconds| {
            request.until = (WARM_UP_SECONDS + seconds) * 1_000_000_000;
            while !live.advance(&python, &request, 256).unwrap() {}
            live.recorded().panes[0].steps as f64
        })
    });
    [short - before, long - before]
}

/// A report, if the work of a scenario's observers grows faster than the run.
fn superlinear_growth(protocol: &Protocol, scenario: &Scenario) -> Option<String> {
    hosted::install(protocol.clone());
    let [short, long] = steps(protocol, scenario, &protocol.source);
    let mut growth = long / short.max(1.0);
    let mut allowed = 10.0 * TOLERANCE;
    if growth > allowed {
        // The nodes themselves may send or store more and more.
        let nodes = format!("{}{WITHOUT_OBSERVERS}", protocol.source);
        let [nodes_short, nodes_long] = steps(protocol, scenario, &nodes);
        growth = (long - nodes_long) / (short - nodes_short).max(1.0);
        allowed = allowed.max(TOLERANCE * nodes_long / nodes_short.max(1.0));
    }
    let name = &protocol.name;
    let title = &scenario.title;
    let report = format!(
        "{name}, {title}: {short} steps, then {long}; {growth:.1} times, of {allowed:.1} allowed"
    );
    println!("{report}");
    (growth > allowed).then_some(report)
}

#[test]
fn the_work_of_every_protocol_is_in_proportion_to_its_run() {
    let mut protocols = protocols();
    protocols.sort_by(|one, other| one.name.cmp(&other.name));
    let mut failures = Vec::new();
    for protocol in faultline_testing::sample(4, &protocols) {
        for scenario in faultline_testing::sample(1, &protocol.scenarios) {
            failures.extend(superlinear_growth(protocol, scenario));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// A lesson, its parameters, and the commands that somebody types every five seconds.
const REPEATED_COMMANDS: [(&str, &str, &[&str]); 6] = [
    ("52-total-order", "", &["deposit A", "interest B"]),
    ("57-outbox", "", &["place Orders lamp"]),
    // Reads soon miss their own posts, so this one carries on after an anomaly.
    (
        "51-sessions",
        "posts=0 design=any",
        &["post Alice Hi", "refresh Alice"],
    ),
    (
        "53-snapshots",
        "auto=false",
        &["pay A B 1", "audit Auditor"],
    ),
    (
        "43-vector-clocks",
        "questions=1",
        &["post A Hi", "post B Yo"],
    ),
    ("45-leases", "fencing=false", &["free Lock"]),
];

fn repeating_scenario(params: &str, commands: &[&str]) -> Scenario {
    let params = params.split_whitespace().map(|setting| {
        let (name, value) = setting.split_once('=').unwrap();
        (name.to_owned(), value.to_owned())
    });
    let seconds = (1..WARM_UP_SECONDS + 10 * SHORT_RUN_SECONDS).step_by(5);
    let round = |second: u64| {
        commands
            .iter()
            .map(move |&text| (second * 1_000, text.to_owned()))
    };
    Scenario {
        title: commands.join(", "),
        seed: 1,
        params: params.collect(),
        commands: seconds.flat_map(round).collect(),
    }
}

/// Most of these protocols go quiet when left alone. A full sweep tries them all.
#[test]
fn the_work_stays_in_proportion_while_commands_keep_coming() {
    let protocols = protocols();
    let mut failures = Vec::new();
    let count = faultline_testing::seeds(3, REPEATED_COMMANDS.len() as u64).count();
    for (slug, params, commands) in REPEATED_COMMANDS.into_iter().take(count) {
        match protocols
            .iter()
            .find(|protocol| protocol.name.ends_with(slug))
        {
            Some(protocol) => failures.extend(superlinear_growth(
                protocol,
                &repeating_scenario(params, commands),
            )),
            None => assert!(env::var("FAULTLINE_LESSONS").is_ok(), "no lesson {slug}"),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Bob's check sees his own write but not Alice's, although she must come before both. No two
/// writers clash, so only the search of the whole history can name this anomaly.
#[test]
fn isolation_searches_no_further_after_a_read_only_anomaly() {
    let mut scenario = repeating_scenario("level=si busy=false", &["transact Bob check"]);
    let anomaly = [
        (0, "transact Alice leave"),
        (2_000, "pause Alice"),
        (4_000, "transact Bob join"),
        (12_000, "resume Alice"),
    ];
    scenario
        .commands
        .extend(anomaly.map(|(ms, text)| (ms, text.to_owned())));
    match protocols()
        .iter()
        .find(|protocol| protocol.name.ends_with("48-isolation"))
    {
        Some(protocol) => assert_eq!(superlinear_growth(protocol, &scenario), None),
        None => assert!(env::var("FAULTLINE_LESSONS").is_ok(), "no lesson 48"),
    }
}

const TICKER: &str = r#""""A node ticks."""
from faultline import *

system("Ticker")
scenario("Ticking")

@runs_on("A")
class Ticker(Node):
    def on_start(self):
        self.every(0.5, self.tick)

    def tick(self):
        self.record("tick")

@fold(int)
def running_total(total, new):
    return total + sum(e.time for e in new.events("tick"))

@metric
def total(cluster):
    """The sum of the times of all ticks."""
    return running_total(cluster)
"#;

#[test]
fn a_metric_that_rereads_the_history_is_detected() {
    let growth_of = |source: &str| {
        let protocol = faultline_declarations::read("ticker", source).unwrap();
        superlinear_growth(&protocol, &protocol.scenarios[0])
    };
    assert_eq!(growth_of(TICKER), None);
    let rereading = "sum(e.time for e in cluster.events())";
    assert!(growth_of(&TICKER.replace("running_total(cluster)", rereading)).is_some());
}
