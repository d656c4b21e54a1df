//! The first experiments with a rate limiter.

use super::*;
use crate::testing::{Trial, on_most_seeds};
use crate::topics::requests::expect_sentences;

fn reports(trial: &Trial) -> [Report; 2] {
    [trial.before(), trial.after()].map(Report::of)
}

/// Whether the headline gives both runs' totals.
fn shows_totals(trial: &Trial) -> bool {
    let [before, after] = reports(trial).map(|report| report.demanding.passed);
    let headline = trial.headline();
    headline.starts_with(&format!("{after} passed")) && headline.contains(&format!("was {before}"))
}

fn ratio_of_rates(trial: &Trial) -> f64 {
    let [before, after] = reports(trial).map(|report| report.sustained.unwrap());
    after / before
}

#[test]
fn a_larger_bucket_passes_a_larger_burst_and_then_the_same_rate() {
    on_most_seeds("rate-limit", SMALL_BUCKET, LARGE_BUCKET, |trial| {
        let [before, after] = reports(trial).map(|report| report.burst.unwrap());
        let expected =
            format!("burst is {after} instead of 1, and then it gets about 1 a second, as before");
        before == 1
            && after >= 50
            && (ratio_of_rates(trial) - 1.0).abs() < 0.15
            && trial.sentence.contains(&expected)
            && shows_totals(trial)
    });
}

#[test]
fn twice_the_refill_gives_twice_the_sustained_rate() {
    on_most_seeds("rate-limit", Changes::NONE, DOUBLE_REFILL, |trial| {
        (ratio_of_rates(trial) - 2.0).abs() < 0.15
            && trial.sentence.contains("about 2 a second instead of 1")
            && shows_totals(trial)
    });
}

#[test]
fn a_fixed_window_passes_up_to_twice_its_limit_across_a_boundary() {
    let default_trial = on_most_seeds("rate-limit", Changes::NONE, FIXED_WINDOW, |trial| {
        let [before, after] = reports(trial).map(|report| report.peak);
        let expected = format!("gets {after} requests through in one second instead of {before}");
        before <= 6
            && (9..=10).contains(&after)
            && trial.sentence.contains(&expected)
            && trial.sentence.contains("window boundary")
            && trial
                .headline()
                .contains(&format!("at most {after} passed"))
    });
    assert_eq!(Report::of(default_trial.after()).peak, 10);
}

#[test]
fn a_shared_bucket_rejects_the_good_user_too() {
    on_most_seeds("rate-limit", Changes::NONE, SHARED, |trial| {
        let [before, after] = reports(trial).map(|report| report.good.rejected);
        let expected = format!("the good user has {after} requests rejected instead of 0");
        before == 0
            && after >= 2
            && trial.sentence.contains(&expected)
            && trial
                .headline()
                .contains(&format!("good user had {after} rejected"))
    });
}

#[test]
fn a_leaky_bucket_makes_requests_wait() {
    on_most_seeds("rate-limit", Changes::NONE, LEAKY, |trial| {
        let [before, after] = reports(trial).map(|report| report.latency);
        after > before * 5 && trial.sentence.contains("evenly spaced")
    });
}

#[test]
fn the_sentence_is_well_formed_at_the_ends_of_the_settings() {
    expect_sentences(
        "rate-limit",
        &[
            SMALL_BUCKET,
            Changes::params(&[("capacity", "1000")]),
            Changes::params(&[("refill", "0.01")]),
            Changes::params(&[("refill", "1000")]),
            Changes::params(&[("bad_every", "5ms")]),
            Changes::params(&[("bad_every", "60s")]),
            Changes::params(&[("algorithm", "sliding-log")]),
            Changes::params(&[("algorithm", "sliding-counter")]),
            Changes::params(&[("honour_retry_after", "true")]),
            SHARED,
            Changes::commands(&[(0, "loss 100")]),
            Changes::commands(&[(0, "rate 0")]),
            Changes::commands(&[(0, "crash server")]),
            Changes::commands(&[(2_000, "burst good")]),
        ],
    );
}

#[test]
fn every_algorithm_sustains_the_same_rate() {
    let sliding_log = Changes::params(&[("algorithm", "sliding-log")]);
    let sliding_counter = Changes::params(&[("algorithm", "sliding-counter")]);
    for change in [FIXED_WINDOW, LEAKY, sliding_log, sliding_counter] {
        on_most_seeds("rate-limit", Changes::NONE, change, |trial| {
            sustained(&Report::of(trial.after())).as_deref() == Some("1")
        });
    }
}
