//! In each shape of graph, the audit passes a sound design and catches a broken one.

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, numbers};
use faultline_studio::Confirmed;
use faultline_studio::diagnosis::Diagnosis;
use faultline_studio::explain::explain;
use faultline_studio::status::{LossCause, StaleCause};

use crate::parts::{expect, expect_none, is_stale_because, loss_causes, play};

const TWO_STORES: &str = "Users>Shop>A Shop>Stock>B";
const QUEUED: &str = "Users>Shop>A Shop>Queue>Worker>B";
const LOSS: &str = "lost_writes recovered_writes ghost_reads";

fn run(routes: &str, set: &str, commands: &str) -> Lab {
    let traffic = "Users.rate=50 Users.keys=10 Users.users=3 Users.writes=20 Users.payments=30";
    play(routes, &format!("{traffic} {set}"), commands, "6s")
}

#[track_caller]
fn expect_sound(lab: &Lab) {
    expect_none(lab, &format!("{LOSS} duplicate_writes stale_reads"));
    expect(lab, "confirmed_writes", 30..);
}

#[test]
fn a_write_that_one_store_loses_is_lost_although_another_has_it() {
    for (routes, set) in [
        (TWO_STORES, ""),
        (TWO_STORES, "Shop.calls=parallel"),
        (TWO_STORES, "Shop.Stock.optional=on"),
        (TWO_STORES, "Shop.Stock.requests=payments"),
        (TWO_STORES, "Stock.B.fan_out=3"),
        (QUEUED, ""),
    ] {
        let crash = |mode| {
            run(
                routes,
                &format!("{set} B.replicate_every=1s B.replication={mode}"),
                "2s crash B1",
            )
        };
        expect_sound(&crash("sync"));
        let lab = crash("async");
        expect(&lab, "part.B.lost_writes", 1..);
        expect_none(&lab, "part.A.lost_writes");
    }
}

#[test]
fn a_write_that_every_store_loses_counts_once() {
    let lab = run(
        TWO_STORES,
        "A.replicas=0 B.replicas=0",
        "2s crash Users; 3s restart A1 --empty; 4s restart B1 --empty",
    );
    expect(&lab, "lost_writes", 30..);
    assert_eq!(
        number(&lab, "lost_writes"),
        number(&lab, "confirmed_writes")
    );
}

#[test]
fn a_failed_optional_call_loses_a_write_only_if_no_database_has_it() {
    for (routes, link, is_lost) in [
        (TWO_STORES, "Stock.B", false),
        (QUEUED, "Worker.B", false),
        ("Users>Shop>B", "Shop.B", true),
        ("Users>Shop>Queue>Worker>B", "Worker.B", true),
    ] {
        let set = format!("B.replicas=0 {link}.optional=on {link}.timeout=100ms");
        let lab = run(routes, &set, "2s crash B1; 3s restart B1");
        expect(&lab, "skipped_writes", 10..);
        if is_lost {
            assert_eq!(loss_causes(&lab), [LossCause::Skipped], "{routes}")
        } else {
            expect_none(&lab, LOSS)
        }
        // With a tiny timeout the optional calls fail too, but the writes still arrive, so none is
        // lost.
        let impatient = run(routes, &format!("{set} {link}.timeout=1ms"), "");
        expect(&impatient, "skipped_writes", 100..);
        expect_none(&impatient, LOSS);
    }
}

#[test]
fn a_store_that_missed_an_optional_write_serves_stale_reads() {
    let outage = |set| {
        run(
            TWO_STORES,
            &format!("B.replicas=0 Stock.B.timeout=100ms {set}"),
            "2s crash B1; 3s restart B1",
        )
    };
    assert!(is_stale_because(
        &outage("Stock.B.optional=on"),
        StaleCause::Skipped
    ));
    expect_sound(&outage(""));
    expect_sound(&outage("Stock.B.optional=on Stock.B.requests=writes"));
}

