//! The seven demonstrations, and their moves.

use faultline_sim::Time;
use faultline_systems::{Lab, MetricValue};
use faultline_view::NodeStatus;

use super::{Demo, Move};
use crate::question::Changes;

/// A slow server's speed, as the command `size` takes it.
const SLOW_SERVER_SIZE: &str = "0.25";
/// The requests in a burst, which is more than a bucket holds.
pub(super) const BURST_REQUESTS: u64 = 12;
/// The sizes of the ring at which the picture and its sentence stay clear.
const RING_NODES: std::ops::RangeInclusive<usize> = 2..=6;

/// Every demonstration, in the order of the course.
pub static DEMOS: [Demo; 7] = [
    Demo {
        title: "Load balancing",
        lesson: "03-balancing",
        system: "service",
        introduction: "A load balancer sends each request to the least busy server.",
        start: Time::from_millis(10_000),
        speed: 1.5,
        hidden: &["policy", "picks", "health"],
        setup: Changes::params(&[
            ("latency", "200ms"),
            ("load_factor", "33"),
            ("discipline", "fifo"),
            ("policy", "least-connections"),
            ("arrivals", "even"),
            ("rate", "5"),
            ("window", "6s"),
            ("timeout", "1m"),
        ]),
        suggest: |lab| {
            let slow = numbered_nodes(lab)
                .into_iter()
                .find(|node| is_slow(lab, node));
            resize(lab, slow.as_deref().unwrap_or("2"))
        },
        on_node: |lab, node| is_numbered(node).then(|| resize(lab, node)),
    },
    Demo {
        title: "Rate limiting",
        lesson: "04-rate-limiting",
        system: "rate-limit",
        introduction: "Each request takes a token from its user\u{2019}s bucket, which slowly refills.",
        start: Time::from_millis(2_100),
        speed: 1.0,
        hidden: &["trace", "level"],
        setup: Changes::params(&[
            ("refill", "1"),
            ("latency", "400ms"),
            ("good_every", "2s"),
            ("bad_every", "1m"),
        ]),
        suggest: |_| burst("bad"),
        on_node: |_, node| matches!(node, "good" | "bad").then(|| burst(node)),
    },
    Demo {
        title: "Consistent hashing",
        lesson: "05-sharding",
        system: "sharding",
        introduction: "A hash ring decides which node stores each of 1,000 keys.",
        start: Time::from_millis(600),
        speed: 1.0,
        hidden: &["lookup", "weights", "virtual-nodes"],
        setup: Changes::params(&[
            ("change", "none"),
            ("lookups_per_s", "2"),
            ("transfer_gap", "20ms"),
            ("picture", "totals"),
        ]),
        suggest: |lab| match &ring_members(lab)[..] {
            members @ [.., last] if members.len() >= *RING_NODES.end() => remove(last),
            members => add(members),
        },
        on_node: |lab, node| {
            let members = ring_members(lab);
            let is_member = members.iter().any(|member| member == node);
            (is_member && members.len() > *RING_NODES.start()).then(|| remove(node))
        },
    },
    Demo {
        title: "Quorums",
        lesson: "06-quorums",
        system: "quorum",
        introduction: "Three nodes store one value, and each read or write waits for two of them.",
        start: Time::from_millis(2_100),
        speed: 0.5,
        hidden: &["availability", "rule"],
        setup: Changes::params(&[("scenario", "workload"), ("timeout", "500ms")]),
        suggest: |lab| {
            let nodes = numbered_nodes(lab);
            let down = nodes.iter().filter(|node| is_down(lab, node)).count();
            // Suggest crashing nodes until the quorum is lost, and then restarting one.
            let has_quorum = 2 * down < nodes.len();
            let next = nodes.iter().rfind(|node| is_down(lab, node) != has_quorum);
            crash_or_restart(lab, next.map_or("1", String::as_str))
        },
        on_node: |lab, node| is_numbered(node).then(|| crash_or_restart(lab, node)),
    },
    Demo {
        title: "Gossip",
        lesson: "08-gossip",
        system: "gossip",
        introduction: "Once a second, each node passes its news to one other, chosen at random.",
        start: Time::from_millis(1_100),
        speed: 1.5,
        hidden: &["curve", "tree"],
        setup: Changes::params(&[
            ("nodes", "40"),
            ("lockstep", "on"),
            ("period", "1s"),
            ("first_update", "0s"),
            ("latency", "300ms"),
        ]),
        suggest: |_| update("1"),
        on_node: |_, node| Some(update(node)),
    },
    Demo {
        title: "Leader election",
        lesson: "09-bully",
        system: "bully",
        introduction: "These five nodes have chosen the one with the highest number as their leader.",
        start: Time::from_millis(3_200),
        speed: 1.0,
        hidden: &["sequence"],
        setup: Changes::params(&[("nodes", "5"), ("latency", "250ms"), ("poll_every", "2s")]),
        suggest: |lab| election_move(lab, numbered_nodes(lab).last().map_or("1", String::as_str)),
        on_node: |lab, node| Some(election_move(lab, node)),
    },
    Demo {
        title: "Circuit breaker",
        lesson: "10-breaker",
        system: "breaker",
        introduction: "A circuit breaker lets requests through for as long as they succeed.",
        start: Time::from_millis(1_500),
        speed: 1.0,
        hidden: &["caption"],
        setup: Changes::params(&[("latency", "200ms"), ("pause", "500ms"), ("recovery", "4s")]),
        suggest: fail_or_recover,
        on_node: |lab, node| (node == "server").then(|| fail_or_recover(lab)),
    },
];

