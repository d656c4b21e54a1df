//! Random faults of every kind: a sound design keeps its data, and any design recovers.

use faultline_runtime::testing::{is_violated, seek};
use faultline_sim::{Purpose, Stream, Time};
use faultline_testing::seeds;

use super::*;

const SHARDED: &str = "Users>Balancer>Shop>Router>A Router>B Router>C Shop>Cache";
const PAYING: &str = "Users.rate=40 Users.payments=40 Users.keys=1500 Users.read_back=50 Users.Balancer.retries=2 Shop.instances=2 Shop.idempotency=true";

/// Settings for some databases, which vary with the seed.
fn databases(names: &str, replication: &str, seed: u64) -> String {
    let replicas = [1, 2, 1, 3, 4][seed as usize % 5];
    let reads = seed.is_multiple_of(2);
    let settings = |name| {
        format!(
            " {name}.replication={replication} {name}.replicas={replicas} {name}.replica_reads={reads} {name}.failover_after=300ms"
        )
    };
    names.split(' ').map(settings).collect()
}

/// Runs twelve seconds of overlapping random faults, allows time to recover, and asserts that the
/// design has recovered.
fn run_with_chaos(routes: &str, set: &str, restart: &str, seed: u64) -> Lab {
    let mut lab = play_seed(routes, &format!("{PAYING} {set}"), "", "0s", seed);
    let mut names = lab.node_names();
    let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
    for _ in 0..40 {
        random.shuffle(&mut names);
        let (node, other) = (&names[0], &names[1]);
        let (fault, repair) = match random.index(11) {
            0..=2 => (format!("crash {node}"), format!("restart {node}{restart}")),
            3 => (
                format!("partition {}", names[..names.len() / 2].join(",")),
                "heal".into(),
            ),
            4 => (format!("cut {node}>{other}"), "heal".into()),
            5 => (format!("pause {node}"), format!("resume {node}")),
            6 => (format!("slow {node} 3"), format!("slow {node} 1")),
            7 => (format!("clock {node} 5"), format!("clock {node} 1")),
            8 => ("loss 30".into(), "loss 0".into()),
            9 => ("duplication 30".into(), "duplication 0".into()),
            _ => ("latency 1-400ms".into(), "latency 1ms".into()),
        };
        let at = random.range(500, 10_500);
        lab.insert(Time::from_millis(at), &fault).unwrap();
        lab.insert(Time::from_millis(at + random.range(1, 1_500)), &repair)
            .unwrap();
    }
    seek(&mut lab, "20s");
    expect_healthy(&lab);
    assert!(
        status(&lab).parts.iter().all(|part| part.moving.is_none()),
        "seed {seed}"
    );
    lab
}

#[track_caller]
fn expect_sound(lab: &Lab) {
    for property in lab.properties() {
        assert!(
            !is_violated(lab, property.name),
            "{}\n{}{}",
            property.name,
            lab.text(),
            replay(lab).replace('\n', " ")
        );
    }
}

#[test]
fn a_synchronous_database_violates_no_property() {
    let mut failovers = 0.0;
    for seed in seeds(15, 600) {
        let set = format!("A.read_your_writes=true {}", databases("A", "sync", seed));
        let lab = run_with_chaos("Users>Balancer>Shop>A", &set, "", seed);
        expect_sound(&lab);
        failovers += number(&lab, "failovers");
    }
    assert!(failovers > 10.0);
}

#[test]
fn synchronous_shards_violate_no_property_while_keys_move() {
    for seed in seeds(10, 300) {
        let set = format!(
            "B.joins_at=3s C.joins_at=5s Router.placement=modulo A.read_your_writes=true {}",
            databases("A B C", "sync", seed)
        );
        expect_sound(&run_with_chaos(SHARDED, &set, "", seed));
    }
}

#[test]
fn a_queue_violates_no_property() {
    for seed in seeds(5, 200) {
        expect_sound(&run_with_chaos(
            "Users>Balancer>Shop>A Shop>Queue>Worker>A",
            &databases("A", "sync", seed),
            "",
            seed,
        ));
    }
}

#[test]
fn asynchronous_shards_lose_writes_but_recover_even_from_lost_disks() {
    let mut lost = 0.0;
    for seed in seeds(10, 300) {
        let set = format!(
            "B.joins_at=3s C.joins_at=5s {}",
            databases("A B C", "async", seed)
        );
        lost += number(
            &run_with_chaos(SHARDED, &set, " --empty", seed),
            "lost_writes",
        );
    }
    assert!(lost > 0.0);
}
