//! Finds the module (the part of a workshop guide) that a command line belongs to, and puts that
//! module's cluster on the stage.
//!
//! A guide's cluster is recognised from the run alone, with no other state. It therefore survives a
//! reload, a link and a change of settings, and *Undo* returns to the run before it.

use faultline_run::{Panes, Run, RunError, TimedCommand};
use faultline_sim::Time;
use faultline_systems::typed::CommandLine;
use faultline_systems::{CommandError, MetricValue};

use super::guides::{
    CAPSTONE, CHAT, CHAT_SCRIPT, Kind, MODULES, Module, NODE_SCRIPT, NODES, RATE_LIMITING, Step,
};
use super::network::is_unresponsive;
use super::panes::lab;
use crate::{Session, playground};

const SEED: u64 = 1;
/// When the first script runs. Nodes boot before the opening commands stop them, so the script
/// waits until the messages that they sent are gone.
const FIRST_SCRIPT_AT: Time = Time::from_millis(200);
/// The most nodes that scripts can grow a cluster to.
const NODES_MAX: u32 = 50;

/// The steps needed before a line of a guide can run.
pub struct Preparation {
    pub module: &'static Module,
    /// Whether the system's playground must be opened first.
    pub needs_playground: bool,
    /// The cluster to stage; `None` for a script that stages its own run.
    pub cluster: Option<Cluster>,
}

/// A module's cluster as it is about to be staged.
pub struct Cluster {
    module: &'static Module,
    params: Vec<(String, String)>,
    /// Commands that start nodes at once.
    starts: Vec<String>,
    /// A message that says which nodes are running.
    pub note: &'static str,
}

/// The preparation that a line needs; none if it is not from a guide, or can run in the current
/// session.
pub fn prepare(session: &Session, line: &CommandLine) -> Option<Preparation> {
    let (module, kind, catch_up) = match script_module(session, line) {
        Some(module) => {
            let step = module.step(&line.program)?;
            (module, step.kind, step.catch_up)
        }
        None => {
            let (module, catch_up) = api_module(session, line)?;
            (module, Kind::Observes, catch_up)
        }
    };
    let needs_playground = !can_host(session, module);
    let cluster = match kind {
        Kind::Experiment if needs_playground => None,
        Kind::Experiment => return None,
        _ if is_staged(session, module) => Some(
            emptied_chat_cluster(session, line).or_else(|| restarted_capstone(session, line))?,
        ),
        Kind::Observes if !needs_playground && has_default_settings(session) => return None,
        _ => Some(Cluster::new(module, catch_up).keeping_first_node(session, line)),
    };
    Some(Preparation {
        module,
        needs_playground,
        cluster,
    })
}

/// The first step of any module that has this script.
pub fn step_of(line: &CommandLine) -> Option<&'static Step> {
    let mut modules = MODULES.into_iter();
    modules.find_map(|module| module.step(&line.program))
}

fn script_module(session: &Session, line: &CommandLine) -> Option<&'static Module> {
    if line.program == NODE_SCRIPT {
        return Some(node_module(session, line));
    }
    let mut modules = MODULES.into_iter();
    modules.find(|module| module.step(&line.program).is_some())
}

/// The module for a line that starts a node. Modules 1, 2B and 6 all use `node.py` for that, so the
/// choice is made from the line's options and the run on the stage.
fn node_module(session: &Session, line: &CommandLine) -> &'static Module {
    let is_sized = line.option("--load-factor").is_some() || line.option("--workers").is_some();
    let is_first = line.option("--id").is_none_or(|id| id == "1");
    if is_sized {
        &NODES
    } else if is_first && is_staged(session, &RATE_LIMITING) {
        &RATE_LIMITING
    } else if can_host(session, &CAPSTONE) {
        &CAPSTONE
    } else {
        &NODES
    }
}

