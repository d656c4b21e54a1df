use faultline_systems::text::grouped;

use super::*;
use crate::testing::{Trial, on_most_seeds};

fn summaries(trial: &Trial) -> [Summary; 2] {
    [trial.before(), trial.after()].map(Summary::of)
}

/// A count in the runs before and after the change.
fn counts(trial: &Trial, name: &str) -> [u64; 2] {
    [trial.before(), trial.after()].map(|lab| Figures::of(lab, Time::ZERO).number(name) as u64)
}

/// How many times as many rounds the second run took; not a number unless both finished.
fn slowdown(trial: &Trial) -> f64 {
    let [before, after] = counts(trial, "spread_rounds");
    if counts(trial, "finished") == [1; 2] {
        after as f64 / before as f64
    } else {
        f64::NAN
    }
}

#[track_caller]
fn assert_compares_rounds(trial: &Trial) {
    let [before, after] = summaries(trial);
    let [old, new] = counts(trial, "spread_rounds");
    let effect = format!("reaches everyone in {new} rounds instead of {old}.");
    let [old_cost, new_cost] = [before.messages, after.messages].map(grouped);
    let cost = format!("Including replies, that takes {new_cost} messages instead of {old_cost}.");
    let sentence = &trial.sentence;
    let headline = trial.headline();
    assert!(
        sentence.contains(&effect) && sentence.ends_with(&cost),
        "{sentence}"
    );
    assert!(
        headline.starts_with(&format!("{new} rounds to reach all")),
        "{headline}"
    );
    assert!(headline.contains(&format!("was {old} ")), "{headline}");
    let charts = trial.view.stage.charts();
    let labels: Vec<&str> = charts[0].lines().iter().map(|line| line.label()).collect();
    assert_eq!(
        labels,
        ["Before", "This run"],
        "rounds in lockstep have no theory line"
    );
}

#[test]
fn ten_times_the_nodes_take_only_a_few_more_rounds() {
    let trial = on_most_seeds("gossip", Changes::NONE, THOUSAND_NODES, |trial| {
        (1.1..1.9).contains(&slowdown(trial))
    });
    assert!(trial.sentence.starts_with("With 1,000 nodes, "));
    assert_compares_rounds(&trial);
}

#[test]
fn a_fanout_of_two_takes_about_half_the_rounds() {
    let trial = on_most_seeds("gossip", Changes::NONE, FANOUT_OF_TWO, |trial| {
        (0.45..0.7).contains(&slowdown(trial))
    });
    assert!(trial.headline().ends_with("with a fanout of 1"));
    assert_compares_rounds(&trial);
}

#[test]
fn losing_half_the_messages_takes_nearly_twice_the_rounds() {
    let trial = on_most_seeds("gossip", Changes::NONE, HALF_LOST, |trial| {
        (1.4..2.4).contains(&slowdown(trial))
    });
    assert_compares_rounds(&trial);
}

#[test]
fn pulling_reaches_the_last_nodes_sooner() {
    for change in [Changes::params(&[("mode", "pull")]), PUSH_PULL] {
        let trial = on_most_seeds("gossip", Changes::NONE, change, |trial| {
            let [before, after] = summaries(trial);
            after.is_finished && after.tail_rounds < before.tail_rounds
        });
        assert!(trial.sentence.contains("The last tenth need"));
        assert_compares_rounds(&trial);
    }
}

#[test]
fn a_short_rumour_is_cheaper_but_misses_some_nodes() {
    let trial = on_most_seeds("gossip", Changes::NONE, SHORT_RUMOURS, |trial| {
        let [before, after] = summaries(trial);
        after.progress == Progress::DiedOut && after.messages < before.messages
    });
    let [_, informed] = counts(&trial, "informed");
    let effect =
        format!("dies out with the update on {informed} of 100 nodes instead of all of them");
    assert!(trial.sentence.contains(&effect));
    assert!(
        trial
            .headline()
            .contains(&format!("{informed} of 100 have it"))
    );
}

#[test]
fn the_sentence_holds_at_the_ends_of_the_settings() {
    let pair = Changes::params(&[("nodes", "2")]);
    let wide = Changes::params(&[("fanout", "10")]);
    for (baseline, change, expected) in [
        (Changes::NONE, pair, "everyone in 1 round instead of 13."),
        (
            Changes::NONE,
            wide,
            "With a fanout of 10, the update reaches everyone in",
        ),
        (
            pair,
            wide,
            "because each node already contacts all the others",
        ),
        (
            pair,
            Changes::params(&[("period", "50ms")]),
            "The spread lasts",
        ),
        (
            Changes::NONE,
            Changes::params(&[("period", "60s")]),
            "update on only 1 of 100 nodes",
        ),
        (
            Changes::NONE,
            Changes::params(&[("first_update", "0s")]),
            "no update to spread",
        ),
        (
            Changes::NONE,
            Changes::commands(&[(0, "loss 100")]),
            "Before, the spread took 13 rounds",
        ),
        (
            Changes::NONE,
            Changes::commands(&[(950, "crash 1")]),
            "no live node is left with the update",
        ),
        (
            Changes::NONE,
            Changes::commands(&[(0, "crash 7")]),
            "reaches every live node in",
        ),
        (
            SHORT_RUMOURS,
            Changes::params(&[("hot_rounds", "0")]),
            "where the earlier run ended with it on",
        ),
        (
            Changes::NONE,
            Changes::commands(&[(20_000, "crash 7")]),
            "the update has already spread",
        ),
    ] {
        let sentence = Trial::new("gossip", baseline, change, None).sentence;
        println!("{sentence}");
        assert!(sentence.contains(expected), "{sentence}");
    }
}
