//! Runs every check on many seeds, and tests the checks on broken runs that they must catch.

use faultline_sim::{Action, Counts, Entry, Fault, Kind, MessageId, NodeId, Time, TimerId};
use faultline_testing::seeds;

use crate::checks;
use crate::program::{Cluster, END, Program};

/// Runs a program on a world without a timeline, and returns its trace and counts. `after` is
/// called after each accepted fault, and can sabotage the world.
fn run(program: &Program, after: fn(&mut Cluster, &Fault)) -> (Vec<Entry>, Counts) {
    let mut world = program.world();
    for (at, input) in &program.inputs {
        world.run_until(*at, u64::MAX);
        match input {
            Action::Fault(fault) => {
                if world.apply(fault).is_ok() {
                    after(&mut world, fault);
                }
            }
            Action::Command { node, command } => {
                world.command(*node, *command);
            }
        }
    }
    world.run_until(END, u64::MAX);
    assert_eq!(world.entries_overflowed(), 0);
    let mut trace = Vec::new();
    world.drain_entries(&mut trace);
    (trace, world.counts())
}

fn no_sabotage(_: &mut Cluster, _: &Fault) {}

#[test]
fn every_seed_passes_every_check() {
    for seed in seeds(20, 300) {
        let (trace, counts) = run(&Program::random(seed), no_sabotage);
        if let Err(problem) = checks::all(&trace, counts) {
            panic!("seed {seed}: {problem}");
        }
    }
}

#[test]
fn every_seed_gives_the_same_run_twice() {
    for seed in seeds(20, 300) {
        let program = Program::random(seed);
        let (first, counts) = run(&program, no_sabotage);
        let (second, again) = run(&program, no_sabotage);
        let divergence = first
            .iter()
            .zip(&second)
            .find(|(a, b)| a.to_string() != b.to_string());
        assert!(
            divergence.is_none(),
            "seed {seed} diverges at {divergence:?}"
        );
        assert_eq!((first.len(), counts), (second.len(), again), "seed {seed}");
    }
}

#[test]
fn the_sweep_covers_every_kind_of_event() {
    // Checks that never see a fault prove nothing.
    let mut seen = std::collections::BTreeMap::new();
    for seed in 1..=300 {
        for entry in run(&Program::random(seed), no_sabotage).0 {
            *seen
                .entry(match &entry.kind {
                    Kind::Dropped { why, .. } => why.as_str(),
                    kind => kind.name(),
                })
                .or_insert(0u32) += 1;
        }
    }
    for name in [
        "crashed",
        "restarted",
        "paused",
        "resumed",
        "partitioned",
        "healed",
        "slowed",
        "clock_set",
        "loss_set",
        "duplication_set",
        "reordering_set",
        "link_set",
        "message_fault",
        "rule_added",
        "lost on the link",
        "cut off",
        "dropped by a rule",
        "receiver is down",
        "dropped in flight",
        "duplicated",
        "delayed",
        "timer_cancelled",
        "unheard",
        "command",
        "noted",
    ] {
        let count = seen.get(name).copied().unwrap_or(0);
        assert!(count >= 3, "{name}: only {count}, of {seen:?}");
    }
}

/// Simulates a kernel bug by silently healing every partition. The partition check must catch it.
#[test]
fn canary_a_leaking_partition_is_caught() {
    let leak: fn(&mut Cluster, &Fault) = |world, fault| {
        if matches!(fault, Fault::Partition { .. }) {
            world.network_mut().heal();
        }
    };
    let caught = (1..=300)
        .filter(|&seed| {
            let (trace, _) = run(&Program::random(seed), leak);
            checks::nothing_crosses_a_partition(&trace).is_err()
        })
        .count();
    assert!(caught > 50, "caught in only {caught} of 300 runs");
}

/// A valid trace that exercises every check, for the canaries to corrupt.
fn valid_trace() -> (Vec<Entry>, Counts) {
    let (trace, counts) = run(&Program::random(3), no_sabotage);
    checks::all(&trace, counts).expect("the run itself is sound");
    (trace, counts)
}

fn delivery(trace: &[Entry]) -> (usize, MessageId, NodeId) {
    let index = trace.len() / 2
        + trace[trace.len() / 2..]
            .iter()
            .position(|entry| matches!(entry.kind, Kind::Delivered { .. }))
            .expect("something is delivered");
    let node = trace[index].node.expect("the entry has a node");
    (
        index,
        trace[index].kind.message_id().expect("a message"),
        node,
    )
}

/// Inserts a copy of the entry at `index` before it, with another node and kind.
fn insert(trace: &mut Vec<Entry>, index: usize, node: NodeId, kind: Kind) {
    let mut entry = trace[index].clone();
    entry.cause = None;
    entry.node = Some(node);
    entry.kind = kind;
    trace.insert(index, entry);
}

#[test]
fn canary_a_delivery_to_a_crashed_node_is_caught() {
    let (mut trace, _) = valid_trace();
    let (index, _, node) = delivery(&trace);
    let fault = Fault::Crash { node };
    insert(&mut trace, index, node, Kind::Faulted { fault });
    assert!(checks::nobody_acts_while_down(&trace).is_err());
}

#[test]
fn canary_a_send_from_a_crashed_node_is_caught() {
    let (mut trace, _) = valid_trace();
    let sent = trace
        .iter()
        .position(|entry| matches!(entry.kind, Kind::Sent { .. }));
    let index = sent.expect("something is sent");
    let node = trace[index].node.expect("the entry has a node");
    let fault = Fault::Crash { node };
    insert(&mut trace, index, node, Kind::Faulted { fault });
    assert!(checks::nobody_acts_while_down(&trace).is_err());
}

#[test]
fn canary_a_lost_message_is_caught() {
    let (mut trace, counts) = valid_trace();
    let (index, ..) = delivery(&trace);
    trace.remove(index);
    assert!(checks::messages_are_conserved(&trace, counts).is_err());
    assert!(checks::ids_and_causes(&trace).is_err());
}

#[test]
fn canary_a_second_delivery_is_caught() {
    let (mut trace, _) = valid_trace();
    let (index, ..) = delivery(&trace);
    let again = trace[index].clone();
    trace.insert(index, again);
    assert!(checks::deliveries_were_sent(&trace).is_err());
}

#[test]
fn canary_a_late_delivery_is_caught() {
    let (mut trace, _) = run(&Program::random(3), no_sabotage);
    let (index, ..) = delivery(&trace);
    trace[index].time = Time(trace[index].time.0 + 1);
    assert!(checks::deliveries_were_sent(&trace).is_err());
}

#[test]
fn canary_a_cancelled_timer_that_fires_is_caught() {
    let (mut trace, _) = valid_trace();
    let fired = trace
        .iter()
        .position(|e| matches!(e.kind, Kind::TimerFired { .. }));
    let index = fired.expect("some timer fires");
    let node = trace[index].node.expect("the entry has a node");
    let Kind::TimerFired { id, .. } = trace[index].kind else {
        unreachable!()
    };
    let id: TimerId = id;
    insert(&mut trace, index, node, Kind::TimerCancelled { id });
    assert!(checks::timers_fire_when_due(&trace).is_err());
}