/// The module that serves a `curl` request, if the system on the stage has no API for it. Within
/// the module's own system, `curl` is just another way to write a plain command.
fn api_module(
    session: &Session,
    line: &CommandLine,
) -> Option<(&'static Module, &'static [&'static str])> {
    let port = line.request().filter(|_| line.program == "curl")?.port;
    let lab = lab(session);
    if is_unresponsive(lab, line) || lab.script_for(line).is_some() {
        return None;
    }
    MODULES.into_iter().find_map(|module| {
        let (ports, catch_up) = module.api?;
        let listens = ports.iter().any(|ports| ports.contains(&port));
        (listens && module.system != session.system().name).then_some((module, catch_up))
    })
}

/// Whether the session is the module's playground, or holds a program that the module needs.
fn can_host(session: &Session, module: &Module) -> bool {
    let is_playground = session
        .lesson()
        .is_none_or(|lesson| lesson.slug == module.system && lesson.story.is_none());
    let has_program = module.uses_program && !session.code().is_empty();
    session.system().name == module.system && (is_playground || has_program)
}

fn has_default_settings(session: &Session) -> bool {
    session.pane_count() == 1 && session.edits().params.is_empty()
}

pub fn is_staged(session: &Session, module: &Module) -> bool {
    if !can_host(session, module) {
        return false;
    }
    let run = session.edits();
    if module.opening.is_empty() {
        let is_kept = |(name, value): &(&str, &str)| {
            let is_set = |param: &(String, String)| param.0 == *name && param.1 == *value;
            module.edited.contains(name) || run.params.iter().any(is_set)
        };
        return run.panes.is_empty() && module.params.iter().all(is_kept);
    }
    let at_start = run.commands.iter().take_while(|command| command.at == 0);
    let at_start: Vec<&str> = at_start.map(|command| command.text.as_str()).collect();
    at_start.starts_with(module.opening)
}

/// A new cluster for the chat demo, if the line clears its second machine. That machine has three
/// of the five nodes, and Raft cannot recover from losing most of its disks.
fn emptied_chat_cluster(session: &Session, line: &CommandLine) -> Option<Cluster> {
    let erases = line.program == CHAT_SCRIPT
        && line.option("--machine-id") == Some("2")
        && !line.arguments.iter().any(|option| option == "--skip-clear")
        && has_commits(session);
    if !erases {
        return None;
    }
    let mut starts: Vec<String> = ["1", "2"]
        .into_iter()
        .filter(|name| is_up(session, name))
        .map(|name| format!("restart {name}"))
        .collect();
    if !starts.is_empty() {
        starts.push("machine 1".into());
    }
    Some(Cluster {
        module: &CHAT,
        params: session.edits().params,
        starts,
        note: "Without --skip-clear, machine 2 erases a majority of the disks, so the chat starts \
               empty on both machines.",
    })
}

/// Restarts the capstone's run with the replicas that the reader has started already up at time 0.
/// It applies to the scripts that come after `node.py`. The capstone's client writes from time 0,
/// so it would otherwise report failures from before the reader had started the replicas.
fn restarted_capstone(session: &Session, line: &CommandLine) -> Option<Cluster> {
    if line.program == NODE_SCRIPT || CAPSTONE.step(&line.program).is_none() {
        return None;
    }
    let running = ["A", "B", "C"]
        .into_iter()
        .filter(|name| is_up(session, name));
    let starts: Vec<String> = running.map(|name| format!("restart {name}")).collect();
    let run = session.edits();
    let has = |text: &str, latest: u64| {
        let mut commands = run.commands.iter();
        commands.any(|command| command.text == text && command.at <= latest)
    };
    if has("monkey on", u64::MAX) || starts.iter().all(|start| has(start, 0)) {
        return None;
    }
    Some(Cluster {
        module: &CAPSTONE,
        params: run.params,
        starts,
        note: "The client now starts on the nodes that are running.",
    })
}

fn has_commits(session: &Session) -> bool {
    let mut metrics = lab(session).metrics().into_iter();
    metrics.any(|(name, value)| *name == *"committed" && matches!(value, MetricValue::Int(1..)))
}

fn is_up(session: &Session, name: &str) -> bool {
    let lab = lab(session);
    let mut nodes = lab.kernel().ids().zip(lab.node_names());
    nodes.any(|(node, node_name)| *node_name == *name && lab.kernel().is_up(node))
}

impl Cluster {
    pub fn new(module: &'static Module, catch_up: &[&str]) -> Self {
        let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let note = if module.opening.is_empty() {
            ""
        } else if catch_up.is_empty() {
            "A node is shown as crashed until you start it."
        } else {
            "The nodes that the guide starts before this step are running."
        };
        Self {
            module,
            params: module.params.iter().map(owned).collect(),
            starts: catch_up.iter().map(|&command| command.into()).collect(),
            note,
        }
    }

    /// Keeps node 1 running when the reader moves from the rate limiter to module 1. After module
    /// 2B, the line that starts node 1 is taken for the rate limiter's; if more nodes follow, it
    /// was meant for module 1.
    fn keeping_first_node(mut self, session: &Session, line: &CommandLine) -> Self {
        if line.program == NODE_SCRIPT
            && is_staged(session, &RATE_LIMITING)
            && is_up(session, "server")
        {
            self.starts.push("restart 1".into());
            self.note = "Node 1 is still running, now without its rate limit.";
        }
        self
    }

    /// Replaces the run of a session of the module's system. The change can be undone.
    pub fn stage(&self, session: &mut Session) -> Result<(), RunError> {
        let opening = self.module.opening.iter().copied();
        let commands = opening.chain(self.starts.iter().map(String::as_str));
        let code = match session.code() {
            // A bare system has no program, but the capstone needs one.
            "" => playground::opening(session.system()).code,
            current => current.to_owned(),
        };
        session.go_to(&Run {
            seed: SEED,
            params: self.params.clone(),
            panes: Vec::new(),
            code,
            commands: commands.map(|text| TimedCommand::new(0, text)).collect(),
            at: FIRST_SCRIPT_AT.as_nanos(),
            steps: 0,
            ..session.edits()
        })
    }
}

/// Adds the nodes that a script names beyond those of the guide. They are down until started.
///
/// # Errors
/// The system does not allow that many.
pub fn grow(session: &mut Session, line: &CommandLine) -> Result<(), CommandError> {
    let module = script_module(session, line).filter(|module| is_staged(session, module));
    let Some(numbering) = module.and_then(|module| module.numbering.as_ref()) else {
        return Ok(());
    };
    let id = line.option("--id");
    let id = id.and_then(|id| id.strip_prefix(numbering.prefix)?.parse::<u32>().ok());
    let size = session.values().int("nodes") as u32;
    let peers = (numbering.peers)(line);
    let mut new_size = size.max(id.unwrap_or(0));
    // Grow only through consecutively numbered peers. One beyond a gap is more likely a typo, which
    // the script reports.
    while new_size <= NODES_MAX && peers.contains(&(new_size + 1)) {
        new_size += 1;
    }
    if new_size == size {
        return Ok(());
    }
    if new_size > NODES_MAX {
        return Err(CommandError(format!(
            "scripts can start at most {NODES_MAX} nodes; use the playground's settings for more"
        )));
    }
    let mut run = session.edits();
    run.set(Panes::All, &[("nodes".into(), new_size.to_string())]);
    for number in size + 1..=new_size {
        let command = format!("crash {}{number}", numbering.prefix);
        run.place(TimedCommand::new(0, command));
    }
    let result = session.go_to(&run);
    result.map_err(|error| CommandError(error.to_string()))
}
