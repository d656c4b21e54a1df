//! Tests the problem that each example with several dependencies demonstrates, and its remedy.

use faultline_runtime::testing::{number, play};
use faultline_studio::Studio;
use faultline_testing::seeds;

use crate::parts::{expect, expect_none, status};

#[test]
fn slow_recommendations_take_the_shop_down_unless_their_calls_are_limited() {
    for seed in seeds(1, 10) {
        let slowed = |set| {
            play::<Studio>(
                &format!("design=dependencies {set}"),
                "2s slow-part Recommendations 20",
                "10s",
                seed,
            )
        };
        let lab = slowed("");
        expect(&lab, "recent_availability_percent", ..45);
        let now = status(&lab);
        assert!(now.parts[2].load.utilisation < Some(0.05) && now.connections[2].held >= 40);
        let limited = slowed("Shop.Recommendations.max_calls=6");
        expect_none(&limited, "failed");
        expect(&limited, "degraded_responses", 1_000..);
    }
}

#[test]
fn counting_clicks_holds_up_the_redirects_of_a_cached_link() {
    for seed in seeds(1, 10) {
        let viral =
            |set: &str| play::<Studio>(&format!("design=url-shortener {set}"), "", "14s", seed);
        let optional = "Redirects.ClickCounter.optional=on";
        for lab in [viral(""), viral(optional)] {
            expect(&lab, "recent_availability_percent", ..70);
            expect(&lab, "cache_hit_percent", 85..);
        }
        expect_none(
            &viral(&format!("{optional} Redirects.ClickCounter.max_calls=8")),
            "failed",
        );
    }
}

#[test]
fn the_checkout_charges_twice_until_it_passes_its_key_on() {
    for seed in seeds(1, 10) {
        let lab = play::<Studio>("design=checkout", "", "15s", seed);
        expect(&lab, "duplicate_charges", 3..);
        assert_eq!(
            number(&lab, "duplicate_writes"),
            number(&lab, "duplicate_charges")
        );
        let lab = play::<Studio>(
            "design=checkout Checkout.PaymentProvider.pass_key=on",
            "",
            "15s",
            seed,
        );
        expect(&lab, "retries", 3..);
        expect_none(&lab, "duplicate_writes");
    }
}

#[test]
fn one_feed_in_six_is_late_until_its_reads_are_hedged() {
    for seed in seeds(1, 10) {
        expect(
            &play::<Studio>("design=news-feed", "", "10s", seed),
            "on_time_percent",
            77..90,
        );
        let lab = play::<Studio>(
            "design=news-feed Feed.Posts.hedge_after=40ms",
            "",
            "10s",
            seed,
        );
        expect(&lab, "on_time_percent", 99..);
        assert!(number(&lab, "hedges") < 0.03 * number(&lab, "part.Posts.requests"));
    }
}
