use faultline_sim::Span;
use faultline_systems::panels::seconds;

use super::*;
use crate::testing::{Trial, on_most_seeds};

const CRASH_AND_RETURN: Changes = Changes::commands(&[(4_000, "crash 5"), (14_000, "restart 5")]);

fn summaries(trial: &Trial) -> [Summary; 2] {
    [trial.before(), trial.after()].map(Summary::of)
}

#[test]
fn the_next_highest_node_takes_over_from_a_crashed_leader() {
    let late_crash = Changes::commands(&[(18_000, "crash leader")]);
    for (baseline, change, successor) in [
        (CRASH_AND_RETURN, late_crash, 4),
        (CRASH_AND_RETURN, SECOND_CRASH, 3),
        (CRASH, SECOND_CRASH, 3),
    ] {
        let trial = on_most_seeds("bully", baseline, change, |trial| {
            let [before, after] = summaries(trial);
            after
                .takeover
                .is_some_and(|takeover| takeover.leader == successor)
                && after.leaderless > before.leaderless
        });
        let [before, after] = summaries(&trial);
        let [old, new, gap] = [
            before.leaderless,
            after.leaderless,
            after.takeover.unwrap().gap,
        ]
        .map(seconds);
        let effect = format!(
            "node {successor} takes over after {gap}, which makes {new} without a leader instead of {old}."
        );
        assert!(trial.sentence.contains(&effect));
        assert!(
            trial
                .headline()
                .starts_with(&format!("{new} without a leader"))
        );
        assert!(trial.headline().contains(&format!("was {old}")));
    }
}

#[test]
fn a_timeout_below_the_round_trip_or_a_partition_gives_several_leaders() {
    let cases = [
        (
            SHORT_TIMEOUT,
            "because a live, higher one does not answer in time",
        ),
        (PARTITION, "still do at the end. Each side"),
    ];
    let baselines = [Changes::NONE, CRASH_AND_RETURN];
    for (baseline, (change, reason)) in baselines
        .into_iter()
        .flat_map(|run| cases.map(|case| (run, case)))
    {
        let trial = on_most_seeds("bully", baseline, change, |trial| {
            let [before, after] = summaries(trial);
            // In a healthy cluster, a short timeout gives only overlaps too brief for a violation.
            let is_brief = (baseline, change) == (Changes::NONE, SHORT_TIMEOUT);
            !before.is_split()
                && after.is_split()
                && (is_brief || trial.sentence.contains("is violated at"))
        });
        let total = seconds(Summary::of(trial.after()).several);
        let effect = format!("nodes lead at once, for a total of {total}");
        assert!(trial.sentence.contains(&effect) && trial.sentence.contains(reason));
        assert!(
            trial
                .headline()
                .starts_with(&format!("{total} with several leaders"))
        );
    }
}

#[test]
fn a_long_timeout_delays_the_takeover() {
    let trial = on_most_seeds("bully", CRASH, LONG_TIMEOUT, |trial| {
        let [before, after] = summaries(trial);
        after.leaderless > before.leaderless + Span::from_secs(3)
    });
    let [old, new] = summaries(&trial).map(|summary| seconds(summary.leaderless));
    let start = format!("With a timeout of 3 s, node 4 takes over after {new} instead of {old}.");
    assert!(trial.sentence.starts_with(&start));
}

#[test]
fn three_times_the_nodes_send_far_more_messages_per_election() {
    let costs = |trial: &Trial| {
        summaries(trial).map(|summary| summary.takeover.map_or(0, |takeover| takeover.messages))
    };
    let trial = on_most_seeds("bully", THREE_NODES, NINE_NODES, |trial| {
        let [before, after] = costs(trial);
        before > 0 && after > 3 * before
    });
    let [before, after] = costs(&trial);
    let cost = format!("That election takes {after} messages instead of {before}.");
    assert!(trial.sentence.ends_with(&cost));
    assert!(
        trial
            .headline()
            .contains(&format!("{after} messages to elect node 8"))
    );
}

