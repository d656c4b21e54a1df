//! Tests the rollout: the runs that the canary deployment guide describes, fixed schedules, crashes
//! at every step, random faults, and runs that leave out a safety rule.

use std::collections::BTreeSet;

use faultline_runtime::commands::{Names, Words, read_fault};
use faultline_runtime::testing::{expect_said, is_violated, number, numbers, play, replay, seek};
use faultline_runtime::{Lab, System, Values};
use faultline_sim::{Network, NodeId, Purpose, Span, Stream, Time, World};
use faultline_testing::seeds;

use super::log::{Routing, Status};
use super::process::{COORDINATOR, Message, NODES, Node, NodeCommand, Rules, Settings};
use super::{Agreement, Canary};

/// All nodes start healthy.
const HEALTHY: &str = "error_rate_percent=1";
/// All nodes start healthy, and the automatic rollout is off.
const MANUAL: &str = "error_rate_percent=1 steps=false";
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// The percentage that each node has committed.
fn percents(lab: &Lab) -> [u32; 3] {
    let run = lab.scene::<Canary>();
    [COORDINATOR, B, C].map(|id| run.disk(id).last_committed().percent)
}

fn expect_safe(lab: &Lab) {
    for name in ["one_state_per_version", "one_decision"] {
        assert!(!is_violated(lab, name), "{name}: {}", replay(lab));
    }
}

#[track_caller]
fn expect_rollout(lab: &Lab, expected: [u32; 3], blocked: f64) {
    assert_eq!(percents(lab), expected, "{}", replay(lab));
    assert_eq!(number(lab, "blocked"), blocked, "{}", replay(lab));
    expect_safe(lab);
}

/// The default error rate, taken from the guide, is above the health limit. So every proposal is
/// aborted and all nodes keep the old model.
#[test]
fn default_error_rate_aborts_every_proposal() {
    let counts = ["commits", "aborts", "predictions_v2"];
    for seed in seeds(20, 200) {
        let lab = play::<Canary>("", "", "30s", seed);
        assert_eq!(numbers(&lab, counts), [0.0, 3.0, 0.0], "{}", replay(&lab));
        let text = lab.text();
        for expected in [
            "[node-a] Coordinator started, listening on 0.0.0.0:60001\n",
            "[node-a] Data plane on 0.0.0.0:50051\n",
            "[node-c] Participant started, listening on 0.0.0.0:60003\n",
            "[node-a] Peers: {'node-a': ('192.168.1.100', 60001), \
             'node-b': ('192.168.1.101', 60002), 'node-c': ('192.168.1.102', 60003)}\n",
            "[node-a] Initiating first rollout (5% canary)...\n",
            "[node-a] Extending to 20% canary...\n",
            "[node-a] Extending to 50% canary...\n",
            "[Node A] Routing State v1\n  Status: COMMITTED\n  Weights: {'v1': 1.0, 'v2': 0.0}\n",
            "[Node A] Health Snapshot\n  P95: 120.0ms, Error Rate: 10.00%\n",
            "[Node C] Prediction routed to: v1\n",
        ] {
            assert!(text.contains(expected), "no {expected:?} in {text}");
        }
        let healthy = play::<Canary>(HEALTHY, "", "30s", seed);
        assert_eq!(
            numbers(&healthy, counts)[..2],
            [3.0, 0.0],
            "{}",
            replay(&healthy)
        );
        expect_rollout(&healthy, [50; 3], 0.0);
        let all = play::<Canary>("error_rate_percent=1 to_all=true", "", "30s", seed);
        expect_rollout(&all, [100; 3], 0.0);
    }
}

