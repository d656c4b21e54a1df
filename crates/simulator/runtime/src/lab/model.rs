//! Adapts a type-erased scene to the timeline's [`Model`] trait.

use faultline_sim::{
    Entry, EntryId, Fault, FaultError, Model, NodeId, Outcome, Status, Stop, Time,
};

use super::CommandError;
use super::scene::{DynScene, SystemCommand};
use crate::commands::{Command, Names, Words, fault_text, read_fault};

pub(super) struct LabModel(pub(super) Box<dyn DynScene>);

impl Clone for LabModel {
    fn clone(&self) -> Self {
        Self(self.0.fork())
    }
}

impl LabModel {
    fn apply_fault(&mut self, fault: &Fault) -> Result<(), CommandError> {
        let names = self.0.names().clone();
        let names = Names(&names);
        // The kernel restarts a running node by crashing it first. A user who types `restart` or
        // `start` probably thinks that the node is down, so refuse instead of losing its memory.
        if let Fault::Restart {
            node,
            empty_disk: false,
        } = *fault
            && self.0.kernel().status(node) == Some(Status::Up)
        {
            return Err(CommandError(format!(
                "node {} is up; crash it first, or restart it with --empty",
                names.of(node)
            )));
        }
        let result = self.0.apply_fault(fault);
        result.map_err(|error| refusal(&error, fault, names))
    }
}

impl Model for LabModel {
    type Command = Command<SystemCommand>;
    type Refused = CommandError;

    fn now(&self) -> Time {
        self.0.kernel().now()
    }

    fn next_time(&self) -> Option<Time> {
        let (_, input) = self.0.inputs();
        self.0.kernel().next_time().into_iter().chain(input).min()
    }

    fn event_count(&self) -> u64 {
        let (taken, _) = self.0.inputs();
        self.0.kernel().event_count() + taken
    }

    fn run_until(&mut self, until: Time, max_events: u64) -> Outcome {
        let mut events = 0;
        while events < max_events {
            let outcome = self.0.run_one(until);
            events += outcome.events;
            if outcome.stop != Stop::Budget {
                let stop = outcome.stop;
                return Outcome { events, stop };
            }
        }
        let stop = Stop::Budget;
        Outcome { events, stop }
    }

    fn apply(&mut self, command: &Self::Command) -> Result<(), CommandError> {
        match command {
            Command::Fault(fault) => self.apply_fault(fault),
            Command::System(system_command) => self.0.apply_system_command(system_command),
            Command::Later(text) => {
                let names = self.0.names().clone();
                match read_fault(&Words::new(text)?, Names(&names)) {
                    Some(fault) => self.apply_fault(&fault?),
                    None => Ok(()),
                }
            }
        }
    }

    fn drain_entries(&mut self, into: &mut Vec<Entry>) {
        self.0.drain_entries(into);
    }

    fn next_entry(&self) -> EntryId {
        self.0.kernel().next_entry()
    }

    fn keep_entries_from(&mut self, id: EntryId) {
        self.0.keep_entries_from(id);
    }

    fn fingerprint(&self) -> u64 {
        self.0.kernel().fingerprint()
    }

    fn size_bytes(&self) -> usize {
        self.0.size_bytes()
    }
}

/// Turns the kernel's refusal of a fault into an error message that uses the system's node names.
fn refusal(error: &FaultError, fault: &Fault, names: Names) -> CommandError {
    let named = |node: &NodeId, what: &str| format!("node {} {what}", names.of(*node));
    CommandError(match error {
        FaultError::Down { node } => named(node, "is down"),
        FaultError::AlreadyPaused { node } => named(node, "is already paused"),
        FaultError::NotPaused { node } => named(node, "is not paused"),
        FaultError::TwoGroups { node } => named(node, "is in two groups of the partition"),
        FaultError::NotInFlight { id } => {
            format!("message {} is not in flight", names.message(*id))
        }
        FaultError::NoSuchNode { .. } => {
            let text = fault_text(fault, names);
            format!("{text}: there is no such node yet")
        }
        other => other.to_string(),
    })
}
