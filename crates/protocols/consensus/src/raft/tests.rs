//! Fixed schedules, random faults over many seeds, and runs that leave out one of Raft's safety
//! rules.

#[cfg(debug_assertions)]
mod invariants;
mod mechanism;
mod membership;
mod randomness;
mod results;
mod schedules;
mod transfer;

use faultline_consistency::linearizability::{Model, Verdict, check};
use faultline_runtime::commands::{Names, Words, read_fault};
use faultline_runtime::testing::{number, play, property, replay, seek};
use faultline_runtime::{Lab, PropertyState, System, Values};
use faultline_sim::{Network, Purpose, Span, Stream, Time, World};
use faultline_testing::seeds;

use super::Raft;
use super::process::{Node, Rule, Settings};
use super::safety::{Broken, Safety};

const INVARIANTS: [&str; 6] = [
    "election_safety",
    "leader_append_only",
    "log_matching",
    "leader_completeness",
    "state_machine_safety",
    "liveness",
];

fn expect_properties_hold(lab: &Lab) {
    for name in INVARIANTS {
        let state = property(lab, name);
        let is_broken = matches!(state, PropertyState::Violated { .. });
        assert!(!is_broken, "{name}: {}", replay(lab));
    }
}

/// Why commands were refused, in order.
fn refusals(lab: &Lab) -> Vec<String> {
    lab.commands()
        .into_iter()
        .filter_map(|command| command.refused)
        .collect()
}

/// Random faults, all repaired at `until`. With `may_erase_disks`, disks are erased too, which can
/// leave too few voters to elect a leader.
fn random_faults(seed: u64, may_erase_disks: bool, until: Time) -> Vec<(Time, String)> {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
    let mut commands = Vec::new();
    let mut at = Time::from_secs(2);
    while at < until {
        let node = random.range(1, 5);
        let other = random.range(1, 5);
        let text = match random.index(16) {
            0..=2 => format!("crash {node}"),
            3..=5 => format!("restart {node}"),
            6 => format!("partition {node},{}|{}", node % 5 + 1, (node + 1) % 5 + 1),
            7 if node != other => format!("cut {node}>{other}"),
            8 => "heal".to_owned(),
            9 => format!("loss {}", random.index(30)),
            10 => format!("duplication {}", random.index(30)),
            11 => format!("remove-member {node}"),
            12 => format!("add-member {node}"),
            13 => format!("transfer {node}"),
            14 if may_erase_disks => format!("restart {node} --empty"),
            _ => format!("latency 5-{}ms", random.range(50, 900)),
        };
        commands.push((at, text));
        at += random.span(Span::from_millis(50), Span::from_secs(2));
    }
    let repairs = ["heal", "loss 0", "duplication 0", "latency 5-15ms"];
    commands.extend(repairs.map(|text| (until, text.to_owned())));
    commands.extend((1..=5).map(|node| (until, format!("restart {node}"))));
    commands
}

