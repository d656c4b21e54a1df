use super::*;
use crate::testing::{Trial, on_most_seeds};

fn stores(trial: &Trial) -> [Store; 2] {
    [trial.before(), trial.after()].map(Store::of)
}

#[track_caller]
fn assert_counts_stale_reads(trial: &Trial) {
    let stale = Store::of(trial.after()).stale;
    let sentence = &trial.sentence;
    let headline = trial.headline();
    assert!(
        sentence.contains(&format!("{stale} of 27 reads are stale instead of none")),
        "{sentence}"
    );
    assert!(
        sentence.contains("the quorums can miss each other"),
        "{sentence}"
    );
    assert!(
        headline.starts_with(&format!("{stale} of 27 reads were stale")),
        "{headline}"
    );
    assert!(headline.contains("was 0 of 27 "), "{headline}");
}

#[test]
fn quorums_of_one_give_stale_reads_and_faster_replies() {
    for baseline in [
        Changes::NONE,
        Changes::params(&[("n", "2"), ("w", "2")]),
        Changes::params(&[("n", "9"), ("r", "5"), ("w", "5")]),
    ] {
        let trial = on_most_seeds("quorum", baseline, QUORUMS_OF_ONE, |trial| {
            let [before, after] = stores(trial);
            (before.stale, after.failed()) == (0, 0)
                && after.stale > 0
                && after.reads.millis < before.reads.millis
                && after.writes.millis < before.writes.millis
        });
        assert_counts_stale_reads(&trial);
        let [old, new] = stores(&trial).map(|store| store.reads.millis);
        assert!(
            trial
                .sentence
                .contains(&format!("Reads take {new} ms instead of {old}, and writes"))
        );
    }
}

#[test]
fn some_reads_are_stale_at_a_sum_of_n_and_none_at_one_more() {
    let majorities = Changes::params(&[("n", "9"), ("r", "5"), ("w", "5")]);
    for (baseline, change) in [
        (Changes::NONE, SUM_OF_N),
        (Changes::NONE, Changes::params(&[("r", "1")])),
        (Changes::NONE, Changes::params(&[("n", "5")])),
        (majorities, Changes::params(&[("w", "4")])),
    ] {
        let trial = on_most_seeds("quorum", baseline, change, |trial| {
            let [before, after] = stores(trial);
            before.stale == 0 && after.stale > 0
        });
        assert_counts_stale_reads(&trial);
    }
    let trial = Trial::new("quorum", SUM_OF_N, Changes::params(&[("r", "3")]), None);
    assert!(
        trial
            .sentence
            .starts_with("With R = 3, no read is stale, where ")
    );
    assert!(
        trial
            .sentence
            .contains("the quorums always overlap. Reads take")
    );
}

#[test]
fn smaller_quorums_give_more_stale_reads() {
    on_most_seeds("quorum", SUM_OF_N, QUORUMS_OF_ONE, |trial| {
        let [before, after] = stores(trial);
        after.stale > before.stale
    });
}

#[test]
fn writing_to_all_replicas_makes_reads_faster_and_writes_slower() {
    let trial = on_most_seeds("quorum", Changes::NONE, WRITE_TO_ALL, |trial| {
        let [before, after] = stores(trial);
        after.stale == 0
            && after.reads.millis < before.reads.millis
            && after.writes.millis > before.writes.millis
    });
    assert!(trial.sentence.contains("still no read is stale"));
}

#[test]
fn writes_and_reads_each_fail_at_their_own_number_of_crashes() {
    for (crashes, fail, expected) in [
        (1, [false, false], "Enough replicas are left"),
        (
            2,
            [false, true],
            "writes fail instead of none. Writes must reach 3 of the 4 replicas",
        ),
        (
            3,
            [true, true],
            "Writes must reach 3 of the 4 replicas, and reads 2.",
        ),
    ] {
        let change = Changes::commands(&CRASHES.commands[..crashes]);
        let trial = on_most_seeds("quorum", Changes::NONE, change, |trial| {
            let after = Store::of(trial.after());
            [after.reads.failed > 0, after.writes.failed > 0] == fail
        });
        assert!(trial.sentence.contains(expected));
        assert_eq!(trial.headline().starts_with("0 of"), fail == [false; 2]);
        assert_eq!(trial.headline().contains("writes failed"), fail[1]);
    }
}

#[test]
fn loss_fails_some_requests_and_nothing_claims_otherwise() {
    let trial = on_most_seeds("quorum", Changes::NONE, LOSS, |trial| {
        let after = Store::of(trial.after());
        [after.reads, after.writes]
            .iter()
            .all(|requests| requests.failed > 0 && requests.ok > 0)
    });
    let writes = Store::of(trial.after()).writes;
    let share = writes.share(writes.failed);
    assert!(
        trial
            .sentence
            .contains(&format!("{share} fail instead of none"))
    );
    assert!(trial.sentence.contains("lost messages"));
    assert!(trial.headline().contains(&format!("{share} failed")));
    let description = trial.view.mechanism.describe().join(" ");
    assert!(
        description.contains("Writes may fail") && !description.contains("are available"),
        "{description}"
    );
}

#[test]
fn the_sentence_holds_at_the_ends_of_the_settings() {
    let plain_workload = Changes::params(&[("scenario", "workload")]);
    for (baseline, change, expected) in [
        (
            Changes::NONE,
            Changes::params(&[("n", "1")]),
            "N is smaller than R and W. Lower R and W to 1, or raise N.",
        ),
        (
            Changes::NONE,
            Changes::params(&[("n", "2")]),
            "no write can succeed",
        ),
        (
            Changes::NONE,
            Changes::params(&[("n", "9")]),
            "reads are stale instead of none",
        ),
        (
            Changes::NONE,
            Changes::params(&[("r", "9")]),
            "no read can succeed",
        ),
        (
            Changes::NONE,
            Changes::params(&[("w", "9")]),
            "Lower W to 4",
        ),
        (
            Changes::NONE,
            Changes::params(&[("timeout", "10ms")]),
            "before the timeout",
        ),
        (
            Changes::NONE,
            Changes::params(&[("timeout", "10s")]),
            "still no read is stale",
        ),
        (
            Changes::NONE,
            Changes::params(&[("scenario", "none")]),
            "no read or write finishes",
        ),
        (
            Changes::NONE,
            Changes::commands(&[(0, "loss 100")]),
            "Writes must reach 3",
        ),
        (CRASHES, QUORUMS_OF_ONE, "No request fails, where"),
        (
            plain_workload,
            QUORUMS_OF_ONE,
            "so one could be: set Traffic to",
        ),
    ] {
        let sentence = Trial::new("quorum", baseline, change, None).sentence;
        println!("{sentence}");
        assert!(sentence.contains(expected), "{sentence}");
    }
}
