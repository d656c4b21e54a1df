//! Tests that a queue delivers each message at least once, for as long as it has its disk.

use faultline_runtime::testing::{is_violated, seek};

use super::*;

fn queued(set: &str, commands: &str, until: &str) -> Lab {
    play(
        "Users>Shop>A Shop>Queue>Worker>A",
        &format!("Users.payments=40 Users.keys=50 {set}"),
        commands,
        until,
    )
}

#[test]
fn a_queued_write_is_pending_through_crashes_and_is_then_delivered() {
    let commands = "1s crash Worker1; 5s crash Queue; 6s restart Worker1; 7s restart Queue";
    let mut lab = queued("", commands, "6s");
    expect(&lab, "pending_writes", 160..240);
    expect(&lab, "part.Queue.lag_ms", 4_800..5_200);
    assert!(is_stale_because(&lab, StaleCause::Queued));
    seek(&mut lab, "12s");
    expect(&lab, "pending_writes", ..8);
    assert!(!is_violated(&lab, "no_lost_writes"));
}

#[test]
fn a_queue_that_loses_its_disk_loses_its_backlog() {
    let mut lab = queued(
        "Queue.capacity=30",
        "0s crash Worker1; 3s restart Queue --empty",
        "2s",
    );
    expect(&lab, "part.Queue.shed", 40..);
    seek(&mut lab, "4s");
    expect(&lab, "lost_writes", 30..=30);
    assert_eq!(loss_causes(&lab), [LossCause::DiskLost]);
}

#[test]
fn a_missed_acknowledgement_repeats_a_payment_unless_it_has_a_key() {
    let set = "Queue.Worker.loss=10 Queue.redeliver_after=200ms";
    let lab = queued(set, "", "10s");
    expect(&lab, "duplicate_writes", 20..70);
    assert!(is_stale_because(&lab, StaleCause::Overwritten));
    expect_none(
        &queued(&format!("{set} Worker.idempotency=true"), "", "10s"),
        "duplicate_writes lost_writes",
    );
}

#[test]
fn a_dead_consumer_is_dropped_until_it_returns_and_its_messages_go_to_another() {
    let first_consumer = |lab: &Lab| status(lab).parts[4].machines[0].clone();
    for commands in [
        "1s crash Worker1; 5s restart Worker1",
        "1s pause Worker1; 5s resume Worker1",
        "1s partition Worker1; 5s heal",
        "1s cut Worker1>Queue; 5s heal",
        "500ms crash Worker1; 900ms crash Queue; 1s restart Queue; 5s restart Worker1",
        "500ms pause Queue; 700ms crash Worker1; 1s resume Queue; 5s restart Worker1",
    ] {
        let mut lab = queued(
            "Worker.instances=2 Queue.redeliver_after=60s",
            commands,
            "1900ms",
        );
        assert!(!first_consumer(&lab).dropped, "{commands}");
        expect(&lab, "part.Queue.lag_ms", 700..);
        seek(&mut lab, "4900ms");
        assert!(first_consumer(&lab).dropped, "{commands}");
        expect(&lab, "part.Queue.lag_ms", ..200);
        // Only the four messages that it held are delivered again.
        expect(&lab, "retries", 4..=4);
        seek(&mut lab, "7s");
        let consumer = first_consumer(&lab);
        assert!(!consumer.dropped && consumer.load.rate > 10.0, "{commands}");
        expect_none(&lab, "lost_writes");
    }
}

#[test]
fn a_restart_requeues_a_consumers_messages_at_once() {
    let commands = "1s crash Worker1; 1300ms restart Worker1";
    let lab = queued("Queue.redeliver_after=60s", commands, "1900ms");
    expect(&lab, "part.Queue.lag_ms", ..200);
}

#[test]
fn a_consumer_that_is_blocked_or_briefly_silent_keeps_its_messages() {
    for commands in [
        "1s crash A1; 1s crash A2",
        "1s pause Worker1; 1900ms resume Worker1",
    ] {
        let lab = queued(
            "Queue.redeliver_after=60s Worker.A.timeout=30s",
            commands,
            "5s",
        );
        assert!(!status(&lab).parts[4].machines[0].dropped);
        expect_none(&lab, "retries");
    }
}

#[test]
fn session_tokens_cannot_show_a_write_that_is_still_queued() {
    assert!(is_violated(
        &queued("A.read_your_writes=true Users.read_back=50", "", "2s"),
        "read_your_writes"
    ));
}
