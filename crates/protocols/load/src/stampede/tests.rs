//! Tests the workshop's herd, larger herds, and the effect of each protection.

use faultline_runtime::Lab;
use faultline_runtime::testing::{Pairs, expect_said, number, replay, run, seek};
use faultline_testing::seeds;

use super::{Stampede, nodes};
use crate::testing::{expect_events, peak_and_last};

fn numbers<const N: usize>(lab: &Lab, names: [&str; N]) -> [f64; N] {
    names.map(|name| number(lab, name))
}

#[test]
fn the_workshop_herd_has_the_expected_queries_and_wait() {
    for seed in seeds(20, 50) {
        for (protection, queries, total) in [
            ("none", 5.0, 2_000.0),
            ("single-flight", 1.0, 2_000.0),
            ("stale-lock", 1.0, 0.0),
            // These two protections do not help here, because they act only on keys that have not
            // expired yet.
            ("jitter", 5.0, 2_000.0),
            ("early", 5.0, 2_000.0),
        ] {
            let lab = run::<Stampede>(&[("protection", protection)], &[], "10s", seed);
            let found = numbers(&lab, ["db_queries", "answered"]);
            assert_eq!(found, [queries, 5.0], "{}", replay(&lab));
            let longest = number(&lab, "total_ms");
            assert!((longest - total).abs() < 5.0, "{longest}: {}", replay(&lab));
        }
    }
}

/// Ten connections, two seconds each: a thousand queries take two hundred seconds.
#[test]
fn a_thousand_clients_queue_at_the_database_unless_they_share_a_query() {
    for (protection, counts, total) in [
        ("none", [1_000.0, 990.0, 0.0, 0.0], 200_000.0),
        ("single-flight", [1.0, 0.0, 999.0, 0.0], 2_000.0),
        ("stale-lock", [1.0, 0.0, 0.0, 1_000.0], 0.0),
    ] {
        let set = [("clients", "1000"), ("protection", protection)];
        let lab = run::<Stampede>(&set, &[], "300s", 1);
        let names = ["db_queries", "db_queue_max", "waited", "stale_served"];
        assert_eq!(numbers(&lab, names), counts, "{protection}");
        assert_eq!(number(&lab, "answered"), 1_000.0, "{protection}");
        let longest = number(&lab, "total_ms");
        assert!((longest - total).abs() < 100.0, "{protection}: {longest}");
    }
}

#[test]
fn the_picture_shows_what_is_at_the_database() {
    let lab = run::<Stampede>(&[("connections", "4")], &[], "2500ms", 1);
    expect_said(&lab, &["Query capacity is at 4."]);
    assert_eq!(
        peak_and_last(&lab, "Waiting for the database", "Queries"),
        (5.0, 5.0)
    );
    expect_events(
        &lab,
        &["The database runs out of connections, so queries queue."],
    );
}

#[test]
fn single_flight_is_charted_as_many_requests_behind_one_query() {
    let lab = run::<Stampede>(
        &[("protection", "single-flight")],
        &[("4s", "flush")],
        "5s",
        1,
    );
    let line = |label| peak_and_last(&lab, "Waiting for the database", label);
    assert_eq!(["Requests", "Queries"].map(line), [(5.0, 0.0), (1.0, 0.0)]);
    let stage = lab.view().stage;
    assert!(stage.charts()[0].says("1 query for 5"));
    assert!(!stage.charts()[0].says("Query capacity"));
    expect_events(
        &lab,
        &[
            "The app has no fresh copy of user_42, and queries the database.",
            "A request waits for the query that was already sent.",
            "One query returns user_42 for 5 waiting requests.",
            "The cache is emptied.",
        ],
    );
    // A crash loses the requests that were waiting.
    let lab = run::<Stampede>(&[], &[("2s", "crash app")], "3s", 1);
    assert_eq!(
        peak_and_last(&lab, "Waiting for the database", "Requests"),
        (5.0, 0.0)
    );
}

/// A run with steady traffic.
fn steady(protection: &str, set: Pairs, until: &str) -> Lab {
    let steady = [("asks", "again"), ("protection", protection)];
    run::<Stampede>(&[&steady, set].concat(), &[], until, 3)
}

#[test]
fn every_protection_gets_the_same_requests() {
    let requests = |protection| {
        let at = |until| number(&steady(protection, &[("clients", "50")], until), "requests");
        ["7s", "15s", "30s"].map(at)
    };
    let none = requests("none");
    for protection in ["single-flight", "stale-lock", "jitter", "early"] {
        assert_eq!(requests(protection), none, "{protection}");
    }
}

