//! When each value was committed, to tell a stale read from a fresh one.

use faultline_runtime::Latest;
use faultline_sim::{Time, World};

use crate::raft::client::KEYS;
use crate::raft::log::Update;
use crate::raft::most_applied;
use crate::raft::process::Node;
use crate::raft::state_machine::Request;

/// The committed writes.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    /// The index of the last entry that has been recorded.
    seen: u32,
    /// The key's index in [`KEYS`], and its new value.
    writes: Latest<(usize, u32)>,
    latest: [u32; KEYS.len()],
}

/// Values are numbers from 1; a key that was never written reads as 0.
pub fn number(value: &str) -> u32 {
    value.parse().unwrap_or(0)
}

fn key_index(key: &str) -> usize {
    KEYS.iter().position(|name| *name == key).unwrap_or(0)
}

impl Commits {
    pub fn observe(&mut self, world: &World<Node>) {
        let ahead = most_applied(world).filter(|(_, server)| server.last_applied > self.seen);
        let Some((id, server)) = ahead else { return };
        for index in self.seen + 1..=server.last_applied {
            if let Some(entry) = world.disk(id).log.entry(index)
                && let Update::Request { request, .. } = &entry.update
                && let Request::Put { key, value } = request
            {
                self.record(world.now(), key, value);
            }
        }
        // Read the values from the state machine rather than the log, because it skips duplicate
        // entries and includes those that a snapshot has replaced.
        for (key, value) in server.state_machine.values.iter() {
            self.record(world.now(), key, value);
        }
        self.seen = server.last_applied;
    }

    fn record(&mut self, now: Time, key: &str, value: &str) {
        let key = key_index(key);
        let value = number(value);
        if std::mem::replace(&mut self.latest[key], value) != value {
            self.writes.record(now, (key, value));
        }
    }

    /// The newest committed value of a key.
    pub fn latest(&self, key: &str) -> u32 {
        self.latest[key_index(key)]
    }

    /// Whether a read returned a value that had been overwritten before the read began.
    pub fn is_stale(&self, key: &str, value: u32, began: Time) -> bool {
        let key = key_index(key);
        let mut writes = self.writes.iter().rev().filter(|(_, write)| write.0 == key);
        let decisive = writes.find(|(at, write)| write.1 == value || *at < began);
        decisive.is_some_and(|(_, write)| write.1 != value)
    }

    pub fn size_bytes(&self) -> usize {
        self.writes.iter().count() * size_of::<(Time, (usize, u32))>()
    }
}
