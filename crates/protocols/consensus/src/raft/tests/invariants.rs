//! The servers' assertions catch a broken implementation, and nothing that a user can do.

use std::panic::{AssertUnwindSafe, catch_unwind};

use faultline_runtime::testing::{number, play, replay, seek};
use faultline_runtime::{Lab, System};
use faultline_sim::{NodeId, Purpose, Span, Stream, Time, World};
use faultline_testing::seeds;

use super::random_faults;
use crate::raft::Raft;
use crate::raft::log::{Entries, Entry, EntryId, Update};
use crate::raft::process::{Message, Node};
use crate::raft::rpc::{AppendEntries, AppendReply};

const FOLLOWER: NodeId = NodeId(1);
const LEADER: NodeId = NodeId(2);
const FAULTY: NodeId = NodeId(3);

/// Damages a healthy cluster in term 1, as a bug might, and lets it run on.
fn run_with_bug(bug: impl FnOnce(&mut World<Node>)) {
    let lab = play::<Raft>("", "", "5s", 42);
    let mut world = lab.scene::<Raft>().world.clone();
    bug(&mut world);
    world.run_until(Time::from_secs(6), u64::MAX);
}

fn first_entry(term: u32) -> Message {
    let update = Update::NoOp;
    Message::AppendEntries(AppendEntries {
        term,
        previous: EntryId::default(),
        entries: Entries(vec![Entry { term, update }]),
        leader_commit: 0,
        sent: Time::ZERO,
    })
}

#[test]
#[should_panic(expected = "a committed entry was overwritten")]
fn a_leader_without_the_committed_entries_is_caught() {
    run_with_bug(|world| _ = world.send(FAULTY, FOLLOWER, first_entry(2)));
}

#[test]
#[should_panic(expected = "a term has two leaders")]
fn a_second_leader_in_a_term_is_caught() {
    run_with_bug(|world| _ = world.send(FAULTY, LEADER, first_entry(1)));
}

#[test]
#[should_panic(expected = "a peer's match index is beyond the leader's log")]
fn an_acknowledgement_of_unsent_entries_is_caught() {
    let reply = Message::AppendReply(AppendReply {
        term: 1,
        success: true,
        index: 1_000,
        disk: 0,
        sent: Time::ZERO,
    });
    run_with_bug(|world| _ = world.send(FAULTY, LEADER, reply));
}

#[test]
#[should_panic(expected = "a leader has not voted for itself")]
fn a_lost_vote_is_caught() {
    run_with_bug(|world| world.disk_mut(LEADER).voted_for = None);
}

/// Random settings, with more kinds of fault than [`random_faults`] has.
fn random_run(left_out: &str, seed: u64) -> Lab {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 2);
    let mut pick = |options: &[&'static str]| options[random.index(options.len())];
    let settings = [
        ("left_out", left_out),
        ("nodes", pick(&["1", "2", "3", "4", "5", "5"])),
        ("pre_vote", pick(&["true", "false"])),
        ("check_quorum", pick(&["true", "false"])),
        ("lease_reads", pick(&["true", "false"])),
        ("election_timeout", pick(&["500ms", "1500ms"])),
        ("entries_per_message", pick(&["1", "64"])),
        ("snapshot_after", pick(&["4", "1000"])),
        ("write_every", "200ms"),
    ];
    let mut lab = Lab::start::<Raft>(&Raft::info().values(&settings).unwrap(), seed);
    let mut commands = random_faults(seed, true, Time::from_secs(30));
    for _ in 0..40 {
        let node = random.range(1, 5);
        let text = match random.index(12) {
            0 => format!("pause {node}"),
            1..=3 => format!("resume {node}"),
            4 => format!("clock {node} 3"),
            5 => format!("snapshot {node}"),
            6 => format!("restart {node} --empty"),
            7 => format!("say {node} hello"),
            8 => "add-member".to_owned(),
            _ => format!("timeout {node}"),
        };
        let at = Time::ZERO + random.span(Span::ZERO, Span::from_secs(30));
        commands.push((at, text));
    }
    for (at, text) in commands {
        // A small cluster lacks some of the nodes.
        if lab.can_read(&text) {
            lab.insert(at, &text).unwrap();
        }
    }
    lab
}

#[test]
fn no_setting_or_fault_trips_an_assertion() {
    let mut params = Raft::info().params.iter();
    let rules = params.find(|param| param.name == "left_out").unwrap();
    for left_out in rules.kind.extremes() {
        let mut answered = 0.0;
        for seed in seeds(20, 1_000) {
            let mut lab = random_run(&left_out.to_string(), seed);
            let outcome = catch_unwind(AssertUnwindSafe(|| seek(&mut lab, "35s")));
            assert!(outcome.is_ok(), "{}", replay(&lab));
            answered += number(&lab, "answered");
        }
        assert!(answered > 100.0, "{left_out}: only {answered} responses");
    }
}
