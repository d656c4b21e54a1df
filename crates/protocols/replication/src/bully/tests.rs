//! Who leads after which faults, over many seeds, and settings under which two lead at once.

use faultline_runtime::testing::told;
use faultline_runtime::testing::{
    Pairs, expect_said, is_violated, number, play, replay, run, seek,
};
use faultline_runtime::{Lab, PropertyState};
use faultline_testing::seeds;
use faultline_view::display::Size;
use faultline_view::theme::Theme;

use super::{Bully, Summary};

/// All running nodes follow one leader, and that one alone leads.
fn assert_leads(lab: &Lab, leader: u32) {
    let found = ["leader", "leaders", "followers"].map(|name| number(lab, name));
    let expected = [leader.into(), 1.0, number(lab, "nodes_up")];
    assert_eq!(found, expected, "{}", replay(lab));
}

/// Checks, over many seeds, which node leads at each of these times.
fn assert_leaders_at(params: Pairs, commands: Pairs, moments: &[(&str, u32)]) {
    for seed in seeds(20, 100) {
        let mut lab = run::<Bully>(params, commands, "0s", seed);
        for (at, leader) in moments {
            seek(&mut lab, at);
            assert_leads(&lab, *leader);
        }
    }
}

#[test]
fn the_latest_election_has_only_the_nodes_that_were_started() {
    let commands = [
        ("0s", "crash 1"),
        ("0s", "crash 2"),
        ("0s", "crash 3"),
        ("200ms", "restart 1"),
    ];
    let lab = run::<Bully>(&[], &commands, "2s", 1);
    let steps = &lab.scene::<Bully>().system.election.steps;
    let actors: Vec<u32> = steps.iter().map(|step| step.node.0 + 1).collect();
    assert_eq!(actors, [1, 1, 1]);
}

#[test]
fn the_highest_running_node_leads() {
    for nodes in 2..=9 {
        assert_leaders_at(&[("nodes", &nodes.to_string())], &[], &[("1s", nodes)]);
    }
    let crashes = [
        ("8s", "kill 5"),
        ("9s", "kill 4"),
        ("20s", "kill 1"),
        ("21s", "restart 4"),
        ("30s", "kill 4"),
        ("31s", "restart 1"),
    ];
    let moments = [("19s", 3), ("29s", 4), ("45s", 3)];
    assert_leaders_at(&[("nodes", "5")], &crashes, &moments);
    let losses = [
        ("0s", "loss 50"),
        ("5s", "latency 1-1500ms"),
        ("20s", "pause 3"),
        ("25s", "resume 3"),
        ("30s", "latency 5-15ms"),
        ("30s", "loss 0"),
    ];
    assert_leaders_at(&[], &losses, &[("45s", 3)]);
    // The timeout may exceed the poll interval.
    for timeout in ["3s", "4s", "10s"] {
        assert_leaders_at(
            &[("timeout", timeout)],
            &[("10s", "crash 3")],
            &[("50s", 2)],
        );
    }
}

/// The expected timing was measured on the workshop's real implementation: node 2 leads about 2 to
/// 4 s after node 3 is killed, and node 3 leads again 1 s after it restarts.
#[test]
fn the_next_highest_takes_over_and_the_highest_takes_it_back() {
    let commands = [("10s", "kill 3"), ("20s", "restart 3")];
    let moments = [("9999ms", 3), ("19999ms", 2), ("21s", 3), ("40s", 3)];
    assert_leaders_at(&[], &commands, &moments);
    let gap = |seed| {
        let lab = run::<Bully>(&[], &commands, "40s", seed);
        assert!(!is_violated(&lab, "one_leader"), "{}", replay(&lab));
        assert!(
            number(&lab, "two_leaders_ms") < 16.0,
            "two nodes may lead only while a Coordinator message is in flight"
        );
        number(&lab, "leaderless_ms")
    };
    let gaps: Vec<f64> = (1..=200).map(gap).collect();
    // The next poll comes within 3 s, and two timeouts of 1 s follow.
    assert!(gaps.iter().all(|gap| (2_000.0..5_030.0).contains(gap)));
    let mean = gaps.iter().sum::<f64>() / gaps.len() as f64;
    // Two nodes poll every 3 s, so the earlier of their polls comes after 1 s on average.
    assert!((2_800.0..3_200.0).contains(&mean), "{mean}");
}