#[test]
fn a_lock_queries_a_popular_key_once_per_expiry() {
    let popular = |protection| {
        let lab = steady(protection, &[("clients", "50"), ("ttl", "30s")], "195s");
        let names = [
            "db_queries",
            "duplicate_queries",
            "total_ms",
            "latency_ms_p99",
            "stale_served",
        ];
        numbers(&lab, names)
    };
    let [queries, _, longest, ..] = popular("none");
    assert!(queries > 300.0 && longest > 15_000.0, "{queries} {longest}");
    // A cycle is the 30 s TTL plus the 2 s query, so there are six. Requests wait for each query.
    let [queries, duplicates, _, p99, _] = popular("single-flight");
    assert_eq!([queries, duplicates], [6.0, 0.0]);
    assert!(p99 > 1_000.0, "{p99}");
    let [queries, _, longest, _, stale] = popular("stale-lock");
    assert_eq!(queries, 6.0);
    assert!(longest < 5.0 && stale > 500.0, "{longest} {stale}");
}

/// The probability of a refresh grows by a factor of e every beta query times. While the first
/// refresh waits for its query, about e^(1/beta) - 1 others start.
#[test]
fn early_expiry_refreshes_a_few_times_and_always_before_the_expiry() {
    for (beta, expected) in [("1", 1.5..5.0), ("4", 1.0..2.2)] {
        let set = [
            ("clients", "50"),
            ("ttl", "60s"),
            ("beta", beta),
            ("connections", "100"),
        ];
        let set = [&[("asks", "again"), ("protection", "early")], &set[..]].concat();
        let mut total_queries = 0.0;
        let mut renewals = 0.0;
        for seed in 1..=5 {
            let lab = run::<Stampede>(&set, &[], "195s", seed);
            let names = ["db_queries", "duplicate_queries", "early_queries"];
            let [queries, duplicates, early] = numbers(&lab, names);
            assert_eq!(
                early,
                queries,
                "a query came after the expiry: {}",
                replay(&lab)
            );
            // Only the requests that refresh have to wait, for two seconds, and none queues.
            assert!(number(&lab, "latency_ms_p99") < 5.0, "{}", replay(&lab));
            total_queries += queries;
            renewals += queries - duplicates;
        }
        let queries_per_renewal = total_queries / renewals;
        assert!(
            expected.contains(&queries_per_renewal),
            "beta {beta}: {queries_per_renewal}"
        );
    }
}

/// Keys that were cached together expire together, unless their TTLs differ.
#[test]
fn jitter_spreads_the_expiry_of_keys_cached_together() {
    let many = |protection, keys, until| {
        let set = [("clients", "100"), ("keys", keys), ("query_time", "200ms")];
        steady(protection, &set, until)
    };
    let names = ["db_queue_max", "latency_ms_p99"];
    let [queue, p99] = numbers(&many("none", "200", "60s"), names);
    assert!(queue > 40.0 && p99 > 1_000.0, "{queue} {p99}");
    let [queue, p99] = numbers(&many("jitter", "200", "60s"), names);
    assert!(queue < 10.0 && p99 < 250.0, "{queue} {p99}");
    let lab = many("jitter", "1000", "0s");
    let entries = nodes(lab.scene::<Stampede>()).1.cache.iter().flatten();
    let ttls: Vec<f64> = entries
        .map(|entry| entry.fresh_until.as_secs_f64())
        .collect();
    assert!(ttls.iter().all(|ttl| (10.0..=20.0).contains(ttl)));
    let mean = ttls.iter().sum::<f64>() / 1_000.0;
    assert!((mean - 15.0).abs() < 0.3, "{mean}");
}

#[test]
fn commands_can_repeat_the_burst() {
    let commands = [
        ("4s", "ask"),
        ("5s", "expire"),
        ("6s", "ask"),
        ("9s", "flush"),
        ("10s", "ask"),
    ];
    let mut lab = run::<Stampede>(&[("protection", "stale-lock")], &commands, "0s", 1);
    for (until, expected) in [
        ("3.9s", [5.0, 0.0, 5.0, 0.0, 1.0]),
        // The value is fresh.
        ("4.9s", [10.0, 5.0, 5.0, 0.0, 1.0]),
        // The value has expired.
        ("8.9s", [15.0, 5.0, 10.0, 0.0, 2.0]),
        // The value is gone. With nothing stale to serve, requests wait as under single flight.
        ("13s", [20.0, 5.0, 10.0, 4.0, 3.0]),
    ] {
        seek(&mut lab, until);
        let names = ["requests", "hits", "stale_served", "waited", "db_queries"];
        assert_eq!(numbers(&lab, names), expected, "{until}");
    }
    assert!(lab.insert(lab.now(), "ask twice").is_err());
}

