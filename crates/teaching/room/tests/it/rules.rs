//! Tests of the room's rules, one rule at a time.

use faultline_room::Phase::{Closed, Discuss, Open, Revealed};
use faultline_room::{Ballot, Command, DEVICES_MAX, Host, PRESENT_FOR_MS, Refusal, Request};

use crate::{question, show};

fn voting() -> Host {
    let mut host = Host::default();
    host.apply(show(question("a", 1, Open))).unwrap();
    host
}

fn cast(host: &mut Host, device: &str, ballot: Ballot) {
    let request = Request {
        ballot: Some(ballot),
        ..Request::default()
    };
    host.receive(device, request, 0);
}

fn ballot(sequence: u64, choice: u8) -> Ballot {
    Ballot {
        sequence,
        question: 0,
        round: 1,
        choice,
    }
}

fn votes(host: &Host, question: usize) -> [Vec<u32>; 2] {
    host.room().overview(0).questions[question].votes.clone()
}

#[test]
fn only_the_instructor_has_the_answer_to_an_open_question() {
    let host = voting();
    assert_eq!(host.room().overview(0).questions[0].question.answer, [1]);
    let announced = serde_json::to_string(&host.room().announcement()).unwrap();
    assert!(!announced.contains("[1]"), "{announced}");
}

#[test]
fn a_device_has_one_ballot_in_each_round() {
    let mut host = voting();
    for (sequence, choice) in [(1, 0), (3, 2), (3, 2), (2, 1)] {
        cast(&mut host, "phone", ballot(sequence, choice));
    }
    host.apply(show(question("a", 2, Open))).unwrap();
    cast(
        &mut host,
        "phone",
        Ballot {
            round: 2,
            ..ballot(4, 1)
        },
    );
    assert_eq!(votes(&host, 0), [[0, 0, 1], [0, 1, 0]]);
}

#[test]
fn a_late_change_never_replaces_the_vote_that_counted() {
    let mut host = voting();
    cast(&mut host, "phone", ballot(1, 0));
    for phase in [Closed, Open] {
        host.apply(show(question("a", 1, phase))).unwrap();
        cast(&mut host, "phone", ballot(2, 1));
        let receipt = host.room().receipt("phone");
        assert_eq!((receipt.ballot, receipt.choices), (2, [Some(0), None]));
    }
}

#[test]
fn each_device_whose_vote_is_lost_counts_as_late_until_it_votes_again() {
    let late = |host: &Host| host.room().overview(0).questions[0].late;
    let mut host = voting();
    for device in ["changes", "repeats"] {
        cast(&mut host, device, ballot(1, 0));
    }
    host.apply(show(question("a", 1, Closed))).unwrap();
    cast(&mut host, "repeats", ballot(2, 0));
    cast(&mut host, "no such option", ballot(1, 3));
    assert_eq!(late(&host), [0, 0]);
    cast(&mut host, "changes", ballot(2, 1));
    host.apply(show(question("b", 1, Open))).unwrap();
    for sequence in [1, 1, 2] {
        cast(&mut host, "stalled", ballot(sequence, 2));
    }
    let mut host = Host::restore(&host.begin_commit().unwrap()).unwrap();
    assert_eq!((late(&host), &votes(&host, 0)[0]), ([2, 0], &vec![2, 0, 0]));

    host.apply(show(question("a", 1, Open))).unwrap();
    cast(&mut host, "stalled", ballot(3, 2));
    assert_eq!((late(&host), &votes(&host, 0)[0]), ([1, 0], &vec![2, 0, 1]));
}

#[test]
fn a_ballot_for_something_else_is_not_counted() {
    let mut host = voting();
    cast(&mut host, "phone", ballot(1, 3));
    cast(
        &mut host,
        "phone",
        Ballot {
            round: 0,
            ..ballot(2, 0)
        },
    );
    cast(
        &mut host,
        "phone",
        Ballot {
            round: 2,
            ..ballot(3, 0)
        },
    );
    cast(
        &mut host,
        "phone",
        Ballot {
            question: usize::MAX,
            ..ballot(u64::MAX, 0)
        },
    );
    assert_eq!(votes(&host, 0), [[0; 3]; 2]);
}