#[test]
fn the_sentence_holds_at_the_ends_of_the_settings() {
    let both_crash = Changes::commands(&[(20_000, "crash 1"), (20_000, "crash 2")]);
    let pair = Changes::params(&[("nodes", "2")]);
    let hasty = Changes {
        params: SHORT_TIMEOUT.params,
        ..CRASH_AND_RETURN
    };
    let all_lost = Changes::commands(&[(0, "loss 100")]);
    for (baseline, change, expected) in [
        (
            CRASH_AND_RETURN,
            pair,
            "With 2 nodes, node 1 takes over after",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("timeout", "10ms")]),
            "nodes lead at once",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("timeout", "10s")]),
            "node 5 leads again after 10 s",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("poll_every", "100ms")]),
            "Including pings",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("poll_every", "60s")]),
            "Including pings",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("latency", "1ms")]),
            "node 4 takes over",
        ),
        (
            CRASH_AND_RETURN,
            Changes::params(&[("latency", "10s")]),
            "up to 5 nodes lead at once",
        ),
        (CRASH_AND_RETURN, all_lost, "up to 5 nodes lead at once"),
        (hasty, LONG_TIMEOUT, "Leaders overlap for"),
        (pair, both_crash, "the run ends with no leader"),
    ] {
        let sentence = Trial::new("bully", baseline, change, None).sentence;
        println!("{sentence}");
        assert!(sentence.contains(expected), "{sentence}");
    }
}

#[test]
fn a_takeover_during_the_first_election_counts_only_the_messages_after_the_crash() {
    let early = Changes::commands(&[(500, "crash leader")]);
    let summary = Summary::of(Trial::new("bully", Changes::NONE, early, None).after());
    assert!(summary.takeover.unwrap().messages < 40, "{summary:?}");
}

#[test]
fn the_opening_has_no_faults_and_shows_each_first_experiment() {
    let opening = faultline_session::playground::opening(&faultline_systems::bully::INFO);
    assert!(opening.commands.is_empty());
    let trial = on_most_seeds("bully", Changes::NONE, CRASH, |trial| {
        trial
            .sentence
            .starts_with("When the leader crashes at 4 s, node 4 takes over after")
    });
    assert!(trial.headline().ends_with("messages to elect node 4"));
    let three = Changes::params(THREE_NODES.params);
    let costs = |trial: &Trial| summaries(trial).map(|summary| summary.election_messages);
    let trial = on_most_seeds("bully", three, NINE_NODES, |trial| {
        let [before, after] = costs(trial);
        after > 3 * before
    });
    let [before, after] = costs(&trial).map(faultline_systems::text::grouped);
    assert!(
        trial
            .sentence
            .ends_with(&format!("{after} messages in all instead of {before}."))
    );
    assert!(
        trial
            .headline()
            .ends_with(&format!("{after} messages in elections"))
    );
}

#[test]
fn an_election_is_not_put_down_to_the_crash_of_a_follower() {
    let sentence = |commands| {
        Trial::new("bully", CRASH_AND_RETURN, Changes::commands(commands), None).sentence
    };
    assert_eq!(
        sentence(&[(20_000, "crash 2")]),
        "When node 2 crashes at 20 s, no election follows, and node 5 stays leader."
    );
    let early = sentence(&[(2_000, "crash 2")]);
    assert!(!early.contains("takes over"), "{early}");
}

#[test]
fn a_fault_on_a_split_cluster_is_described_by_what_follows_it() {
    let trial = |commands| Trial::new("bully", PARTITION, Changes::commands(commands), None);
    let crash = trial(&[(20_000, "crash 1")]);
    crash.assert_says(
        "When node 1 crashes at 20 s, two nodes already lead, and leaders overlap for another \
         10 s, as before. The run ends with 2 leaders, as before.",
    );
    let heal = trial(&[(20_000, "heal")]);
    let [before, after] = summaries(&heal).map(|summary| summary.several);
    let rest = seconds(after + Span::from_secs(10) - before);
    heal.assert_says(&format!("overlap for another {rest} instead of 10 s."));
    heal.assert_says("Node 5 leads in the end.");
    assert!(!heal.sentence.contains("for a total of"));
    trial(&[(20_000, "crash 5")]).assert_says("The run ends with 2 leaders, as before.");
}
