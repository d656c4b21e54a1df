//! The timeline and marks that the page draws.

use crate::{STALE_READ, log, read_and_check};

/// The marked operations, each with its note; an offence has an exclamation mark.
fn marks(text: &str) -> Vec<String> {
    let (timeline, finding) = read_and_check(text);
    let marks = finding.marks.iter().map(|mark| {
        let sign = if mark.is_offence { "!" } else { "" };
        format!("{sign}{} | {}", timeline.bars[mark.bar].label, mark.note)
    });
    marks.collect()
}

#[test]
fn a_stale_read_is_shown_with_the_write_it_saw_and_the_one_it_missed() {
    let expected = [
        "write 1 | This is the latest acknowledged write of 1.",
        "cas 1 to 2 | The value was 2 here, before the offending operation began.",
        "!read → 1 | This response is the first that no order explains.",
    ];
    assert_eq!(marks(STALE_READ), expected);
}

#[test]
fn a_read_of_a_failed_write_points_at_that_write() {
    let text = log("0 :invoke :write 3; 1 :invoke :read nil; 0 :fail :write 3; 1 :ok :read 3");
    assert_eq!(
        marks(&text)[0],
        "write 3 | This failed, so it did not write 3."
    );
}

#[test]
fn a_lost_update_marks_both_transactions() {
    let text = log(
        "0 :invoke :txn [[:r :x nil] [:w :x 1]]; 1 :invoke :txn [[:r :x nil] [:w :x 2]]; \
         0 :ok :txn [[:r :x nil] [:w :x 1]]; 1 :ok :txn [[:r :x nil] [:w :x 2]]",
    );
    let headline = "Violates snapshot isolation: lost update (G-single)";
    assert_eq!(read_and_check(&text).1.headline, headline);
    let mut marks = marks(&text);
    marks.sort();
    assert!(marks[0].starts_with("!T0: read x = nothing, write x = 1 | It comes before T1, "));
    assert!(marks[1].starts_with("!T1: read x = nothing, write x = 2 | It comes before T0, "));
}

#[test]
fn times_become_ranks_in_which_touching_operations_overlap() {
    let line = |start: u64, end: u64| {
        format!(
            r#"{{"client":"a","op":"read","key":1,"value":null,"result":null,"start":{start},"end":{end}}}"#
        )
    };
    let late = u64::MAX - 2;
    let (timeline, _) = read_and_check(&(line(0, late) + &line(late, late + 1)));
    let spans: Vec<_> = timeline
        .bars
        .iter()
        .map(|bar| (bar.start, bar.end))
        .collect();
    assert_eq!(spans, [(0, Some(2)), (1, Some(3))]);
}
