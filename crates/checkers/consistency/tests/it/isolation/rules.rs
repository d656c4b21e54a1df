//! Small histories whose verdict can be worked out by hand.

use faultline_consistency::isolation::{Verdict, check};

use crate::isolation::common::history;

fn verdict_of(text: &str) -> Verdict {
    check(&history(text), &mut || true)
}

/// Asserts each level's verdict, as one letter each from read committed to strict, and the
/// anomaly's name.
#[track_caller]
fn assert_verdict(text: &str, allowed: &str, name: &str) {
    let verdict = verdict_of(text);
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
fn serial_histories_are_allowed() {
    assert_verdict("r x - ; w x 1 ; r x 1", "yyyy", "");
    assert_verdict("0-1 w x 1\n2-3 r x 1; w x 2\n4-5 r x 2", "yyyy", "");
    assert_verdict(
        "0-1 a l 1; a l 2\n2-3 r l 1,2; a l 3\n4-5 r l 1,2,3",
        "yyyy",
        "",
    );
}

#[test]
fn reads_of_uncommitted_values_are_anomalies() {
    assert_verdict("aborted w x 1\nr x 1", "nnnn", "G1a");
    assert_verdict("aborted a l 1\na l 2\nr l 1,2", "nnnn", "G1a");
    assert_verdict("w x 1; w x 2\nr x 1", "nnnn", "G1b");
    assert_verdict("a l 1; a l 2\nr l 1", "nnnn", "G1b");
    assert_verdict("r x 1", "nnnn", "unwritten");
    assert_verdict("w x 1\nr x 2", "nnnn", "unwritten");
    // An aborted transaction may have seen anything.
    assert_verdict("aborted r x 7\nw x 1", "yyyy", "");
}

#[test]
fn a_transaction_of_unknown_outcome_committed_if_it_was_read() {
    assert_verdict("unknown w x 1\nr x 1", "yyyy", "");
    assert_verdict("unknown w x 1\nr x -", "yyyy", "");
    assert_verdict("0-1 unknown w x 1\n2-3 r x -\n4-5 r x 1", "yyyy", "");
    // A transaction of unknown outcome is still atomic.
    assert_verdict("unknown a l 1; a m 1\nr l 1; r m -", "ynnn", "G-single");
    assert_verdict("unknown r x 7; w y 1\nr y 1", "nnnn", "unwritten");
    assert_verdict("unknown r x ?; w y 1\nr y 1", "yyyy", "");
    // Two transactions wrote 1. The one of unknown outcome may have done so after the write of 2,
    // but an aborted one cannot have.
    assert_verdict(
        "0-1 unknown w x 1\n0-1 w x 1\n2-3 w x 2\n4-5 r x 1",
        "yyyy",
        "",
    );
    assert_verdict(
        "0-1 aborted w x 1\n0-1 w x 1\n2-3 w x 2\n4-5 r x 1",
        "yyyn",
        "real time",
    );
}

#[test]
fn a_transaction_sees_its_own_writes() {
    assert_verdict("w x 1; r x 1; w x 2; r x 2", "yyyy", "");
    assert_verdict("a l 1\na l 2; r l 1,2; a l 3; r l 1,2,3", "yyyy", "");
    assert_verdict("w x 1\nw x 2; r x 1", "ynnn", "internal");
    assert_verdict("w x 1; w x 2; r x 1", "ynnn", "internal");
    assert_verdict("a l 1\na l 2; r l 1", "ynnn", "internal");
    assert_verdict("w x 1\nr x -; r x 1", "ynnn", "internal");
    assert_verdict("a l 1\nr l -; r l 1", "ynnn", "internal");
    // A transaction must not see its own later writes.
    assert_verdict("r x 1; w x 1", "nnnn", "G1c");
    assert_verdict("r l 1; a l 1", "nnnn", "G1c");
    assert_verdict("a l 1; r l 1,2; a l 2", "nnnn", "G1c");
}

#[test]
fn all_reads_of_a_list_agree_on_its_order() {
    assert_verdict(
        "a l 1\na l 2\nr l 1,2\nr l 2,1",
        "nnnn",
        "incompatible order",
    );
    assert_verdict("a l 1\na l 2\nr l 1\nr l 2", "nnnn", "incompatible order");
    assert_verdict("a l 1\nr l 1,1", "nnnn", "torn list");
    assert_verdict("a l 1; a l 2\nr l 2,1", "nnnn", "torn list");
    assert_verdict("a l 1; a l 2\na l 3\nr l 1,3,2", "nnnn", "torn list");
    assert_verdict("a l 1; a l 2\na l 3\nr l 3,1,2\nr l 3", "yyyy", "");
    // Two transactions may append the same value.
    assert_verdict("a l 1\na l 1\nr l 1,1", "yyyy", "");
    assert_verdict(
        "0-1 a l 1; a m 1\n2-3 a l 1; a m 2\n4-5 r l 1,1; r m 1,2",
        "yyyy",
        "",
    );
    assert_verdict("a l 1; a l 2\na l 1\nr l 1,1,2\nr l 1", "yyyy", "");
    assert_verdict("a l 1; a l 2\na l 1\nr l 1,2,1\nr l 1", "nnnn", "G1b");
}

#[test]
fn dependency_cycles_are_classified() {
    // Dirty writes.
    assert_verdict("a l 1; a m 1\na l 2; a m 2\nr l 1,2; r m 2,1", "nnnn", "G0");
    // Circular flow of information.
    assert_verdict("w x 1; r y 1\nw y 1; r x 1", "nnnn", "G1c");
    // A reader between two writes of one transaction.
    assert_verdict("w x 1; w y 1\nr x 1; r y -", "ynnn", "G-single");
    // Lost updates, also of registers.
    assert_verdict("a l 1\nr l 1; a l 2\nr l 1; a l 3", "ynnn", "G-single");
    assert_verdict("w x 1\nr x 1; w x 2\nr x 1; w x 3", "ynnn", "G-single");
    assert_verdict("r x -; w x 2\nr x -; w x 3", "ynnn", "G-single");
    // Two readers see two writes in different orders.
    assert_verdict(
        "w x 1\nw y 1\nr x 1; r y -\nr x -; r y 1",
        "ynnn",
        "G-nonadjacent",
    );
    // Write skew.
    assert_verdict("r x -; w y 1\nr y -; w x 1", "yynn", "G2");
    // Stale reads violate real-time order.
    assert_verdict("0-1 w x 1\n2-3 r x -", "yyyn", "real time");
    assert_verdict("0-2 w x 1\n2-3 r x -", "yyyy", "");
    assert_verdict("0- unknown w x 1\n2-3 r x -\n4-5 r x 1", "yyyy", "");
    assert_verdict(
        "0-1 w x 1\n0-1 w x 2\n2-3 r x 1\n4-5 r x 2",
        "yyyn",
        "real time",
    );
    assert_verdict("0-1 w x 1\n0-3 w x 2\n2-3 r x 1\n4-5 r x 2", "yyyy", "");
}

/// Sequential transfers between accounts. No list records the order of the writes, but the reads
/// imply it.
fn transfers(count: u64) -> String {
    let line = |index: u64| {
        let (from, to) = (index % 5, (index * 7 + 1) % 5);
        let (from, to) = if from == to {
            (from, (to + 1) % 5)
        } else {
            (from, to)
        };
        let last = |key: u64| {
            let before = (0..index).rev().find(|other| touches(*other, key));
            before.map_or("-".to_owned(), |other| other.to_string())
        };
        format!(
            "{}-{} r {from} {}; r {to} {}; w {from} {index}; w {to} {index}",
            2 * index,
            2 * index + 3,
            last(from),
            last(to)
        )
    };
    (0..count).map(line).collect::<Vec<_>>().join("\n")
}

fn touches(index: u64, key: u64) -> bool {
    let (from, to) = (index % 5, (index * 7 + 1) % 5);
    key == from || key == to || from == to && key == (to + 1) % 5
}

#[test]
fn long_histories_are_decided() {
    let mut long = transfers(2_000);
    assert_verdict(&long, "yyyy", "");
    long += "\n5000-5001 r 0 -; r 1 1995";
    assert_verdict(&long, "ynnn", "G-single");
}

#[test]
fn the_search_gives_up_when_cancelled() {
    // Many concurrent blind writes to a few keys.
    let writers =
        (0..60).map(|index| format!("w {} {index}; w {} {index}", index % 6, index * 5 % 7));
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
        let anomaly = verdict_of(text).anomaly.expect(text);
        assert_eq!(anomaly.common_name(), name, "{text}");
    }
}

#[test]
fn many_timed_out_writes_of_one_value_are_decided_at_once() {
    let writes = "unknown w x 1\n".repeat(40);
    assert_verdict(&format!("{writes}r x 1; r y 9"), "nnnn", "unwritten");
    let key = |key| format!("unknown w {key} 1\nunknown w {key} 1\nr {key} 1");
    let keys: Vec<String> = (0..40).map(key).collect();
    assert_verdict(&keys.join("\n"), "yyyy", "");
}

#[test]
fn the_search_for_committed_transactions_gives_up_when_cancelled() {
    let writes = "unknown r z -; w x 1\n".repeat(40);
    let verdict = check(&history(&format!("{writes}r x 1; r y 9")), &mut || false);
    assert_eq!(verdict.allowed, [None; 4]);
}
