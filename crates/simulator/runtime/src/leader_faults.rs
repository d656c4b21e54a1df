//! Faults that name the `leader`, and strike whichever node leads when they apply.

use faultline_sim::{Fault, FaultError, LinkChange, NodeId, World};
use faultline_view::Label;

use crate::commands::{Names, Words, fault_text, read_fault};
use crate::{CommandError, OwnCommand, ReadCommand, Scene, System};

/// The word that stands for the current leader in a command.
pub const LEADER: &str = "leader";
/// The argument of `cut` that cuts every link from the leader, which can still receive.
const LEADER_TO_ALL: &str = "leader>all";

/// How a system finds its leader.
pub type Find<S> = fn(&World<<S as System>::Process>) -> Result<NodeId, CommandError>;

/// The error when there is no leader.
pub fn no_leader() -> CommandError {
    CommandError("there is no leader right now; wait for an election, or name a node".into())
}

/// Reads a fault such as `pause leader` or `partition leader,1`; none for any other command.
pub fn read<S: System>(words: &Words, names: Names, find: Find<S>) -> ReadCommand<S> {
    let mut parts = words.rest().split([' ', ',', '|', '>']);
    if !parts.any(|part| part.eq_ignore_ascii_case(LEADER)) {
        return None;
    }
    if words.verb() == "cut" && words.rest().eq_ignore_ascii_case(LEADER_TO_ALL) {
        return Some(Ok(OwnCommand::new(
            format!("cut {LEADER_TO_ALL}"),
            move |run: &mut Scene<S>| cut_outgoing_links(run, find(run)?),
        )));
    }
    // Parse the word `leader` as the name of an extra placeholder node. Its ID is replaced with the
    // real leader's when the fault applies.
    let placeholder = NodeId(names.0.len() as u32);
    let names: Vec<Label> = names.0.iter().cloned().chain([LEADER.into()]).collect();
    let fault = read_fault(words, Names(&names))?;
    Some(fault.map(|fault| {
        OwnCommand::new(
            fault_text(&fault, Names(&names)),
            move |run: &mut Scene<S>| apply_to_leader(run, fault.clone(), placeholder, find(run)?),
        )
    }))
}

fn apply_to_leader<S: System>(
    run: &mut Scene<S>,
    mut fault: Fault,
    placeholder: NodeId,
    leader: NodeId,
) -> Result<(), CommandError> {
    let resolve = |node: &mut NodeId| {
        if *node == placeholder {
            *node = leader;
        }
    };
    match &mut fault {
        Fault::Restart {
            empty_disk: false, ..
        } => {
            return Err(CommandError(format!(
                "the leader, node {leader}, is up; crash it first, or restart it with --empty"
            )));
        }
        Fault::Crash { node }
        | Fault::Restart { node, .. }
        | Fault::Pause { node }
        | Fault::Resume { node }
        | Fault::Slow { node, .. }
        | Fault::Offset { node, .. }
        | Fault::Clock { node, .. } => resolve(node),
        Fault::Link { from, to, .. } => [from, to].into_iter().for_each(resolve),
        Fault::Partition { groups } => {
            // If the leader is also named by its number, the group with `leader` wins.
            for group in groups.iter_mut() {
                group.retain(|node| *node != leader);
                group.iter_mut().for_each(resolve);
            }
            groups.retain(|group| !group.is_empty());
        }
        _ => {}
    }
    run.apply_user_fault(&fault).map_err(refused)
}

fn cut_outgoing_links<S: System>(run: &mut Scene<S>, from: NodeId) -> Result<(), CommandError> {
    for to in (0..run.node_count()).map(NodeId).filter(|to| *to != from) {
        let change = LinkChange {
            cut: Some(true),
            ..LinkChange::default()
        };
        let cut = Fault::Link { from, to, change };
        run.apply_user_fault(&cut).map_err(refused)?;
    }
    Ok(())
}

fn refused(error: FaultError) -> CommandError {
    CommandError(error.to_string())
}
