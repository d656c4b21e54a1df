//! The feedback in a grader's link.

use faultline_lesson::suite::Feedback;
use faultline_run::link::encode;

const STORED: &str = "3.eNpjdVQoyUzliso_vFpBTcEmyY7NQCE_TcEYAFaQBqo";

#[test]
fn stored_feedback_stays_readable() {
    let feedback = Feedback::from_link(STORED).unwrap();
    assert_eq!(
        [feedback.scenario, feedback.expected, feedback.found],
        ["A tie", "Zoë & <b>", "0 of 3"]
    );
}

#[test]
fn damaged_feedback_is_never_misread() {
    let intact = Feedback::from_link(STORED);
    for index in 0..STORED.len() {
        let before = &STORED[..index];
        let after = &STORED[index + 1..];
        assert_eq!(Feedback::from_link(before), None, "{before}");
        for letter in ' '..='ÿ' {
            let read = Feedback::from_link(&format!("{before}{letter}{after}"));
            assert!(read.is_none() || read == intact, "{read:?}");
        }
    }
}

#[test]
fn long_feedback_is_cut_to_one_short_line() {
    let code = encode(&["a\nb", "", &"é".repeat(50_000)]).unwrap();
    let feedback = Feedback::from_link(&code).unwrap();
    assert_eq!(feedback.scenario, "a b");
    assert_eq!(feedback.found, "é".repeat(600) + "…");
}