/// Any node can veto, including the coordinator.
#[test]
fn a_single_no_vote_aborts() {
    for node in ["A", "B", "C"] {
        // Each node in turn becomes unhealthy and votes No.
        let commands = format!("1s rollout 20; 3s degrade {node}; 3100ms rollout 50");
        let params = format!("{MANUAL} roll_back=false");
        let lab = play::<Canary>(&params, &commands, "10s", 1);
        expect_rollout(&lab, [20; 3], 0.0);
        assert_eq!(number(&lab, "aborts"), 1.0, "{}", replay(&lab));
        let run = lab.scene::<Canary>();
        assert!(run.ids().all(|id| run.node(id).routing.percent == 20));
        expect_said(&lab, &["unhealthy", "50% aborted"]);
        if node != "A" {
            expect_said(&lab, &["No to 50%"]);
        }
        let with_recovery = format!("{commands}; 5s recover {node}; 6s rollout 50");
        expect_rollout(
            &play::<Canary>(&params, &with_recovery, "10s", 1),
            [50; 3],
            0.0,
        );
    }
    let dead = play::<Canary>(MANUAL, "1s crash C; 2s rollout 20", "3900ms", 1);
    assert_eq!(number(&dead, "aborts"), 0.0, "the votes have 2 s");
    let dead = play::<Canary>(MANUAL, "1s crash C; 2s rollout 20", "4100ms", 1);
    assert_eq!(number(&dead, "aborts"), 1.0);
}

/// Coordinator A crashes before deciding. No node knows the decision, so B and C wait indefinitely.
/// A restarts, finds no decision and aborts.
#[test]
fn prepared_participants_block_without_the_coordinator() {
    for seed in seeds(20, 200) {
        // Messages take 100 ms, so B and C have voted Yes and A has not received their votes.
        let params = "error_rate_percent=1 steps=false latency=100ms";
        let commands = "1s latency 100-100ms; 2s rollout 20; 2150ms crash A";
        let lab = play::<Canary>(params, commands, "600s", seed);
        expect_rollout(&lab, [0; 3], 2.0);
        assert!(number(&lab, "blocked_ms") > 597_000.0, "{}", replay(&lab));
        expect_said(
            &lab,
            &[
                "598 s",
                "blocked: B and C",
                "Node A down from 2.15 s to 600 s",
            ],
        );
        let with_recovery = format!("{commands}; 600s restart A");
        let lab = play::<Canary>(params, &with_recovery, "601s", seed);
        expect_rollout(&lab, [0; 3], 0.0);
        assert_eq!(number(&lab, "aborts"), 1.0, "{}", replay(&lab));
        // If A restarts with an empty disk, B and C stay blocked: neither knows the decision, and A
        // no longer knows of the proposal.
        let empty = format!("{commands}; 600s restart A --empty; 603s rollout 50");
        expect_rollout(&play::<Canary>(params, &empty, "620s", seed), [0; 3], 2.0);
    }
}

/// A crashes after deciding, before any participant hears. When it restarts, all commit.
#[test]
fn a_logged_decision_survives_a_coordinator_crash() {
    let commands = "1s latency 100-100ms; 2s rollout 20; 2150ms cut A>B; 2150ms cut A>C; \
                    2250ms crash A; 3s heal";
    expect_rollout(&play::<Canary>(MANUAL, commands, "60s", 1), [20, 0, 0], 2.0);
    let with_recovery = format!("{commands}; 60s restart A");
    expect_rollout(
        &play::<Canary>(MANUAL, &with_recovery, "61s", 1),
        [20; 3],
        0.0,
    );
}

/// A participant that has heard the decision, or has not voted, can unblock the other.
#[test]
fn another_participant_can_supply_the_decision() {
    let heard = "1s latency 100-100ms; 2s rollout 20; 2150ms cut A>C; 2250ms crash A; 3s heal";
    expect_rollout(&play::<Canary>(MANUAL, heard, "10s", 1), [20; 3], 0.0);
    let not_asked = "1s latency 100-100ms; 1900ms cut A>C; 2s rollout 20; 2150ms crash A; 3s heal";
    let lab = play::<Canary>(MANUAL, not_asked, "10s", 1);
    expect_rollout(&lab, [0; 3], 0.0);
    let run = lab.scene::<Canary>();
    let aborted = |id| run.disk(id).status(1) == Some(Status::Aborted);
    assert!(aborted(B) && aborted(C), "{}", replay(&lab));
}