impl Move {
    /// Creates a move from its verb, given in the imperative and in the past tense, and its object.
    fn new([imperative, past]: [&str; 2], object: &str, command: String) -> Self {
        Self {
            label: format!("{imperative} {object}"),
            report: format!("You {past} {object}."),
            command,
        }
    }
}

fn is_numbered(node: &str) -> bool {
    node.parse::<u32>().is_ok()
}

/// The servers or replicas, without clients and load balancers.
pub(super) fn numbered_nodes(lab: &Lab) -> Vec<String> {
    let names = lab.node_names().into_iter();
    let names = names.map(|name| name.to_string());
    names.filter(|name| is_numbered(name)).collect()
}

pub(super) fn is_down(lab: &Lab, node: &str) -> bool {
    lab.inspect(node)
        .is_some_and(|report| report.status == NodeStatus::Down)
}

/// The text of the latest command that begins with `start`.
fn latest_command(lab: &Lab, start: &str) -> Option<String> {
    let texts = lab.commands().into_iter().map(|command| command.text);
    texts.rev().find(|text| text.starts_with(start))
}

fn is_slow(lab: &Lab, server: &str) -> bool {
    latest_command(lab, &format!("size {server} "))
        .is_some_and(|text| text.ends_with(SLOW_SERVER_SIZE))
}

fn resize(lab: &Lab, server: &str) -> Move {
    let (verb, size) = if is_slow(lab, server) {
        (["Speed up", "sped up"], "1")
    } else {
        (["Slow down", "slowed down"], SLOW_SERVER_SIZE)
    };
    let command = format!("size {server} {size}");
    Move::new(verb, &format!("server {server}"), command)
}

fn burst(user: &str) -> Move {
    let command = format!("burst {user} {BURST_REQUESTS}");
    Move::new(
        ["Send", "sent"],
        &format!("{BURST_REQUESTS} requests at once"),
        command,
    )
}

/// The ring's nodes once every command has taken effect, in the order in which they joined.
fn ring_members(lab: &Lab) -> Vec<String> {
    let mut members: Vec<String> = ["A", "B", "C"].map(str::to_owned).into();
    for command in lab.commands() {
        match command.text.split_once(' ') {
            Some(("add", node)) => members.push(node.to_owned()),
            Some(("remove", node)) => members.retain(|member| member != node),
            _ => {}
        }
    }
    members
}

fn add(members: &[String]) -> Move {
    let mut names = ('A'..='Z').map(String::from);
    let name = names.find(|name| !members.contains(name));
    let command = format!("add {}", name.unwrap_or_default());
    Move::new(["Add", "added"], "a node", command)
}

fn remove(node: &str) -> Move {
    let command = format!("remove {node}");
    Move::new(["Remove", "removed"], &format!("node {node}"), command)
}

fn crash_or_restart(lab: &Lab, node: &str) -> Move {
    let object = format!("node {node}");
    if is_down(lab, node) {
        Move::new(["Restart", "restarted"], &object, format!("restart {node}"))
    } else {
        Move::new(["Crash", "crashed"], &object, format!("crash {node}"))
    }
}

fn update(node: &str) -> Move {
    let object = format!("node {node} some news");
    Move::new(["Give", "gave"], &object, format!("update {node}"))
}

fn election_move(lab: &Lab, node: &str) -> Move {
    let leader = MetricValue::Int(node.parse().unwrap_or(-1));
    if lab.metrics().contains(&("leader".into(), leader)) {
        Move::new(["Crash", "crashed"], "the leader", format!("crash {node}"))
    } else {
        crash_or_restart(lab, node)
    }
}

fn fail_or_recover(lab: &Lab) -> Move {
    if latest_command(lab, "").is_some_and(|text| text == "fail") {
        Move::new(["Repair", "repaired"], "the server", "recover".to_owned())
    } else {
        Move::new(["Break", "broke"], "the server", "fail".to_owned())
    }
}
