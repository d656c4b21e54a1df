//! The first experiments with a circuit breaker.

use super::*;
use crate::testing::{Trial, on_most_seeds};
use crate::topics::requests::expect_sentences;

fn reports(trial: &Trial) -> [Report; 2] {
    [trial.before(), trial.after()].map(Report::of)
}

#[test]
fn a_breaker_saves_the_wait_for_a_hanging_server_and_spares_it_requests() {
    on_most_seeds("breaker", HANG_WITHOUT_BREAKER, BREAKER, |trial| {
        let [before, after] = reports(trial);
        let [long, short] = [&before, &after].map(|report| report.waited.unwrap());
        let [was, is] = [long, short].map(|waited| seconds(waited).replace('\u{a0}', " "));
        let spared = after.rejected - after.rejected_while_up;
        short * 2 <= long
            && spared > 10
            && trial
                .sentence
                .contains(&format!("wastes {is} instead of {was}"))
            && trial
                .sentence
                .contains(&format!("server {spared} requests"))
            && trial.headline().contains(&format!("wasting {is}"))
    });
}

#[test]
fn without_a_breaker_every_request_reaches_the_failing_server() {
    on_most_seeds("breaker", Changes::NONE, NO_BREAKER, |trial| {
        let [before, after] = reports(trial).map(|report| report.failed);
        let expected = format!("{after} requests are sent in vain instead of {before}");
        after >= 4 * before
            && trial.sentence.contains(&expected)
            && trial.headline().starts_with(&format!("{after} failed"))
    });
}

#[test]
fn a_threshold_of_one_opens_although_most_requests_would_succeed() {
    on_most_seeds("breaker", FLAKY, THRESHOLD_1, |trial| {
        let [before, after] = reports(trial);
        let needless = format!("{} rejected with the server up", after.rejected_while_up);
        after.opened_while_up > before.opened_while_up
            && after.rejected_while_up > before.rejected_while_up
            && trial
                .sentence
                .contains("although 80% of requests would succeed")
            && trial.headline().contains(&needless)
    });
}

#[test]
fn a_long_reset_timeout_rejects_requests_to_a_server_that_has_recovered() {
    on_most_seeds("breaker", Changes::NONE, LONG_RESET, |trial| {
        let [before, after] = reports(trial).map(|report| report.rejected_while_up);
        let expected = format!("rejects {after} requests to a server that has recovered");
        after >= before + 8
            && trial.sentence.contains(&expected)
            && trial
                .headline()
                .contains(&format!("{after} rejected with the server up"))
    });
}

#[test]
fn a_short_reset_timeout_sends_more_probes_in_vain() {
    on_most_seeds("breaker", Changes::NONE, SHORT_RESET, |trial| {
        let [before, after] = reports(trial);
        after.failed >= 2 * before.failed
            && after.rejected_while_up <= before.rejected_while_up
            && trial.sentence.contains("sent in vain instead of")
    });
}

#[test]
fn the_sentence_is_well_formed_at_the_ends_of_the_settings() {
    expect_sentences(
        "breaker",
        &[
            NO_BREAKER,
            THRESHOLD_1,
            FLAKY,
            Changes::params(&[("failing", "hang")]),
            Changes::params(&[("threshold", "20")]),
            Changes::params(&[("recovery", "100ms")]),
            Changes::params(&[("recovery", "60s")]),
            Changes::params(&[("error_rate_percent", "100")]),
            Changes::params(&[("retries", "10")]),
            Changes::params(&[("clients", "20")]),
            Changes::commands(&[(0, "loss 100")]),
            Changes::commands(&[(0, "crash client")]),
            Changes::commands(&[(0, "crash server")]),
        ],
    );
}