/// A duplicate of an old `Prepare` arrives after the decision, and blocks no node.
#[test]
fn an_old_proposal_is_refused() {
    let settings = Settings::read(
        &Values::parse(Canary::info().params, &[("error_rate_percent", "1")]).unwrap(),
    );
    let mut world: World<Node> =
        World::new(settings, NODES, Network::constant(Span::from_millis(10)), 1);
    world.run_until(Time::from_secs(10), u64::MAX);
    let log = world.disk(B).log.clone();
    let proposals: Vec<Routing> = log.iter().map(|(state, _)| *state).collect();
    assert_eq!(proposals.len(), 6, "three, each with its decision");
    for state in proposals {
        world.send(COORDINATOR, B, Message::Prepare { state });
    }
    world.run_until(Time::from_secs(11), u64::MAX);
    assert_eq!(world.disk(B).log, log);
}

/// A node becomes unhealthy after a commit. The cluster rolls back, stage by stage, until it
/// recovers.
#[test]
fn bad_health_rolls_back() {
    let degraded = "10s degrade B; 12500ms recover B";
    let lab = play::<Canary>(HEALTHY, degraded, "30s", 1);
    expect_said(&lab, &["v2: rolled back"]);
    expect_rollout(&lab, [20; 3], 0.0);
    assert_eq!(number(&lab, "rollbacks"), 1.0, "{}", replay(&lab));
    expect_rollout(
        &play::<Canary>(HEALTHY, "10s degrade A", "30s", 1),
        [0; 3],
        0.0,
    );
    let off = play::<Canary>("error_rate_percent=1 roll_back=false", degraded, "30s", 1);
    expect_rollout(&off, [50; 3], 0.0);
}

#[test]
fn a_rollout_is_extended_only_after_the_canary_has_served_requests() {
    // Sparse traffic, and an outage that aborts the early steps.
    for (traffic, commands) in [("10s", ""), ("100ms", "1s crash C; 13s restart C")] {
        for seed in seeds(10, 200) {
            let params =
                format!("{HEALTHY} error_rate_max_percent=20 to_all=true predict_every={traffic}");
            let mut lab = play::<Canary>(&params, commands, "0s", seed);
            let mut share = 0;
            let mut served = 0;
            while share < 100 {
                assert!(
                    lab.step() && lab.now() < Time::from_secs(3_000),
                    "{}",
                    replay(&lab)
                );
                let [next, ..] = percents(&lab);
                if next != share {
                    let total = lab.scene::<Canary>().counter("predictions_v2");
                    assert!(next == 5 || total > served, "{}", replay(&lab));
                    share = next;
                    served = total;
                }
            }
        }
    }
}

#[test]
fn a_user_cannot_send_all_traffic_to_an_untried_model() {
    let untried = play::<Canary>(MANUAL, "1s rollout 100", "9s", 1);
    expect_rollout(&untried, [0; 3], 0.0);
    assert_eq!(number(&untried, "aborts"), 1.0);
    let tried = play::<Canary>(MANUAL, "1s rollout 20; 6s rollout 100", "9s", 1);
    expect_rollout(&tried, [100; 3], 0.0);
}

#[test]
fn health_follows_the_share_of_a_bad_model() {
    let params = format!(
        "{MANUAL} roll_back=false canary_extra_errors_percent=40 canary_extra_latency_ms=300"
    );
    for (commands, expected) in [
        ("", [1.0, 120.0]),
        ("1s rollout 5", [3.0, 120.0]),
        ("1s rollout 50", [21.0, 420.0]),
        ("1s rollout 50; 9s rollout 0", [1.0, 120.0]),
    ] {
        let lab = play::<Canary>(&params, commands, "20s", 1);
        let health = numbers(&lab, ["node.A.error_rate_percent", "node.A.p95_ms"]);
        assert_eq!(health, expected, "{commands}");
    }
}

#[test]
fn a_bad_model_is_rolled_back() {
    for seed in seeds(10, 200) {
        let params = format!("{HEALTHY} to_all=true canary_extra_errors_percent=100");
        let lab = play::<Canary>(&params, "", "30s", seed);
        expect_rollout(&lab, [0; 3], 0.0);
        assert_eq!(
            numbers(&lab, ["commits", "rollbacks"]),
            [1.0, 1.0],
            "{}",
            replay(&lab)
        );
    }
}

