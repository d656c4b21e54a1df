//! Tests zones, redundant parts, autoscalers, power cuts and the commands that inject those faults.

use faultline_runtime::testing::{seek, told};
use faultline_sim::{Purpose, Stream, Time};
use faultline_studio::design::example;
use faultline_studio::disruption::Disruption;
use faultline_studio::status::ZoneState;
use faultline_testing::seeds;

use super::*;

const EVERYTHING: &str = "Users>Balancer>Shop>Router>A Shop>Queue>Worker>Router";
const REDUNDANT: &str = "Site.zones=3 Users.rate=40 Users.payments=50 Balancer.instances=3 Shop.instances=3 Shop.idempotency=on Router.instances=3 Worker.instances=3 A.replicas=2 A.replication=sync A.failover_after=500ms";

#[test]
fn a_redundant_queue_delivers_the_backlog_of_a_lost_machine() {
    for fault in ["lose-zone a", "restart Queue1 --empty"] {
        let commands = format!("0s power-cut Worker; 2s {fault}; 3s restart Worker2");
        let lab = play(
            EVERYTHING,
            &format!("{REDUNDANT} Queue.instances=2"),
            &commands,
            "8s",
        );
        expect_none(&lab, "lost_writes recovered_writes duplicate_writes");
        expect_healthy(&lab);
        // Wipe the queue's disks too, so that only the database can still hold the confirmed
        // writes.
        let commands = format!(
            "{commands}; 8s crash Users; 9s restart Queue1 --empty; 9s restart Queue2 --empty"
        );
        let lab = play(
            EVERYTHING,
            &format!("{REDUNDANT} Queue.instances=2"),
            &commands,
            "10s",
        );
        expect_none(&lab, "lost_writes");
    }
    for queue in ["", "Queue.instances=2 Queue.zone=a"] {
        let lab = play(
            EVERYTHING,
            &format!("{REDUNDANT} {queue}"),
            "0s power-cut Worker; 2s lose-zone a",
            "3s",
        );
        expect(&lab, "lost_writes", 30..);
    }
}

#[test]
fn a_redundant_design_keeps_its_data_and_recovers_as_one_zone_after_another_fails() {
    for seed in seeds(4, 200) {
        let scaled = [
            "",
            "Shop.autoscale=on Shop.startup=1s Shop.cooldown=1s Worker.autoscale=on Worker.startup=0s Worker.cooldown=1s",
        ][seed as usize % 2];
        let set = format!("{REDUNDANT} Queue.instances=3 Users.Balancer.retries=1 {scaled}");
        let mut lab = play_seed(EVERYTHING, &set, "", "0s", seed);
        let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
        for round in 0..3 {
            let zone = ["a", "b", "c"][random.index(3)];
            let fault = ["lose-zone", "isolate-zone", "power-cut zone"][random.index(3)];
            let at = 5_000 * round + random.range(500, 1_000);
            for (at, verb) in [(at, fault), (at + random.range(0, 2_500), "restore-zone")] {
                lab.insert(Time::from_millis(at), &format!("{verb} {zone}"))
                    .unwrap();
            }
        }
        seek(&mut lab, "20s");
        expect_none(&lab, "lost_writes recovered_writes duplicate_writes");
        expect(&lab, "pending_writes", ..10);
        expect_healthy(&lab);
        let ended = (lab.fingerprint(), lab.metrics());
        seek(&mut lab, "9s");
        seek(&mut lab, "20s");
        assert_eq!((lab.fingerprint(), lab.metrics()), ended);
    }
}

#[test]
fn zones_fail_and_are_restored_separately() {
    use ZoneState::{CutOff, Lost, Unpowered, Up};
    let commands = "1s isolate-zone a; 1s isolate-zone B; 2s restore-zone a; 2s power-cut zone c; 3s heal; 3s lose-zone c; 4s restore-zone c";
    let mut lab = play(EVERYTHING, REDUNDANT, commands, "0s");
    for (at, expected, sentence) in [
        ("1s", [CutOff, CutOff, Up], "Zone b is cut off."),
        ("2s", [Up, CutOff, Unpowered], "Zone c loses power."),
        (
            "3s",
            [Up, Up, Lost],
            "Zone c is lost, with all its machines and disks.",
        ),
        ("4s", [Up, Up, Up], "Zone c is restored."),
    ] {
        seek(&mut lab, at);
        let states: Vec<_> = status(&lab).zones.iter().map(|zone| zone.state).collect();
        assert_eq!(states, expected);
        let events = told(&lab, 20).join(" ");
        assert!(
            events.contains(sentence) && !events.contains("crashes"),
            "{events}"
        );
    }
}

