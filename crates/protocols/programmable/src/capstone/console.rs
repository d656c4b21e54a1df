//! The workshop guide's capstone scripts.

use faultline_runtime::typed::{CommandLine, Guide, Prints, Script, Typed};
use faultline_runtime::{CommandError, Lab};

use super::Capstone;
use super::process::{MACHINES, name};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[
    Script::new("node.py", &["--port PORT", "--id ID"], start),
    Script::new("kill_script.py", &[], |_, _| {
        Ok(Typed {
            set: Vec::new(),
            commands: vec!["monkey on".into()],
            prints: Prints::live(monkey_output, Some("monkey off".into())),
        })
    }),
    Script::new("capstone_client.py", &[], |_, _| Ok(Typed::screen())),
];

/// The base of the replicas' ports: node 1 listens on this port plus one.
const PORT_BASE: u32 = 5_000;

fn start(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let id = line.option("--id").unwrap_or("1");
    let replica = MACHINES.into_iter().find(|node| node.0.to_string() == id);
    let replica = replica
        .ok_or_else(|| CommandError("the capstone has three nodes; use --id 1, 2 or 3".into()))?;
    let port = PORT_BASE + replica.0;
    let ignored = line.fixed("--port", &port);
    let text = format!(
        "{ignored}Node {id} runs on port {port}, as replica {}.",
        name(replica)
    );
    Ok(Typed::starts(lab.scene::<Capstone>(), replica, text))
}

fn monkey_output(lab: &Lab) -> String {
    let lines = lab.scene::<Capstone>().system.monkey.lines.iter();
    let lines: String = lines.map(|(_, line)| format!("\n{line}")).collect();
    format!("😈 Chaos Script Started... (Press Ctrl+C to stop){lines}")
}