#[test]
fn writes_that_a_filter_keeps_from_every_store_are_counted() {
    expect_none(
        &run(TWO_STORES, "Shop.A.requests=payments", ""),
        "unstored_writes",
    );
    expect(
        &run("Users>Shop>A", "Shop.A.requests=payments", ""),
        "unstored_writes",
        40..80,
    );
}

#[test]
fn a_queue_takes_over_only_the_writes_that_its_consumer_stores() {
    let lab = run(
        "Users>Shop>A Shop>Queue>Worker>A",
        "Worker.A.requests=payments",
        "5s crash Users",
    );
    assert_eq!(number(&lab, "part.A.requests"), number(&lab, "requests"));
}

#[test]
fn a_queue_takes_over_no_call_that_leads_to_a_store_which_it_could_miss() {
    for (routes, set) in [
        (
            "Users>Shop>Stock>A Stock>B Shop>Queue>Worker>A Worker>B",
            "Worker.B.requests=payments",
        ),
        (
            "Users>Shop>B Shop>Queue>Worker>Balancer>Stock>A Balancer>Search>A Search>B",
            "",
        ),
    ] {
        let lab = run(routes, set, "5s crash Users");
        let [received, requests] = numbers(&lab, ["part.B.requests", "requests"]);
        assert!(received >= requests, "{routes}: {received} of {requests}");
    }
}

#[test]
fn a_write_that_a_queue_delivers_to_no_store_is_counted() {
    let filtered = run(
        "Users>Shop>Queue>Worker>A",
        "Worker.A.requests=payments",
        "",
    );
    expect(&filtered, "unstored_writes", 40..80);
    let balanced = run(
        "Users>Shop>Queue>Worker>Balancer>Stock>A Balancer>Search",
        "",
        "5s crash Users",
    );
    let [unstored, stored, confirmed] = numbers(
        &balanced,
        ["unstored_writes", "part.A.requests", "confirmed_writes"],
    );
    assert!(unstored > 30.0 && (unstored + stored - confirmed).abs() <= 1.0);
}

#[test]
fn a_write_that_skips_two_optional_calls_counts_once() {
    let lab = run(
        "Users>Shop>B Shop>Queue>Worker>A Worker>C",
        "Shop.B.optional=on Shop.B.timeout=1ms Worker.C.optional=on Worker.C.timeout=1ms",
        "",
    );
    let [skipped, confirmed] = numbers(&lab, ["skipped_writes", "confirmed_writes"]);
    assert!(skipped > 100.0 && skipped <= confirmed, "{skipped}");
}

#[test]
fn a_payment_is_called_uncharged_only_if_no_provider_has_charged_it() {
    let optional =
        "Shop.Provider.optional=on Shop.Provider.timeout=500ms Provider.service_time=10ms";
    let pay = |commands| run("Users>Shop>A Shop>Provider", optional, commands);
    let crashed = pay("2s crash Provider");
    let [uncharged, skipped] = numbers(&crashed, ["uncharged_payments", "skipped_writes"]);
    assert!(uncharged > 30.0 && uncharged == skipped);
    let text = crashed.text();
    assert!(text.contains(&format!("{uncharged} payments confirmed but never charged")));
    assert!(!text.contains("optional store"), "{text}");
    assert!(explain(&crashed).text.contains("have not been charged"));

    let unheard = pay("2s lose-replies Shop Provider");
    expect(&unheard, "skipped_writes", 30..);
    expect_none(&unheard, "uncharged_payments");
}

