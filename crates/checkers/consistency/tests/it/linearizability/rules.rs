//! Small histories whose verdict can be worked out by hand.

use faultline_consistency::linearizability::{Action, Model, Operation, Value, Verdict, check};

/// Parses one operation per line: `start-end action`, or `start- action` if it had no response. `-`
/// is the value of an unwritten key, and `""` is the empty string.
fn history(text: &str) -> Vec<Operation> {
    text.trim().lines().map(operation).collect()
}

fn operation(line: &str) -> Operation {
    let words: Vec<&str> = line.split_whitespace().collect();
    let (start, end) = words[0].split_once('-').expect("start-end");
    let (key, words) = match words[1].strip_prefix("key=") {
        Some(key) => (key, &words[2..]),
        None => ("k", &words[1..]),
    };
    let value = |at: usize| -> Value { (words[at] != "-").then(|| words[at].replace('"', "")) };
    let action = match words[0] {
        "read" | "get" => Action::Read { result: value(1) },
        "write" | "put" => Action::Write { value: value(1) },
        "append" => Action::Append {
            text: value(1).expect("a text"),
        },
        "cas" => Action::Cas {
            expected: value(1),
            new: value(2),
            changed: words[3] == "yes",
        },
        other => panic!("{other}"),
    };
    Operation {
        client: 0,
        key: key.to_owned(),
        action,
        start: start.parse().expect("a number"),
        end: end.parse().ok(),
    }
}

/// Asserts each history's `breaks_at`: the time of the first response that no order explains.
fn assert_verdicts(model: Model, table: &[(&str, &str, Option<u64>)]) {
    for (rule, text, breaks_at) in table {
        let history = history(text);
        let found = match check(model, &history, &mut || true) {
            Verdict::Linearizable => None,
            Verdict::NotLinearizable {
                operation,
                is_first: true,
                ..
            } => history[operation].end,
            other => panic!("{rule}: {other:?}"),
        };
        assert_eq!(found, *breaks_at, "{rule}: {text}");
    }
}

#[test]
fn register_reads_writes_and_cas() {
    assert_verdicts(
        Model::Register,
        &[
            ("nothing happened", "", None),
            ("it was never written", "0-1 read -", None),
            ("nobody wrote that", "0-1 read 7", Some(1)),
            (
                "a read sees the last write",
                "0-1 write 7\n2-3 read 7",
                None,
            ),
            ("a write is not lost", "0-1 write 7\n2-3 read -", Some(3)),
            (
                "the second write wins",
                "0-1 write 7\n2-3 write 8\n4-5 read 7",
                Some(5),
            ),
            (
                "a cas finds its value",
                "0-1 write 7\n2-3 cas 7 8 yes\n4-5 read 8",
                None,
            ),
            (
                "a cas finds another value",
                "0-1 write 7\n2-3 cas 6 8 no\n4-5 read 7",
                None,
            ),
            (
                "a refused cas changes nothing",
                "0-1 write 7\n2-3 cas 6 8 no\n4-5 read 8",
                Some(5),
            ),
            (
                "it must not change this",
                "0-1 write 7\n2-3 cas 6 8 yes",
                Some(3),
            ),
            (
                "it must change this",
                "0-1 write 7\n2-3 cas 7 8 no",
                Some(3),
            ),
            (
                "a cas finds that nobody wrote",
                "0-1 cas - 8 yes\n2-3 read 8",
                None,
            ),
            (
                "only one of two wins",
                "0-9 cas - 7 yes\n0-9 cas - 8 yes",
                Some(9),
            ),
            (
                "operations may be in any order",
                "2-3 read 7\n0-1 write 7",
                None,
            ),
        ],
    );
}

#[test]
fn key_value_gets_puts_and_appends() {
    assert_verdicts(
        Model::Kv,
        &[
            ("a text is empty at first", "0-1 get \"\"", None),
            ("nobody put that", "0-1 get x", Some(1)),
            ("a put replaces", "0-1 put x\n2-3 put y\n4-5 get y", None),
            (
                "a put does not append",
                "0-1 put x\n2-3 put y\n4-5 get xy",
                Some(5),
            ),
            (
                "an append adds to the end",
                "0-1 append x\n2-3 append y\n4-5 get xy",
                None,
            ),
            (
                "and not to the front",
                "0-1 append x\n2-3 append y\n4-5 get yx",
                Some(5),
            ),
            (
                "an append is not lost",
                "0-1 append x\n2-3 append y\n4-5 get y",
                Some(5),
            ),
            ("nor made twice", "0-1 append x\n2-3 get xx", Some(3)),
            (
                "readers agree on the order of two appends",
                "0-9 append x\n0-9 append y\n10-11 get xy\n12-13 get yx",
                Some(13),
            ),
            (
                "keys are independent",
                "0-1 key=a put x\n2-3 key=b put y\n4-5 key=a get x\n6-7 key=b get x\n8-9 key=a get y",
                Some(7),
            ),
        ],
    );
}

