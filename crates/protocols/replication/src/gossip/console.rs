//! The terminal's gossip scripts, ports and HTTP API. They imitate those of the workshop, a
//! tutorial written for real machines.

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::excerpt;
use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab, OwnCommand, ReadCommand};
use faultline_sim::NodeId;

use super::process::Command;
use super::versions::Versions;
use super::{Gossip, report};

pub const GUIDE: Guide = Guide::new(SCRIPTS, endpoints);

const SCRIPTS: &[Script] = &[
    Script::new(
        "gossip_node.py",
        &["--port PORT", "--id ID", "--neighbors PORTS"],
        start,
    ),
    Script::new("visualize_gossip.py", &[], |_, _| {
        // Print versions without their incarnation, such as "(life 2)". `gossip_node.py` starts a
        // node by restarting it, so otherwise every update would show one.
        Ok(Typed::live(|lab| {
            report(lab.scene(), SCREEN_ROWS, |versions| format!("{versions:#}"))
        }))
    }),
    Script::new("curl", &["..."], curl),
];

/// The base of the nodes' ports: node 1 listens on this port plus one.
const PORT_BASE: u32 = 7_000;
const SCREEN_ROWS: u32 = 16;

pub fn port(node: NodeId) -> u32 {
    PORT_BASE + node.0 + 1
}

fn endpoints(lab: &Lab) -> Vec<Endpoint> {
    let nodes = lab.kernel().ids();
    nodes
        .map(|node| Endpoint::local(node, port(node)))
        .collect()
}

fn start(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let run = lab.scene::<Gossip>();
    let node = line.node("--id", run)?;
    let name = run.name(node);
    let port = port(node);
    let ignored = line.fixed("--port", &port);
    let mut typed = Typed::starts(
        run,
        node,
        format!("{ignored}Node {name} runs on port {port}."),
    );
    if let Some(ports) = line.option("--neighbors") {
        let mut command = format!("neighbors {name}");
        for given in ports.split(',') {
            let Some(peer) = given
                .trim()
                .parse()
                .ok()
                .and_then(|port| lab.endpoint(port))
            else {
                let given = excerpt(given);
                return Err(CommandError(format!(
                    "--neighbors: no node has port '{given}'"
                )));
            };
            command = format!("{command} {}", run.name(peer.node));
        }
        typed.commands.push(command);
    }
    Ok(typed)
}

fn curl(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let (_, node) = line.connect(lab)?;
    Ok(Typed::answer([line.text.clone()], move |lab| {
        updated(lab.scene::<Gossip>().node(node).versions.of(node.0).number)
    }))
}

/// Reads `update 1`, also in its `curl` form.
pub fn read_update(words: &Words, names: Names) -> ReadCommand<Gossip> {
    OwnCommand::to_node((words, names), "update", PORT_BASE, Command::Update)
}

/// The log line of a node whose version vector a peer has changed.
pub fn learned(versions: &Versions, from: NodeId) -> String {
    format!("Learned {versions} from Node {}", from.0 + 1)
}

/// The response to `POST /update`.
pub fn updated(version: u32) -> String {
    format!(r#"{{"status":"updated","new_version":{version}}}"#)
}
