//! Results that no setting produces directly, against what theory predicts.
//!
//! The formulas here use none of the simulator's code. Run with `--nocapture` to see the figures.

mod platform;

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, numbers, seek};
use faultline_sim::Time;
use faultline_studio::event::Event;
use faultline_testing::seeds;

use crate::parts::{expect, play_seed};
use crate::watch::watch;

const CACHED: &str = "Users>Shop>A Shop>Cache";
/// Settings for read-only clients and a service that adds almost no delay.
const READERS: &str = "Users.writes=0 Shop.service_time=100us Cache.ttl=3600s A.replicas=0";

#[track_caller]
pub(crate) fn compare(what: &str, measured: f64, theory: f64, tolerance: f64) {
    println!("{what}: {measured:.2}, in theory {theory:.2}");
    assert!(
        (measured - theory).abs() <= tolerance,
        "{what} is {measured}, not {theory} ± {tolerance}"
    );
}

/// How much these metrics grow from the cursor to a later time.
pub(crate) fn growth<const N: usize>(lab: &mut Lab, names: [&str; N], until: &str) -> [f64; N] {
    let before = numbers(lab, names);
    seek(lab, until);
    let after = numbers(lab, names);
    std::array::from_fn(|index| after[index] - before[index])
}

fn hit_percent(lab: &mut Lab, until: &str) -> f64 {
    let [hits, misses] = growth(lab, ["part.Cache.hits", "part.Cache.misses"], until);
    100.0 * hits / (hits + misses)
}

fn success_percent(lab: &mut Lab, until: &str) -> f64 {
    let [succeeded, failed] = growth(lab, ["succeeded", "failed"], until);
    100.0 * succeeded / (succeeded + failed)
}

/// The mean wait in an M/M/c queue, in service times, under a load in erlangs.
fn erlang_c_wait(workers: u32, load: f64) -> f64 {
    let term = |n: u32| (1..=n).map(|k| load / f64::from(k)).product::<f64>();
    let spare = f64::from(workers) - load;
    let all_busy = term(workers) * f64::from(workers) / spare;
    all_busy / (all_busy + (0..workers).map(term).sum::<f64>()) / spare
}

/// Che's approximation: an LRU cache holds the keys that were asked for within a characteristic
/// time, which is just long enough to fill it.
fn che_hit_percent(keys: u32, skew: f64, capacity: u32) -> f64 {
    let rates: Vec<f64> = (1..=keys)
        .map(|rank| libm::pow(rank.into(), -skew))
        .collect();
    let chance_cached = |rate: f64, time: f64| 1.0 - libm::exp(-rate * time);
    let (mut short, mut long) = (0.0, 1e9);
    for _ in 0..50 {
        let time = (short + long) / 2.0;
        if rates
            .iter()
            .map(|rate| chance_cached(*rate, time))
            .sum::<f64>()
            < capacity.into()
        {
            short = time;
        } else {
            long = time;
        }
    }
    100.0
        * rates
            .iter()
            .map(|rate| rate * chance_cached(*rate, long))
            .sum::<f64>()
        / rates.iter().sum::<f64>()
}

#[test]
fn the_formulas_give_the_known_special_cases() {
    // M/M/1 waits ρ / (1 − ρ), M/M/2 waits ρ² / (1 − ρ²), and uniform keys hit in proportion.
    assert!((erlang_c_wait(1, 0.8) - 4.0).abs() < 1e-9);
    assert!((erlang_c_wait(2, 1.0) - 1.0 / 3.0).abs() < 1e-9);
    assert!((che_hit_percent(1_000, 0.0, 250) - 25.0).abs() < 1e-3);
}

#[test]
fn a_service_has_the_mean_wait_of_erlang_c() {
    for (workers, rate) in [(1, 50), (4, 260)] {
        let set = format!(
            "Users.rate={rate} Shop.workers={workers} Shop.service_time=10ms Shop.queue=10000"
        );
        // Successive waits are strongly correlated, so the mean needs very many of them.
        let until = format!("{}s", 100_000 / rate);
        let wait = |seed| {
            let mut lab = play_seed("Users>Shop", &set, "", "0s", seed).untraced();
            seek(&mut lab, &until);
            number(&lab, "part.Shop.wait_ms_mean")
        };
        let waits: Vec<f64> = seeds(3, 10).map(wait).collect();
        let theory = 10.0 * erlang_c_wait(workers, f64::from(rate) / 100.0);
        compare(
            &format!("M/M/{workers} wait in ms"),
            waits.iter().sum::<f64>() / waits.len() as f64,
            theory,
            0.05 * theory,
        );
    }
}

#[test]
fn an_lru_cache_has_the_hit_rate_of_ches_approximation() {
    for (skew, capacity) in [(0.8, 500), (1.0, 100), (1.2, 300)] {
        let set = format!(
            "{READERS} Users.rate=500 Users.keys=5000 Users.skew={skew} Cache.capacity={capacity} A.read_time=1ms"
        );
        let theory = che_hit_percent(5_000, skew, capacity);
        for seed in seeds(3, 10) {
            let mut lab = play_seed(CACHED, &set, "", "5s", seed);
            compare(
                &format!("% hits at skew {skew}"),
                hit_percent(&mut lab, "20s"),
                theory,
                3.0,
            );
        }
    }
}

