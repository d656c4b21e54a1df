//! Shards fail separately, and keys move between them while they serve.

use super::*;

fn sharded(set: &str, commands: &str, until: &str) -> Lab {
    let set = format!("Users.rate=200 Users.payments=40 Users.keys=2000 {set}");
    play(
        "Users>Shop>Router>A Router>B Router>C",
        &set,
        commands,
        until,
    )
}

#[test]
fn a_dead_shard_takes_only_its_own_keys_with_it() {
    let parts = status(&sharded("A.replicas=0", "1s crash A1", "4s")).parts;
    assert_eq!(
        [3, 4, 5].map(|shard| parts[shard].keys.failed_reads > 0.0),
        [true, false, false]
    );
}

#[test]
fn a_shard_joins_without_failures_or_anomalies() {
    for (placement, moved) in [("ring", 550..800), ("modulo", 1_250..1_420)] {
        let lab = sharded(
            &format!("C.joins_at=3s Router.placement={placement}"),
            "",
            "6s",
        );
        expect(&lab, "keys_moved", moved);
        expect_none(
            &lab,
            "failed lost_writes duplicate_writes stale_reads retries",
        );
        let joined = &status(&lab).parts[5];
        assert!(joined.moving.is_none() && joined.load.rate > 20.0);
    }
}

#[test]
fn idempotency_keys_move_with_their_writes() {
    // Each retry comes a second later, when the key has often moved.
    let set = "B.joins_at=2s C.joins_at=2100ms Router.placement=modulo Users.Shop.loss=20 Users.Shop.retries=3";
    expect(&sharded(set, "", "6s"), "duplicate_writes", 30..);
    expect_none(
        &sharded(&format!("{set} Shop.idempotency=true"), "", "6s"),
        "duplicate_writes lost_writes stale_reads",
    );
}

#[test]
fn moving_keys_takes_the_old_shards_workers() {
    let set = "B.joins_at=1s C.joins_at=1s A.move_time=4ms";
    let during = sharded(set, "", "3s");
    expect(&during, "shards_moving", 2..=2);
    // Requests alone keep it under 40% busy.
    expect(&during, "kind.database.utilisation_percent", 50..);
    let after = sharded(set, "", "6s");
    expect(&after, "keys_moved", 1_150..1_500);
    expect_none(
        &after,
        "shards_moving failed lost_writes duplicate_writes stale_reads",
    );
}
