//! Helpers for testing systems. They panic on invalid input.

use faultline_consistency::linearizability::{Action, Operation};
use faultline_sim::{Purpose, Span, Stream, Time};
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::{legibility, sentences};

use crate::{Lab, MetricValue, PropertyState, System};

/// Parameters with their values, or times with commands.
pub type Pairs<'a> = &'a [(&'a str, &'a str)];

/// Up to `count` of a run's latest events, in the order in which they happened.
pub fn told(lab: &Lab, count: usize) -> Vec<String> {
    let events = lab.latest_events(count).into_iter().rev();
    events.map(|(_, sentence)| sentence).collect()
}

/// A run of a system with these parameters and commands, at a time such as "10s".
pub fn run<S: System>(set: Pairs, commands: Pairs, until: &str, seed: u64) -> Lab {
    let values = S::info()
        .values(set)
        .unwrap_or_else(|error| panic!("{error}"));
    let mut lab = Lab::start::<S>(&values, seed);
    for (at, text) in commands {
        lab.insert(at.parse().unwrap(), text)
            .unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    seek(&mut lab, until);
    lab
}

/// Like [`run`], with parameters as in "nodes=5 latency=1ms" and commands as in "5s crash 2; 8s
/// restart 2".
pub fn play<S: System>(set: &str, commands: &str, until: &str, seed: u64) -> Lab {
    let set: Vec<_> = set
        .split(' ')
        .filter_map(|setting| setting.split_once('='))
        .collect();
    let commands = commands
        .split("; ")
        .filter_map(|command| command.split_once(' '));
    run::<S>(&set, &commands.collect::<Vec<_>>(), until, seed)
}

/// Seeks to a time such as "10s".
pub fn seek(lab: &mut Lab, to: &str) {
    let to: Time = to.parse().unwrap();
    assert!(lab.seek(to, 10_000_000).reached, "{}", replay(lab));
}

/// A random fault schedule for these nodes and their network, with every fault repaired after
/// `seconds`.
pub fn troubles(seed: u64, nodes: &[&str], seconds: u64) -> Vec<(Time, String)> {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
    let mut commands = Vec::new();
    let mut at = Time::from_secs(1);
    let until = Time::from_secs(seconds);
    while at < until {
        let node = nodes[random.index(nodes.len())];
        let text = match random.index(12) {
            0 | 1 => format!("crash {node}"),
            2..=4 => format!("restart {node}"),
            5 => format!("partition {node}"),
            6 => "heal".to_owned(),
            7 => format!("loss {}", random.index(60)),
            8 => format!("duplication {}", random.index(60)),
            9 => format!("pause {node}"),
            10 => format!("resume {node}"),
            _ => format!("latency 5-{}ms", random.range(50, 3_000)),
        };
        commands.push((at, text));
        at += random.span(Span::from_millis(50), Span::from_secs(3));
    }
    let repairs = ["heal", "loss 0", "duplication 0", "latency 5-15ms"];
    commands.extend(repairs.map(|text| (until, text.to_owned())));
    for node in nodes {
        commands.push((until, format!("resume {node}")));
        commands.push((until, format!("restart {node}")));
    }
    commands
}

/// Asserts that the view's text alternative contains each of these phrases.
#[track_caller]
pub fn expect_said(lab: &Lab, expected: &[&str]) {
    let text = sentences::view(&lab.view()).join("\n");
    for phrase in expected {
        assert!(
            text.contains(phrase),
            "no {phrase:?} in {text}\n{}",
            replay(lab)
        );
    }
}

/// Whether a property is violated.
pub fn is_violated(lab: &Lab, name: &str) -> bool {
    matches!(property(lab, name), PropertyState::Violated { .. })
}

/// The command that repeats a run up to its cursor; a failing test prints it.
pub fn replay(lab: &Lab) -> String {
    let mut text = format!(
        "faultline run {} --seed {} --until {}",
        lab.info().name,
        lab.seed(),
        lab.now()
    );
    for (name, value) in lab.values().differences() {
        text.push_str(&format!(" --set {name}={value}"));
    }
    for command in lab.commands() {
        text.push_str(&format!(" --at {} \"{}\"", command.at, command.text));
    }
    text
}

/// A metric that is a number.
pub fn number(lab: &Lab, name: &str) -> f64 {
    let metrics = lab.metrics();
    let found = metrics.iter().find(|(other, _)| &**other == name);
    match found {
        Some((_, MetricValue::Int(value))) => *value as f64,
        Some((_, MetricValue::Float(value))) => *value,
        other => panic!("{name} is {other:?}: {}", replay(lab)),
    }
}

/// The values of several numeric metrics.
pub fn numbers<const N: usize>(lab: &Lab, names: [&str; N]) -> [f64; N] {
    names.map(|name| number(lab, name))
}

/// The status of the named property.
pub fn property(lab: &Lab, name: &str) -> PropertyState {
    let reports = lab.properties();
    let found = reports.iter().find(|report| report.name == name);
    found.unwrap_or_else(|| panic!("no property {name}")).state
}

/// A history of the key `x` on which the linearizability checker runs out of budget.
pub fn undecided_history() -> Vec<Operation> {
    // Any of these operations may have taken effect at any time, and none writes the last value
    // read.
    let value = |number: u64| Some(number.to_string());
    let operation = |action, start, end| Operation {
        client: 0,
        key: "x".into(),
        action,
        start,
        end,
    };
    let cas = |pair: u64| Action::Cas {
        expected: value(pair / 8),
        new: value(pair % 8),
        changed: false,
    };
    let mut history = vec![operation(Action::Write { value: value(0) }, 0, Some(1))];
    history.extend((0..64).map(|pair| operation(cas(pair), 2, None)));
    history.extend((1..=30).map(|i| {
        let result = value(if i == 30 { 9 } else { i * 3 % 8 });
        operation(Action::Read { result }, i * 2 + 1, Some(i * 2 + 2))
    }));
    history
}

/// Everything illegible in a run's mechanism at the cursor, at the sizes that the page gives it.
pub fn illegible(lab: &Lab) -> Vec<String> {
    let view = lab.view();
    let mut list = DisplayList::new();
    let mut defects = Vec::new();
    assert!(!view.cluster.nodes.is_empty());
    for (width, height) in [
        (358, 340),
        (495, 239),
        (703, 239),
        (740, 390),
        (1278, 280),
        (1640, 660),
    ] {
        let size = Size::new(width as f32, height as f32);
        mechanism::paint(&view, size, &Focus::default(), &mut list);
        let found = legibility::faults(&list, size).into_iter();
        defects.extend(found.map(|defect| format!("{width}x{height} at {}: {defect}", lab.now())));
    }
    defects
}
