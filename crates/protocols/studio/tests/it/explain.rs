//! Tests that the sentence that explains a run names the cause, is true, and can be read during
//! playback.

use faultline_runtime::testing::{number, seek, troubles};
use faultline_studio::Studio;
use faultline_studio::design::{Item, Kind};
use faultline_studio::explain::{Topic, explain};
use faultline_studio::follow::{Category, Subject};
use faultline_studio::status::Status;

use crate::graph::explain::expect_same_culprit;
use crate::picture::{edited, play, variant};

/// One case per line: an example, its settings, commands, a time, the part to blame, and text that
/// the sentence must contain.
const CASES: &str = "
starter | | | 3s | | Shop is nearest its limit
starter | Customers.rate=900 A.workers=64 | | 4s | Shop | Shop is the bottleneck
starter | A.workers=1 A.read_time=20ms | | 4s | A | Database A is the bottleneck
starter | A.workers=1 A.read_time=20ms Customers.LoadBalancer.retries=3 | | 6s | A | a retry storm
starter | Customers.rate=280 | 1s crash Shop1 | 8s | Shop | leaves more for the rest
starter | Shop.instances=5 | 1s crash Shop1 | 6s | Shop | with 4 of its 5 instances
starter | LoadBalancer.health_checks=false | 1s crash Shop1 | 6s | Shop | it has no health checks
starter | | 1s crash LoadBalancer | 3s | Load balancer | The load balancer has crashed
starter | | 1s crash A1 | 2s | A | until A2 takes over after the 2 s detection delay
starter | A.replicas=2 | 1s crash A1 | 2s | A | until a replica takes over
starter | | 1s crash A1; 5s crash A2; 6s restart A1 | 7s | A | has no primary for now
starter | A.failover=false | 1s crash A1 | 6s | A | failover is off
starter | A.replicas=2 | 1s crash A1; 1s crash A2 | 6s | A | too few machines to elect one
starter | A.replication=sync | 1s crash A1 | 6s | A | no confirmed write was lost
starter | A.replication=sync | 1s crash A2 | 3s | A | cannot confirm writes
starter | A.replicas=0 | 1s crash A1; 3s restart A1 | 3s | A | A1 is running again
starter | A.replica_reads=true Customers.read_back=100 | | 4s | A | A2 had not copied the write yet
starter | Shop.A.loss=10 | | 3s | A | drops 10% of messages
starter | Shop.A.loss=20 | 1s crash A2 | 4s | A | drops 20% of messages
starter | Shop.A.timeout=1ms | | 3s | A | no longer than a round trip
shop | | 2s partition A1 | 3s | A | A1 is cut off
shop | Customers.popularity=hot Customers.hot_share=90 Customers.writes=80 | | 3s | B | a hot shard
shop | B.joins_at=3s | | 3s | B | keys are moving to Database B
retry-storm | | | 20s | Shop | of the calls from Customers
retry-storm | | | 20s | Shop | time out after 300 ms
starter | A.replication=sync | 1s crash A1 | 6s | A | A2 now confirms writes alone, with no second copy
starter | A.replication=sync A.replicas=2 | 1s crash A1 | 6s | A | with synchronous replication no
starter | A.replica_reads=true A.replicate_every=100ms | | 9s | | Stale reads have come from replication lag
flash-sale | Orders.prefetch=1 | | 13s | Orders | prefetch: each instance gets only 1 at a time
flash-sale | Fulfilment.workers=1 Fulfilment.service_time=15ms | | 13s | Orders | Fulfilment is nearest its limit
flash-sale | Customers.read_back=100 | | 3s | A | the write was still in the queue
duplicate-payments | | | 8s | A | charged twice
cold-cache | | 16s crash Cache1; 17s restart Cache1 | 18s | A | still warming up
starter | A.replica_reads=true Customers.read_back=100 | | 4s | A | own write straight after it was confirmed
flash-sale | | | 15s | Orders | Orders has a backlog
noisy-neighbour | | | 10s | Rate limiter | the others suffer too
noisy-neighbour | RateLimiter.per_group=true | | 10s | Rate limiter | other clients are unaffected";

