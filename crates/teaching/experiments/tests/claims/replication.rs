//! The checker notices two sentences that once were shown, and were false.

use faultline_experiments::{Claim, Side};
use faultline_run::Panes;
use faultline_session::playground;

use crate::check::Checked;
use crate::draw::opened;

/// The faults found once a playground's true sentence about a setting is replaced by one in which
/// a figure has another percentage.
fn faults_of(
    system: &str,
    setting: (&str, &str),
    (name, percent): (&str, f64),
    result: &str,
) -> Vec<String> {
    let before = playground::opening(faultline_systems::find(system).unwrap());
    let mut after = before.clone();
    after.set(Panes::All, &[(setting.0.to_owned(), setting.1.to_owned())]);
    let [before, after] = [before, after].map(|run| opened(run, |_| {}));
    let mut checked = Checked::of([&before, &after]);
    assert_eq!(checked.faults(), [""; 0]);
    let figures = checked.summary.figures(Side::After, 0).unwrap();
    let mut figure = figures.get(name).unwrap().clone();
    figure.value = percent.into();
    let sentence = &mut checked.summary.sentence;
    result.clone_into(&mut sentence.result);
    sentence.claims = vec![Claim {
        side: Side::After,
        pane: 0,
        figure,
        words: format!("{percent}%"),
    }];
    checked.faults()
}

#[test]
fn the_keys_that_have_arrived_are_not_the_keys_that_move() {
    let claim = ("reassigned_percent", 3.4);
    let faults = faults_of(
        "sharding",
        ("keys", "100000"),
        claim,
        ", 3.4% of the keys move.",
    );
    let fault = "reassigned_percent is Float(3.4), but the trace gives Float(25.6";
    assert!(
        faults.iter().any(|found| found.contains(fault)),
        "{faults:?}"
    );
}

#[test]
fn replicas_that_never_fail_are_not_down_all_the_time() {
    let result = ", replicas are down 100% of the time.";
    let faults = faults_of(
        "quorum",
        ("failure_percent", "100"),
        ("down_percent", 100.0),
        result,
    );
    let fault = "down_percent is Float(100.0), but the trace gives Float(0.0)";
    assert!(
        faults.iter().any(|found| found.contains(fault)),
        "{faults:?}"
    );
}
