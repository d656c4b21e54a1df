//! Tests of the mechanism view at known moments.

use faultline_runtime::Lab;
use faultline_runtime::testing::{expect_said, illegible, seek};

use super::run;
use crate::testing::mechanism_on_a_phone;

pub fn expect_described(lab: &Lab, phrase: &str) {
    let sentences = lab.view().mechanism.describe().join(" ");
    assert!(sentences.contains(phrase), "no {phrase:?} in {sentences}");
}

/// The parameters and commands of each run whose diagram is checked for legibility.
const SCENARIOS: [(&str, &str); 9] = [
    ("burst=10", "5s crash server"),
    ("algorithm=leaky-bucket burst=200", "5s pause server"),
    (
        "algorithm=fixed-window burst=10 burst_timing=sweep",
        "5s crash good",
    ),
    (
        "algorithm=sliding-log key=address",
        "2s partition server,good|bad",
    ),
    (
        "algorithm=sliding-counter burst=10 honour_retry_after=true",
        "",
    ),
    ("capacity=1000 refill=1 algorithm=fixed-window", ""),
    ("capacity=1000 refill=20 bad_every=2ms", ""),
    (
        "capacity=1 refill=1000 algorithm=fixed-window",
        "3s burst bad",
    ),
    (
        "capacity=200 refill=100 algorithm=sliding-counter bad_every=5ms",
        "",
    ),
];
const LOW_TRAFFIC: &str = "good_every=60s bad_every=60s";

#[test]
fn the_good_user_can_be_left_out_of_any_picture() {
    for (set, commands) in SCENARIOS {
        let mut lab = run(set, commands, "0s");
        for at in ["1003ms", "7777ms"] {
            seek(&mut lab, at);
            let text = |hidden: &[&str]| mechanism_on_a_phone(&lab, hidden).texts().join(" ");
            assert!(text(&[]).contains("Good user"), "{set} at {at}");
            let rest = text(&["good"]);
            assert!(!rest.contains("Good"), "{set} at {at}: {rest}");
            assert!(rest.contains("Greedy user"), "{set} at {at}: {rest}");
        }
    }
}

#[test]
fn a_burst_empties_the_bucket_and_it_refills() {
    let mut lab = run(LOW_TRAFFIC, "1s burst bad", "1001ms");
    assert_eq!(lab.view().cluster.messages.len(), 12);
    expect_described(&lab, "For the greedy user: 5 of 5 tokens, bucket is full.");
    seek(&mut lab, "1100ms");
    expect_described(
        &lab,
        "For the greedy user: 0 of 5 tokens, next token in 0.1",
    );
    expect_described(&lab, "5 passed and 7 got a 429.");
    seek(&mut lab, "1500ms");
    expect_described(&lab, "For the greedy user: 2 of 5 tokens");
}

#[test]
fn each_algorithm_shows_its_own_state() {
    for (algorithm, phrase) in [
        ("fixed-window", "0 of 5 used, window resets in 0.8 s"),
        ("sliding-log", "5 of 5 logged, oldest expires in 0.3 s"),
        (
            "sliding-counter",
            "4.0 of 5 used, previous 5 × 80% + current 0",
        ),
        ("leaky-bucket", "1 waiting"),
        // The fifth request has yet to leave the queue.
        ("leaky-bucket", "4 passed and 7 got a 429"),
    ] {
        let set = format!("{LOW_TRAFFIC} algorithm={algorithm}");
        expect_described(&run(&set, "1500ms burst bad", "2200ms"), phrase);
    }
}

#[test]
fn a_leaky_bucket_is_not_said_to_pass_a_burst_at_once() {
    let set = format!("{LOW_TRAFFIC} algorithm=leaky-bucket");
    expect_said(&run(&set, "1500ms burst bad", "2200ms"), &["5 accepted"]);
}

#[test]
fn the_mechanism_is_legible_in_every_state() {
    let mut problems = Vec::new();
    for (set, commands) in SCENARIOS {
        let mut lab = run(set, commands, "0s");
        for at in ["0s", "1003ms", "3051ms", "7777ms"] {
            seek(&mut lab, at);
            problems.extend(
                illegible(&lab)
                    .iter()
                    .map(|problem| format!("{set}, {problem}")),
            );
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_fixed_window_shows_its_next_boundary_well_ahead() {
    for at in ["2300ms", "2700ms", "2950ms"] {
        let lab = run("algorithm=fixed-window", "", at);
        let picture = mechanism_on_a_phone(&lab, &[]);
        let texts = picture.texts();
        let has_next = texts.iter().any(|text| text.starts_with("next"));
        assert!(has_next && texts.contains(&"now"), "{at}: {texts:?}");
    }
}
