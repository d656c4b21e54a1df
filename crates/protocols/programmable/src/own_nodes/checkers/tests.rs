//! Checkers on nodes without a program, which return every request as its own response.

use faultline_runtime::testing::play;

use super::*;

fn check(name: &str, limit: f64, set: &str, faults: &str) -> CheckResult {
    let lab = play::<OwnNodes>(set, faults, "12s", 1);
    let checker = CHECKERS
        .iter()
        .find(|checker| checker.name == name)
        .unwrap();
    (checker.check)(&lab, limit)
}

#[test]
fn availability_is_judged_after_the_last_repair_and_only_where_it_is_possible() {
    let available = |faults| check("available", 2.0, "nodes=3", faults);
    assert_eq!(available(""), Ok(()));
    assert_eq!(available("1s crash n1; 4s restart n1"), Ok(()));
    assert_eq!(available("1s crash n1"), Ok(()));
    let lossy = available("1s loss 50").unwrap_err();
    assert!(lossy.found.contains("no successful response"), "{lossy:?}");
    assert!(!lossy.is_undecided);
    assert!(available("10s loss 0").unwrap_err().is_undecided);
}

#[test]
fn a_node_is_not_blamed_for_lost_messages_or_for_being_down() {
    let faults = "0s loss 30; 2s crash n1; 3s restart n1";
    assert_eq!(check("responds", 0.5, "nodes=3", faults), Ok(()));
}

#[test]
fn a_history_is_checked_even_if_a_client_never_finishes() {
    // Acknowledging every compare-and-set cannot be linearizable.
    let violation = check("linearizable", 0.0, "workload=lin-kv", "9s crash c1").unwrap_err();
    assert!(
        violation.found.starts_with("Not linearizable"),
        "{violation:?}"
    );
    let when = format!(
        "request at {:.2} s.",
        violation.clue.at.unwrap().as_secs_f64()
    );
    assert!(violation.found.ends_with(&when), "{violation:?}");
}
