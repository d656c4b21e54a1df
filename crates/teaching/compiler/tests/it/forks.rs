//! Forks: two panes with the same past and the same random draws, which differ only by a change.

use crate::fuzz::Random;
use crate::tiny::{pairs, tiny};
#[allow(dead_code, reason = "texts of any characters are for other tests")]
use faultline_lesson::Course;
use faultline_run::{Panes, Run, RunError};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::LogEntry;
use faultline_testing::seeds;

const FIRST: Panes = Panes::Only(0);
const SECOND: Panes = Panes::Only(1);

fn at(seconds: u64) -> Time {
    Time::from_secs(seconds)
}

fn open(system: &str, params: &[(&str, &str)]) -> Session {
    let run = Run {
        params: pairs(params),
        ..Run::of_system(system, 5)
    };
    Session::open(&Course::default(), run).expect("it opens")
}

/// Reopens the run from its link.
fn rebuild(session: &Session) -> Session {
    let link = session.run().to_link().expect("it fits");
    let run = Run::from_link(&link).expect("our own link");
    assert_eq!(run, session.run());
    Session::open(&Course::default(), run).expect("it opens again")
}

fn listing(session: &Session) -> Vec<(u64, String, Panes)> {
    let seconds = |time: Time| time.as_nanos() / 1_000_000_000;
    let commands = session.commands().into_iter();
    commands
        .map(|c| {
            let panes = session.panes_of(c.id).expect("it is listed");
            (seconds(c.at), c.text, panes)
        })
        .collect()
}

fn panes_are_equal(session: &Session) -> bool {
    let fingerprints = session.fingerprints();
    fingerprints[0] == fingerprints[1]
}

/// The messages that a node sends in a pane, in order.
fn sent(session: &Session, pane: usize, node: &str) -> Vec<LogEntry> {
    let entries = session.lab(pane).trace(1, usize::MAX).into_iter();
    entries
        .filter(|entry| entry.kind == "sent" && entry.node.as_deref() == Some(node))
        .collect()
}

#[test]
fn a_fork_that_changes_nothing_is_equal_at_every_event() {
    for (system, command) in [
        ("gossip", "update 1"),
        ("bully", "kill 3"),
        ("quorum", "kill 2"),
    ] {
        let mut session = open(system, &[]);
        session.insert(at(1), command).expect("allowed");
        session.insert(at(9), "loss 10").expect("allowed");
        session.seek(at(5), u64::MAX);
        let before = session.fingerprint();
        session.fork(0).expect("allowed");
        assert_eq!(session.fingerprints(), [before, before], "{system}");
        assert!(session.is_compared() && session.now() == at(5));
        assert!(
            listing(&session)
                .iter()
                .all(|(_, _, panes)| *panes == Panes::All)
        );
        for millis in (0..20_000).step_by(137) {
            session.seek(Time::from_millis(millis), u64::MAX);
            assert!(panes_are_equal(&session), "{system} differs at {millis} ms");
        }
        let reopened = rebuild(&session);
        assert_eq!(reopened.fingerprints(), session.fingerprints());
        assert!(session.undo());
        assert!(session.pane_count() == 1 && !session.is_compared());
    }
}

#[test]
fn a_change_in_one_pane_leaves_the_other_alone_and_its_removal_restores_equality() {
    for system in ["gossip", "bully"] {
        let mut alone = open(system, &[]);
        alone.seek(at(30), u64::MAX);
        let mut session = open(system, &[]);
        session.seek(at(8), u64::MAX);
        session.fork(0).expect("allowed");
        let kill = session
            .insert_in(SECOND, at(10), "kill 3")
            .expect("allowed");
        for seconds in [0, 4, 8, 9] {
            session.seek(at(seconds), u64::MAX);
            assert!(panes_are_equal(&session), "{system} differs at {seconds} s");
        }
        session.seek(at(30), u64::MAX);
        assert!(
            !panes_are_equal(&session),
            "{system}: nothing came of the change"
        );
        assert_eq!(session.fingerprints()[0], alone.fingerprint(), "{system}");
        let mut killed = open(system, &[]);
        killed.insert(at(10), "kill 3").expect("allowed");
        killed.seek(at(30), u64::MAX);
        assert_eq!(session.fingerprints()[1], killed.fingerprint(), "{system}");
        assert_eq!(rebuild(&session).fingerprints(), session.fingerprints());
        session.remove_in(SECOND, kill).expect("it is there");
        assert!(panes_are_equal(&session), "{system} stays changed");
        assert_eq!(session.fingerprints()[0], alone.fingerprint(), "{system}");
    }
}

