//! The terminal's scripts and their output for the chat guide, a tutorial on a Raft-based chat that
//! was written for real machines.

use faultline_runtime::commands::Names;
use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Output, Prints, Script, Typed};
use faultline_runtime::{CommandError, Lab, Scene};
use faultline_sim::{Fault, NodeId, Status};
use faultline_view::Label;

use super::commands::CHAT_VERBS;
use super::demo::{self, Machine};
use super::local_writes::{LocalWrite, WriteOutcome};
use super::process::{Answer, CLIENT, Line, Node, NodeCommand};
use super::server::FIRST_LEADER;
use super::{Raft, leaders, nodes};

/// A node's client port is this plus its number.
const PORT_BASE: u32 = 50_050;

pub const GUIDE: Guide = Guide::new(&SCRIPTS, endpoints);

const SCRIPTS: [Script; 4 + CHAT_VERBS.len()] = {
    let mut scripts = [const { Script::new("", &["..."], chat) }; 4 + CHAT_VERBS.len()];
    scripts[0] = Script::new(
        "distributed_demo.py",
        &["--machine-id ID", "--fail-leader", "--skip-clear"],
        demo::start,
    );
    scripts[1] = Script::new("fail", &["..."], fail);
    scripts[2] = Script::new("say", &["..."], say);
    scripts[3] = Script::new("status", &["..."], status);
    let mut verb = 0;
    while verb < CHAT_VERBS.len() {
        scripts[4 + verb].program = CHAT_VERBS[verb];
        verb += 1;
    }
    scripts
};

fn endpoints(lab: &Lab) -> Vec<Endpoint> {
    let nodes = nodes(lab.scene::<Raft>());
    nodes
        .map(|node| Endpoint::local(node, PORT_BASE + node.0))
        .collect()
}

fn fail(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let run = lab.scene::<Raft>();
    if let Some(typed) = demo::typed(run, line) {
        return typed;
    }
    // Reject the command now instead of placing it on the timeline. A later `--fail-leader` changes
    // a parameter of the whole run, so on replay the refused crash would happen after all.
    if let Some(name) = line.positional() {
        check_may_fail(run, Names(&run.names).node(name)?)?;
    }
    Ok(Typed {
        set: Vec::new(),
        commands: vec![line.text.clone()],
        prints: Prints::Notes,
    })
}

fn status(_: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    Ok(Typed::answer([line.text.clone()], |lab| {
        status_table(lab.scene())
    }))
}

/// Prints what the client logs in response to a chat command.
fn chat(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let since = lab.scene::<Raft>().line_count();
    Ok(Typed::answer([line.text.clone()], move |lab| {
        let run = lab.scene::<Raft>();
        let by_client = run
            .log_after(since)
            .filter(|(_, author, _)| *author == CLIENT);
        let lines: Vec<String> = by_client.map(|(.., line)| line.to_string()).collect();
        lines.join("\n")
    }))
}

/// Handles `say`, which writes directly at a server instead of through the client, and prints the
/// write's outcome.
fn say(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let now = lab.now();
    let since = lab.scene::<Raft>().line_count();
    Ok(Typed::answer([line.text.clone()], move |lab| {
        let run = lab.scene::<Raft>();
        let mut writes = run.system.local_writes.newest_first();
        let Some(write) = writes.find(|write| write.at == now) else {
            return Output::default();
        };
        // A node that was paused may turn the write down when it resumes.
        let mut lines = run
            .log_after(since)
            .filter(|(_, author, _)| *author == write.node);
        match lines.find(|(.., line)| is_response(line)) {
            Some((.., line)) if write.index().is_none() => format!("{}: {line}", write.node).into(),
            _ if write.outcome == WriteOutcome::Uncommitted => Output {
                text: format!("{} The outcome is not known yet.", describe_outcome(write)),
                is_pending: true,
            },
            _ => describe_outcome(write).into(),
        }
    }))
}

/// Whether a line of a node's log answers a write.
fn is_response(line: &Line) -> bool {
    let Line::Answer(answer) = line else {
        return false;
    };
    matches!(
        **answer,
        Answer::Done(_) | Answer::NotLeader(_) | Answer::Transferring(_)
    )
}

fn describe_outcome(write: &LocalWrite) -> String {
    let status = match (write.outcome, write.index()) {
        (_, None) => "is in no log".to_owned(),
        (WriteOutcome::Uncommitted, Some(index)) => {
            format!("is still uncommitted, at index {index}")
        }
        (WriteOutcome::Committed, Some(index)) => format!("was committed at index {index}"),
        (WriteOutcome::Overwritten { .. }, _) => "was overwritten, never committed".to_owned(),
    };
    format!(
        "The write “{}” at node {} {status}.",
        write.text, write.node
    )
}

/// A sentence for each write at a node that is lost or still uncommitted, the oldest first.
pub fn unsuccessful_writes(run: &Scene<Raft>) -> impl Iterator<Item = String> {
    let writes = run.system.local_writes.newest_first().rev();
    let appended = writes.filter(|write| write.index().is_some());
    appended
        .filter(|write| write.outcome != WriteOutcome::Committed)
        .map(describe_outcome)
}

pub fn check_may_fail(run: &Scene<Raft>, node: NodeId) -> Result<(), CommandError> {
    if node == FIRST_LEADER && !run.config().fail_leader {
        return Err(CommandError(format!(
            "Warning: Initial leader failure (node {node}) is disabled. Use '--fail-leader' if \
             intended."
        )));
    }
    Ok(())
}

/// Crashes a node. Like the guide's demo, it protects the first leader unless `fail_leader` is set.
pub fn fail_node(run: &mut Scene<Raft>, node: NodeId) -> Result<(), CommandError> {
    check_may_fail(run, node)?;
    let result = run.world.apply(&Fault::Crash { node });
    result.map_err(|error| CommandError(error.to_string()))
}

/// A line for each node: whether it runs, on which of the two computers, and where it listens.
pub fn show_status(run: &mut Scene<Raft>) -> Result<(), CommandError> {
    let lines: Vec<Label> = nodes(run)
        .map(|node| status_line(run, node).into())
        .collect();
    for line in lines {
        run.ask(CLIENT, NodeCommand::Show { line })?;
    }
    Ok(())
}

/// Each node's status line, with the leader marked. `show_status` logs the same lines without the
/// mark, and cannot add it, because logged lines are part of a run's fingerprint.
pub fn status_table(run: &Scene<Raft>) -> String {
    let row = |node| {
        let mut row = status_line(run, node);
        if leaders(run).any(|(leader, _)| leader == node) {
            row += &format!("  ★ Leader (term {})", run.disk(node).current_term);
        }
        row
    };
    nodes(run).map(row).collect::<Vec<_>>().join("\n")
}

fn status_line(run: &Scene<Raft>, node: NodeId) -> String {
    let status = match (run.status(node), run.node(node)) {
        (Some(Status::Up), Node::Server(server)) if server.leader.is_none() => "◌ Starting...",
        (Some(Status::Up), _) => "● Online",
        (Some(Status::Paused), _) => "✗ Failed",
        _ => "○ Offline",
    };
    let here = run.system.demo.machine().unwrap_or(Machine::First);
    let location = if Machine::of(node) == here {
        "Local"
    } else {
        "Remote"
    };
    format!(
        "Node {node}  {status}  {location:<6}  port {}",
        PORT_BASE + node.0
    )
}
