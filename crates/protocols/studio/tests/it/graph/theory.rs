//! Cascades, tails and double charges, against what theory predicts.

use faultline_runtime::testing::{number, numbers};
use faultline_testing::seeds;

use crate::parts::{expect, play_seed, status};
use crate::theory::{compare, growth};

/// Reads that spend nearly all of their time at Search, which never makes them queue.
const SEARCHING: &str = "Users.writes=0 Shop.service_time=100us Search.workers=256 \
    Users.Shop.latency=100us Shop.Search.latency=100us Users.Shop.timeout=10s Shop.Search.timeout=10s";

#[test]
fn held_workers_limit_throughput_by_littles_law_while_the_service_is_idle() {
    for (workers, millis) in [(8, 200), (24, 400)] {
        let slow = format!(
            "{SEARCHING} Search.service_time={millis}ms Search.distribution=constant Shop.workers={workers}"
        );
        for seed in seeds(3, 10) {
            let play = |set| {
                play_seed(
                    "Users>Shop>Search",
                    &format!("{slow} {set}"),
                    "",
                    "2s",
                    seed,
                )
            };
            let mut lab = play("Shop.waiting=hold");
            let [served] = growth(&mut lab, ["succeeded"], "12s");
            let theory = f64::from(workers) * 1_000.0 / f64::from(millis);
            compare(
                "requests a second with held workers",
                served / 10.0,
                theory,
                0.02 * theory,
            );
            expect(&lab, "part.Shop.utilisation_percent", ..=1);
            expect(&lab, "part.Shop.occupied_percent", 97..);
            assert!(status(&lab).connections[1].held >= workers - 1);

            let [served] = growth(&mut play("Shop.waiting=free"), ["succeeded"], "12s");
            compare(
                "requests a second with free workers",
                served / 10.0,
                100.0,
                10.0,
            );
        }
    }
}

/// The share of calls that find every line taken, under a load in erlangs.
fn erlang_b(lines: u32, load: f64) -> f64 {
    (1..=lines).fold(1.0, |blocked, line| {
        load * blocked / (f64::from(line) + load * blocked)
    })
}

#[test]
fn a_limit_on_an_optional_call_leaves_other_requests_unaffected() {
    // Only the users read, so the bots never need Search.
    let shop = format!(
        "{SEARCHING} Bots.writes=100 Bots.rate=50 Shop.workers=16 Shop.queue=10 Shop.waiting=hold \
         Shop.Search.optional=on Shop.Search.requests=reads Search.distribution=constant"
    );
    for seed in seeds(3, 10) {
        let play = |set| {
            play_seed(
                "Users>Shop>Search Bots>Shop>A",
                &format!("{shop} {set}"),
                "",
                "10s",
                seed,
            )
        };
        expect(
            &play("Search.service_time=500ms"),
            "part.Bots.availability_percent",
            ..45,
        );
        let limited = play("Search.service_time=500ms Shop.Search.max_calls=6");
        expect(&limited, "failed", ..=0);
        let [p99, usual] = [&limited, &play("")].map(|lab| number(lab, "part.Bots.latency_ms_p99"));
        compare("p99 in ms beside a bulkhead", p99, usual, 0.35 * usual);
        let [degraded, reads] = numbers(&limited, ["degraded_responses", "part.Users.requests"]);
        compare(
            "% refused by the bulkhead",
            100.0 * degraded / reads,
            100.0 * erlang_b(6, 50.0),
            1.5,
        );
    }
}

#[test]
fn any_slow_call_makes_a_request_that_fans_out_slow() {
    for (calls, percent) in [(5, 10), (20, 1)] {
        let set = format!(
            "{SEARCHING} Shop.Search.fan_out={calls} Search.slow_share={percent} Search.slow_time=300ms Users.deadline=200ms"
        );
        let theory = 100.0 * (1.0 - libm::pow(1.0 - f64::from(percent) / 100.0, calls.into()));
        for seed in seeds(3, 10) {
            let lab = play_seed("Users>Shop>Search", &set, "", "15s", seed);
            compare(
                &format!("% slow with {calls} calls"),
                100.0 - number(&lab, "on_time_percent"),
                theory,
                4.0,
            );
        }
    }
}