/// Recovery never restores an aborted split.
#[test]
fn a_restart_finds_the_last_committed_state() {
    let commands = "1s rollout 20; 3s degrade C; 3100ms rollout 50; 5s crash B; 6s restart B; \
                    6s crash A; 7s restart A";
    let lab = play::<Canary>(
        "error_rate_percent=1 steps=false roll_back=false",
        commands,
        "8s",
        1,
    );
    expect_rollout(&lab, [20; 3], 0.0);
    let run = lab.scene::<Canary>();
    assert_eq!(run.disk(B).log.last().unwrap().1, Status::Aborted);
    assert!(run.ids().all(|id| run.node(id).routing.percent == 20));
    let emptied = play::<Canary>(
        MANUAL,
        "1s rollout 20; 3s restart A --empty; 6s rollout 50",
        "9s",
        1,
    );
    expect_rollout(&emptied, [50; 3], 0.0);
}

/// Checks about 4,000 requests at 20%, to within four standard deviations.
#[test]
fn predictions_follow_the_weights() {
    for seed in seeds(20, 200) {
        let params = "error_rate_percent=1 steps=false predict_every=10ms";
        let lab = play::<Canary>(params, "1s rollout 20", "15s", seed);
        let sampled = number(&lab, "weight_sampled");
        assert!((sampled - 0.2).abs() < 0.025, "{sampled}: {}", replay(&lab));
    }
}

/// Crashes and restarts each node at the time of each event in a rollout.
#[test]
fn a_crash_at_every_step() {
    let start = || play::<Canary>(HEALTHY, "", "1900ms", 3);
    let mut lab = start();
    let mut event_times = BTreeSet::new();
    while lab.now() < Time::from_millis(4_500) && lab.step() {
        event_times.insert(lab.now());
    }
    assert!(event_times.len() > 50, "{}", event_times.len());
    let mut outcomes = BTreeSet::new();
    for node in ["A", "B", "C"] {
        for at in &event_times {
            let mut lab = start();
            lab.insert(*at, &format!("crash {node}")).unwrap();
            lab.insert(*at + Span::from_secs(5), &format!("restart {node}"))
                .unwrap();
            seek(&mut lab, "25s");
            let [percent, ..] = percents(&lab);
            expect_rollout(&lab, [percent; 3], 0.0);
            outcomes.insert((percent, number(&lab, "aborts") as u32));
        }
    }
    assert!(outcomes.len() > 1, "{outcomes:?}");
}

/// A random fault or repair.
fn random_fault(random: &mut Stream, may_erase_disks: bool) -> String {
    let node = ["A", "B", "C"][random.index(3)];
    let other = ["B", "C", "A"][random.index(3)];
    match random.index(14) {
        0..=2 => format!("crash {node}"),
        3..=6 => format!("restart {node}"),
        7 => format!("partition {node}"),
        8 if node != other => format!("cut {node}>{other}"),
        9 => format!("loss {}", random.index(30)),
        10 => format!("duplication {}", random.index(30)),
        11 if may_erase_disks => format!("restart {node} --empty"),
        12 => format!("latency 5-{}ms", random.range(50, 900)),
        _ => "heal".to_owned(),
    }
}

#[test]
fn all_nodes_eventually_agree_after_random_faults() {
    for seed in seeds(200, 5_000) {
        let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
        let values = Values::parse(Canary::info().params, &[("error_rate_percent", "2")]).unwrap();
        let mut lab = Lab::start::<Canary>(&values, seed);
        let mut at = Time::from_secs(1);
        while at < Time::from_secs(40) {
            at += random.span(Span::from_millis(20), Span::from_millis(900));
            seek(&mut lab, &at.to_string());
            let text = match random.index(4) {
                0 => format!("rollout {}", random.index(101)),
                1 => format!("{} B", ["degrade", "recover"][random.index(2)]),
                _ => random_fault(random, false),
            };
            // A rejects commands while it is down or collecting votes.
            let _ = lab.insert(at, &text);
        }
        let repairs = ["heal", "loss 0", "duplication 0", "latency 5-15ms"];
        for text in repairs
            .into_iter()
            .chain(["restart A", "restart B", "restart C"])
        {
            let _ = lab.insert(at, text);
        }
        seek(&mut lab, "60s");
        let [percent, ..] = percents(&lab);
        expect_rollout(&lab, [percent; 3], 0.0);
        for text in ["recover A", "recover B", "recover C"] {
            lab.insert(lab.now(), text).unwrap();
        }
        // Retry the rollout until it commits, because a link that was cut during message loss stays
        // lossy, and a lost vote counts as No.
        for second in (60..120).step_by(3) {
            if percents(&lab) != [33; 3] {
                lab.insert(lab.now(), "rollout 33").unwrap();
            }
            seek(&mut lab, &format!("{}s", second + 3));
        }
        expect_rollout(&lab, [33; 3], 0.0);
    }
}

