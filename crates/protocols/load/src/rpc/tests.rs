//! Tests the outcomes of requests under each semantics, with network and node faults.

use std::cell::Cell;

use faultline_runtime::Lab;
use faultline_runtime::testing::{
    expect_said, is_violated, number, numbers, play, replay, seek, troubles,
};
use faultline_testing::seeds;

use super::Rpc;
use super::outcomes::{Outcome, Totals};
use super::process::SERVER;
use crate::testing::{expect_events, peak_and_last};

fn with_random_faults(set: &str, seed: u64) -> Lab {
    let set = format!("clients=3 every=500ms timeout=1s {set}");
    let mut lab = play::<Rpc>(&set, "", "0s", seed);
    for (at, text) in troubles(seed, &["server", "Ann", "Bob", "Cem"], 60) {
        lab.insert(at, &text)
            .unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    // Leaves time for the last request to be retried.
    seek(&mut lab, "90s");
    lab
}

#[test]
fn no_fault_causes_a_duplicate_execution_or_a_wrong_reply() {
    for seed in seeds(200, 5_000) {
        let keep = ["until-seen", "for-ever"][seed as usize % 2];
        for (semantics, may_lose) in [("exactly-once", false), ("at-most-once", true)] {
            let lab = with_random_faults(&format!("semantics={semantics} keep={keep}"), seed);
            let violated = ["never_twice", "answers_are_true"].map(|name| is_violated(&lab, name));
            assert_eq!(violated, [false; 2], "{}", replay(&lab));
            let [requests, answered, lost] = numbers(&lab, ["orders", "answered", "lost"]);
            assert!(may_lose || lost == 0.0, "{}", replay(&lab));
            // Each client may have one request in flight.
            assert!(may_lose || answered + 3.0 >= requests, "{}", replay(&lab));
            assert!(answered > 60.0, "{}", replay(&lab));
        }
    }
}

/// A control for the other tests: each weaker configuration must show its own anomalies, and no
/// others.
#[test]
fn each_weaker_configuration_has_its_own_anomalies() {
    let metrics = ["duplicates_applied", "lost", "unknown", "wrong"];
    for (set, anomalies) in [
        ("semantics=at-least-once", [true, false, false, false]),
        ("semantics=at-most-once", [false, true, true, false]),
        ("dedup=sequence-only", [false, true, false, true]),
        ("keep=for-a-time", [true, false, false, false]),
        ("semantics=exactly-once", [false; 4]),
    ] {
        for seed in seeds(20, 500) {
            let lab = play::<Rpc>(&format!("{set} loss_percent=20"), "", "300s", seed);
            let found = numbers(&lab, metrics).map(|count| count > 0.0);
            assert_eq!(found, anomalies, "{}", replay(&lab));
        }
    }
}

/// The client sees the same silence in both cases, but only one of the requests was executed.
#[test]
fn a_lost_request_and_a_lost_reply_have_different_outcomes() {
    let single_client = "clients=1 loss_percent=0 every=60s";
    for (lost, counts, phrase) in [
        ("0s drop Ann.1", [1.0, 0.0, 0.0], "0 executions of A1"),
        ("70ms drop server.1", [0.0, 1.0, 1.0], "1 execution of A1"),
    ] {
        // A message takes 25 to 75 ms. Finds a seed where the reply is in flight at 70 ms.
        let seed = (1..100).find(|seed| {
            let lab = play::<Rpc>(single_client, "", "70ms", *seed);
            number(&lab, "messages_sent") == 2.0 && number(&lab, "answered") == 0.0
        });
        let lab = play::<Rpc>(single_client, lost, "4s", seed.unwrap());
        let found = numbers(&lab, ["questions_lost", "answers_lost", "cache_size"]);
        assert_eq!(found, counts, "{}", replay(&lab));
        expect_said(&lab, &[phrase]);
    }
}

/// A reply is dropped once its client acknowledges it, which leaves one for each client.
#[test]
fn the_cache_holds_one_reply_per_client_or_one_per_request() {
    for seed in seeds(20, 200) {
        let lab = play::<Rpc>("clients=10", "", "120s", seed);
        assert_eq!(number(&lab, "cache_size"), 10.0, "{}", replay(&lab));
        let lab = play::<Rpc>("clients=10 keep=for-ever", "", "120s", seed);
        let uncached = number(&lab, "orders") - number(&lab, "cache_size");
        assert!((0.0..10.0).contains(&uncached), "{}", replay(&lab));
    }
}

/// The mechanism's text alternative for a single request, of which one message is dropped.
fn described(semantics: &str, drop: &str, until: &str) -> String {
    let set = "clients=1 loss_percent=0 timeout=1s latency=200ms every=60s";
    let lab = play::<Rpc>(&format!("{set} semantics={semantics}"), drop, until, 1);
    lab.view().mechanism.describe().join(" ")
}

#[test]
fn the_mechanism_tells_a_lost_request_from_a_lost_reply() {
    for (drop, expected) in [
        ("50ms drop Ann.1", "Request A1 was lost"),
        ("300ms drop server.1", "executed A1, but its reply was lost"),
    ] {
        let described = described("at-least-once", drop, "700ms");
        assert!(described.contains(expected), "{described}");
        assert!(described.contains("timeout in 0.3 s"), "{described}");
    }
}

#[test]
fn the_mechanism_shows_whether_a_retry_is_executed_or_deduplicated() {
    for (semantics, expected) in [
        (
            "at-least-once",
            ["executed A1 twice", "no deduplication table"],
        ),
        ("exactly-once", ["resent its reply", "holds 1 entry"]),
    ] {
        let described = described(semantics, "300ms drop server.1", "2s");
        assert!(
            expected.iter().all(|phrase| described.contains(phrase)),
            "{described}"
        );
    }
}

#[test]
fn a_held_request_is_not_taken_for_its_retry() {
    let set = "clients=1 loss_percent=0 semantics=at-least-once";
    let mut lab = play::<Rpc>(set, "1ms hold Ann.1", "1ms", 1);
    while lab.message("Ann.2").is_none() {
        assert!(lab.step());
    }
    let messages = lab.view().cluster.messages;
    let names: Vec<_> = messages.iter().map(|message| &*message.name).collect();
    assert_eq!(names, ["Request A1", "Retry A1"]);
}

#[test]
fn chart_and_events_show_what_a_retry_does() {
    for (semantics, duplicated, sentence) in [
        (
            "at-least-once",
            1.0,
            "The server executes A1 again, which is a duplicate.",
        ),
        (
            "exactly-once",
            0.0,
            "The server recognises A1 and sends a cached reply.",
        ),
    ] {
        let set = format!("clients=1 loss_percent=0 semantics={semantics}");
        let lab = play::<Rpc>(&set, "0s cut server>Ann; 1s heal", "6s", 1);
        assert_eq!(peak_and_last(&lab, "Requests", "Duplicated").1, duplicated);
        assert_eq!(
            peak_and_last(&lab, "Requests", "Ran once").1,
            1.0 - duplicated
        );
        expect_events(
            &lab,
            &[
                "Ann sends request A1.",
                "The reply to A1 is lost.",
                "Ann has had no reply, and retries A1.",
                sentence,
                "Ann gets the reply to A1.",
            ],
        );
    }
}

thread_local! {
    /// How many requests the searches have visited.
    pub static REQUESTS_VISITED: Cell<u64> = const { Cell::new(0) };
}

#[test]
fn a_run_ten_times_as_long_visits_ten_times_as_many_requests() {
    let [short, long] = ["1m", "10m"].map(|until| {
        let lab = play::<Rpc>("semantics=at-least-once", "", until, 1);
        lab.view();
        REQUESTS_VISITED.take()
    });
    assert!(short > 100 && long < 13 * short, "{short} and {long}");
}

#[test]
fn the_running_totals_match_a_full_recount() {
    for seed in seeds(20, 1_000) {
        let set = [
            "semantics=at-least-once",
            "semantics=at-most-once",
            "dedup=sequence-only",
        ][seed as usize % 3];
        let commands = "15s restart server --empty; 20s restart Ann --empty";
        let mut lab = play::<Rpc>(set, commands, "0s", seed);
        for (at, text) in troubles(seed, &["server", "Ann", "Bob"], 40) {
            lab.insert(at, &text).unwrap();
        }
        seek(&mut lab, "50s");
        let run = lab.scene::<Rpc>();
        let outcomes = || run.system.requests.iter().map(|(_, outcome)| outcome);
        let count = |predicate: fn(&Outcome) -> bool| outcomes().filter(predicate).count() as u32;
        let expected = Totals {
            requests: count(|_| true),
            answered: count(|outcome| outcome.answered.is_some()),
            once: count(|outcome| outcome.times == 1),
            repeated: count(|outcome| outcome.times > 1),
            duplicates: outcomes()
                .map(|outcome| outcome.times.saturating_sub(1))
                .sum(),
            lost: count(|outcome| outcome.has_ended && outcome.times == 0),
            unknown: count(|outcome| {
                outcome.has_ended && outcome.times > 0 && outcome.answered.is_none()
            }),
            wrong: count(|outcome| outcome.answered == Some(false)),
        };
        assert_eq!(run.system.requests.totals, expected, "{}", replay(&lab));
        let list = &run.disk(SERVER).store.list;
        for (index, request) in list.iter().enumerate() {
            let is_duplicate = list.iter().take(index).any(|other| other == request);
            assert_eq!(run.system.requests.is_duplicate(list, index), is_duplicate);
        }
    }
}
