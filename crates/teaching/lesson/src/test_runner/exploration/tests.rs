use std::collections::BTreeSet;

use faultline_sim::{Kind, Purpose, Stream, Time};
use faultline_systems::registry;
use serde::Deserialize as _;
use serde_json::json;

use super::outages::{FaultEffect, FaultInterval};
use super::*;
use crate::suite::Suite;
use crate::suite::range::{TimeRange, logarithmic};
use crate::test_runner::Case;

const EVENTS_MAX: u64 = 1_000_000;

/// A table for Raft, with some of its keys replaced.
fn scenarios(changes: serde_json::Value) -> Result<Vec<Scenario>, ExplorationError> {
    let mut table = json!({
        "runs": 8,
        "faults": ["crash", "pause", "partition", "loss", "latency", "duplicate"],
        "latency": "5ms..400ms",
        "uptime": "1s..5s",
        "outage": "100ms..4s",
        "requests": 12,
        "pace": "10ms..1s",
        "workload": ["rate 1", "rate 2"],
        "until": "+1s",
        "short": {
            "runs": 50,
            "faults": ["crash", "loss"],
            "window": "0s..8s",
            "outage": "100ms",
            "until": "+1s",
        },
    });
    for (key, value) in changes.as_object().unwrap() {
        table[key] = value.clone();
    }
    Exploration::deserialize(table).unwrap().scenarios()
}

fn suite() -> Suite {
    Suite {
        system: "raft".to_owned(),
        ..Suite::default()
    }
}

fn start(case: &Case) -> Lab {
    let request = case.request(&suite(), "");
    request.start(registry(), 0, None).unwrap()
}

#[test]
fn a_range_is_read_back_as_it_is_written_or_else_refused() {
    let pieces = [
        "1", "20", "0", "ms", "s", "..", ".", " ", "-", "é", "9999999",
    ];
    for seed in faultline_testing::seeds(2_000, 100_000) {
        let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
        let text: String = (0..random.range(0, 6))
            .map(|_| pieces[random.index(pieces.len())])
            .collect();
        if let Ok(range) = TimeRange::try_from(text.clone()) {
            assert!(range.low <= range.high, "{text}");
            assert_eq!(TimeRange::try_from(String::from(range)).unwrap(), range);
            assert!((range.low..=range.high).contains(&range.draw(random)));
        }
    }
    let range = TimeRange::try_from("50ms..1.5s".to_owned()).unwrap();
    assert_eq!(range.to_string(), "50 ms to 1.5 s");
    for text in ["2s..1s", "1s..", "601s", "0.5ms", "5"] {
        assert!(TimeRange::try_from(text.to_owned()).is_err(), "{text}");
    }
}

#[test]
fn every_order_of_magnitude_is_drawn_about_equally_often() {
    let random = &mut Stream::derive(1, Purpose::Chaos, 0);
    let mut counts = [0; 3];
    for _ in 0..3_000 {
        counts[logarithmic(100, 99_999, random).ilog10() as usize - 2] += 1;
    }
    let is_even = counts.iter().all(|count| (900..1_100).contains(count));
    assert!(is_even, "{counts:?}");
}

