//! The ways in which a write loses its last copy or comes back, and a duplicate's evidence vanishes.

use faultline_runtime::testing::{is_violated, seek};

use super::*;

const SLOW_CONSUMER: &str = "Users.rate=20 Users.writes=100 Queue.prefetch=64 Worker.workers=64 Worker.service_time=300ms Worker.distribution=constant";
const QUEUED: &str = "Users>Shop>A Shop>Queue>Worker>A";

#[test]
fn a_write_is_lost_with_its_last_disk_although_there_is_no_primary() {
    let commands = "1s crash A2; 4900ms crash Users; 5s restart A1 --empty; 6s restart A2";
    let mut lab = play("Users>A", "Users.writes=50", commands, "5s");
    expect(&lab, "lost_writes", 170..240);
    assert!(is_violated(&lab, "no_lost_writes"));
    let lost = number(&lab, "lost_writes") as u64;
    seek(&mut lab, "10s");
    expect(&lab, "failovers", 1..);
    expect(&lab, "lost_writes", lost..=lost);
    expect_none(&lab, "recovered_writes");
}

#[test]
fn a_write_is_lost_only_with_the_last_disk_in_any_order_of_wiping() {
    for [first, second, last] in [[1, 2, 3], [3, 1, 2], [2, 3, 1]] {
        let commands = format!(
            "1s crash Users; 2s crash A1; 2s crash A2; 2s crash A3; 3s restart A{first} --empty; 4s restart A{second} --empty; 5s restart A{last} --empty"
        );
        let mut lab = play("Users>A", "A.replicas=2", &commands, "4999ms");
        expect_none(&lab, "lost_writes");
        seek(&mut lab, "5s");
        let confirmed = number(&lab, "confirmed_writes") as u64;
        expect(&lab, "lost_writes", confirmed.max(1)..=confirmed);
    }
}

#[test]
fn a_write_on_its_way_to_a_replica_is_lost_only_if_it_does_not_arrive() {
    let set = "A.replicate_every=1s A.replica_latency=100ms Users.writes=50";
    for (fault, is_lost) in [("", false), ("530ms crash A2", true)] {
        let commands = format!("400ms crash Users; 510ms restart A1 --empty; {fault}");
        let mut lab = play("Users>A", set, &commands, "520ms");
        expect(&lab, "unsaved_writes", 10..);
        seek(&mut lab, "1s");
        expect_none(&lab, "unsaved_writes recovered_writes");
        assert_eq!(is_violated(&lab, "no_lost_writes"), is_lost);
    }
}

#[test]
fn a_write_that_a_consumer_is_handling_is_lost_only_if_it_is_not_stored() {
    for (routes, fault, is_lost) in [
        (QUEUED, "", false),
        ("Users>Shop>Queue>Worker", "", false),
        (QUEUED, "2010ms crash Worker1", true),
        (QUEUED, "2010ms crash A1", true),
        (QUEUED, "2010ms loss 100", true),
    ] {
        let commands = format!("2s restart Queue --empty; {fault}");
        let mut lab = play(routes, SLOW_CONSUMER, &commands, "2s");
        expect(&lab, "unsaved_writes", 2..);
        seek(&mut lab, "2400ms");
        expect_none(&lab, "unsaved_writes recovered_writes");
        assert_eq!(is_violated(&lab, "no_lost_writes"), is_lost, "{fault}");
        assert_eq!(number(&lab, "lost_writes") > 0.0, is_lost, "{fault}");
    }
}

#[test]
fn a_loss_that_does_not_last_is_still_reported() {
    let commands = "2s pause Worker1; 2s restart Queue --empty; 3s resume Worker1";
    let mut lab = play(QUEUED, SLOW_CONSUMER, commands, "2500ms");
    let lost = number(&lab, "lost_writes");
    seek(&mut lab, "5s");
    expect_none(&lab, "lost_writes");
    assert!(is_violated(&lab, "no_lost_writes"));
    let text = lab.text();
    assert!(
        text.contains(&format!(", {lost} lost and later recovered")),
        "{text}"
    );
    assert!(text.contains("It comes back later."), "{text}");
}

#[test]
fn a_duplicate_stays_counted_whatever_becomes_of_its_records() {
    let set = "Users.payments=50 Users.keys=200 Users.Router.loss=10 Users.Router.retries=3 Users.Router.timeout=100ms A.replicate_every=2s B.joins_at=4s B.replicas=0";
    for faults in [
        "2900ms crash A1",
        "5s restart A1 --empty; 5s restart A2 --empty",
        "5s restart B1 --empty",
    ] {
        let commands = format!("2500ms crash Users; {faults}");
        let mut lab = play("Users>Router>A Router>B", set, &commands, "2800ms");
        let before = number(&lab, "duplicate_writes") as u64;
        seek(&mut lab, "9s");
        expect(&lab, "duplicate_writes", before.max(1)..=before);
    }
}
