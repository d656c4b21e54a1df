//! Shuffle sharding: how many customers one poison request cuts off under each layout.

use crate::trials::Trials;

#[test]
fn the_blast_radius_falls_from_a_quarter_to_one_in_28() {
    let trials = Trials::new("shuffle-sharding", "radius");
    for (layout, cut_off, on_last_worker) in
        [("shared", 28, 0), ("fixed", 7, 0), ("shuffle", 1, 12)]
    {
        for seed in faultline_testing::seeds(1, 28) {
            let timeline = format!("0s poison Router {}; 7s rush Router", seed % 28 + 1);
            let report = trials.run(&format!("--set layout={layout}"), &timeline);
            let metrics = &report["metrics"];
            assert_eq!(metrics["cut_off"], cut_off, "{layout}");
            assert_eq!(metrics["on_last_worker"], on_last_worker, "{layout}");
            // The grid must agree with what happens to real requests.
            assert_eq!(metrics["customers_failed"], cut_off, "{layout}");
        }
    }
}

#[test]
fn a_poisoned_pool_stops_serving() {
    let trials = Trials::new("shuffle-sharding", "liveness");
    let report = trials.run("--set layout=shared --until 25s", "0s poison Router 1");
    assert_eq!(report["properties"]["service_continues"], "violated");
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_all_but_shuffle_shards_that_keep_their_retries() {
    let trials = Trials::new("shuffle-sharding", "search");
    for setting in ["layout=fixed", "spill=true"] {
        trials.assert_breaks("poison_contained", &format!("--set {setting}"));
    }
    trials.assert_holds("");
}

#[test]
fn an_unknown_customer_poisons_nobody() {
    let trials = Trials::new("shuffle-sharding", "unknown");
    let report = trials.run("--until 3s", "0s poison Router 0; 0s poison Router 29");
    assert_eq!(report["metrics"]["on_last_worker"], 0);
}