#[test]
fn reads_that_cannot_meet_the_writes_are_reported() {
    const SPLIT: &str = "Users>Shop>A Shop>B";
    const FROM_B: &str = "Reads from Database B miss writes that go to Database A instead";
    let apart = "Shop.A.requests=writes Shop.B.requests=reads";
    for (routes, set, expected_text) in [
        (SPLIT, apart, Some(FROM_B)),
        ("Users>Shop>A Shop>B Shop>Cache", apart, Some(FROM_B)),
        (
            "Users>Shop>B Shop>Queue>Worker>A",
            "Shop.B.requests=reads",
            Some(FROM_B),
        ),
        (
            "Users>Shop>A Shop>B Shop>Stock>B",
            &format!("{apart} Stock.B.requests=payments"),
            Some(FROM_B),
        ),
        (
            "Users>Shop>A Bots>Search>B",
            "Bots.writes=0 Bots.keys=10",
            Some(FROM_B),
        ),
        (
            "Users>Shop>A",
            "Shop.A.requests=writes",
            Some("Reads that reach no database"),
        ),
        (SPLIT, "Shop.B.requests=reads", None),
        (
            "Users>Shop>B Shop>A Shop>Cache",
            "Shop.B.requests=reads",
            None,
        ),
        ("Users>Shop>A Bots>Search>B", "Bots.keys=10", None),
        (
            "Users>Shop>A Bots>Search",
            "Bots.writes=0 Bots.keys=10",
            None,
        ),
    ] {
        let lab = run(routes, set, "");
        let count = number(&lab, "misdirected_reads");
        let text = explain(&lab).text;
        match expected_text {
            Some(expected_text) => assert!(
                count > 20.0 && text.contains(expected_text),
                "{routes}: {text}"
            ),
            None => assert!(count == 0.0 && !text.contains("miss writes"), "{routes}"),
        }
        assert_eq!(
            lab.text().contains("could not see"),
            expected_text.is_some()
        );
    }
}

#[test]
fn only_a_read_from_the_store_that_has_sessions_tests_them() {
    let own_reads = |set| {
        let set = format!("Users.read_back=100 B.read_your_writes=on {set}");
        Confirmed::of(&run("Users>Shop>A Shop>B", &set, "")).own_reads
    };
    assert!(own_reads("") > 100);
    assert_eq!(own_reads("Shop.B.requests=writes"), 0);
}

#[test]
fn a_write_that_waits_for_a_replica_is_blamed_on_whatever_confirmed_it_early() {
    for (routes, set, expected_cause) in [
        ("Users>Shop>A Shop>Queue>Worker>A", "", StaleCause::Queued),
        (
            "Users>Shop>A Shop>Stock>A",
            "Shop.A.requests=reads Shop.Stock.requests=writes Shop.Stock.optional=on Shop.Stock.timeout=1ms",
            StaleCause::Skipped,
        ),
    ] {
        let set = format!("A.replication=sync A.replica_latency=40ms Users.read_back=100 {set}");
        let causes = Diagnosis::of(run(routes, &set, "").scene())
            .health
            .stale_causes;
        let is_true =
            |cause: &StaleCause| [expected_cause, StaleCause::Overwritten].contains(cause);
        assert!(
            causes.contains(&expected_cause) && causes.iter().all(is_true),
            "{causes:?}"
        );
    }
}

#[test]
fn a_diamond_or_a_fan_out_is_no_duplicate_but_a_retry_within_one_is() {
    let diamond = "Users>Shop>Search>A Shop>Stock>A";
    for (routes, set) in [
        (diamond, ""),
        (
            diamond,
            "Shop.calls=parallel Shop.Stock.fan_out=2 Stock.A.fan_out=2",
        ),
        ("Users>Shop>Stock>A", "Shop.Stock.fan_out=3"),
    ] {
        expect_sound(&run(routes, set, ""));
        let lossy = format!("{set} Stock.A.loss=10 Stock.A.retries=2 Stock.A.timeout=100ms");
        expect(&run(routes, &lossy, ""), "duplicate_writes", 3..);
        expect_sound(&run(routes, &format!("{lossy} Shop.idempotency=on"), ""));
    }
}

#[test]
fn a_retry_through_another_service_is_still_a_duplicate() {
    let set = "Balancer.Shop.loss=20 Balancer.Shop.timeout=200ms Balancer.Shop.retries=1";
    expect(
        &run("Users>Balancer>Shop>A Balancer>Stock>A", set, ""),
        "duplicate_writes",
        1..,
    );
}