#[test]
fn students_learn_neither_the_answer_nor_the_vote_totals_early() {
    let mut host = voting();
    let before = host.room().announcement();
    cast(&mut host, "phone", ballot(1, 0));
    host.apply(show(question("a", 1, Open))).unwrap();
    assert_eq!(host.room().announcement(), before);
    for phase in [Open, Closed, Discuss, Revealed, Open] {
        host.apply(show(question("a", 1, phase))).unwrap();
        let shown = host.room().announcement().question.unwrap();
        assert_eq!(
            [!shown.correct.is_empty(), shown.played.is_some()],
            [phase == Revealed; 2]
        );
    }
}

#[test]
fn edited_options_start_a_new_count() {
    let mut host = voting();
    cast(&mut host, "phone", ballot(1, 2));
    let mut edited = question("a", 1, Open);
    edited.options.pop();
    host.apply(show(edited)).unwrap();
    assert_eq!(votes(&host, 0)[0], [0, 0, 1]);
    assert_eq!(votes(&host, 1)[0], [0, 0]);
}

#[test]
fn a_refused_question_still_closes_the_previous_one() {
    let mut long = question("b", 1, Open);
    long.text = "?".repeat(8_000);
    let mut empty = question("b", 1, Open);
    empty.options.clear();
    for (question, refusal) in [
        (long, Refusal::Length(8_011)),
        (empty, Refusal::Options(0)),
        (question("b", 3, Open), Refusal::Round(3)),
    ] {
        let mut host = voting();
        assert_eq!(host.apply(show(question)), Err(refusal));
        let announcement = host.room().announcement();
        assert_eq!((announcement.revision, announcement.question), (2, None));
        assert_eq!(host.room().overview(0).questions[0].question.phase, Closed);
    }
}

#[test]
fn a_receipt_covers_only_what_its_snapshot_holds() {
    let mut host = voting();
    cast(&mut host, "phone", ballot(1, 0));
    let snapshot = host.begin_commit().unwrap();
    cast(&mut host, "phone", ballot(2, 1));
    let stored = Host::restore(&snapshot).unwrap().room().receipt("phone");
    assert_eq!(host.finish_commit().unwrap().receipts["phone"], stored);

    let failed = host.begin_commit().unwrap();
    assert_eq!(host.begin_commit(), Some(failed));
    host.finish_commit().unwrap();
    host.receive("phone", Request::default(), 5);
    assert_eq!(host.begin_commit(), None, "a heartbeat costs no write");
}

#[test]
fn the_turnout_never_exceeds_those_present() {
    let mut host = voting();
    cast(&mut host, "voter", ballot(1, 0));
    for (device, leaving) in [("voter", true), ("gone", true), ("silent", false)] {
        host.receive(
            device,
            Request {
                leaving,
                ..Request::default()
            },
            0,
        );
    }
    let present = [0, PRESENT_FOR_MS].map(|now| host.room().overview(now).present);
    assert_eq!(present, [2, 1]);
}

#[test]
fn a_full_room_evicts_only_an_absent_device_that_never_voted() {
    let mut host = voting();
    host.receive("onlooker", Request::default(), 0);
    for number in 0..=DEVICES_MAX {
        cast(&mut host, &number.to_string(), ballot(1, 0));
    }
    assert!(host.room().receipt("onlooker").admitted);
    for (device, is_admitted) in [("late", true), ("later", false)] {
        host.receive(device, Request::default(), PRESENT_FOR_MS);
        assert_eq!(host.room().receipt(device).admitted, is_admitted);
    }
    assert_eq!(votes(&host, 0)[0], [DEVICES_MAX as u32 - 1, 0, 0]);
}

#[test]
fn a_locked_room_serves_only_those_inside() {
    let mut host = voting();
    host.receive("early", Request::default(), 0);
    for (locked, expected) in [(true, [1, 0, 0]), (false, [1, 1, 0])] {
        host.apply(Command::Lock { locked }).unwrap();
        cast(&mut host, "early", ballot(1, 0));
        cast(&mut host, "late", ballot(1, 1));
        assert_eq!(votes(&host, 0)[0], expected);
    }
}

#[test]
fn a_receipt_names_the_latest_question_that_its_device_has_answered() {
    let mut host = voting();
    cast(&mut host, "phone", ballot(1, 0));
    host.apply(show(question("b", 1, Open))).unwrap();
    cast(&mut host, "late", ballot(1, 0));
    let answered = |device| host.room().receipt(device).answered;
    assert_eq!((answered("phone"), answered("late")), (Some(0), None));
}
