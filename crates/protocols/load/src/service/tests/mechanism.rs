//! Tests of the mechanism view at known moments.

use faultline_runtime::Lab;
use faultline_runtime::testing::{expect_said, illegible, seek};
use faultline_view::Tone;

use super::run;
use crate::service::figures::whole_percents;
use crate::testing::mechanism_on_a_phone;

pub fn expect_described(lab: &Lab, phrase: &str) {
    let sentences = lab.view().mechanism.describe().join(" ");
    assert!(sentences.contains(phrase), "no {phrase:?} in {sentences}");
}

/// The parameters and commands of each run whose diagram is checked for legibility.
const SCENARIOS: [(&str, &str); 15] = [
    ("policy=round-robin", "1s slow 3 10; 2s crash 1; 2s pause 2"),
    ("policy=adaptive nodes=5", "1s slow 3 10; 5s crash balancer"),
    (
        "policy=weighted nodes=7 slow_node=2",
        "2s partition client,balancer|1,2,3,4,5,6,7",
    ),
    (
        "policy=least-connections nodes=10 rate=400",
        "1s crash 10; 5s crash client",
    ),
    ("policy=power-of-two nodes=12", "1s crash 3"),
    ("nodes=20", "1s crash 3"),
    ("nodes=150 health_check=0s", ""),
    ("policy=none nodes=1 discipline=fifo", ""),
    ("workers=4 discipline=fifo rate=200", "2s crash 2"),
    ("phase=3 workers=64 concurrency=200", "5s crash 2"),
    ("phase=4 slow_node=0 load_factor=32", "2s slow 1 3"),
    ("phase=4", "2s add; 2s add"),
    (
        "policy=none arrivals=none nodes=5",
        "1s pause 3; 1s health 3; 5s crash client",
    ),
    ("arrivals=none", "1s put user_1 Alice; 2s health 2"),
    ("policy=none arrivals=none nodes=30", "1s health 3"),
];

#[test]
fn round_robin_queues_requests_at_the_slow_server() {
    let set = "policy=round-robin arrivals=even rate=30 discipline=fifo";
    let lab = run(set, "0s slow 3 10", "3020ms");
    let nodes = lab.view().cluster.nodes;
    let queues: Vec<_> = nodes.iter().filter_map(|node| node.queue).collect();
    assert!(queues[..2] == [0, 0] && queues[2] > 15, "{queues:?}");
    assert_eq!(&*nodes[4].state, "10× slower");
    expect_described(&lab, "gets 33% of the traffic");
}

#[test]
fn a_server_that_returns_errors_has_the_colour_of_failure() {
    let server = run("", "1s reject 2", "2s").view().cluster.nodes.remove(3);
    assert_eq!((&*server.state, server.tone), ("failing", Tone::Bad));
}

#[test]
fn routing_by_hand_announces_only_the_pick_of_the_user() {
    let set = "policy=least-connections arrivals=none route_by_hand=on";
    let mut lab = run(set, "2s route 3", "1s");
    let sentences = lab.view().mechanism.describe().join(" ");
    assert!(!sentences.contains("will pick"), "{sentences}");
    seek(&mut lab, "3s");
    expect_described(&lab, "It will pick server 3.");
}

#[test]
fn the_balancer_picks_the_server_that_it_announces() {
    for policy in ["round-robin", "least-connections"] {
        let set = format!("policy={policy} arrivals=none load_factor=35");
        let mut lab = run(&set, "1s put a 1; 1100ms put b 2", "1050ms");
        expect_described(&lab, "It will pick server 2.");
        seek(&mut lab, "1150ms");
        expect_described(&lab, "Server 2 has 1 request active");
    }
}