#[test]
fn two_routes_to_a_provider_charge_twice_unless_both_pass_the_key() {
    let routes = "Users>Shop>Provider Shop>Stock>Provider";
    expect(
        &run(routes, "Shop.Provider.pass_key=on", ""),
        "duplicate_charges",
        50..,
    );
    expect_sound(&run(
        routes,
        "Shop.Provider.pass_key=on Stock.Provider.pass_key=on",
        "",
    ));
}

#[test]
fn a_charge_can_be_orphaned_or_lost() {
    let routes = "Users>Shop>Provider Shop>A";
    let healthy = run(routes, "", "");
    expect_sound(&healthy);
    expect_none(&healthy, "orphaned_charges");
    // The payment fails after the provider has charged it in the first case, and before in the
    // second.
    for set in ["Shop.A.loss=100", "Shop.Provider.timeout=1ms"] {
        let lab = run(routes, set, "3s crash Shop1");
        let [orphaned, charges] = numbers(&lab, ["orphaned_charges", "charges"]);
        assert!(
            charges > 20.0 && orphaned == charges,
            "{orphaned} of {charges}"
        );
    }
    expect(
        &run(routes, "", "3s restart Provider --empty"),
        "part.Provider.lost_writes",
        20..,
    );
}

#[test]
fn a_stale_value_counts_from_any_store_but_only_if_the_client_gets_it() {
    let lagging = |set| {
        run(
            TWO_STORES,
            &format!("B.replica_reads=on B.replicate_every=1s {set}"),
            "",
        )
    };
    for set in ["", "Shop.Stock.optional=on", "Shop.Stock.fan_out=4"] {
        let lab = lagging(set);
        assert!(is_stale_because(&lab, StaleCause::Replica), "{set}");
        let [stale, succeeded, writes] =
            numbers(&lab, ["stale_reads", "succeeded", "confirmed_writes"]);
        assert!(stale <= succeeded - writes);
    }
    expect_sound(&lagging("Shop.Stock.requests=writes"));
    let abandoned = "B.replica_reads=on Shop.B.requests=writes Shop.Stock.requests=reads Shop.Stock.optional=on Shop.Stock.timeout=1ms";
    expect_sound(&run(&format!("{TWO_STORES} Shop>B"), abandoned, ""));
}

#[test]
fn a_session_covers_its_own_store_and_does_not_disturb_another() {
    let set = "Users.read_back=100 A.replication=sync Shop.A.requests=reads B.replica_reads=on";
    expect(
        &run(TWO_STORES, set, ""),
        "read_your_writes_violations",
        30..,
    );
    for more in ["", "Shop.A.requests=all", "Stock.B.fan_out=2"] {
        let lab = run(
            TWO_STORES,
            &format!("{set} B.read_your_writes=on {more}"),
            "",
        );
        expect_none(&lab, "read_your_writes_violations failed");
    }
}

#[test]
fn a_queue_that_loses_undelivered_messages_has_lost_writes() {
    for routes in [
        QUEUED,
        "Users>Shop>A Shop>Queue>Worker>Provider",
        "Users>Shop>A Shop>Queue>Worker Shop>Search",
    ] {
        expect_sound(&run(routes, "", "2s crash Users; 5s restart Queue --empty"));
        expect(
            &run(routes, "", "2s crash Worker1; 4s restart Queue --empty"),
            "part.Queue.lost_writes",
            30..,
        );
    }
    let lab = run(&format!("{QUEUED} Shop>B"), "", "2s crash Worker1");
    assert!(is_stale_because(&lab, StaleCause::Queued));
}

#[test]
fn two_stores_can_share_a_cache_without_mixing_their_values() {
    let routes = format!("{TWO_STORES} Shop>Cache Stock>Cache");
    let lab = run(&routes, "Users.writes=0 Users.payments=0", "");
    expect(&lab, "part.A.requests", 10..20);
    expect(&lab, "part.B.requests", 10..20);
    let lab = run(&routes, "Shop.A.requests=reads Cache.invalidate=off", "");
    assert!(is_stale_because(&lab, StaleCause::Cache));
}
