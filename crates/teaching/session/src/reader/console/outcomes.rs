//! Tracks commands whose outcome was still undecided when the terminal went on to the next command,
//! so that it can be printed later.

use faultline_systems::typed::{Output, Read};

use super::panes::lab;
use crate::Session;

/// The undecided answers, each with the ids of its commands on the timeline.
#[derive(Default)]
pub struct OpenOutcomes(Vec<(Vec<u64>, Read)>);

impl OpenOutcomes {
    pub fn watch(&mut self, commands: Vec<u64>, read: Read) {
        self.0.push((commands, read));
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The outcomes that have become known, once each. A command that was undone has none.
    pub fn take_decided(&mut self, session: &Session) -> Vec<String> {
        let mut decided = Vec::new();
        self.0.retain(|(commands, read)| {
            if commands.iter().any(|id| session.panes_of(*id).is_none()) {
                return false;
            }
            let Output { text, is_pending } = read(lab(session));
            // The text is empty while the cursor is before the command.
            let is_open = text.is_empty() || is_pending;
            decided.extend((!is_open).then_some(text));
            is_open
        });
        decided
    }
}
