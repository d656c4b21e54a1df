//! The log of a node, and what its entries do.

use std::fmt::{self, Display};

use faultline_sim::NodeId;

use super::chat::{Chat, Request};
use super::members::Members;

/// Which entry of a log. The term counts first, then the index: so the order of two logs' last entries
/// says which is more up to date (section 5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId {
    /// Of the leader that wrote it.
    pub term: u32,
    /// From 1; 0 is before the first entry.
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

/// What an entry does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Update {
    /// A new leader's first entry does nothing: with it, all before it is committed.
    NoOp,
    /// These are the members from now on: a node takes the latest list of its log, committed or not.
    Members(Members),
    /// A client asks something of the chat. It numbers its requests, so that one that was sent twice
    /// counts once.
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
            [one] => f.write_str(&text(one)),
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
    pub chat: Chat,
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
    /// Those after the snapshot.
    pub entries: Vec<Entry>,
    /// Where the latest list of members stands; it is in the snapshot if there is none after it.
    members_index: u32,
    /// How often entries have been removed, other than by a snapshot that includes them.
    truncations: u32,
}

impl Log {
    /// Adds an entry of this node's own.
    pub fn push(&mut self, entry: Entry) {
        let is_list = matches!(entry.update, Update::Members(_));
        self.entries.push(entry);
        if is_list {
            self.members_index = self.last().index;
        }
    }

    /// Removes the last entry, if it is of some kind.
    pub fn pop_if(&mut self, is_it: impl FnOnce(&mut Entry) -> bool) {
        self.truncations += u32::from(self.entries.pop_if(is_it).is_some());
    }

    /// While this number stays the same, so does every entry that no snapshot has replaced.
    pub fn truncations(&self) -> u32 {
        self.truncations
    }

    /// The last entry; of an empty log, index 0.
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

    /// The entry at an index; none where there is none, or it is part of the snapshot.
    pub fn entry(&self, index: u32) -> Option<&Entry> {
        let after = index.checked_sub(self.snapshot.last.index + 1)?;
        self.entries.get(after as usize)
    }

    /// Which entry is at an index, if its term is known.
    pub fn id_at(&self, index: u32) -> Option<EntryId> {
        if index == self.snapshot.last.index {
            return Some(self.snapshot.last);
        }
        let term = self.entry(index)?.term;
        Some(EntryId { term, index })
    }

    /// Looks for the latest list of members up to an index.
    pub fn members_up_to(&self, index: u32) -> (u32, &Members) {
        let (first, up_to) = (self.snapshot.last.index + 1, self.last().index.min(index));
        let lists = (first..=up_to)
            .rev()
            .filter_map(|index| match &self.entry(index)?.update {
                Update::Members(members) => Some((index, members)),
                _ => None,
            });
        let in_snapshot = (self.snapshot.last.index, &self.snapshot.members);
        lists.into_iter().next().unwrap_or(in_snapshot)
    }

    /// Who belongs to the cluster, as far as this log says.
    pub fn members(&self) -> &Members {
        match self.entry(self.members_index).map(|entry| &entry.update) {
            Some(Update::Members(members)) => members,
            _ => &self.snapshot.members,
        }
    }

    /// The index of the entry that says so.
    pub fn members_index(&self) -> u32 {
        self.members_index
    }

    /// All entries from an index on.
    pub fn entries_from(&self, index: u32) -> &[Entry] {
        let before = index.saturating_sub(self.snapshot.last.index + 1);
        self.entries.get(before as usize..).unwrap_or_default()
    }

    /// Adds a leader's entries after the one at `index`, which both logs have. An entry that conflicts
    /// with them is deleted with all after it; one that is there already stays, for the message may
    /// be late.
    pub fn append_after(&mut self, mut index: u32, entries: &[Entry]) {
        for entry in entries {
            index += 1;
            // What a snapshot includes was committed.
            if index <= self.snapshot.last.index {
                continue;
            }
            if self.entry(index).is_some_and(|own| own.term == entry.term) {
                continue;
            }
            let kept = (index - self.snapshot.last.index - 1) as usize;
            if kept < self.entries.len() {
                self.entries.truncate(kept);
                self.truncations += 1;
                self.members_index = self.members_up_to(u32::MAX).0;
            }
            self.push(entry.clone());
        }
    }

    /// Replaces the entries that a snapshot includes. Those after it stay only if the log has its last
    /// entry.
    pub fn install(&mut self, snapshot: Snapshot) {
        let follows = self.id_at(snapshot.last.index) == Some(snapshot.last);
        self.entries = match follows {
            true => self.entries_from(snapshot.last.index + 1).to_vec(),
            false => Vec::new(),
        };
        self.truncations += u32::from(!follows);
        self.snapshot = snapshot;
        self.members_index = self.members_up_to(u32::MAX).0;
    }
}