/// Runs with the given rules under random faults, for 60 s or until the nodes disagree.
fn run_with_rules(rules: Rules, may_erase_disks: bool, seed: u64) -> Agreement {
    let values = Values::parse(Canary::info().params, &[("error_rate_percent", "1")]).unwrap();
    let settings = Settings {
        rules,
        ..Settings::read(&values)
    };
    let network = Network::around(settings.latency);
    let mut world: World<Node> = World::new(settings, NODES, network, seed);
    let mut agreement = Agreement::default();
    let names = ["A", "B", "C"].map(Into::into);
    let random = &mut Stream::derive(seed, Purpose::Chaos, 1);
    let mut at = Time::from_secs(1);
    while at < Time::from_secs(60) && !agreement.is_broken() {
        at += random.span(Span::from_millis(20), Span::from_millis(900));
        while world.next_time().is_some_and(|next| next <= at) {
            world.run_until(at, 1);
            agreement.observe(&world);
        }
        let percent = random.index(101) as u32;
        world.command(COORDINATOR, NodeCommand::RollOut { percent });
        let text = random_fault(random, may_erase_disks);
        let fault = read_fault(&Words::new(&text).unwrap(), Names(&names));
        // Ignore faults that do not apply, such as restarting a running node.
        let _ = world.apply(&fault.unwrap().unwrap());
        agreement.observe(&world);
    }
    agreement
}

/// Leaving out a rule must cause a violation, and keeping all must not.
#[test]
fn leaving_out_a_rule_breaks_agreement() {
    let all = Rules::default();
    let unilateral = Rules {
        waits_for_decision: false,
        ..all
    };
    let reused_versions = Rules {
        versions_are_new: false,
        ..all
    };
    let found = (1..=300).any(|seed| run_with_rules(unilateral, false, seed).is_decision_broken);
    assert!(found, "no unilateral abort broke atomicity");
    let found =
        (1..=3_000).any(|seed| run_with_rules(reused_versions, true, seed).is_version_broken);
    assert!(found, "no version was committed twice");
    for seed in seeds(200, 5_000) {
        let agreement = run_with_rules(all, true, seed);
        assert!(!agreement.is_broken(), "seed {seed}: {agreement:?}");
    }
}

/// Forces a state that the protocol forbids: B commits, A finds no decision and aborts.
#[test]
fn a_unilateral_commit_breaks_agreement() {
    let commands = "1s latency 100-100ms; 2s rollout 20; 2150ms crash A; 2500ms crash C; \
                    3s go-alone B; 4s restart A; 5s restart C";
    let lab = play::<Canary>(MANUAL, commands, "20s", 1);
    assert_eq!(percents(&lab), [0, 20, 0], "{}", replay(&lab));
    assert!(is_violated(&lab, "one_decision"), "{}", replay(&lab));
    expect_said(&lab, &["0% or 20%", "the nodes disagree"]);
    let again = play::<Canary>(MANUAL, &format!("{commands}; 10s rollout 50"), "20s", 1);
    assert_eq!(percents(&again), [50; 3], "{}", replay(&again));
}