#[test]
fn concurrent_operations_may_take_effect_in_any_order() {
    assert_verdicts(
        Model::Register,
        &[
            (
                "a read during a write sees either",
                "0-9 write 7\n1-2 read 7\n3-4 read 7",
                None,
            ),
            (
                "but does not go back",
                "0-9 write 7\n1-2 read 7\n3-4 read -",
                Some(4),
            ),
            (
                "one that starts when another ends",
                "0-5 write 7\n5-6 read -",
                None,
            ),
            ("one that starts later", "0-5 write 7\n6-7 read -", Some(7)),
            (
                "all in one moment",
                "5-5 read 8\n5-5 write 7\n5-5 read 7\n5-5 write 8",
                None,
            ),
            (
                "two responses at one time",
                "0-5 read 7\n0-5 read -\n0-5 write 8",
                Some(5),
            ),
        ],
    );
}

#[test]
fn an_unanswered_operation_takes_effect_late_or_never() {
    assert_verdicts(
        Model::Register,
        &[
            (
                "it did not happen",
                "0- write 7\n1-2 read -\n3-4 read -",
                None,
            ),
            ("it happened at once", "0- write 7\n1-2 read 7", None),
            (
                "it happened late",
                "0- write 7\n1-2 write 8\n3-4 read 8\n5-6 read 7",
                None,
            ),
            (
                "but only once",
                "0- write 7\n1-2 read 7\n3-4 write 8\n5-6 read 8\n7-8 read 7",
                Some(8),
            ),
            (
                "and not before it started",
                "0-1 read 7\n2- write 7",
                Some(1),
            ),
            (
                "a cas that was not answered",
                "0- cas - 7 no\n1-2 read 7",
                None,
            ),
            (
                "its condition holds all the same",
                "0- cas 6 7 yes\n1-2 read 7",
                Some(2),
            ),
            (
                "a read that was not answered says nothing",
                "0- read 7\n1-2 read -",
                None,
            ),
        ],
    );
}

/// The reported response is the one at which the history stops being linearizable.
#[test]
fn the_first_unexplained_response_is_reported() {
    assert_verdicts(
        Model::Register,
        &[
            ("the earlier of two", "0-1 read 7\n2-3 read 8", Some(1)),
            (
                "by its end, not by its start",
                "0-9 read 7\n2-3 read 8",
                Some(3),
            ),
            (
                "a write explains a read even if it is answered later",
                "0-9 write 7\n1-2 read 7\n10-11 read 8",
                Some(11),
            ),
            // Until its response at 9, the cas might have changed the key.
            (
                "a cas is refused only from its response on",
                "0-9 cas - 7 no\n1-2 read 7",
                Some(9),
            ),
            (
                "other responses may be between",
                "0-9 cas - 7 no\n1-2 read 7\n3-4 read 7\n5-6 write 8",
                Some(9),
            ),
        ],
    );
}

#[test]
fn a_bad_read_s_possible_results_are_reported() {
    let possible = |model, text: &str| match check(model, &history(text), &mut || true) {
        Verdict::NotLinearizable { possible, .. } => possible,
        other => panic!("{other:?}"),
    };
    let some = |text: &str| Some(text.to_owned());
    let written = "0-1 write 1\n2-9 write 2\n3- write 3\n10- write 4\n5-7 read 5";
    assert_eq!(
        possible(Model::Register, written),
        [some("1"), some("2"), some("3")]
    );
    assert_eq!(
        possible(Model::Register, "0-5 write 1\n1-2 read 5"),
        [None, some("1")]
    );
    // The later response shows what the earlier one should have been.
    let lost = "0-1 append a\n2-3 append b\n4-5 get b\n6-7 get ab";
    assert_eq!(possible(Model::Kv, lost), [some("ab")]);
}

#[test]
fn an_end_before_the_start_is_taken_as_the_start() {
    assert_verdicts(
        Model::Register,
        &[("end before start", "5-3 write 7\n6-7 read -", Some(7))],
    );
}
