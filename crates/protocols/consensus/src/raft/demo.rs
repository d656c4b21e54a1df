//! Simulates `distributed_demo.py`, the script in the chat guide that runs nodes 1 and 2 on one
//! machine and the rest on another.
//!
//! The terminal is on one machine at a time. Commands on the timeline record which, so that a link
//! and *Undo* restore it.

use std::fmt::{self, Display};

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::leader_faults::LEADER;
use faultline_runtime::text::listed;
use faultline_runtime::typed::{CommandLine, Prints, ReadTyped, Typed};
use faultline_runtime::{CommandError, Lab, OwnCommand, ReadCommand, Scene};
use faultline_sim::{Fault, NodeId};

use super::console::{check_may_fail, status_table};
use super::server::FIRST_LEADER;
use super::target::current_leader;
use super::{Raft, nodes};

/// The timeline command that moves the terminal to a machine, where the demo is running.
const ENTER: &str = "machine";
/// The timeline command that ends the demo on a machine.
const EXIT: &str = "exit-machine";

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Machine {
    First,
    Second,
}

/// The machines that run the demo; the terminal is on the last.
#[derive(Clone, Default)]
pub struct Demo(Vec<Machine>);

impl Machine {
    pub fn of(node: NodeId) -> Self {
        if node.0 <= 2 {
            Self::First
        } else {
            Self::Second
        }
    }

    fn parse(text: &str) -> Option<Self> {
        match text {
            "1" => Some(Self::First),
            "2" => Some(Self::Second),
            _ => None,
        }
    }

    fn other(self) -> Self {
        match self {
            Self::First => Self::Second,
            Self::Second => Self::First,
        }
    }

    fn nodes(self, run: &Scene<Raft>) -> Vec<NodeId> {
        nodes(run).filter(|node| Self::of(*node) == self).collect()
    }
}

impl Display for Machine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::First => "1",
            Self::Second => "2",
        })
    }
}

impl Demo {
    /// The terminal's machine; none unless the demo is running.
    pub fn machine(&self) -> Option<Machine> {
        self.0.last().copied()
    }

    fn runs_on(&self, machine: Machine) -> bool {
        self.0.contains(&machine)
    }

    fn exit(&mut self, machine: Machine) {
        self.0.retain(|running| *running != machine);
    }
}

/// Reads the demo's timeline commands.
pub fn read(words: &Words) -> ReadCommand<Raft> {
    let verb = [ENTER, EXIT]
        .into_iter()
        .find(|verb| *verb == words.verb())?;
    let Some(machine) = Machine::parse(words.rest()) else {
        return Some(Err(CommandError(format!("use {verb} 1 or {verb} 2"))));
    };
    let apply = move |run: &mut Scene<Raft>| {
        run.system.demo.exit(machine);
        if verb == ENTER {
            run.system.demo.0.push(machine);
            return Ok(());
        }
        for node in machine.nodes(run) {
            if !run.is_down(node) {
                let crashed = run.world.apply(&Fault::Crash { node });
                crashed.map_err(|error| CommandError(error.to_string()))?;
            }
        }
        Ok(())
    };
    Some(Ok(OwnCommand::new(format!("{verb} {machine}"), apply)))
}