/// Each of these network faults must produce two leaders at once.
#[test]
fn a_partition_a_slow_link_and_lost_answers_make_two_leaders() {
    let partition: Pairs = &[("10s", "partition 1,2|3"), ("30s", "heal")];
    let cases: [(Pairs, Pairs, &str, f64); 4] = [
        (&[], partition, "29s", 2.0),
        // Polls that check only for liveness never reveal the second leader.
        (&[("polls_ask", "life")], partition, "60s", 2.0),
        (
            &[("trouble", "lost-answers")],
            &[("10s", "kill 3")],
            "30s",
            2.0,
        ),
        (&[("trouble", "slow-link")], &[], "30s", 1.0),
    ];
    for (params, commands, until, leaders) in cases {
        for seed in seeds(20, 50) {
            let lab = run::<Bully>(params, commands, until, seed);
            assert!(number(&lab, "leaders") >= leaders, "{}", replay(&lab));
            assert_eq!(number(&lab, "leaders_max"), 2.0, "{}", replay(&lab));
            let caught = leaders < 2.0 || is_violated(&lab, "one_leader");
            assert!(caught, "{}", replay(&lab));
        }
    }
    // Node 2 finds that node 3 is back when it next polls the higher nodes.
    assert_leaders_at(&[], partition, &[("9s", 3), ("34s", 3)]);
    let healthy = run::<Bully>(&[], &[], "30s", 42).properties();
    assert_eq!(healthy[2].state, PropertyState::Open, "{healthy:?}");
}

#[test]
fn the_log_and_the_chart_show_who_led_when() {
    let commands = [("10s", "kill 3"), ("20s", "restart 3"), ("30s", "pause 3")];
    let lab = run::<Bully>(&[], &commands, "40s", 42);
    let text = lab.text();
    for line in [
        "   0.000 s [Node 1] Initiating Election...",
        "[Node 3] Received Election from Node 1",
        "[Node 1] New Leader: 3",
        "Leader 3 is DOWN. Starting election...",
        "[Node 2] I am the LEADER 👑",
        "\n\nNode 1 | 8001 | FOLLOWER\nNode 2 | 8002 | LEADER 👑\nNode 3 | 8003 | [OFFLINE]\n",
    ] {
        assert!(text.contains(line), "{line} is not in\n{text}");
    }
    expect_said(
        &lab,
        &[
            "Node 3: Leads from 0 s to 10 s, Crashed from 10 s to 20 s, Leads from 20 s to 30 s, \
             Paused from 30 s to 40 s.",
        ],
    );
}

#[test]
fn the_mechanism_follows_an_election_after_a_crash() {
    let mut lab = play::<Bully>("", "3s crash 3", "3s", 18);
    assert_eq!(
        lab.view().mechanism.describe()[0],
        "No leader: nobody has noticed yet."
    );
    while !lab.view().cluster.nodes[1].candidate {
        lab.step();
    }
    let cluster = lab.view().cluster;
    assert_eq!(&*cluster.nodes[2].state, "former leader");
    assert_eq!(&*cluster.nodes[1].state, "timeout in 1.0 s");
    let challenge = cluster
        .messages
        .iter()
        .find(|message| message.from == 1 && message.to == 2);
    assert_eq!(challenge.map(|message| &*message.name), Some("Election"));

    seek(&mut lab, "11s");
    let description = lab.view().mechanism.describe();
    assert_eq!(
        description[0],
        "Node 2 is the leader: it has the highest live ID."
    );
    let last = [
        "Node 2 got no OK in time.",
        "Node 2 sent Coordinator to nodes 1 and 3.",
    ];
    assert_eq!(description[description.len() - 2..], last);
}

