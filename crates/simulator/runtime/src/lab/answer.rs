//! A command's answer: the log lines that it caused.

use faultline_sim::{EntryId, Kind, NodeId, Status};

use super::{Lab, LogEntry, log};
use crate::commands::{Command, Names};

/// The maximum number of lines in an answer.
const LINES_MAX: usize = 20;
/// How many trace entries after a command are searched for its answer.
const ENTRIES_MAX: usize = 20_000;

impl Lab {
    /// Whether a command only hands a request to a node, which may still fail to carry it out. By
    /// contrast, a fault or a change of settings is complete as soon as it applies.
    pub fn is_request(&self, id: u64) -> bool {
        let mut commands = self.timeline.commands().iter();
        let Some(placed) = commands.find(|placed| placed.id.0 == id) else {
            return false;
        };
        let entry_ids = &placed.entries;
        let entries = self.entries(entry_ids.start.0, ENTRIES_MAX);
        let mut entries = entries.take_while(|entry| entry_ids.contains(&entry.id));
        // A request to a paused node leaves no trace entry until the node resumes, so a command
        // without entries may be a request too.
        let is_paused = |id| self.kernel().status(NodeId(id)) == Some(Status::Paused);
        let may_be_held = entry_ids.is_empty() && (0..self.kernel().node_count()).any(is_paused);
        matches!(placed.command, Command::System(_))
            && (may_be_held || entries.any(|entry| matches!(entry.kind, Kind::Commanded)))
    }

    /// The first 20 notes that a command has caused up to the cursor, directly or through its
    /// messages and timers. Empty if it was refused or has not applied yet.
    pub fn answer(&self, id: u64) -> Vec<LogEntry> {
        let mut commands = self.timeline.commands().iter();
        let Some(placed) = commands.find(|placed| placed.id.0 == id) else {
            return Vec::new();
        };
        let entry_ids = &placed.entries;
        if entry_ids.is_empty() {
            return Vec::new();
        }
        let names = Names(self.running().names());
        // The IDs of the entries that the command has caused. They are added in trace order, which
        // keeps them sorted for the binary search.
        let mut caused: Vec<EntryId> = Vec::new();
        let mut lines = Vec::new();
        for entry in self.entries(entry_ids.start.0, ENTRIES_MAX) {
            let by_cause = |cause| caused.binary_search(&cause).is_ok();
            if !entry_ids.contains(&entry.id) && !entry.cause.is_some_and(by_cause) {
                continue;
            }
            caused.push(entry.id);
            if matches!(entry.kind, Kind::Noted { .. }) {
                lines.push(log::entry(entry, names));
                if lines.len() == LINES_MAX {
                    break;
                }
            }
        }
        lines
    }
}
