//! The terminal's leader election scripts and ports. They imitate those of the workshop, a tutorial
//! written for real machines.

use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab, Scene};
use faultline_sim::NodeId;

use super::process::id;
use super::{Bully, Role, role};

pub const GUIDE: Guide = Guide::new(SCRIPTS, endpoints);

const SCRIPTS: &[Script] = &[
    Script::new(
        "bully_node.py",
        &["--port PORT", "--id ID", "--nodes LIST"],
        start,
    ),
    Script::new("visualize_election.py", &[], |_, _| {
        Ok(Typed::live(|lab| rows(lab.scene())))
    }),
];

fn port(node: NodeId) -> u32 {
    8_001 + node.0
}

fn endpoints(lab: &Lab) -> Vec<Endpoint> {
    let nodes = lab.kernel().ids();
    nodes
        .map(|node| Endpoint::local(node, port(node)))
        .collect()
}

/// The output of `visualize_election.py`: a row for each node with its port and role.
pub fn rows(run: &Scene<Bully>) -> String {
    let row = |node| {
        let role = match role(run, node) {
            Role::Down | Role::Paused => "[OFFLINE]",
            Role::Leads => "LEADER 👑",
            Role::Follows(_) | Role::Silence => "FOLLOWER",
        };
        let is_electing = run.is_up(node) && run.node(node).in_election();
        let election = if is_electing {
            " (✍️ Election!)"
        } else {
            ""
        };
        format!("Node {} | {} | {role}{election}\n", id(node), port(node))
    };
    run.ids().map(row).collect()
}

fn start(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let run = lab.scene::<Bully>();
    let node = line.node("--id", run)?;
    let members: Vec<_> = run
        .ids()
        .map(|node| format!("{}:{}", id(node), port(node)))
        .collect();
    let ignored = line.fixed("--port", &port(node)) + &line.fixed("--nodes", &members.join(","));
    let text = format!("{ignored}Node {} runs on port {}.", id(node), port(node));
    Ok(Typed::starts(run, node, text))
}