#[test]
fn exponential_calls_take_the_harmonic_number_in_parallel_and_their_sum_in_sequence() {
    let harmonic = |calls: u32| (1..=calls).map(|k| 1.0 / f64::from(k)).sum::<f64>();
    let three = "Users>Shop>Search Shop>Stock Shop>Worker";
    let others =
        "Stock.service_time=100ms Stock.workers=64 Worker.service_time=100ms Worker.workers=64";
    for (routes, set, means) in [
        (
            "Users>Shop>Search",
            "Shop.Search.fan_out=10".to_owned(),
            harmonic(10),
        ),
        (three, format!("{others} Shop.calls=parallel"), harmonic(3)),
        (three, others.to_owned(), 3.0),
    ] {
        let set = format!("{SEARCHING} Search.service_time=100ms {set}");
        for seed in seeds(3, 10) {
            let lab = play_seed(routes, &set, "", "15s", seed);
            compare(
                "latency as a multiple of one call's",
                number(&lab, "latency_ms_mean") / 100.0,
                means,
                0.06 * means,
            );
        }
    }
}

#[test]
fn a_hedge_at_the_95th_percentile_costs_5_percent_and_cuts_the_tail() {
    // The 95th percentile. 2% of calls take a whole second, so the other 3% of the slowest 5% come
    // from the 98% whose times are exponential with a mean of 20 ms.
    let p95_micros = (20_000.0 * libm::log(98.0 / 3.0)) as u32;
    let set = format!(
        "{SEARCHING} Users.rate=400 Search.instances=2 Search.service_time=20ms Search.slow_share=2 Shop.Search.spread=on"
    );
    for seed in seeds(3, 10) {
        let [plain, hedged] = [0, p95_micros].map(|after| {
            play_seed(
                "Users>Shop>Search",
                &format!("{set} Shop.Search.hedge_after={after}us"),
                "",
                "10s",
                seed,
            )
        });
        let [before, after] = [&plain, &hedged].map(|lab| number(lab, "part.Search.requests"));
        compare(
            "% more calls with hedging",
            100.0 * (after / before - 1.0),
            5.0,
            1.1,
        );
        expect(&plain, "latency_ms_p99", 950..);
        // With x = exp(−t / 20 ms), both attempts outlast p95 + t in (0.02 + 0.03x)(0.02 + 0.98x)
        // of cases, which is 1% at t = 22.5 ms.
        compare(
            "p99 in ms with hedging",
            number(&hedged, "latency_ms_p99"),
            92.2,
            10.0,
        );
    }
}

#[test]
fn a_lost_reply_charges_a_card_twice_unless_the_key_reaches_the_provider() {
    const PAYING: &str = "Users.rate=200 Users.writes=0 Users.payments=100 Users.Shop.timeout=10s Shop.idempotency=on \
        Provider.distribution=constant Shop.Provider.loss=10 Shop.Provider.timeout=150ms Shop.Provider.retries=10";
    for seed in seeds(3, 10) {
        let play = |set, until| {
            play_seed(
                "Users>Shop>Provider Shop>A",
                &format!("{PAYING} {set}"),
                "",
                until,
                seed,
            )
        };
        let [repeats, charges, anywhere] = numbers(
            &play("", "15s"),
            ["duplicate_charges", "charges", "duplicate_writes"],
        );
        compare(
            "double charges in 100 payments",
            100.0 * repeats / (charges - repeats),
            100.0 / 9.0,
            2.0,
        );
        assert_eq!(repeats, anywhere);
        let careful = play("Shop.Provider.pass_key=on", "5s");
        expect(&careful, "duplicate_writes", ..=0);
        assert!(status(&careful).parts[2].deduplicated > 50);
    }
}
