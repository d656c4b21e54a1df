//! A node's log, its entries and its snapshot.

use std::fmt::{self, Display};

use faultline_sim::NodeId;

use super::members::Members;
use super::state_machine::{Request, StateMachine};

/// Identifies a log entry. Ids compare by term and then by index, so comparing the last entries of
/// two logs shows which log is more up to date (section 5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    /// The term of the leader that created the entry.
    pub term: u32,
    /// Starts at 1; 0 is the position before the first entry.
    pub index: u32,
}

impl Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (term {})", self.index, self.term)
    }
}

/// An entry of the log, written by the leader of a term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub term: u32,
    pub update: Update,
}

/// The command in an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Update {
    /// A new leader's first entry. Committing it also commits all earlier entries.
    NoOp,
    /// A new configuration. A node uses the latest one in its log, committed or not.
    Members(Members),
    /// A client's request to the state machine. Clients number their requests, so that a duplicate
    /// is applied only once.
    Request {
        client: NodeId,
        number: u32,
        request: Request,
    },
}

/// Several entries, as messages carry them.
#[derive(Clone, Debug, Default)]
pub struct Entries(pub Vec<Entry>);

impl Display for Entries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |entry: &Entry| match &entry.update {
            Update::NoOp => "–".to_owned(),
            Update::Members(members) => format!("members {members}"),
            Update::Request { request, .. } => request.to_string(),
        };
        match &*self.0 {
            [] => f.write_str("none"),
            [only] => f.write_str(&text(only)),
            many => write!(
                f,
                "{} ({} … {})",
                many.len(),
                text(&many[0]),
                text(&many[many.len() - 1])
            ),
        }
    }
}

/// The state that replaces the beginning of a log (section 7).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The last entry that it includes.
    pub last: EntryId,
    pub members: Members,
    pub state_machine: StateMachine,
}

impl Display for Snapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "up to {}", self.last)
    }
}

/// A log, whose beginning may be a snapshot.
#[derive(Clone, Debug, Default)]
pub struct Log {
    pub snapshot: Snapshot,
    /// The entries after the snapshot.
    pub entries: Vec<Entry>,
    /// The index of the latest configuration. If no entry has that index, the snapshot's applies.
    members_index: u32,
    /// How often entries have been removed, other than by a snapshot that includes them.
    truncations: u32,
}

impl Log {
    /// Appends an entry.
    pub fn push(&mut self, entry: Entry) {
        let is_configuration = matches!(entry.update, Update::Members(_));
        self.entries.push(entry);
        if is_configuration {
            self.members_index = self.last().index;
        }
    }

    /// Removes the last entry if it satisfies `predicate`.
    pub fn pop_if(&mut self, predicate: impl FnOnce(&mut Entry) -> bool) {
        self.truncations += u32::from(self.entries.pop_if(predicate).is_some());
    }

    /// How often entries have been removed. While this count is unchanged, so is every existing
    /// entry that no snapshot has replaced.
    pub fn truncations(&self) -> u32 {
        self.truncations
    }

    /// The id of the last entry; index 0 for an empty log.
    pub fn last(&self) -> EntryId {
        let index = self.snapshot.last.index + self.entries.len() as u32;
        match self.entries.last() {
            Some(entry) => EntryId {
                term: entry.term,
                index,
            },
            None => self.snapshot.last,
        }
    }

    /// The entry at an index; `None` if it is past the end or has been compacted into the snapshot.
    pub fn entry(&self, index: u32) -> Option<&Entry> {
        let offset = index.checked_sub(self.snapshot.last.index + 1)?;
        self.entries.get(offset as usize)
    }

    /// The id of the entry at an index, if its term is still known.
    pub fn id_at(&self, index: u32) -> Option<EntryId> {
        if index == self.snapshot.last.index {
            return Some(self.snapshot.last);
        }
        let term = self.entry(index)?.term;
        Some(EntryId { term, index })
    }

    /// The latest configuration at or before `index`, with its own index.
    pub fn members_up_to(&self, index: u32) -> (u32, &Members) {
        let first = self.snapshot.last.index + 1;
        let up_to = self.last().index.min(index);
        let configurations =
            (first..=up_to)
                .rev()
                .filter_map(|index| match &self.entry(index)?.update {
                    Update::Members(members) => Some((index, members)),
                    _ => None,
                });
        let in_snapshot = (self.snapshot.last.index, &self.snapshot.members);
        configurations.into_iter().next().unwrap_or(in_snapshot)
    }

    /// The latest configuration in this log, committed or not.
    pub fn members(&self) -> &Members {
        match self.entry(self.members_index).map(|entry| &entry.update) {
            Some(Update::Members(members)) => members,
            _ => &self.snapshot.members,
        }
    }

    /// The index of the configuration that [`Self::members`] returns.
    pub fn members_index(&self) -> u32 {
        self.members_index
    }

    /// All entries from an index on.
    pub fn entries_from(&self, index: u32) -> &[Entry] {
        let offset = index.saturating_sub(self.snapshot.last.index + 1);
        self.entries.get(offset as usize..).unwrap_or_default()
    }

    /// Appends a leader's entries after the one at `index`, which both logs have. A conflicting
    /// entry is deleted with all that follow it. A matching entry does not truncate the log,
    /// because the message may be an old one.
    pub fn append_after(&mut self, mut index: u32, entries: &[Entry]) {
        for entry in entries {
            index += 1;
            // Entries in the snapshot are committed, so they cannot conflict.
            if index <= self.snapshot.last.index {
                continue;
            }
            if self
                .entry(index)
                .is_some_and(|existing| existing.term == entry.term)
            {
                continue;
            }
            let keep_count = (index - self.snapshot.last.index - 1) as usize;
            if keep_count < self.entries.len() {
                self.entries.truncate(keep_count);
                self.truncations += 1;
                self.members_index = self.members_up_to(u32::MAX).0;
            }
            self.push(entry.clone());
        }
    }

    /// Replaces the entries that a snapshot includes. Later entries are kept only if this log has
    /// the snapshot's last entry.
    pub fn install(&mut self, snapshot: Snapshot) {
        let has_last_entry = self.id_at(snapshot.last.index) == Some(snapshot.last);
        self.entries = if has_last_entry {
            self.entries_from(snapshot.last.index + 1).to_vec()
        } else {
            Vec::new()
        };
        self.truncations += u32::from(!has_last_entry);
        self.snapshot = snapshot;
        self.members_index = self.members_up_to(u32::MAX).0;
    }
}