/// `distributed_demo.py`: starts or restarts one machine's nodes, and moves the terminal there.
pub fn start(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let run = lab.scene::<Raft>();
    let machine = Machine::parse(line.option("--machine-id").unwrap_or("1"))
        .ok_or_else(|| CommandError("--machine-id must be 1 or 2".into()))?;
    let has_flag = |flag: &str| line.arguments.iter().any(|argument| argument == flag);
    let local = machine.nodes(run);
    // Erasing a node's disk makes it lose its status as a voter, so do not erase one whose log is
    // empty anyway.
    let is_erased = |node: NodeId| !has_flag("--skip-clear") && run.disk(node).log.last().index > 0;

    let mut commands = vec![format!("{ENTER} {machine}")];
    for &node in &local {
        if !run.is_down(node) {
            commands.push(format!("crash {node}"));
        }
        let empty = if is_erased(node) { " --empty" } else { "" };
        commands.push(format!("restart {node}{empty}"));
    }
    let is_new_cluster = nodes(run).all(|node| run.disk(node).current_term == 0);
    if is_new_cluster && run.is_up(FIRST_LEADER) && machine == Machine::Second {
        // The demo makes node 2 its first leader, which it can be once a majority is up.
        commands.push(format!("timeout {FIRST_LEADER}"));
    }

    let mut notes = vec![format!(
        "This terminal is now on machine {machine}, which runs nodes {}.",
        listed(&local, "and")
    )];
    notes.push(switch_instructions(run, machine.other()));
    if local.iter().any(|node| is_erased(*node)) {
        notes.push(format!(
            "Their data was erased, so they will copy the chat from machine {}; --skip-clear \
             keeps it.",
            machine.other()
        ));
    }
    let may_fail = has_flag("--fail-leader");
    let mut set = Vec::new();
    if machine != Machine::of(FIRST_LEADER) {
        let note = format!("Ignored --fail-leader: node {FIRST_LEADER} runs on machine 1.");
        notes.extend(may_fail.then_some(note));
    } else if may_fail != run.config().fail_leader {
        let value = if may_fail { "on" } else { "off" };
        set.push(("fail_leader".into(), value.into()));
    }
    if may_fail && local.contains(&FIRST_LEADER) && run.disk(FIRST_LEADER).current_term > 0 {
        notes.push(format!(
            "If another node takes over meanwhile, \"transfer {FIRST_LEADER}\" makes node \
             {FIRST_LEADER} the leader again."
        ));
    }
    let notes = notes.join("\n");
    let screen = move |lab: &Lab| format!("{notes}\n{}", status_table(lab.scene()));
    Ok(Typed {
        set,
        commands,
        prints: Prints::live(screen, Some(format!("{EXIT} {machine}"))),
    })
}

/// Instructions for moving the terminal to a machine.
fn switch_instructions(run: &Scene<Raft>, machine: Machine) -> String {
    if run.system.demo.runs_on(machine) {
        format!("To switch to machine {machine}, type \"machine {machine}\".")
    } else {
        format!("To start machine {machine}, run distributed_demo.py --machine-id {machine}.")
    }
}

/// Handles the terminal commands that are specific to the demo: `machine` and, while the demo is
/// running, `exit`, `start` and `fail`. Returns `None` for any other command.
pub fn typed(run: &Scene<Raft>, line: &CommandLine) -> ReadTyped {
    let here = run.system.demo.machine();
    let command = |command: String, text: &str| Typed {
        commands: vec![command],
        ..Typed::text(text)
    };
    Some(match &*line.program {
        ENTER => match line.positional().and_then(Machine::parse) {
            None => Err(CommandError("use machine 1 or machine 2".into())),
            Some(machine) if !run.system.demo.runs_on(machine) => {
                Err(CommandError(switch_instructions(run, machine)))
            }
            Some(machine) => Ok(command(
                format!("{ENTER} {machine}"),
                &format!("This terminal is now on machine {machine}."),
            )),
        },
        "exit" => {
            let machine = here?;
            let other = here?.other();
            let mut text = format!("Machine {machine} has stopped its nodes.");
            if run.system.demo.runs_on(other) {
                text += &format!(" This terminal is now on machine {other}.");
            }
            Ok(command(format!("{EXIT} {machine}"), &text))
        }
        "start" => local_node(run, here?, line).map(|node| fault(format!("restart {node}"))),
        "fail" => local_node(run, here?, line).and_then(|node| {
            check_may_fail(run, node)?;
            // Put `crash` on the timeline rather than `fail`. Restarting the demo without
            // --fail-leader changes a parameter of the whole run, so on replay a `fail` of the
            // first leader would be refused.
            Ok(fault(format!("crash {node}")))
        }),
        _ => return None,
    })
}

fn fault(command: String) -> Typed {
    Typed {
        set: Vec::new(),
        commands: vec![command],
        prints: Prints::Notes,
    }
}

/// The node that a command names, which must run on the terminal's machine.
fn local_node(
    run: &Scene<Raft>,
    here: Machine,
    line: &CommandLine,
) -> Result<NodeId, CommandError> {
    let node = match &line.arguments[..] {
        [name] if name.eq_ignore_ascii_case(LEADER) => current_leader(run)?,
        [name] => Names(&run.names).node(name)?,
        _ => return Err(CommandError(format!("use {} <node>", line.program))),
    };
    if here.nodes(run).contains(&node) {
        Ok(node)
    } else if here.other().nodes(run).contains(&node) {
        let other = here.other();
        let instructions = switch_instructions(run, here.other());
        Err(CommandError(format!(
            "Node {node} is not local: it runs on machine {other}. {instructions}"
        )))
    } else {
        let verb = &line.program;
        Err(CommandError(format!("use {verb} with a node's number")))
    }
}