#[test]
fn varied_runs_keep_to_their_limits_reach_them_and_end_repaired() {
    let varied = &scenarios(json!({})).unwrap()[0];
    let mut uptimes = BTreeSet::new();
    let mut outages = BTreeSet::new();
    let mut runs = 0;
    for seed in faultline_testing::seeds(40, 2_000) {
        runs += 1;
        let mut case = Case::new(&suite(), varied, seed).unwrap();
        let mut lab = start(&case);
        let healthy = lab.network();
        let end = case.last_fault();
        assert!(end <= Time::from_millis(5_000 + 2 * 4_000 + 400), "{seed}");
        let episodes = case
            .nemesis
            .take()
            .unwrap()
            .inject(&mut lab, seed, EVENTS_MAX);
        let intervals = draw(varied, seed).unwrap().outages.intervals;
        // Skip the first interval, which sets the latency of the whole run.
        for FaultInterval { during, .. } in &intervals[1..] {
            assert!(during.start >= 1_000, "{seed}: {during:?}");
            assert!(
                (100..=4_000).contains(&(during.end - during.start)),
                "{seed}"
            );
            outages.insert(during.end - during.start);
        }
        for command in episodes.iter().flatten() {
            let mut bounds = (intervals.iter())
                .flat_map(|interval| [interval.during.start, interval.during.end]);
            assert!(
                bounds.any(|at| at * MILLISECOND_NS == command.at),
                "{seed}: {command:?}"
            );
        }
        uptimes.insert(episodes[1][0].at / MILLISECOND_NS);
        lab.seek(end, EVENTS_MAX);
        let kernel = lab.kernel();
        assert!(kernel.ids().all(|node| kernel.is_up(node)), "{seed}");
        assert!(lab.network() == healthy, "{seed}");
    }
    // A single seed, as when a failure is being reproduced, cannot reach both ends of a range.
    if runs > 1 {
        assert!(outages.contains(&4_000) && outages.first() < Some(&200));
        assert!(uptimes.contains(&5_000) && uptimes.first() < Some(&2_000));
    }
}

#[test]
fn a_network_fault_outlasts_the_repair_of_another_of_its_kind() {
    let case = Case::new(&suite(), &scenarios(json!({})).unwrap()[1], 1).unwrap();
    let latency = |slowest| FaultEffect::Latency {
        fastest: 5,
        slowest,
    };
    for (long, brief) in [
        (FaultEffect::Partition, FaultEffect::Partition),
        (FaultEffect::Loss(50), FaultEffect::Loss(10)),
        (FaultEffect::Duplication(50), FaultEffect::Duplication(10)),
        (latency(400), latency(50)),
    ] {
        let interval = |during, effect| FaultInterval { during, effect };
        let outages = Outages {
            intervals: vec![interval(1_000..4_000, long), interval(2_000..3_000, brief)],
            on: Vec::new(),
        };
        let mut lab = start(&case);
        let healthy = lab.network();
        outages.inject(&mut lab, 1, EVENTS_MAX);
        let [before, after, repaired] = [1_500, 3_500, 4_500].map(|millis| {
            lab.seek(Time::from_millis(millis), EVENTS_MAX);
            lab.network()
        });
        assert!(before != healthy && after == before, "{long:?}");
        assert!(repaired == healthy, "{long:?}");
    }
}

#[test]
fn the_partitions_of_a_pair_do_not_overlap() {
    let short = json!({
        "runs": 50,
        "faults": ["partition"],
        "window": "0s..8s",
        "outage": "1s",
        "until": "+1s",
    });
    let short = &scenarios(json!({"short": short})).unwrap()[1];
    let Method::Short(limits) = &short.explore.as_ref().unwrap().method else {
        panic!("{short:?}");
    };
    let mut lab = start(&Case::new(&suite(), short, 1).unwrap());
    lab.seek(Time::from_secs(9), EVENTS_MAX);
    let mut pairs = 0;
    for first in short::single_faults(limits, &lab) {
        for second in short::second_faults(limits, &lab, &first) {
            assert!(second.commands[0].at >= first.commands[1].at, "{second:?}");
            pairs += 1;
        }
    }
    assert!(pairs > 0);
}

