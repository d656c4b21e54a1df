//! Histories in which nothing succeeded, or one kind of operation never did.

use crate::{log, read_and_check};

#[test]
fn a_history_without_a_success_does_not_pass() {
    let faultline_line = |fields: &str| format!(r#"{{"client":1,"key":"x","start":0,{fields}}}"#);
    for (text, fact, counts) in [
        (
            log("0 :invoke :write 1; 0 :fail :write 1; 1 :invoke :read nil; 1 :info :read nil"),
            "No read or write is known to have succeeded",
            "Operations: 0 ok, 1 failed, 1 indeterminate.",
        ),
        (
            faultline_line(r#""op":"put","value":"a","result":null,"end":null"#),
            "No put is known to have succeeded",
            "Operations: 0 ok, 0 failed, 1 indeterminate.",
        ),
        (
            faultline_line(r#""op":"cas","value":[1,2],"result":false,"end":1"#),
            "No cas is known to have succeeded",
            "Operations: 0 ok, 1 failed, 0 indeterminate.",
        ),
        (
            log("0 :invoke :txn [[:append 1 1]]; 0 :fail :txn [[:append 1 1]]"),
            "No transaction is known to have committed",
            "Transactions: 0 ok, 1 failed, 0 indeterminate.",
        ),
        (
            r#"{"txns":[]}"#.to_owned(),
            "No transaction is known to have committed",
            "Transactions: 0 ok, 0 failed, 0 indeterminate.",
        ),
    ] {
        let (_, finding) = read_and_check(&text);
        assert_eq!(
            finding.headline, "Inconclusive: nothing succeeded",
            "{text}"
        );
        let expected =
            format!("{fact}, so this history cannot show that the system works. {counts}");
        assert_eq!(finding.text, expected);
        assert_eq!((finding.is_correct, finding.is_partial), (None, false));
        assert_eq!(finding.levels, []);
    }
}

#[test]
fn a_kind_that_never_succeeded_is_named_beside_the_verdict() {
    for (events, fact) in [
        (
            "0 :invoke :write 1; 0 :ok :write 1; 0 :invoke :cas [1 2]; 0 :fail :cas [1 2]",
            "No cas is known to have succeeded",
        ),
        (
            "0 :invoke :txn [[:r 1 nil]]; 0 :ok :txn [[:r 1 nil]]; 0 :invoke :txn [[:append 1 1]]",
            "No append is known to have committed",
        ),
    ] {
        let (_, finding) = read_and_check(&log(events));
        assert_eq!(finding.is_correct, Some(true));
        assert!(finding.text.contains(fact), "{}", finding.text);
    }
}

#[test]
fn a_violation_counts_even_if_nothing_succeeded() {
    let refused =
        r#"{"client":1,"op":"cas","key":1,"value":[null,2],"result":false,"start":0,"end":1}"#;
    assert_eq!(read_and_check(refused).1.is_correct, Some(false));
}