#[test]
fn the_timeout_runs_down_while_a_server_is_silent() {
    let set = "policy=none arrivals=none timeout=4s";
    let mut lab = run(set, "0s crash 1; 1s health 1", "4s");
    let client = lab.view().cluster.nodes.remove(0);
    assert_eq!(
        (client.timer, &*client.state),
        (Some(0.25), "timeout in 1.0 s")
    );
    expect_described(&lab, "GET /health: silence for 3.0 s.");
    seek(&mut lab, "6s");
    expect_described(&lab, "silence, then a timeout.");
}

#[test]
fn each_server_keeps_its_own_late_reply() {
    let commands = "0s pause 1; 0s pause 2; 1s health 1; 2s health 2; 5s resume 1; 6s resume 2";
    let lab = run("policy=none arrivals=none timeout=2s", commands, "7s");
    let sentences = lab.view().mechanism.describe().join(" ");
    assert_eq!(sentences.matches("late reply").count(), 2, "{sentences}");
}

#[test]
fn the_mechanism_is_legible_in_every_state() {
    let mut problems = Vec::new();
    for (set, commands) in SCENARIOS {
        let mut lab = run(set, commands, "0s");
        for at in ["0s", "1003ms", "3051ms", "7777ms"] {
            seek(&mut lab, at);
            problems.extend(
                illegible(&lab)
                    .iter()
                    .map(|problem| format!("{set}, {problem}")),
            );
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn equal_shares_are_rounded_up_only_if_their_total_stays_within_100() {
    assert_eq!(whole_percents(&[3; 100]), [1; 100]);
    assert_eq!(whole_percents(&[3; 101]), [0; 101]);
    let shares = whole_percents(&[vec![9; 50], vec![1; 950]].concat());
    assert_eq!(shares, [vec![1; 50], vec![0; 950]].concat());
}

#[test]
fn shares_never_add_up_to_more_than_the_whole() {
    let shares = |counts: [u32; 3]| whole_percents(&counts);
    assert_eq!(shares([478, 457, 65]), [48, 46, 6]);
    assert_eq!(shares([7, 7, 7]), [33; 3]);
    assert_eq!(shares([0, 0, 0]), [0; 3]);
    for code in 1..8_000 {
        let counts = [code % 20, code / 20 % 20, code / 400];
        let total: u64 = shares(counts).iter().sum();
        assert!((98..=100).contains(&total), "{counts:?}");
    }
}

#[test]
fn a_write_that_timed_out_stays_in_sight_after_the_next_call() {
    let set = "policy=none arrivals=none timeout=1s";
    for (resumed, is_shown) in [("100ms", false), ("2s", true)] {
        let commands = format!("0s pause 1; 0s put k Bob; {resumed} resume 1; 3s get k");
        let list = mechanism_on_a_phone(&run(set, &commands, "5s"), &[]);
        assert_eq!(list.texts().contains(&"PUT k"), is_shown);
    }
}

#[test]
fn a_run_without_a_balancer_says_where_its_requests_go() {
    let route = "everything goes to server 1";
    let lab = run("policy=none", "", "2s");
    expect_described(&lab, &format!("No load balancer: {route}."));
    expect_said(&lab, &["No load balancer", route]);
    let picture = mechanism_on_a_phone(&lab, &[]);
    assert!(picture.texts().contains(&"No load balancer"));
    // Manual requests can go to any server, and a single server needs no balancer.
    expect_said(&run("policy=none arrivals=none", "", "2s"), &["3 servers"]);
    expect_said(&run("policy=none nodes=1", "", "2s"), &["One server"]);
}

#[test]
fn the_shares_name_the_window_that_they_cover() {
    for (window, phrase) in [("10s", "last 10 s"), ("2500ms", "last 2.5 s")] {
        let set = format!("policy=least-connections nodes=5 rate=0.5 window={window}");
        let lab = run(&format!("{set} discipline=fifo"), "", "30s");
        expect_described(&lab, &format!("The shares cover the {phrase}."));
        let picture = mechanism_on_a_phone(&lab, &[]);
        let texts = picture.texts();
        assert!(texts.contains(&&*format!("({phrase})")), "{texts:?}");
    }
}
