//! Small histories whose verdict can be worked out by hand.

use crate::common::history;
use faultline_isolation::{Verdict, check};

fn judge(text: &str) -> Verdict {
    check(&history(text), &mut || true)
}

/// What each level says of a history, from read committed to strict, and what is wrong with it.
#[track_caller]
fn says(text: &str, allowed: &str, name: &str) {
    let verdict = judge(text);
    let letter = |allowed| match allowed {
        Some(true) => 'y',
        Some(false) => 'n',
        None => '?',
    };
    let found: String = verdict.allowed.into_iter().map(letter).collect();
    let anomaly = verdict
        .anomaly
        .as_ref()
        .map_or("", |anomaly| anomaly.name());
    assert_eq!((&*found, anomaly), (allowed, name), "{text}: {verdict:?}");
}

#[test]
fn nothing_and_one_after_another_is_allowed() {
    says("r x - ; w x 1 ; r x 1", "yyyy", "");
    says("0-1 w x 1\n2-3 r x 1; w x 2\n4-5 r x 2", "yyyy", "");
    says(
        "0-1 a l 1; a l 2\n2-3 r l 1,2; a l 3\n4-5 r l 1,2,3",
        "yyyy",
        "",
    );
}

#[test]
fn what_was_not_committed_is_not_read() {
    says("aborted w x 1\nr x 1", "nnnn", "G1a");
    says("aborted a l 1\na l 2\nr l 1,2", "nnnn", "G1a");
    says("w x 1; w x 2\nr x 1", "nnnn", "G1b");
    says("a l 1; a l 2\nr l 1", "nnnn", "G1b");
    says("r x 1", "nnnn", "unwritten");
    says("w x 1\nr x 2", "nnnn", "unwritten");
    // An aborted transaction may have seen anything.
    says("aborted r x 7\nw x 1", "yyyy", "");
}

#[test]
fn who_may_have_committed_did_so_if_it_was_seen() {
    says("unknown w x 1\nr x 1", "yyyy", "");
    says("unknown w x 1\nr x -", "yyyy", "");
    says("0-1 unknown w x 1\n2-3 r x -\n4-5 r x 1", "yyyy", "");
    // All of it or nothing.
    says("unknown a l 1; a m 1\nr l 1; r m -", "ynnn", "G-single");
    says("unknown r x 7; w y 1\nr y 1", "nnnn", "unwritten");
    says("unknown r x ?; w y 1\nr y 1", "yyyy", "");
    // Either of two may have written it, but only one has not been overwritten.
    says(
        "0-1 unknown w x 1\n0-1 w x 1\n2-3 w x 2\n4-5 r x 1",
        "yyyy",
        "",
    );
    says(
        "0-1 aborted w x 1\n0-1 w x 1\n2-3 w x 2\n4-5 r x 1",
        "yyyn",
        "real time",
    );
}

#[test]
fn a_transaction_sees_what_it_has_done_itself() {
    says("w x 1; r x 1; w x 2; r x 2", "yyyy", "");
    says("a l 1\na l 2; r l 1,2; a l 3; r l 1,2,3", "yyyy", "");
    says("w x 1\nw x 2; r x 1", "ynnn", "internal");
    says("w x 1; w x 2; r x 1", "ynnn", "internal");
    says("a l 1\na l 2; r l 1", "ynnn", "internal");
    says("w x 1\nr x -; r x 1", "ynnn", "internal");
    says("a l 1\nr l -; r l 1", "ynnn", "internal");
    // But not what it does later.
    says("r x 1; w x 1", "nnnn", "G1c");
    says("r l 1; a l 1", "nnnn", "G1c");
    says("a l 1; r l 1,2; a l 2", "nnnn", "G1c");
}

#[test]
fn a_list_is_one_list() {
    says(
        "a l 1\na l 2\nr l 1,2\nr l 2,1",
        "nnnn",
        "incompatible order",
    );
    says("a l 1\na l 2\nr l 1\nr l 2", "nnnn", "incompatible order");
    says("a l 1\nr l 1,1", "nnnn", "torn list");
    says("a l 1; a l 2\nr l 2,1", "nnnn", "torn list");
    says("a l 1; a l 2\na l 3\nr l 1,3,2", "nnnn", "torn list");
    says("a l 1; a l 2\na l 3\nr l 3,1,2\nr l 3", "yyyy", "");
    // Two may append the same.
    says("a l 1\na l 1\nr l 1,1", "yyyy", "");
    says(
        "0-1 a l 1; a m 1\n2-3 a l 1; a m 2\n4-5 r l 1,1; r m 1,2",
        "yyyy",
        "",
    );
    says("a l 1; a l 2\na l 1\nr l 1,1,2\nr l 1", "yyyy", "");
    says("a l 1; a l 2\na l 1\nr l 1,2,1\nr l 1", "nnnn", "G1b");
}

