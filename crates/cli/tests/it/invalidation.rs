//! Cache invalidation: which orders leave a stale entry, and what leases and retries prevent.

use crate::trials::Trials;

/// When the read, the fill and Writer's two messages arrive, in each of the six orders.
const ORDERS: [[u32; 4]; 6] = [
    [1, 2, 3, 4],
    [1, 3, 2, 4],
    [1, 4, 2, 3],
    [2, 3, 1, 4],
    [2, 4, 1, 3],
    [3, 4, 1, 2],
];

fn stale_orders(trials: &Trials, options: &str) -> Vec<[u32; 4]> {
    let options = format!("--set auto=false {options} --until 6s");
    let is_stale = |[read, fill, first, second]: &[u32; 4]| {
        let timeline = format!(
            "0s latency 100-100ms; \
             {read}s read Reader; {read}450ms hold Reader.3; {fill}s deliver Reader.3; \
             {first}s write Writer; {first}250ms hold Writer.2; {second}s deliver Writer.2"
        );
        trials.run(&options, &timeline)["metrics"]["cached_price"] == 10
    };
    ORDERS.into_iter().filter(is_stale).collect()
}

#[test]
fn one_order_in_six_is_stale_and_none_with_leases() {
    let trials = Trials::new("invalidation", "orders");
    let stale = |options| stale_orders(&trials, options);
    assert_eq!(
        stale("--set deletes=after --set leases=false"),
        [[1, 4, 2, 3]]
    );
    assert_eq!(stale("--set deletes=before --set leases=false").len(), 4);
    assert_eq!(stale("--set deletes=after").len(), 0);
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_shows_that_both_fixes_are_needed() {
    let trials = Trials::new("invalidation", "search");
    trials.assert_breaks("no_stale_set", "--set leases=false --until 8s");
    trials.assert_breaks("staleness_ends", "--set deletes=after");
    trials.assert_holds("");
}

#[test]
fn a_time_to_live_ends_staleness_without_preventing_it() {
    let trials = Trials::new("invalidation", "expiry");
    for (ttl, state) in [("0s", "violated"), ("2s", "held")] {
        let options = format!("--set leases=false --set ttl={ttl} --until 10500ms");
        let timeline = "0s latency 400-400ms; 1500ms pause Reader; 2900ms resume Reader";
        let report = trials.run(&options, timeline);
        assert_eq!(report["properties"]["no_stale_set"], "violated");
        assert_eq!(report["properties"]["staleness_ends"], state);
    }
}