#[test]
fn the_mechanism_counts_every_message_of_an_election() {
    let lab = play::<Bully>("nodes=5 poll_every=60s", "", "200ms", 1);
    let counted: u32 = lab.scene::<Bully>().system.election.sent.iter().sum();
    assert_eq!(f64::from(counted), number(&lab, "messages_sent"));
}

#[test]
fn the_mechanism_flags_a_split_brain() {
    let view = play::<Bully>("", "5s partition 3|1,2", "15s", 18).view();
    let leads: Vec<bool> = view.cluster.nodes.iter().map(|node| node.lead).collect();
    assert_eq!(leads, [false, true, true]);
    assert_eq!(
        view.mechanism.describe()[0],
        "Split brain: nodes 2 and 3 both lead."
    );
}

#[test]
fn the_chart_is_at_zero_for_as_long_as_nobody_leads() {
    let lab = play::<Bully>("", "3s crash 3", "15s", 18);
    let stage = lab.view().stage;
    let points = stage.charts()[0].lines()[0].points();
    let [.., (3.0, 0.0), (elected, 1.0), (15.0, 1.0)] = *points else {
        panic!("{points:?}")
    };
    assert!(((elected - 3.0) * 1_000.0 - number(&lab, "leaderless_ms")).abs() < 1.0);
}

#[test]
fn events_explain_why_the_leader_changes() {
    let lab = play::<Bully>("latency=200ms", "3s crash 3; 9s restart 3", "15s", 18);
    assert_eq!(
        told(&lab, 64),
        [
            "Node 3 becomes the leader.",
            "Every running node now follows node 3.",
            "Node 3 crashes.",
            "Node 1 gets no reply from node 3 and calls an election.",
            "Node 2 becomes the leader after 3.6 s without one.",
            "Every running node now follows node 2.",
            "Node 3 restarts.",
            "Node 3 remembers no leader and calls an election.",
            "Node 3 declares itself leader, so 2 nodes now lead.",
            "Node 2 steps down in favour of a higher node.",
            "Every running node now follows node 3.",
        ]
    );
}

#[test]
fn the_legend_explains_leading_and_silence_once_each() {
    let lab = play::<Bully>("nodes=5 latency=250ms timeout=100ms", "", "15s", 1);
    let svg = lab.view().stage.charts()[0].svg(Size::new(380.0, 360.0), &Theme::LIGHT);
    let counts = [">Leads<", ">Silence<"].map(|label| svg.matches(label).count());
    assert_eq!(counts, [1, 1], "{svg}");
}

/// Node 1 challenges nodes 2 and 3. Node 2 answers, challenges node 3, and then sends Coordinator
/// to both.
#[test]
fn a_takeover_counts_only_the_messages_of_its_own_election() {
    let lab = play::<Bully>("latency=200ms", "3s crash 3; 9s restart 3", "15s", 18);
    let takeover = Summary::of(&lab).takeover.unwrap();
    assert_eq!((takeover.leader, takeover.messages), (2, 6));
    expect_said(
        &lab,
        &["3.6 s without a leader", "6 messages to elect node 2"],
    );
}

#[test]
fn the_lanes_of_a_run_with_constant_elections_reach_back_to_its_start() {
    for timeout in ["10ms", "50ms", "300ms"] {
        let lab = play::<Bully>(&format!("nodes=9 timeout={timeout}"), "", "30s", 1);
        let run = lab.scene::<Bully>();
        for node in run.ids() {
            let (_, from, _) = run.system.roles.of(node, run.now()).next().unwrap();
            assert_eq!(from.as_nanos(), 0, "{timeout}");
        }
    }
}
