//! The first experiments with a load balancer.

use super::*;
use crate::testing::{Trial, on_most_seeds};
use crate::topics::requests::expect_sentences;

fn reports(trial: &Trial) -> [Report; 2] {
    [trial.before(), trial.after()].map(Report::of)
}

/// Whether the headline, the chart and the sentence all give the run's peak queue length.
fn shows_peaks(trial: &Trial) -> bool {
    let [before, after] = reports(trial).map(|report| report.peak);
    let chart = trial.view.stage.charts()[0];
    let points = chart.lines().iter().flat_map(|line| line.points());
    let top = points.fold(0.0, |top: f64, (_, length)| top.max(*length));
    let headline = trial.headline();
    chart.title() == "Queue length"
        && top == f64::from(before.max(after))
        && headline.starts_with(&format!("{after} peak queue length"))
        && headline.contains(&format!("was {before}"))
        && trial.sentence.contains(&format!("instead of {before}"))
}

#[test]
fn a_slow_servers_queue_grows_under_round_robin() {
    on_most_seeds("service", Changes::NONE, SLOW_SERVER, |trial| {
        let [before, after] = reports(trial);
        let lengths: Vec<u32> = after.queues.iter().map(|queue| queue.last).collect();
        before.timed_out == 0
            && lengths[0] >= 4 * before.peak
            && lengths[1].max(lengths[2]) <= before.peak
            && trial
                .sentence
                .contains("the queue at server 1 keeps growing")
            && shows_peaks(trial)
    });
}

#[test]
fn least_connections_keeps_a_slow_servers_queue_short() {
    on_most_seeds("service", SLOW_SERVER, LEAST_CONNECTIONS, |trial| {
        let [before, after] = reports(trial);
        3 * after.peak <= before.peak
            && after.queues[0].share < 0.2
            && trial.sentence.contains("no queue keeps growing")
            && trial.sentence.contains("Server 1 gets only")
            && shows_peaks(trial)
    });
}

#[test]
fn every_queue_grows_above_the_total_capacity() {
    on_most_seeds("service", Changes::NONE, OVERLOAD, |trial| {
        let [before, after] = reports(trial);
        after.queues.iter().all(|queue| queue.last > before.peak)
            && trial.sentence.contains("every queue keeps growing")
            && trial.sentence.contains("only 8.8 requests a second")
            && shows_peaks(trial)
    });
}

#[test]
fn another_server_drains_the_queues() {
    on_most_seeds("service", OVERLOAD, ANOTHER_SERVER, |trial| {
        let [before, after] = reports(trial);
        let backlog = |run: &Report| run.queues.iter().map(|queue| queue.last).sum::<u32>();
        2 * backlog(&after) < backlog(&before)
            && trial.sentence.contains("the queues drain again")
            && shows_peaks(trial)
    });
}

#[test]
fn random_picks_give_longer_queues_with_the_same_shares() {
    for baseline in [Changes::NONE, NEAR_CAPACITY] {
        on_most_seeds("service", baseline, RANDOM, |trial| {
            let [before, after] = reports(trial);
            after.peak > before.peak
                && trial.sentence.contains("the longest queue holds")
                && trial.sentence.contains("about equal shares")
                && shows_peaks(trial)
        });
    }
}

#[test]
fn one_server_takes_everything_without_a_balancer() {
    let change = Changes::params(&[("policy", "none")]);
    on_most_seeds("service", Changes::NONE, change, |trial| {
        let [before, after] = reports(trial);
        let expected = "With no load balancer, server 1 takes every request";
        after.peak > 5 * before.peak
            && after.queues[1..].iter().all(|queue| queue.peak == 0)
            && trial.sentence.contains(expected)
            && shows_peaks(trial)
    });
}

#[test]
fn the_sentence_is_well_formed_at_the_ends_of_the_settings() {
    expect_sentences(
        "service",
        &[
            Changes::params(&[("rate", "0.1")]),
            Changes::params(&[("rate", "1")]),
            Changes::params(&[("rate", "300")]),
            Changes::params(&[("nodes", "1")]),
            Changes::params(&[("nodes", "200")]),
            Changes::params(&[("workers", "64")]),
            Changes::params(&[("policy", "power-of-two")]),
            Changes::params(&[("health_check", "0s")]),
            Changes::params(&[("load_factor", "0")]),
            Changes::params(&[("load_factor", "40")]),
            LEAST_CONNECTIONS,
            Changes::commands(&[(0, "size 1 8")]),
            Changes::commands(&[(0, "loss 100")]),
            Changes::commands(&[(0, "rate 0")]),
            Changes::commands(&[(2_000, "crash 2")]),
            Changes::commands(&[(0, "crash 1"), (0, "crash 2"), (0, "crash 3")]),
        ],
    );
}

#[test]
fn other_traffic_is_described_by_what_its_headline_counts() {
    let doubled = Changes::commands(&[(0, "size 2 2")]);
    for (baseline, expected) in [
        (Changes::params(&[("discipline", "sharing")]), "p95 latency"),
        (Changes::params(&[("arrivals", "closed")]), "throughput"),
        (Changes::params(&[("arrivals", "none")]), "no request"),
    ] {
        let sentence = Trial::new("service", baseline, doubled, None).sentence;
        let effect = sentence.split(". ").next().unwrap();
        assert!(effect.contains(expected), "{sentence}");
    }
}
