//! Replication, failover and lost disks.

use faultline_runtime::testing::{is_violated, seek};
use faultline_sim::NodeId;
use faultline_studio::status::Role;

use super::*;

const A2: NodeId = NodeId(3);

fn database(set: &str, commands: &str, until: &str) -> Lab {
    let set = format!("Users.rate=200 Users.writes=50 Users.keys=50 Shop.A.timeout=300ms {set}");
    play("Users>Shop>A", &set, commands, until)
}

fn roles(lab: &Lab) -> Vec<Role> {
    status(lab).parts[2]
        .machines
        .iter()
        .map(|machine| machine.role)
        .collect()
}

#[test]
fn a_write_is_lost_at_the_failover_and_the_old_primary_then_discards_it() {
    let mut lab = database(
        "A.replicate_every=1s",
        "3s crash A1; 7s restart A1",
        "4500ms",
    );
    expect_none(&lab, "lost_writes failovers");
    seek(&mut lab, "9s");
    expect(&lab, "lost_writes", 35..65);
    assert!(is_violated(&lab, "no_lost_writes"));
    assert_eq!(
        loss_causes(&lab),
        [LossCause::NotCopied {
            successor: A2,
            crashed: true
        }]
    );
    assert_eq!(roles(&lab), [Role::Replica, Role::NewPrimary]);
    // The machine's own count is independent of the audit's.
    let discards = format!("A1 discards {} writes", number(&lab, "lost_writes"));
    assert!(
        lab.latest_events(20)
            .iter()
            .any(|(_, event)| event.starts_with(&discards))
    );
    expect_healthy(&lab);
}

#[test]
fn a_primary_that_returns_with_its_disk_has_lost_nothing() {
    for (set, restart_second) in [
        ("A.replicas=0", 7),
        ("A.failover=false", 7),
        ("", 4),
        ("A.replicas=2", 4),
    ] {
        let lab = database(
            set,
            &format!("3s crash A1; {restart_second}s restart A1"),
            "9s",
        );
        expect_none(&lab, "lost_writes stale_reads failovers");
        expect_healthy(&lab);
    }
}

#[test]
fn losing_every_disk_loses_exactly_the_confirmed_writes() {
    for (set, wipe) in [
        ("A.replicas=0", ""),
        ("A.replication=sync", "4s restart A2 --empty"),
    ] {
        let commands = format!("3s crash A1; 4s restart A1 --empty; {wipe}");
        let mut lab = database(&format!("Users.Shop.loss=20 {set}"), &commands, "3900ms");
        let confirmed = number(&lab, "confirmed_writes") as u64;
        seek(&mut lab, "9s");
        expect(&lab, "lost_writes", confirmed..=confirmed);
        assert_eq!(loss_causes(&lab), [LossCause::DiskLost]);
        expect(&lab, "recent_throughput", 90..);
    }
}

#[test]
fn synchronous_replication_survives_the_loss_of_each_disk_in_turn() {
    for replicas in 1..=5 {
        let set = format!("A.replication=sync A.replicas={replicas}");
        let lab = database(&set, "2s restart A1 --empty; 6s restart A2 --empty", "11s");
        expect_none(&lab, "lost_writes stale_reads");
        expect_healthy(&lab);
    }
}

#[test]
fn a_failover_takes_little_longer_than_the_detection_delay() {
    for seed in faultline_testing::seeds(10, 300) {
        let set = format!("A.replicas={} Shop.A.timeout=200ms", 1 + seed % 5);
        let lab = play_seed("Users>Shop>A", &set, "500ms crash A1", "4s", seed);
        expect_healthy(&lab);
        expect(&lab, "failovers", 1..=1);
    }
}

#[test]
fn a_synchronous_primary_confirms_nothing_without_a_replica() {
    let mut lab = database("A.replication=sync", "2s crash A2; 7s restart A2", "6s");
    let part = &status(&lab).parts[2];
    assert!(part.keys.writes == 0.0 && part.keys.failed_reads == 0.0 && part.awaiting_replica > 0);
    seek(&mut lab, "9s");
    expect_healthy(&lab);
    expect_none(
        &database("A.replication=sync A.replicas=2", "2s crash A2", "6s"),
        "failed",
    );
}

#[test]
fn a_replica_does_not_take_over_because_of_its_own_fault() {
    for commands in [
        "1s partition A2; 6s heal",
        "1s pause A2; 6s resume A2",
        "1s clock A2 100",
    ] {
        for set in ["A.replicas=1", "A.replicas=2"] {
            expect_none(&database(set, commands, "8s"), "failovers failed");
        }
    }
}

#[test]
fn a_replaced_primary_loses_what_it_accepts_unless_it_needs_a_replica() {
    let commands = "2s partition A2,A3; 7s heal";
    let mut lab = database("A.replicas=2", commands, "6s");
    assert_eq!(roles(&lab)[0], Role::OldPrimary);
    assert!(matches!(
        loss_causes(&lab)[..],
        [
            LossCause::NotCopied { crashed: false, .. },
            LossCause::SplitBrain { .. }
        ]
    ));
    seek(&mut lab, "9s");
    expect(&lab, "lost_writes", 430..570);
    expect_healthy(&lab);
    expect_none(
        &database("A.replicas=2 A.replication=sync", commands, "9s"),
        "lost_writes ghost_reads",
    );
}

#[test]
fn a_restarted_caller_finds_the_new_primary() {
    let mut lab = database("", "1s crash A1; 5s restart Shop1 --empty", "5010ms");
    seek(&mut lab, "5500ms");
    assert!(
        status(&lab)
            .failed
            .iter()
            .all(|failed| failed.request.began.as_secs_f64() < 5.01)
    );
}

#[test]
fn replicas_serve_stale_reads_but_session_tokens_protect_a_users_own_writes() {
    let set = "A.replica_reads=true Users.read_back=50";
    let lab = database(set, "", "5s");
    expect(&lab, "read_your_writes_violations", 100..);
    expect(&lab, "stale_age_ms_max", 70..110);
    assert!(is_stale_because(&lab, StaleCause::Replica));
    let lab = database(&format!("{set} A.read_your_writes=true"), "", "5s");
    expect_none(&lab, "read_your_writes_violations failed");
    expect(&lab, "stale_reads", 1..);
    expect_healthy(&database(set, "1s crash A2", "6s"));
}

#[test]
fn a_timeout_alone_is_neither_a_loss_nor_a_duplicate() {
    let set = "Users.payments=50 Shop.A.loss=20";
    let lab = database(set, "", "5s");
    expect(&lab, "timeouts", 280..400);
    expect_none(&lab, "lost_writes duplicate_writes");
    assert!(is_violated(
        &database(&format!("{set} Shop.A.retries=1"), "", "5s"),
        "no_duplicate_payments"
    ));
}