fn run_with_faults(seed: u64, lease: &str, may_erase_disks: bool) -> Lab {
    let params = [
        ("write_every", "300ms"),
        ("snapshot_after", "8"),
        ("lease_reads", lease),
    ];
    let values = Values::parse(Raft::info().params, &params).unwrap();
    let mut lab = Lab::start::<Raft>(&values, seed);
    for (at, text) in random_faults(seed, may_erase_disks, Time::from_secs(30)) {
        lab.insert(at, &text)
            .unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    seek(&mut lab, "45s");
    lab
}

fn verdict(lab: &Lab) -> Verdict {
    check(Model::Kv, &lab.operations(), &mut || true)
}

#[test]
fn properties_and_linearizability_hold_under_random_faults() {
    for seed in seeds(200, 5_000) {
        let lease = if seed % 2 == 0 { "true" } else { "false" };
        let may_erase_disks = seed % 4 > 1;
        let lab = run_with_faults(seed, lease, may_erase_disks);
        expect_properties_hold(&lab);
        let leads = number(&lab, "leader") > 0.0;
        assert!(leads || may_erase_disks, "no leader: {}", replay(&lab));
        assert_eq!(verdict(&lab), Verdict::Linearizable, "{}", replay(&lab));
    }
}

/// A leader with a slow clock believes that its lease is valid after a new leader has been elected.
#[test]
fn a_lease_needs_an_accurate_clock() {
    let commands = "4s clock 2 0.1; 5s partition client,1,2|3,4,5; 13s say 3 new; 13s say 4 new; \
                    13s say 5 new; 14s read 2; 15s heal";
    let lease = "lease_reads=true write_every=60s";
    let is_stale = |params: &str, commands: &str, seed| {
        let lab = play::<Raft>(params, commands, "20s", seed);
        expect_properties_hold(&lab);
        !matches!(verdict(&lab), Verdict::Linearizable)
    };
    let accurate_clock = commands.replace("0.1", "1");
    for seed in seeds(20, 200) {
        assert!(is_stale(lease, commands, seed), "seed {seed}");
        assert!(!is_stale(lease, &accurate_clock, seed), "seed {seed}");
        assert!(!is_stale("write_every=60s", commands, seed), "seed {seed}");
    }
}

/// A node that was removed during a partition does not know it, and keeps starting elections.
#[test]
fn a_removed_node_does_not_disrupt_the_leader() {
    for seed in seeds(20, 200) {
        let commands = "5s partition 1; 6s remove-member 1; 10s heal; 11s timeout 1; \
                        12s timeout 1; 13s timeout 1";
        let lab = play::<Raft>("", commands, "25s", seed);
        let startup_leaderless_ms = number(&play::<Raft>("", "", "5s", seed), "leaderless_ms");
        assert_eq!(
            number(&lab, "leaderless_ms"),
            startup_leaderless_ms,
            "{}",
            replay(&lab)
        );
        expect_properties_hold(&lab);
    }
}

/// Timeouts are random, so two seldom expire together and split the vote.
#[test]
fn most_elections_need_one_try() {
    let tries = |seed| {
        let lab = play::<Raft>("", "5s crash 2", "15s", seed);
        assert!(number(&lab, "leader") > 0.0, "{}", replay(&lab));
        number(&lab, "elections") - 1.0
    };
    let split = (1..=200).filter(|seed| tries(*seed) > 1.0).count();
    assert!(split <= 60, "{split} of 200 votes were split");
}

/// Timeouts shorter than a round trip leave the cluster without a leader.
#[test]
fn too_short_a_timeout_elects_no_leader() {
    let lab = play::<Raft>("election_timeout=100ms latency=1s", "", "20s", 1);
    let state = property(&lab, "liveness");
    assert!(matches!(state, PropertyState::Violated { .. }), "{state:?}");
}

/// As in the chat guide: writes succeed with three of five nodes, and not with two.
#[test]
fn three_of_five_nodes_make_progress_and_two_do_not() {
    let lab = play::<Raft>("", "", "20s", 42);
    assert_eq!(number(&lab, "leader"), 2.0, "{}", replay(&lab));
    let three = play::<Raft>("", "5s fail 1; 5s fail 4; 6s write hello", "10s", 42);
    let two = play::<Raft>(
        "",
        "5s fail 1; 5s fail 4; 5s fail 5; 6s write hello",
        "60s",
        42,
    );
    assert!(number(&three, "answered") > 6.0, "{}", replay(&three));
    assert!(number(&two, "answered") <= 5.0, "{}", replay(&two));
    assert_eq!(
        number(&two, "leader"),
        0.0,
        "a leader without a quorum steps down: {}",
        replay(&two)
    );
}

/// Without pre-vote, a node that returns from a partition forces the leader to step down.
#[test]
fn pre_vote_keeps_a_returning_node_from_disturbing() {
    let commands = "5s partition 5; 15s heal";
    for seed in seeds(20, 200) {
        let with_pre_vote = play::<Raft>("", commands, "25s", seed);
        assert_eq!(
            [
                number(&with_pre_vote, "leader"),
                number(&with_pre_vote, "term")
            ],
            [2.0, 1.0],
            "{}",
            replay(&with_pre_vote)
        );
        let without_pre_vote =
            play::<Raft>("pre_vote=false check_quorum=false", commands, "25s", seed);
        assert!(
            number(&without_pre_vote, "term") > 1.0,
            "{}",
            replay(&without_pre_vote)
        );
        expect_properties_hold(&without_pre_vote);
    }
}

/// Leadership passes to a lagging node as soon as it has caught up.
#[test]
fn a_leader_hands_over() {
    for seed in seeds(20, 200) {
        let lab = play::<Raft>(
            "",
            "5s partition 3; 8s heal; 8100ms transfer 3",
            "9500ms",
            seed,
        );
        assert_eq!(number(&lab, "leader"), 3.0, "{}", replay(&lab));
        expect_properties_hold(&lab);
    }
}

/// Runs without one rule, under many more crashes than [`random_faults`] has. If `restart_flag` is
/// `--empty`, restarts erase the disk.
fn run_without_rule(left_out: Rule, restart_flag: &str, seed: u64) -> Broken {
    let params = [
        ("nodes", "3"),
        ("write_every", "200ms"),
        ("latency", "150ms"),
    ];
    let values = Values::parse(Raft::info().params, &params).unwrap();
    let settings = Settings {
        left_out,
        pre_vote: false,
        check_quorum: false,
        ..Settings::read(&values)
    };
    let network = Network::around(settings.latency);
    let mut world: World<Node> = World::new(settings, 4, network, seed);
    let mut safety = Safety::default();
    let names = ["client", "1", "2", "3"].map(Into::into);
    let random = &mut Stream::derive(seed, Purpose::Chaos, 1);
    let mut at = Time::from_secs(1);
    while at < Time::from_secs(60) && safety.broken == Broken::default() {
        at += random.span(Span::from_millis(20), Span::from_millis(900));
        while world.next_time().is_some_and(|next| next <= at) {
            world.run_until(at, 1);
            safety.observe(&world);
        }
        let node = random.range(1, 3);
        let text = match random.index(5) {
            0 => format!("crash {node}"),
            1 => format!("restart {node}{restart_flag}"),
            2 => format!("cut {node}>{}", node % 3 + 1),
            3 => "heal".to_owned(),
            _ => format!("partition {node}"),
        };
        let fault = read_fault(&Words::new(&text).unwrap(), Names(&names));
        // Ignore faults that do not apply, such as restarting a running node.
        let _ = world.apply(&fault.unwrap().unwrap());
        safety.observe(&world);
    }
    safety.broken
}

/// Leaving out a rule must cause a violation, and keeping all must not. Committing old entries by
/// counting replicas needs a rarer schedule: see `schedules.rs`.
#[test]
fn leaving_out_a_rule_violates_safety() {
    let cases = [(Rule::SavedVotes, ""), (Rule::EmptyDisks, " --empty")];
    for (left_out, restart_flag) in cases {
        let breaks =
            |seed: &u64| run_without_rule(left_out, restart_flag, *seed) != Broken::default();
        assert!(
            (1..=3_000).any(|seed| breaks(&seed)),
            "{left_out:?}: no violation"
        );
    }
    for seed in 1..=300 {
        let broken = run_without_rule(Rule::None, " --empty", seed);
        assert_eq!(broken, Broken::default(), "seed {seed}");
    }
}