/// A closed-loop client sends the same requests in both panes, with the same latencies, although
/// the rest of the run has diverged.
#[test]
fn both_panes_get_the_same_arrivals() {
    let mut session = open("quorum", &[("scenario", "workload")]);
    session.seek(at(3), u64::MAX);
    session.fork(0).expect("allowed");
    session.insert_in(SECOND, at(4), "kill 3").expect("allowed");
    session.seek(at(30), u64::MAX);
    assert!(!panes_are_equal(&session));
    let requests = |pane: usize| -> Vec<_> {
        let sent = sent(&session, pane, "client").into_iter();
        sent.map(|e| {
            (
                e.message,
                e.label,
                e.peer,
                e.fields,
                e.arrives.map(|to| to - e.at),
            )
        })
        .collect()
    };
    let first = requests(0);
    let second = requests(1);
    let common_length = first.len().min(second.len());
    assert!(
        common_length > 100,
        "{common_length} messages are too few to tell"
    );
    assert_eq!(first[..common_length], second[..common_length]);
}

/// Nodes that the change does not reach draw the same random numbers as before, so they contact the
/// same peers at the same times.
#[test]
fn nodes_draw_the_same_numbers_in_both_panes() {
    let mut session = open("gossip", &[]);
    session.seek(at(3), u64::MAX);
    session.fork(0).expect("allowed");
    session.insert_in(SECOND, at(4), "kill 4").expect("allowed");
    session
        .insert_in(SECOND, at(5), "update 1")
        .expect("allowed");
    session.seek(at(60), u64::MAX);
    assert!(!panes_are_equal(&session));
    for node in ["1", "2", "3"] {
        let calls = |pane: usize| -> Vec<_> {
            let sent = sent(&session, pane, node).into_iter();
            let calls = sent.filter(|entry| &*entry.label == "Push");
            calls.map(|e| (e.at, e.peer)).collect()
        };
        assert!(calls(0).len() > 20 && calls(0) == calls(1), "node {node}");
    }
}

#[test]
fn the_listing_says_which_panes_a_command_belongs_to() {
    let mut session = open("bully", &[]);
    session.insert(at(2), "crash 1").expect("allowed");
    let later = session.insert(at(8), "restart 1").expect("allowed");
    session.seek(at(5), u64::MAX);
    session.fork(0).expect("allowed");
    session.insert_in(FIRST, at(6), "crash 2").expect("allowed");
    session
        .insert_in(SECOND, at(6), "crash 3")
        .expect("allowed");
    session.insert(at(6), "loss 5").expect("allowed");
    let entry = |at: u64, text: &str, panes| (at, text.to_owned(), panes);
    let all = [
        entry(2, "crash 1", Panes::All),
        entry(6, "crash 2", FIRST),
        entry(6, "crash 3", SECOND),
        entry(6, "loss 5", Panes::All),
        entry(8, "restart 1", Panes::All),
    ];
    assert_eq!(listing(&session), all);
    assert_eq!(listing(&rebuild(&session)), all);

    // A shared command moved in one pane becomes two.
    let moved = session
        .edit_in(SECOND, later, at(9), "restart 1")
        .expect("allowed");
    assert_ne!(moved, later);
    let two = [entry(8, "restart 1", FIRST), entry(9, "restart 1", SECOND)];
    assert_eq!(listing(&session)[4..], two);
    assert_eq!(listing(&rebuild(&session))[4..], two);
    session.remove_in(FIRST, later).expect("it is there");
    assert_eq!(listing(&session)[4..], two[1..]);
}

#[test]
fn a_pane_that_is_not_there_is_refused_and_nothing_changes() {
    let mut session = open("bully", &[]);
    session.insert(at(2), "crash 1").expect("allowed");
    session.seek(at(5), u64::MAX);
    let before = (session.run(), session.fingerprints());
    let no_pane = |error: RunError| assert!(matches!(error, RunError::NoPane { .. }), "{error}");
    let insert = session.insert_in(SECOND, at(1), "crash 1");
    no_pane(insert.expect_err("there is one pane"));
    no_pane(session.fork(1).expect_err("there is one pane"));
    no_pane(session.keep(2).expect_err("there is one pane"));
    let set = session.set_in(SECOND, &pairs(&[("nodes", "4")]));
    no_pane(set.expect_err("there is one pane"));
    assert_eq!((session.run(), session.fingerprints()), before);
}

#[test]
fn either_branch_can_be_kept_and_all_of_it_undone() {
    let mut session = open("bully", &[]);
    session.seek(at(5), u64::MAX);
    let plain = session.run();
    session.fork(0).expect("allowed");
    session.insert_in(FIRST, at(6), "crash 2").expect("allowed");
    session
        .insert_in(SECOND, at(6), "crash 3")
        .expect("allowed");
    session
        .set_in(SECOND, &pairs(&[("poll_every", "4s")]))
        .expect("allowed");
    session.seek(at(20), u64::MAX);
    let forked = session.run();
    let fingerprints = session.fingerprints();
    for pane in [0, 1] {
        session.keep(pane).expect("allowed");
        assert_eq!((session.pane_count(), session.pane_id(0)), (1, "run"));
        assert_eq!(session.fingerprint(), fingerprints[pane]);
        assert_eq!(rebuild(&session).fingerprint(), fingerprints[pane]);
        assert_eq!(session.run().params.len(), pane);
        assert_eq!(session.commands()[0].text, ["crash 2", "crash 3"][pane]);
        assert!(session.undo());
        assert_eq!(
            (session.run(), session.fingerprints()),
            (forked.clone(), fingerprints.clone())
        );
        assert!(session.redo());
        assert_eq!(session.fingerprint(), fingerprints[pane]);
        assert!(session.undo());
    }
    while session.undo() {}
    session.seek(at(5), u64::MAX);
    assert_eq!(session.run(), plain);
    while session.redo() {}
    session.seek(at(20), u64::MAX);
    assert_eq!(session.fingerprints(), fingerprints[1..]);
}