#[test]
fn the_mechanism_shows_votes_and_then_the_commit() {
    let mut lab = play::<Canary>(MANUAL, "0s latency 100-100ms; 2s rollout 20", "2150ms", 1);
    let view = lab.view();
    let roles: Vec<&str> = view.cluster.nodes.iter().map(|node| &*node.role).collect();
    assert_eq!(roles, ["Coordinator", "Prepared", "Prepared"]);
    let votes = view
        .cluster
        .messages
        .iter()
        .filter(|message| message.name == "Yes");
    assert_eq!(
        votes
            .filter(|message| message.reply && message.to == 0)
            .count(),
        2
    );
    let description = view.mechanism.describe();
    assert_eq!(description[1], "A holds 0 of 3 Yes votes.");
    assert_eq!(
        description[3],
        "B sends 0% of its requests to v2 and has 20% staged."
    );

    seek(&mut lab, "2400ms");
    let view = lab.view();
    assert!(view.cluster.nodes.iter().all(|node| node.timer.is_none()));
    assert_eq!(
        view.mechanism.describe()[2],
        "B sends 20% of its requests to v2."
    );

    let again = "0s latency 100-100ms; 2s rollout 20; 3s rollout 50";
    let view = play::<Canary>(MANUAL, again, "3050ms", 1).view();
    assert_eq!(&*view.cluster.nodes[1].role, "Participant");
}

#[test]
fn the_mechanism_names_a_veto_a_block_and_a_broken_promise() {
    let crash = "0s latency 100-100ms; 2s rollout 20; 2150ms crash A";
    let restart = format!("{crash}; 4s restart A");
    let unilateral = format!("{crash}; 2500ms crash C; 3s go-alone B; 4s restart A");
    for (commands, expected) in [
        (
            "1s degrade C; 2s rollout 20",
            "C voted No, so A has aborted",
        ),
        ("1s crash C; 2s rollout 20", "a Yes is missing"),
        (&restart, "A restarted with no decision in its log"),
        (crash, "Blocked: B and C voted Yes"),
        (&unilateral, "20% is both committed and aborted."),
    ] {
        let description = play::<Canary>(MANUAL, commands, "8s", 1)
            .view()
            .mechanism
            .describe();
        assert!(description[0].contains(expected), "{description:?}");
    }
}

/// A proposal of 20% at 2 s, whose votes are on their way from 2.3 s to 2.6 s.
fn play_proposal(commands: &str) -> Lab {
    let commands = format!("0s latency 300-300ms; 2s rollout 20; {commands}");
    play::<Canary>(
        "error_rate_percent=1 steps=false roll_back=false",
        &commands,
        "8s",
        1,
    )
}

#[test]
fn the_charts_show_the_share_the_time_in_doubt_and_the_errors() {
    let view = play_proposal("5s degrade C").view();
    let charts = view.stage.charts();
    assert_eq!(
        charts[0].lines()[0].points(),
        [(0.0, 0.0), (2.6, 20.0), (8.0, 20.0)]
    );
    let lane = "Node B: 0% from 0 s to 2.3 s, In doubt from 2.3 s to 2.9 s, 20% from 2.9 s to 8 s.";
    assert!(charts[0].describe().contains(&lane.into()));
    assert!(charts[0].says("20% agreed"));
    let vetoed = play_proposal("2100ms degrade C").view().stage;
    assert!(!vetoed.charts()[0].says("20% agreed"));
    assert_eq!(charts[1].lines()[0].points().last(), Some(&(8.0, 10.0)));
}

#[test]
fn a_veto_and_a_blocked_round_are_narrated() {
    assert_eq!(
        faultline_runtime::testing::told(&play_proposal("2100ms degrade C"), 6),
        [
            "Node A proposes sending 20% of traffic to v2.",
            "Node C becomes unhealthy.",
            "Node B votes Yes to 20%.",
            "Node C votes No to 20%.",
            "Node A aborts 20% after a No vote.",
            "Node B stays at 0%.",
        ]
    );
    assert_eq!(
        faultline_runtime::testing::told(&play_proposal("2450ms crash A; 8s go-alone B"), 4),
        [
            "Node A crashes.",
            "Node B is blocked, as it cannot learn the decision.",
            "Node C is blocked, as it cannot learn the decision.",
            "Node B switches to 20% without waiting for the decision.",
        ]
    );
}
