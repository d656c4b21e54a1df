//! Every property of every system can fail, and liveness raises no false alarm.

use std::collections::BTreeSet;

use faultline_sim::{Span, Time};
use faultline_systems::testing::{property, replay, seek};
use faultline_systems::{Lab, Standing, Values, find, registry};
use faultline_testing::seeds;

fn start(system: &str, set: &str, commands: &str, seed: u64) -> Lab {
    let info = find(system).unwrap();
    let set: Vec<_> = set
        .split(' ')
        .filter_map(|pair| pair.split_once('='))
        .collect();
    let mut lab = (info.start)(&Values::parse(info.params, &set).unwrap(), seed);
    for (at, text) in commands
        .split("; ")
        .filter_map(|command| command.split_once(' '))
    {
        lab.insert(at.parse().unwrap(), text).unwrap();
    }
    lab
}

#[test]
fn every_property_has_a_run_that_violates_it() {
    let mut covered = BTreeSet::new();
    for line in include_str!("properties.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let fields: Vec<_> = line.split('|').map(str::trim).collect();
        let [system, names, set, commands, until] = fields[..] else {
            panic!("not five fields: {line}");
        };
        let mut lab = start(system, set, commands, 1);
        let at_start = lab.properties();
        seek(&mut lab, until);
        for name in names.split(' ') {
            let first = at_start
                .iter()
                .find(|report| report.name == name)
                .expect(name);
            let expected = if first.kind == "sometimes" {
                "held"
            } else {
                "violated"
            };
            assert_ne!(first.state.name(), expected, "{name} at the start");
            assert_eq!(
                property(&lab, name).name(),
                expected,
                "{name}: {}",
                replay(&lab)
            );
            covered.insert((system, name));
        }
    }
    for info in registry() {
        let properties = start(info.name, "", "", 1).properties();
        assert!(!properties.is_empty(), "{} has no property", info.name);
        for key in properties.iter().map(|report| (info.name, report.name)) {
            assert!(
                covered.contains(&key),
                "add a case for {key:?} to properties.txt"
            );
        }
    }
}

#[test]
fn liveness_is_lost_in_an_outage_and_regained_after_it() {
    for (system, name, set, outage) in [
        ("bully", "everyone_agrees", "", "20s partition 3"),
        (
            "gossip",
            "everyone_informed",
            "",
            "20s partition 3; 20s update 1",
        ),
        (
            "quorum",
            "a_read_succeeds",
            "scenario=workload",
            "20s partition client",
        ),
        ("raft", "a_leader", "nodes=2", "20s partition 2"),
        ("registry", "everyone_listed", "", "20s partition node1"),
        ("service", "a_request_succeeds", "rate=5", "20s loss 100"),
        (
            "sharding",
            "every_key_with_its_owner",
            "keys=50",
            "20s partition B; 20s remove B",
        ),
        ("transactions", "a_transfer", "", "20s loss 100"),
    ] {
        let mut lab = start(system, set, &format!("{outage}; 70s heal; 70s loss 0"), 1);
        // The last step goes back in time.
        for (at, state) in [
            ("19s", "held"),
            ("69s", "violated"),
            ("90s", "held"),
            ("69s", "violated"),
        ] {
            seek(&mut lab, at);
            assert_eq!(property(&lab, name).name(), state, "{}", replay(&lab));
        }
    }
}

#[test]
fn a_healthy_run_never_misses_a_deadline() {
    let slow_but_healthy = [
        ("gossip", "nodes=50 period=10s mode=pull"),
        ("quorum", "scenario=workload"),
        ("sharding", "transfer_gap=100ms"),
        ("stampede", "asks=again keys=5"),
        ("stampede", "clients=20 connections=1"),
        ("transactions", "every=60s"),
    ];
    let defaults = registry().iter().map(|info| (info.name, ""));
    for (system, set) in defaults.chain(slow_but_healthy) {
        for seed in seeds(3, 100) {
            let mut lab = start(system, set, "", seed);
            let Some(within) = lab
                .properties()
                .iter()
                .filter_map(|report| report.within)
                .max()
            else {
                continue;
            };
            let end = Time::ZERO + lab.info().duration + within * 2;
            while lab.now() < end {
                lab.seek(lab.now() + Span::from_millis(250), u64::MAX);
                for goal in lab
                    .properties()
                    .iter()
                    .filter(|report| report.kind == "eventually")
                {
                    assert_ne!(goal.state.name(), "violated", "{}", replay(&lab));
                }
            }
        }
    }
}

fn standing(lab: &Lab, name: &str) -> Standing {
    let mut items = lab.checklist().into_iter();
    let item = items.find(|item| item.report.name == name);
    item.expect(name).standing
}

#[test]
fn nothing_is_ticked_before_a_message_has_arrived() {
    for info in registry() {
        for item in start(info.name, "", "", 1).checklist() {
            if item.report.kind == "always" {
                assert_eq!(item.standing, Standing::Untested, "{}", item.report.name);
            }
        }
    }
}

#[test]
fn a_checklist_says_what_each_moment_means() {
    let mut lab = start("stampede", "protection=stale-lock", "", 1);
    assert_eq!(standing(&lab, "all_answered"), Standing::Pending);
    seek(&mut lab, "10s");
    let label_of = |lab: &Lab, name| standing(lab, name).words();
    assert_eq!(label_of(&lab, "nothing_stale"), "violated at");
    assert_eq!(label_of(&lab, "all_answered"), "true since");

    let mut lab = start("stampede", "", "5s crash db; 5s flush; 6s ask", 1);
    seek(&mut lab, "15s");
    assert_eq!(label_of(&lab, "nothing_stale"), "holds so far");
    assert_eq!(label_of(&lab, "herd"), "first seen at");
    assert_eq!(label_of(&lab, "all_answered"), "overdue since");
}
