use super::*;
use crate::testing::{Trial, on_most_seeds};

fn summaries(trial: &Trial) -> [Summary; 2] {
    [trial.before(), trial.after()].map(Summary::of)
}

#[test]
fn the_next_highest_node_takes_over_from_a_crashed_leader() {
    let late_crash = Changes::commands(&[(18_000, "crash leader")]);
    for (change, successor) in [(late_crash, 4), (SECOND_CRASH, 3)] {
        let trial = on_most_seeds("bully", Changes::NONE, change, |trial| {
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
    for (change, claim, reason) in [
        (
            SHORT_TIMEOUT,
            "nodes lead at once,",
            "A round trip can take 750 ms",
        ),
        (
            PARTITION,
            "several nodes lead",
            "2 still do at the end. Each side",
        ),
    ] {
        let trial = on_most_seeds("bully", Changes::NONE, change, |trial| {
            let [before, after] = summaries(trial);
            !before.is_split() && after.is_split() && trial.sentence.contains("is violated at")
        });
        let total = seconds(Summary::of(trial.after()).several);
        let effect = format!("{claim} for a total of {total} instead of");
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
    let trial = on_most_seeds("bully", Changes::NONE, LONG_TIMEOUT, |trial| {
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
    assert!(
        trial
            .sentence
            .ends_with(&(cost + " Node 9 later takes the lead back."))
    );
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
    let all_lost = Changes::commands(&[(0, "loss 100")]);
    for (baseline, change, expected) in [
        (Changes::NONE, pair, "With 2 nodes, node 1 takes over after"),
        (
            Changes::NONE,
            Changes::params(&[("timeout", "10ms")]),
            "nodes lead at once",
        ),
        (
            Changes::NONE,
            Changes::params(&[("timeout", "10s")]),
            "node 5 leads again after 10 s",
        ),
        (
            Changes::NONE,
            Changes::params(&[("poll_every", "100ms")]),
            "Including pings",
        ),
        (
            Changes::NONE,
            Changes::params(&[("poll_every", "60s")]),
            "Including pings",
        ),
        (
            Changes::NONE,
            Changes::params(&[("latency", "1ms")]),
            "node 4 takes over",
        ),
        (
            Changes::NONE,
            Changes::params(&[("latency", "10s")]),
            "A round trip can take 30 s",
        ),
        (Changes::NONE, all_lost, "up to 5 nodes lead at once"),
        (
            SHORT_TIMEOUT,
            LONG_TIMEOUT,
            "The time with several leaders is",
        ),
        (pair, both_crash, "no node leads at the end"),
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
