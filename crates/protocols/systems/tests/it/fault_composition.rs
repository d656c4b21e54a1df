//! Tests that a system's own link settings and scripted faults never hide the faults that the user
//! injects.

use faultline_sim::{Latency, NodeId, Span};
use faultline_systems::Lab;
use faultline_systems::breaker::Breaker;
use faultline_systems::bully::Bully;
use faultline_systems::capstone::Capstone;
use faultline_systems::kv::Kv;
use faultline_systems::own_nodes::OwnNodes;
use faultline_systems::registry::Registry;
use faultline_systems::testing::{number, play, seek};
use faultline_view::NodeStatus;

/// Whether messages from one lab node to another are cut off, counting from n1.
fn is_cut(lab: &Lab, from: u32, to: u32) -> bool {
    lab.scene::<OwnNodes>()
        .network()
        .is_cut(NodeId(from - 1), NodeId(to - 1))
}

fn status(lab: &Lab, node: &str) -> NodeStatus {
    lab.inspect(node).unwrap().status
}

#[test]
fn total_loss_silences_a_slow_link() {
    let mut lab = play::<Bully>("trouble=slow-link", "1s loss 100", "5s", 1);
    let delivered = lab.scene::<Bully>().counts().delivered;
    seek(&mut lab, "30s");
    assert_eq!(lab.scene::<Bully>().counts().delivered, delivered);
    assert_eq!(number(&lab, "leaders"), 3.0);
}

#[test]
fn a_link_gets_the_worse_of_its_own_setting_and_the_fault() {
    let link = |scripted_fault: &str, from, commands| {
        let lab = play::<Bully>(&format!("trouble={scripted_fault}"), commands, "3s", 1);
        *lab.scene::<Bully>().network().link(NodeId(from), NodeId(0))
    };
    let slow = |commands| link("slow-link", 2, commands);
    let min = Span::from_secs(8);
    let max = Span::from_secs(9);
    assert_eq!(
        slow("1s latency 8-9s").latency,
        Latency::Uniform { min, max }
    );
    assert_eq!(slow("1s duplication 40").duplicate_percent, 40.0);
    assert_eq!(
        slow("1s latency 8-9s; 1s loss 50; 2s latency 1ms; 2s loss 0"),
        slow("")
    );
    assert_eq!(link("lost-answers", 1, "1s loss 10").loss_percent, 100.0);
}

#[test]
fn a_message_needs_a_path_of_intact_links() {
    let line = |commands| play::<OwnNodes>("nodes=5 cables=line", commands, "2s", 1);
    let cut = line("1s cut n2>n3");
    assert!(is_cut(&cut, 1, 5) && is_cut(&cut, 2, 4));
    assert!(!is_cut(&cut, 5, 1) && !is_cut(&cut, 3, 5));
    assert!(is_cut(&line("1s partition n3"), 5, 1));
    assert!(!is_cut(&line("1s cut n2>n3; 2s heal"), 1, 5));

    let grid = |commands| play::<OwnNodes>("nodes=9 cables=grid", commands, "2s", 1);
    assert!(!is_cut(&grid("1s cut n1>n2"), 1, 3));
    assert!(is_cut(&grid("1s cut n1>n2; 1s cut n1>n4"), 1, 9));
}

#[test]
fn a_scripted_partition_adds_to_the_users_and_heals_only_itself() {
    let commands = "1s partition n1; 1s cut n4>n5";
    let mut lab = play::<OwnNodes>("nodes=5 trouble=partition", commands, "5s", 1);
    let cuts = |lab: &Lab| [1, 2, 3, 4].map(|node| is_cut(lab, node, node + 1));
    assert_eq!(cuts(&lab), [true, false, true, true]);
    seek(&mut lab, "10s");
    assert_eq!(cuts(&lab), [true, false, false, true]);

    let parts = |commands| {
        play::<Kv>("partition=on", commands, "19s", 1)
            .network()
            .parts
            .len()
    };
    assert_eq!(parts("9s partition 1"), 2);
    assert_eq!(parts("1s partition leader"), 2);
    assert_eq!(parts("9s partition 1; 10s heal"), 0);
}

#[test]
fn a_script_revives_only_the_nodes_that_it_stopped() {
    for (commands, expected) in [
        ("", NodeStatus::Up),
        ("1s crash n1", NodeStatus::Down),
        ("1s pause n1", NodeStatus::Paused),
        ("3700ms restart n1; 3800ms crash n1", NodeStatus::Down),
    ] {
        let lab = play::<OwnNodes>("trouble=crashes", commands, "6s", 1);
        assert_eq!(status(&lab, "n1"), expected, "{commands}");
    }
    let registry = play::<Registry>("", "5s pause node2", "40s", 1);
    assert_eq!(status(&registry, "node2"), NodeStatus::Paused);
    let capstone = play::<Capstone>("", "1s pause A", "60s", 1);
    assert_eq!(status(&capstone, "A"), NodeStatus::Paused);
}

#[test]
fn a_scripted_recovery_does_not_repair_the_users_failure() {
    let text = |commands| play::<Breaker>("outage=guide", commands, "20s", 1).text();
    assert!(text("").contains("9001 | healthy"));
    assert!(text("1s fail").contains("9001 | failing"));
}
