//! The node that a command means by `leader`.

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{CommandError, ReadCommand, System, leader_faults};
use faultline_sim::{NodeId, World};

use super::leader;
use super::process::Node;

/// The running leader of the newest term.
pub fn current_leader(world: &World<Node>) -> Result<NodeId, CommandError> {
    let (id, _) = leader(world).ok_or_else(leader_faults::no_leader)?;
    Ok(id)
}

/// Parses a fault such as `pause leader`; `None` for any other command.
pub fn read<S: System<Process = Node>>(words: &Words, names: Names) -> ReadCommand<S> {
    leader_faults::read(words, names, current_leader)
}
