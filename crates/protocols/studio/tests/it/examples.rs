//! Each example does what its note says.

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, play, replay, run, seek};
use faultline_studio::Studio;
use faultline_studio::design::{EXAMPLES, Kind, example};
use faultline_testing::seeds;

const AVAILABLE: &str = "availability_percent";
const AVAILABLE_NOW: &str = "recent_availability_percent";

#[track_caller]
fn expect(lab: &Lab, metric: &str, range: impl std::ops::RangeBounds<f64>) {
    let value = number(lab, metric);
    assert!(
        range.contains(&value),
        "{metric} is {value}: {}",
        replay(lab)
    );
}

#[test]
fn every_example_starts_healthy() {
    for example in EXAMPLES {
        let lab = run::<Studio>(&[("design", example.name)], &[], "5s", 1);
        expect(&lab, AVAILABLE, 99.5..);
        expect(&lab, "lost_writes", ..=0.0);
    }
}

#[test]
fn the_starter_has_a_bottleneck_at_twice_the_rate_and_loses_writes_in_a_crash() {
    for seed in seeds(1, 10) {
        let doubled = play::<Studio>("Customers.rate=400", "", "10s", seed);
        expect(&doubled, "part.Shop.utilisation_percent", 95.0..);
        expect(&doubled, AVAILABLE, ..95.0);
        let scaled = play::<Studio>("Customers.rate=400 Shop.instances=3", "", "10s", seed);
        expect(&scaled, AVAILABLE, 100.0..);
        expect(
            &play::<Studio>("", "5s crash A1", "9s", seed),
            "lost_writes",
            1.0..,
        );
    }
}

#[test]
fn the_shop_loses_confirmed_writes_unless_it_waits_for_a_replica() {
    for seed in seeds(1, 10) {
        let crash = |set| play::<Studio>(set, "20s crash A1", "24s", seed);
        let lab = crash("design=shop");
        expect(&lab, "lost_writes", 1.0..);
        expect(&lab, AVAILABLE_NOW, 99.0..);
        expect(
            &crash("design=shop A.replication=sync"),
            "lost_writes",
            ..=0.0,
        );
    }
}

/// The steps in docs/studio.md.
#[test]
fn a_shard_that_dies_behind_a_cache_loses_writes_unless_it_is_synchronous() {
    let (design, _) = EXAMPLES[0].design().add(Kind::Cache).unwrap();
    let text = design.add(Kind::Router).unwrap().0.to_toml();
    for seed in seeds(1, 10) {
        let crash = |mode| {
            run::<Studio>(
                &[("design", &text), ("A.replication", mode)],
                &[("5s", "crash A1")],
                "8s",
                seed,
            )
        };
        expect(&crash("async"), "lost_writes", 1.0..);
        expect(&crash("sync"), "lost_writes", ..=0.0);
    }
}

#[test]
fn the_retry_storm_outlasts_its_spike_unless_retries_have_a_budget() {
    for seed in seeds(1, 10) {
        expect(
            &play::<Studio>("design=retry-storm", "", "30s", seed),
            AVAILABLE_NOW,
            ..5.0,
        );
        let budget = "design=retry-storm Customers.LoadBalancer.retry_budget=on";
        expect(
            &play::<Studio>(budget, "", "18s", seed),
            AVAILABLE_NOW,
            99.0..,
        );
    }
}

#[test]
fn payments_are_taken_twice_unless_they_have_idempotency_keys() {
    for seed in seeds(1, 10) {
        let lab = play::<Studio>("design=duplicate-payments", "", "10s", seed);
        expect(&lab, "duplicate_writes", 3.0..);
        let lab = play::<Studio>(
            "design=duplicate-payments Checkout.idempotency=on",
            "",
            "10s",
            seed,
        );
        expect(&lab, "retries", 3.0..);
        expect(&lab, "duplicate_writes", ..=0.0);
    }
}

#[test]
fn the_cold_cache_swamps_the_database_until_it_is_warm() {
    for seed in seeds(1, 10) {
        let mut lab = play::<Studio>(
            "design=cold-cache",
            "16s crash Cache1; 17s restart Cache1",
            "16s",
            seed,
        );
        expect(&lab, AVAILABLE, 100.0..);
        seek(&mut lab, "19s");
        expect(&lab, AVAILABLE_NOW, ..80.0);
        seek(&mut lab, "27s");
        expect(&lab, AVAILABLE_NOW, 100.0..);
    }
}

#[test]
fn the_flash_sale_turns_orders_away_only_without_its_queue() {
    let design = example("flash-sale").unwrap().design();
    let without = design
        .remove(design.find("Orders").unwrap())
        .unwrap()
        .to_toml();
    for seed in seeds(1, 10) {
        let mut lab = play::<Studio>("design=flash-sale", "", "15s", seed);
        expect(&lab, "pending_writes", 2_000.0..);
        seek(&mut lab, "32s");
        expect(&lab, "pending_writes", ..20.0);
        expect(&lab, AVAILABLE, 100.0..);
        expect(
            &run::<Studio>(&[("design", &without)], &[], "16s", seed),
            "failed",
            1_000.0..,
        );
    }
}

#[test]
fn the_site_in_three_zones_survives_losing_one_only_with_headroom() {
    for seed in seeds(1, 10) {
        let lose = |set| play::<Studio>(set, "5s lose-zone a", "25s", seed);
        let lab = lose("design=three-zones");
        expect(&lab, AVAILABLE_NOW, ..60.0);
        expect(&lab, "lost_writes", ..=0.0);
        expect(
            &lose("design=three-zones Shop.instances=6"),
            AVAILABLE_NOW,
            100.0..,
        );
    }
}

#[test]
fn the_new_instances_arrive_after_the_surge_unless_they_start_quickly() {
    for seed in seeds(1, 10) {
        let surge = |set| play::<Studio>(set, "", "30s", seed);
        let lab = surge("design=autoscaling");
        expect(&lab, "part.Shop.instances", 4.0..);
        expect(&lab, "served_percent", ..35.0);
        expect(
            &surge("design=autoscaling Shop.startup=2s"),
            "served_percent",
            65.0..,
        );
    }
}

#[test]
fn the_noisy_neighbour_crowds_customers_out_unless_each_group_has_its_own_limit() {
    let customers = "part.Customers.availability_percent";
    for seed in seeds(1, 10) {
        expect(
            &play::<Studio>("design=noisy-neighbour", "", "15s", seed),
            customers,
            ..65.0,
        );
        let fair = "design=noisy-neighbour RateLimiter.per_group=on";
        expect(&play::<Studio>(fair, "", "15s", seed), customers, 100.0..);
    }
}