#[test]
fn a_fourth_cache_node_costs_three_quarters_of_the_keys_or_a_quarter_on_a_ring() {
    for (placement, theory) in [("modulo", 75.0), ("ring", 25.0)] {
        let set = format!(
            "{READERS} Users.rate=500 Users.keys=1000 Users.popularity=uniform A.read_time=1ms \
             Cache.nodes=3 Cache.node_joins_at=14s Cache.placement={placement}"
        );
        for seed in seeds(3, 10) {
            let mut lab = play_seed(CACHED, &set, "", "13s", seed);
            assert!(hit_percent(&mut lab, "14s") > 99.0);
            // Nothing is evicted, so each key that has moved misses once.
            let [misses] = growth(&mut lab, ["part.Cache.misses"], "26s");
            compare(
                &format!("% of keys missed by {placement}"),
                misses / 10.0,
                theory,
                4.0,
            );
        }
    }
}

#[test]
fn a_crash_loses_the_unsent_writes_unless_replication_is_synchronous_and_slower() {
    for seed in seeds(3, 20) {
        let start = |replication| {
            let set = format!(
                "Users.writes=100 A.replicate_every=500ms A.replica_latency=10ms A.replication={replication}"
            );
            play_seed("Users>Shop>A", &set, "5s crash A1", "0s", seed)
        };
        let mut async_run = start("async");
        let mut sync_run = start("sync");
        let mut unsent = 0.0;
        watch(&mut async_run, Time::from_secs(5), |_, event| match event {
            Event::Stored { .. } => unsent += 1.0,
            Event::Shipped { .. } => unsent = 0.0,
            _ => {}
        });
        seek(&mut sync_run, "5s");
        let extra = number(&sync_run, "latency_ms_mean") - number(&async_run, "latency_ms_mean");
        compare("ms for a round trip to the replica", extra, 20.0, 2.0);
        for lab in [&mut async_run, &mut sync_run] {
            seek(lab, "9s");
            assert_eq!(success_percent(lab, "10s"), 100.0);
        }
        assert!(unsent > 0.0);
        compare(
            "lost writes",
            number(&async_run, "lost_writes"),
            unsent,
            0.0,
        );
        expect(&sync_run, "lost_writes", ..=0);
    }
}

#[test]
fn lost_replies_repeat_payments_unless_they_have_idempotency_keys() {
    const PAYING: &str = "Users.rate=200 Users.writes=0 Users.payments=100 Users.Shop.loss=10 \
        Users.Shop.timeout=300ms Users.Shop.retries=10 A.replication=sync A.failover_after=500ms";
    for seed in seeds(3, 10) {
        let lab = play_seed("Users>Shop>A", PAYING, "", "25s", seed);
        // A payment is applied until a reply gets through: p / (1 − p) extra times.
        let [duplicates, payments] = numbers(&lab, ["duplicate_writes", "confirmed_writes"]);
        compare(
            "duplicates in 100 payments",
            100.0 * duplicates / payments,
            100.0 / 9.0,
            1.5,
        );
        for crash in [
            "",
            "2s crash Shop1; 2100ms restart Shop1",
            "2s crash A1; 2100ms restart A1",
            "2s crash A1",
        ] {
            let lab = play_seed(
                "Users>Shop>A",
                &format!("{PAYING} Shop.idempotency=true"),
                crash,
                "6s",
                seed,
            );
            expect(&lab, "retries", 150..);
            expect(&lab, "confirmed_writes", 600..);
            expect(&lab, "duplicate_writes", ..=0);
            expect(&lab, "lost_writes", ..=0);
        }
    }
}

#[test]
fn eager_retries_make_overload_outlast_a_spike_and_a_budget_ends_it() {
    // A spike on a service that can handle 200 requests a second. At the usual 120 a second, four
    // attempts per request exceed that, but 1.1 attempts do not.
    const SPIKE: &str = "Users.rate=120 Users.traffic=spike Users.surge=4 Users.surge_at=3s Users.surge_for=1s \
        Shop.workers=2 Shop.service_time=10ms Shop.queue=300 Users.Shop.timeout=300ms Users.Shop.retries=3";
    for seed in seeds(3, 20) {
        for (change, theory) in [
            ("", 0.0),
            ("Users.Shop.retry_budget=true", 100.0),
            ("Users.surge=1", 100.0),
        ] {
            let mut lab = play_seed("Users>Shop", &format!("{SPIKE} {change}"), "", "15s", seed);
            compare(
                &format!("% success long after the spike {change}"),
                success_percent(&mut lab, "30s"),
                theory,
                1.0,
            );
        }
    }
}

#[test]
fn an_empty_cache_swamps_the_database_until_it_is_warm() {
    // The database can do 100 reads a second, so it is swamped until fewer than 100 of the 400 miss:
    // that takes three quarters of the keys, or at least 7.5 s.
    let set = format!(
        "{READERS} Users.rate=400 Users.keys=1000 Users.popularity=uniform A.workers=1 A.read_time=10ms A.queue=10"
    );
    for seed in seeds(3, 10) {
        let mut lab = play_seed(CACHED, &set, "20s restart Cache1 --empty", "18s", seed);
        assert_eq!(success_percent(&mut lab, "20s"), 100.0);
        // Meanwhile, the misses fall from 400 a second by 40 each second.
        let [reads, shed] = growth(&mut lab, ["part.A.requests", "part.A.shed"], "25s");
        compare(
            "database reads a second while cold",
            reads / 5.0,
            300.0,
            30.0,
        );
        compare("of which shed", shed / 5.0, 200.0, 35.0);
        seek(&mut lab, "32s");
        assert_eq!(success_percent(&mut lab, "35s"), 100.0);
    }
}