#[test]
fn a_parameter_can_differ_and_be_made_equal_again() {
    let mut session = open("bully", &[]);
    session.seek(at(5), u64::MAX);
    session.fork(0).expect("allowed");
    let set = |session: &mut Session, panes, value: &str| {
        let outcome = session.set_in(panes, &pairs(&[("poll_every", value)]));
        outcome.expect("allowed");
        let poll_seconds =
            |pane: usize| session.lab(pane).values().span("poll_every").as_nanos() / 1_000_000_000;
        assert_eq!(rebuild(session).fingerprints(), session.fingerprints());
        (poll_seconds(0), poll_seconds(1))
    };
    assert_eq!(set(&mut session, SECOND, "4s"), (3, 4));
    assert_eq!(set(&mut session, FIRST, "2s"), (2, 4));
    assert_eq!(set(&mut session, SECOND, "2s"), (2, 2));
    assert!(panes_are_equal(&session));
    assert_eq!(set(&mut session, FIRST, "5s"), (5, 2));
    // A setting for all panes overrides each pane's own.
    assert_eq!(set(&mut session, Panes::All, "3s"), (3, 3));
    assert!(panes_are_equal(&session));
    let run = session.run();
    assert!(run.params.is_empty() && run.panes.iter().all(|pane| pane.set.is_empty()));
}

#[test]
fn a_lesson_with_several_panes_forks_one_of_them() {
    let mut session = tiny();
    session.insert(at(1), "add D").expect("allowed");
    session.seek(at(2), u64::MAX);
    let opening = session.run();
    let fingerprints = session.fingerprints();
    session.fork(0).expect("allowed");
    assert!(session.is_compared());
    assert_eq!(session.fingerprints(), [fingerprints[0], fingerprints[0]]);
    assert_eq!(session.lab(1).values().choice("strategy"), "modulo");
    session
        .insert_in(SECOND, at(3), "crash A")
        .expect("allowed");
    session.keep(1).expect("allowed");
    assert_eq!(session.pane_count(), 1);
    assert_eq!(session.commands().len(), 2);
    while session.undo() {}
    session.redo();
    session.seek(at(2), u64::MAX);
    assert_eq!(
        (session.run(), session.fingerprints()),
        (opening, fingerprints)
    );
}

/// Whatever is done in one pane, the other is the run that it would be alone.
#[test]
fn each_pane_is_the_run_that_it_would_be_alone() {
    for seed in seeds(20, 60) {
        let random = &mut Random::new(seed);
        let system = ["gossip", "bully", "quorum"][seed as usize % 3];
        let mut session = open(system, &[]);
        let mut alone = [open(system, &[]), open(system, &[])];
        let fork = random.next() % 6;
        for _ in 0..random.below(3) {
            let (time, text) = command(random);
            if session.insert(time, text).is_ok() {
                for single in &mut alone {
                    single.insert(time, text).expect("allowed");
                }
            }
        }
        session.seek(at(fork), u64::MAX);
        session.fork(0).expect("allowed");
        for _ in 0..random.below(8) {
            let (time, text) = command(random);
            let panes = *random.pick(&[Panes::All, FIRST, SECOND]);
            if session.insert_in(panes, time, text).is_ok() {
                for pane in (0..2).filter(|&pane| panes.contain(pane)) {
                    alone[pane].insert(time, text).expect("allowed in the fork");
                }
            }
        }
        for _ in 0..3 {
            let to = Time::from_millis(random.next() % 30_000);
            session.seek(to, u64::MAX);
            for single in &mut alone {
                single.seek(to, u64::MAX);
            }
            let expected = [alone[0].fingerprint(), alone[1].fingerprint()];
            assert_eq!(session.fingerprints(), expected, "at {to}");
            assert_eq!(rebuild(&session).fingerprints(), expected);
        }
        let kept_pane = random.below(2);
        session.keep(kept_pane).expect("allowed");
        assert_eq!(session.fingerprint(), alone[kept_pane].fingerprint());
        alone[kept_pane].seek(session.now(), u64::MAX);
        assert_eq!(session.run(), alone[kept_pane].run());
    }
}

fn command(random: &mut Random) -> (Time, &'static str) {
    let texts = [
        "crash 1",
        "restart 1",
        "crash 2",
        "restart 2",
        "loss 20",
        "heal",
        "pause 3",
    ];
    let time = Time::from_millis(random.next() % 20 * 500);
    (time, *random.pick(&texts))
}