#[test]
fn dependencies_form_no_cycle() {
    // Dirty writes.
    says("a l 1; a m 1\na l 2; a m 2\nr l 1,2; r m 2,1", "nnnn", "G0");
    // Circular flow of information.
    says("w x 1; r y 1\nw y 1; r x 1", "nnnn", "G1c");
    // A reader between two writes of one transaction.
    says("w x 1; w y 1\nr x 1; r y -", "ynnn", "G-single");
    // Lost updates, also of registers.
    says("a l 1\nr l 1; a l 2\nr l 1; a l 3", "ynnn", "G-single");
    says("w x 1\nr x 1; w x 2\nr x 1; w x 3", "ynnn", "G-single");
    says("r x -; w x 2\nr x -; w x 3", "ynnn", "G-single");
    // Two readers see two writes in different orders.
    says(
        "w x 1\nw y 1\nr x 1; r y -\nr x -; r y 1",
        "ynnn",
        "G-nonadjacent",
    );
    // Write skew.
    says("r x -; w y 1\nr y -; w x 1", "yynn", "G2");
    // Whoever asks later sees no less.
    says("0-1 w x 1\n2-3 r x -", "yyyn", "real time");
    says("0-2 w x 1\n2-3 r x -", "yyyy", "");
    says("0- unknown w x 1\n2-3 r x -\n4-5 r x 1", "yyyy", "");
    says(
        "0-1 w x 1\n0-1 w x 2\n2-3 r x 1\n4-5 r x 2",
        "yyyn",
        "real time",
    );
    says("0-1 w x 1\n0-3 w x 2\n2-3 r x 1\n4-5 r x 2", "yyyy", "");
}

/// Transfers between accounts, each after the last: no order is written down, yet each follows from
/// what was read.
fn transfers(count: u64) -> String {
    let line = |one: u64| {
        let (from, to) = (one % 5, (one * 7 + 1) % 5);
        let (from, to) = if from == to {
            (from, (to + 1) % 5)
        } else {
            (from, to)
        };
        let last = |key: u64| {
            let before = (0..one).rev().find(|other| touches(*other, key));
            before.map_or("-".to_owned(), |other| other.to_string())
        };
        format!(
            "{}-{} r {from} {}; r {to} {}; w {from} {one}; w {to} {one}",
            2 * one,
            2 * one + 3,
            last(from),
            last(to)
        )
    };
    (0..count).map(line).collect::<Vec<_>>().join("\n")
}

fn touches(one: u64, key: u64) -> bool {
    let (from, to) = (one % 5, (one * 7 + 1) % 5);
    key == from || key == to || from == to && key == (to + 1) % 5
}

#[test]
fn long_histories_are_judged() {
    let mut long = transfers(2_000);
    says(&long, "yyyy", "");
    long += "\n5000-5001 r 0 -; r 1 1995";
    says(&long, "ynnn", "G-single");
}

#[test]
fn the_search_gives_up_when_it_is_told_to() {
    // Blind writes to many keys, read by many who pass each other.
    let writers = (0..60).map(|one| format!("w {} {one}; w {} {one}", one % 6, one * 5 % 7));
    let text: Vec<String> = writers.collect();
    let history = history(&text.join("\n"));
    let verdict = check(&history, &mut || false);
    assert_ne!(verdict.allowed[0], Some(false));
}

#[test]
fn anomalies_have_their_textbook_names() {
    for (text, name) in [
        ("r x -; w x 1\nr x -; w x 2", Some("lost update")),
        ("a l 0\nr l 0; a l 1\nr l 0; a l 2", Some("lost update")),
        ("r x -; w y 1\nr y -; w x 1", Some("write skew")),
        ("w x 1; w y 1\nr x 1; r y -", Some("read skew")),
        (
            "w x 1\nw y 1\nr x 1; r y -\nr y 1; r x -",
            Some("long fork"),
        ),
        (
            "a l 1; a m 1\na l 2; a m 2\nr l 1,2; r m 2,1",
            Some("dirty write"),
        ),
        ("aborted w x 1\nr x 1", Some("dirty read")),
        ("0-1 w x 1\n2-3 r x -", Some("stale read")),
        ("r x 1", None),
    ] {
        let anomaly = judge(text).anomaly.expect(text);
        assert_eq!(anomaly.common_name(), name, "{text}");
    }
}

#[test]
fn many_timed_out_writes_of_one_value_are_decided_at_once() {
    let writes = "unknown w x 1\n".repeat(40);
    says(&format!("{writes}r x 1; r y 9"), "nnnn", "unwritten");
    let key = |key| format!("unknown w {key} 1\nunknown w {key} 1\nr {key} 1");
    let keys: Vec<String> = (0..40).map(key).collect();
    says(&keys.join("\n"), "yyyy", "");
}

#[test]
fn trying_who_has_committed_gives_up_when_it_is_told_to() {
    let writes = "unknown r z -; w x 1\n".repeat(40);
    let verdict = check(&history(&format!("{writes}r x 1; r y 9")), &mut || false);
    assert_eq!(verdict.allowed, [None; 4]);
}
