//! The workshop guide's leader election scripts and ports.

use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab};
use faultline_sim::NodeId;

use super::Bully;
use super::process::id;

pub const GUIDE: Guide = Guide::new(SCRIPTS, endpoints);

const SCRIPTS: &[Script] = &[
    Script::new(
        "bully_node.py",
        &["--port PORT", "--id ID", "--nodes LIST"],
        start,
    ),
    Script::new("visualize_election.py", &[], |_, _| Ok(Typed::screen())),
];

pub fn port(node: NodeId) -> u32 {
    8_001 + node.0
}

fn endpoints(lab: &Lab) -> Vec<Endpoint> {
    let nodes = lab.kernel().ids();
    nodes
        .map(|node| Endpoint::local(node, port(node)))
        .collect()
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
