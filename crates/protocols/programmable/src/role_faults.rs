//! Faults that name a role in place of a node, as in `crash leader`.
//!
//! Which node has a role depends on the program and the settings, and is unknown until the program
//! has run. So a lesson's commands cannot name that node beforehand, and the role is looked up when
//! the fault applies.

use faultline_runtime::commands::{Names, Words, read_fault};
use faultline_runtime::{CommandError, OwnCommand, ReadCommand, Scene, System};
use faultline_sim::{Fault, NodeId};

/// The nodes that have a role, or the reason why the fault cannot be applied.
pub type Targets = Result<Vec<NodeId>, CommandError>;

/// The word in a command that may be a role.
pub fn role<'a>(words: &'a Words) -> &'a str {
    words.rest().split(' ').next().unwrap_or_default()
}

/// Reads a fault on the nodes that `find` gives for its [`role`]; none for any other command.
pub fn read<S: System>(
    words: &Words,
    names: Names,
    find: impl Fn(&Scene<S>) -> Targets + 'static,
) -> ReadCommand<S> {
    // A message's id, such as `A.c1`, can look like a role.
    if matches!(read_fault(words, names), Some(Ok(_))) {
        return None;
    }
    let verb = words.verb().to_owned();
    let tail = words.rest()[role(words).len()..].to_owned();
    let text = format!("{verb} {}", words.rest());
    let fault = move |nodes: &[NodeId], names: Names| -> Result<Option<Fault>, CommandError> {
        let nodes: Vec<_> = nodes
            .iter()
            .map(|node| names.of(*node).to_string())
            .collect();
        let line = format!("{verb} {}{tail}", nodes.join(","));
        read_fault(&Words::new(&line)?, names).transpose()
    };
    // Any node will do to check the rest of the command.
    let checked = fault(&[NodeId(0)], names).transpose()?;
    Some(checked.map(|_| {
        OwnCommand::new(text, move |run: &mut Scene<S>| {
            let fault = fault(&find(run)?, Names(&run.names))?;
            let applied = fault.map_or(Ok(()), |fault| run.apply_user_fault(&fault));
            applied.map_err(|error| CommandError(error.to_string()))
        })
    }))
}