#[test]
fn every_message_of_a_short_run_has_a_fault_that_drops_it() {
    let short = &scenarios(json!({})).unwrap()[1];
    let Method::Short(limits) = &short.explore.as_ref().unwrap().method else {
        panic!("{short:?}");
    };
    let case = Case::new(&suite(), short, 1).unwrap();
    let mut lab = start(&case);
    let window = Time::from_secs(8);
    lab.seek(Time::from_nanos(case.until), EVENTS_MAX);
    let sent: BTreeSet<_> = (lab.entries(0, usize::MAX))
        .filter_map(|entry| match entry.kind {
            Kind::Sent { id, .. } if entry.time <= window => Some(id.as_u64()),
            _ => None,
        })
        .collect();
    let mut dropped = BTreeSet::new();
    for candidate in short::single_faults(limits, &lab) {
        let mut lab = start(&case);
        for command in &candidate.commands {
            assert!(Time::from_nanos(command.at) < case.last_fault());
            (lab.insert(Time::from_nanos(command.at), &command.text)).unwrap();
        }
        lab.seek(Time::from_nanos(case.until), EVENTS_MAX);
        let entries = lab.entries(0, usize::MAX);
        let lost = entries.filter_map(|entry| match entry.kind {
            Kind::Dropped { id, .. } => Some(id.as_u64()),
            _ => None,
        });
        if candidate.commands.len() == 1 {
            dropped.extend(lost);
        }
        for second in short::second_faults(limits, &lab, &candidate) {
            let end = Time::from_nanos(second.commands.last().unwrap().at);
            assert!(
                second != candidate && end <= case.last_fault(),
                "{second:?}"
            );
        }
    }
    assert!(sent.len() >= 8, "{sent:?}");
    assert_eq!(dropped, sent);
}

#[test]
fn every_limit_reaches_the_worker_through_json() {
    let own_clients = json!({"workload": [], "params": {"rate": "2"}});
    for changes in [json!({}), own_clients] {
        let scenarios = scenarios(changes).unwrap();
        assert!(scenarios.iter().all(is_exploration));
        assert_eq!(
            Vec::<Scenario>::deserialize(json!(scenarios)).unwrap(),
            scenarios
        );
    }
}

#[test]
fn the_limits_are_put_into_words() {
    let scenarios = scenarios(json!({"faults": ["crash", "loss"], "on": ["1", "2"]})).unwrap();
    assert_eq!(
        scenarios[0].detail,
        "After 1 s to 5 s of uptime, up to 4 faults strike, each for 100 ms to 4 s: node crashes or \
         message loss. Faults are aimed at 1 and 2. Until they end, a message takes 5 ms to 400 ms. \
         The workload has a burst of up to 12 requests, 10 ms to 1 s apart."
    );
    assert_eq!(
        scenarios[1].detail,
        "A run is repeated with each possible fault from 0 s to 8 s: one message is lost; or after \
         one of its handlers, a node crashes for 100 ms. Any of the 50 runs that are left add a \
         second fault."
    );
}

#[test]
fn incomplete_limits_are_refused() {
    use ExplorationError::{End, Missing, NoFaults, Requests, Until, Workload, Zero};
    let short = |kind| json!({"runs": 2, "faults": [kind], "window": "1s", "until": "+1s"});
    for (changes, error) in [
        (json!({"faults": []}), NoFaults),
        (
            json!({"faults": ["clock"]}),
            ExplorationError::Kind(FaultKind::Clock),
        ),
        (
            json!({"latency": null}),
            Missing("the fault latency", "latency"),
        ),
        (json!({"pace": null}), Missing("requests", "pace")),
        (
            json!({"workload": []}),
            Missing("requests", "workload, or rate in its params"),
        ),
        (json!({"pace": "0s..1s"}), Zero("pace")),
        (json!({"requests": 101}), Requests(101)),
        (json!({"workload": [[]]}), Workload),
        (json!({"until": "9s"}), Until("9s".to_owned())),
        (json!({"pick": {"end": ["A"]}}), End),
        (
            json!({"short": short("pause")}),
            Missing("crashes, pauses or partitions", "outage"),
        ),
        (
            json!({"short": short("latency")}),
            Missing("the fault latency", "delay"),
        ),
    ] {
        assert_eq!(scenarios(changes), Err(error));
    }
}