#[test]
fn a_lost_query_blocks_nobody_for_longer_than_its_lease() {
    let set = [("protection", "single-flight"), ("lease", "3s")];
    let commands = [
        ("2s", "crash db"),
        ("3s", "restart db"),
        ("4s", "ask"),
        ("5s", "ask"),
    ];
    let mut lab = run::<Stampede>(&set, &commands, "4.5s", 1);
    // The new requests wait for the lost query.
    assert_eq!(number(&lab, "db_queries"), 1.0);
    seek(&mut lab, "8s");
    assert_eq!(numbers(&lab, ["db_queries", "answered"]), [2.0, 5.0]);
}

#[test]
fn an_application_that_restarts_has_a_cold_cache() {
    let set = [
        ("asks", "again"),
        ("clients", "50"),
        ("protection", "stale-lock"),
    ];
    let commands = [("5s", "crash app"), ("6s", "restart app")];
    let lab = run::<Stampede>(&set, &commands, "7.9s", 1);
    assert_eq!(numbers(&lab, ["db_queries", "stale_served"]), [1.0, 0.0]);
    assert!(number(&lab, "waited") > 50.0);
}

/// The query has a second left when the database is paused, or slowed down to half its speed.
#[test]
fn a_paused_or_slow_database_delays_its_query() {
    let pause: Pairs = &[("2.5s", "pause db"), ("3.5s", "resume db")];
    for commands in [pause, &[("2.5s", "slow db 2")]] {
        let lab = run::<Stampede>(&[], commands, "10s", 1);
        let longest = number(&lab, "total_ms");
        assert!(
            (longest - 3_000.0).abs() < 5.0,
            "{longest}: {}",
            replay(&lab)
        );
    }
}

/// A query whose result is lost counts as in flight until a later one is answered.
#[test]
fn a_lost_answer_makes_no_later_query_a_duplicate() {
    let set = [
        ("protection", "single-flight"),
        ("asks", "again"),
        ("ttl", "1s"),
        ("query_time", "100ms"),
        ("lease", "500ms"),
    ];
    for (begin, end) in [
        ("crash db", "restart db"),
        ("crash db", "restart db --empty"),
        ("partition app|db", "heal"),
        ("loss 100", "loss 0"),
    ] {
        let mut lab = run::<Stampede>(&set, &[("3s", begin), ("4s", end)], "8s", 1);
        let during = number(&lab, "duplicate_queries");
        assert!(during <= 5.0, "{during}: {}", replay(&lab));
        seek(&mut lab, "60s");
        assert_eq!(number(&lab, "duplicate_queries"), during, "{begin}");
        let queries = nodes(lab.scene::<Stampede>()).1.queries();
        let in_flight = queries.filter(|query| !query.lost).count();
        assert!(in_flight <= 1, "{in_flight}: {}", replay(&lab));
    }
}

fn described(lab: &Lab) -> String {
    lab.view().mechanism.describe().join(" ")
}

#[test]
fn the_mechanism_shows_where_the_herd_waits() {
    for (protection, expected) in [
        ("none", "10 of 10 connections, with 90 queued"),
        (
            "single-flight",
            "sharing a query: 99. The database uses 1 of 10",
        ),
        (
            "stale-lock",
            "stale value. Requests waiting for a response: 0.",
        ),
    ] {
        let set = [("clients", "100"), ("protection", protection)];
        let described = described(&run::<Stampede>(&set, &[], "2500ms", 1));
        assert!(described.contains(expected), "{described}");
        assert!(described.contains("user_42 has expired"), "{described}");
    }
}

#[test]
fn the_mechanism_shows_a_lost_query_and_a_renewed_key() {
    let crash = [("2s", "crash db"), ("3s", "restart db")];
    let lost = described(&run::<Stampede>(&[], &crash, "4s", 1));
    assert!(lost.contains("a query that was lost"), "{lost}");
    let renewed = described(&run::<Stampede>(&[], &[], "5500ms", 1));
    assert!(renewed.contains("user_42 expires in 8.0 s"), "{renewed}");
}

#[test]
fn the_chart_marks_when_the_cache_expired() {
    let lab = run::<Stampede>(&[], &[("5s", "expire"), ("6s", "ask")], "7s", 1);
    expect_said(&lab, &["Cache expires at 5 s."]);
}

#[test]
fn requests_stuck_in_the_queue_show_although_the_answered_ones_are_quick() {
    let set = [
        ("asks", "again"),
        ("clients", "1000"),
        ("ttl", "5s"),
        ("latency", "100ms"),
    ];
    let lab = run::<Stampede>(&set, &[], "20s", 1);
    let (_, answered) = peak_and_last(&lab, "Waiting time", "Answered, p95");
    let (_, oldest) = peak_and_last(&lab, "Waiting time", "Oldest in flight");
    assert!(answered < 0.3 && oldest > 14.0, "{answered}, {oldest}");
}