#[test]
fn the_sentence_blames_the_cause() {
    let mut failures = Vec::new();
    for case in CASES.trim().lines() {
        let fields: Vec<&str> = case.split('|').map(str::trim).collect();
        let [name, settings, commands, at, part, expected] = fields.try_into().unwrap();
        let design = variant(name, settings);
        let lab = play(&design, commands, at);
        let explanation = explain(&lab);
        expect_same_culprit(&lab);
        if explanation.part != design.find(part) || !explanation.text.contains(expected) {
            failures.push(format!(
                "{case}\n    {:?}: {}",
                explanation.part, explanation.text
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_dead_shard_is_explained_during_the_outage_and_afterwards() {
    let design = variant("shop", "A.replicate_every=1s A.failover_after=4s");
    let mut lab = play(&design, "3900ms crash A1", "4s");
    assert!(
        explain(&lab)
            .text
            .contains("still answers some of its reads")
    );

    seek(&mut lab, "6s");
    let keys = Status::of(lab.scene::<Studio>()).parts[design.find("A").unwrap()].keys;
    let share = (100.0 * keys.cached_reads / (keys.cached_reads + keys.failed_reads)).round();
    assert!(keys.writes == 0.0 && keys.failed_writes > 0.0);
    let during = explain(&lab);
    assert_eq!(during.pieces()[1], "Database A has no primary");
    let expected_during = format!(
        "answers {share}% of the reads of its keys, but the rest fail, as do its writes. The other shard is unaffected."
    );
    assert!(during.text.ends_with(&expected_during), "{}", during.text);

    seek(&mut lab, "15s");
    let after = explain(&lab);
    let others = number(&lab, "lost_writes") - 1.0;
    let failed = number(&lab, "failed");
    let expected_after = format!(
        "A1 crashed and A2 took over without it, so the write is gone, along with {others} others. Requests are succeeding again, after {failed} failed."
    );
    assert!(after.text.contains(&expected_after), "{}", after.text);
    assert_eq!(after.follow, Some(Subject::Case(Category::Lost, 0)));
}

#[test]
fn an_open_breaker_is_not_blamed_for_the_outage_behind_it() {
    let design = variant("starter", "A.replicas=0");
    let database = design.find("A").unwrap();
    let before_it = Item::Connection(design.incoming(database).next().unwrap());
    let lab = play(
        &design.insert(Kind::Breaker, before_it).unwrap().0,
        "1s crash A1",
        "5s",
    );
    assert!(number(&lab, "shed") > 0.0);
    assert_eq!(explain(&lab).part, Some(database));
}

#[test]
fn the_sentence_does_not_change_within_a_second() {
    for name in [
        "starter",
        "retry-storm",
        "duplicate-payments",
        "noisy-neighbour",
    ] {
        let mut lab = play(&variant(name, ""), "", "14s");
        let first = explain(&lab);
        for tenth in 1..10 {
            seek(&mut lab, &format!("14{tenth}00ms"));
            assert_eq!(explain(&lab), first, "{name}");
        }
    }
}

#[test]
fn under_random_faults_a_run_is_never_wrongly_called_healthy() {
    // Seed 103 has a cascade between parts with long names.
    for seed in faultline_testing::seeds(6, 150).chain([103]) {
        let mut lab = play(&edited(seed), "", "0s");
        let names = lab.node_names();
        let names: Vec<&str> = names.iter().map(|name| &**name).collect();
        for (at, command) in troubles(seed, &names, 8) {
            lab.insert(at, &command).unwrap();
        }
        for second in 1..12 {
            seek(&mut lab, &format!("{second}s"));
            let explanation = explain(&lab);
            let status = Status::of(lab.scene::<Studio>());
            assert!(
                explanation.text.ends_with('.') && explanation.text.chars().count() <= 260,
                "{explanation:?}"
            );
            if matches!(explanation.topic, Topic::Healthy | Topic::Quiet) {
                let last = status.seconds[second - 1];
                let totals = status.totals;
                assert_eq!(
                    totals.lost_writes + totals.duplicate_writes,
                    0,
                    "{explanation:?}"
                );
                assert!(last.failed * 99 <= last.succeeded, "{explanation:?}");
            }
        }
    }
}

#[test]
fn counts_are_those_at_the_cursor() {
    let mut lab = play(&variant("starter", "Shop.A.loss=0.2"), "", "2s");
    let mut quoted = 0;
    for tenth in 20..100 {
        seek(&mut lab, &format!("{tenth}00ms"));
        if let Some((_, rest)) = explain(&lab).text.split_once("So far ") {
            assert!(
                rest.starts_with(&format!("{} request", number(&lab, "failed"))),
                "{rest}"
            );
            quoted += 1;
        }
    }
    assert!(quoted > 10);
}

#[test]
fn two_nearly_tied_parts_do_not_alternate_as_the_busiest() {
    let settings = "Users.rate=200 Shop.service_time=10ms A.read_time=10ms";
    let mut lab = crate::parts::play("Users>Shop>A", settings, "", "2s");
    for second in 2..20 {
        seek(&mut lab, &format!("{second}s"));
        let text = explain(&lab).text;
        assert!(text.contains("Shop and Database A are nearest"), "{text}");
    }
}

#[test]
fn no_part_is_busier_than_those_that_are_called_nearest_their_limits() {
    let settings = "Search.service_time=10ms Stock.service_time=10ms A.read_time=1ms";
    let mut lab = crate::parts::play("Users>Shop>Search>Stock>A", settings, "", "1s");
    for second in 2..20 {
        seek(&mut lab, &format!("{second}s"));
        let text = explain(&lab).text;
        let status = crate::parts::status(&lab);
        let mut by_utilisation: Vec<_> = (status.parts[1..4].iter())
            .zip(["Shop", "Search", "Stock"])
            .map(|(part, name)| (part.load.utilisation.unwrap(), name))
            .collect();
        by_utilisation.sort_by(|first, second| first.0.total_cmp(&second.0));
        assert!(
            text.contains(by_utilisation[2].1) && !text.contains(by_utilisation[0].1),
            "{by_utilisation:?}: {text}"
        );
    }
}

#[test]
fn popular_keys_explain_why_one_of_two_shards_takes_most_requests_with_it() {
    for (popularity, shares) in [("zipf", 0.575..0.75), ("uniform", 0.4..0.575)] {
        let design = variant("starter", &format!("Customers.popularity={popularity}"));
        let design = design.add(Kind::Router).unwrap().0;
        let mut lab = play(&design, "1s crash B1; 1s crash B2", "2s");
        let mut failed = 0.0;
        let mut sent = 0.0;
        let mut is_mentioned = false;
        for second in 3..10 {
            seek(&mut lab, &format!("{second}s"));
            let status = Status::of(lab.scene::<Studio>());
            let flow = status.connections[0];
            let keys = status.parts[design.find("B").unwrap()].keys;
            assert_eq!(flow.errors, keys.failed_reads + keys.failed_writes);
            failed += flow.errors;
            sent += flow.rate;
            is_mentioned |= explain(&lab).text.contains("Popular keys");
        }
        assert!(
            shares.contains(&(failed / sent)),
            "{popularity}: {failed} of {sent}"
        );
        assert_eq!(is_mentioned, popularity == "zipf");
    }
}

#[test]
fn an_overload_is_attributed_to_its_real_cause() {
    let cached = "Users>Shop>A Shop>Cache";
    let restart = "2s crash Cache1; 2100ms restart Cache1";
    for (routes, settings, commands, expected) in [
        (
            "Users>Shop>A",
            "Shop.A.timeout=100ms",
            "",
            "Others time out, and 100% of all requests fail",
        ),
        (
            cached,
            "Shop.A.timeout=100ms",
            restart,
            "only 0% of reads, and failed reads cannot fill it",
        ),
        (
            cached,
            "A.queue=10",
            restart,
            "The cache is still warming up",
        ),
        (
            cached,
            "A.queue=10 Cache.capacity=10",
            restart,
            "The cache answers only",
        ),
        (
            cached,
            "A.queue=10 Cache.ttl=500ms",
            restart,
            "The cache answers only",
        ),
        (
            "Users>Shop>Router>A Router>B",
            "B.joins_at=2s A.move_time=2ms",
            "",
            "Keys have not finished moving to Database B",
        ),
    ] {
        let settings = format!(
            "Users.rate=200 Users.popularity=uniform Shop.workers=64 A.workers=1 A.read_time=20ms {settings}"
        );
        let text = explain(&crate::parts::play(routes, &settings, commands, "5s")).text;
        assert!(text.contains(expected), "{settings}: {text}");
    }
}

#[test]
fn a_connection_fails_as_often_as_its_clients_while_traffic_rises_and_falls() {
    let settings = "Users.rate=50 Users.traffic=spike Users.surge=10 Users.surge_at=2s Users.surge_for=2s Users.Shop.loss=20 Shop.workers=64";
    let mut lab = crate::parts::play("Users>Shop>A", settings, "", "1s");
    for second in 2..7 {
        seek(&mut lab, &format!("{second}s"));
        let status = Status::of(lab.scene::<Studio>());
        let last = status.seconds[second - 1];
        let share = f64::from(last.failed) / f64::from(last.failed + last.succeeded);
        assert!(0.0 < share && share < 1.0);
        assert_eq!(status.connections[0].failing(), share);
        assert!((status.parts[0].load.failing - share).abs() < 1e-9);
    }
}