#[test]
fn a_balancer_shares_requests_between_the_instances_of_two_services() {
    let mut lab = play(
        "Users>Balancer>Shop Balancer>Worker",
        "Shop.instances=2",
        "3s crash Worker1",
        "3s",
    );
    let third = number(&lab, "requests") as u64 / 3;
    expect(&lab, "part.Worker.requests", third - 1..=third + 1);
    seek(&mut lab, "7s");
    expect_healthy(&lab);
}

#[test]
fn an_autoscaler_replaces_the_instances_of_a_lost_zone_elsewhere() {
    let set = "Site.zones=2 Shop.autoscale=on Shop.startup=2s";
    let mut lab = play("Users>Shop", set, "1500ms lose-zone a", "3900ms");
    expect_none(&lab, "zone.b.requests");
    seek(&mut lab, "7s");
    expect_healthy(&lab);
}

#[test]
fn unflushed_writes_are_lost_only_if_every_copy_loses_power() {
    let set = "Users.writes=50 A.replication=sync A.flush_every=4s";
    for harmless in [
        "1s crash A1; 1s crash A2; 1500ms power-on",
        "1s crash A1; 1s crash A2; 2s power-cut; 2s power-on",
        "1s power-cut A1; 1500ms power-on A1",
        "1s power-cut A2; 1500ms power-on A2",
    ] {
        let lab = play("Users>A", set, harmless, "7s");
        expect_none(&lab, "lost_writes recovered_writes");
        expect_healthy(&lab);
    }
    for harmful in [
        "1s power-cut",
        "1s power-cut A1; 1500ms power-cut A2",
        "1s crash A1; 1500ms power-cut A",
    ] {
        let commands = format!("{harmful}; 2s power-on");
        let lab = play("Users>A", set, &commands, "7s");
        assert_eq!(loss_causes(&lab), [LossCause::NotFlushed]);
        expect_healthy(&lab);
        expect_none(
            &play("Users>A", "A.replication=sync", &commands, "3s"),
            "lost_writes",
        );
    }
}

#[test]
fn a_slow_database_is_slower_by_the_factor_even_with_a_replica() {
    let set = "Users.rate=2 Users.writes=100 A.replication=sync";
    let [usual, slow] = ["", "0s slow-part A 10"]
        .map(|commands| number(&play("Users>A", set, commands, "20s"), "latency_ms_mean"));
    assert!(
        (9.0..11.0).contains(&(slow / usual)),
        "{slow} against {usual}"
    );
}

#[test]
fn a_mistaken_command_names_its_cause() {
    let mut lab = play("Users>Shop>A", "Site.zones=2", "", "0s");
    for (command, cause) in [
        ("lose-zone c", "there is no zone 'c'; use a or b"),
        ("isolate-zone", "use isolate-zone <zone>"),
        ("slow-part Shop1 2", "use Users, Shop or A"),
        ("slow-part Shop NaN", "from 0.001 to 1000"),
        ("power-cut Users", "use crash Users"),
        ("power-on A3", "no part or machine 'A3'"),
        ("lose-replies A Shop", "A does not call Shop"),
    ] {
        let error = lab.insert(Time::ZERO, command).unwrap_err().to_string();
        assert!(error.contains(cause), "{command}: {error}");
    }
}

#[test]
fn any_command_that_is_accepted_reads_back_from_its_normal_form() {
    let design = example("three-zones").unwrap().design();
    let words = [
        "", "", "a", "C", "zone", "all", "Shop", "a2", "2.5", "-1", "1e999", "é",
    ];
    let random = &mut Stream::derive(1, Purpose::Chaos, 0);
    let mut accepted = 0;
    for spec in faultline_studio::INFO.commands.iter().cycle().take(2_000) {
        let [first, second] = [(); 2].map(|()| words[random.index(words.len())]);
        let command = format!("{} {first} {second}", spec.usage.split(' ').next().unwrap());
        if let Some(parsed) = Disruption::of(&command, &design) {
            assert!(
                Disruption::of(&parsed.command(&design), &design) == Some(parsed),
                "{command}"
            );
            accepted += 1;
        }
    }
    assert!(accepted > 50);
}
