//! Group commit: nothing leaves the instructor's browser until the state behind it is stored.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use serde::Serialize;

use crate::{Announcement, Command, Receipt, Refusal, Request, Room};

/// A room, and the replies that are waiting for it to be stored.
#[derive(Clone, Debug, Default)]
pub struct Host {
    room: Room,
    change_count: u64,
    /// The value of `change_count` at the last commit; `None` before the first.
    stored_change_count: Option<u64>,
    awaiting_receipt: BTreeSet<String>,
    commit: Option<(u64, Outgoing)>,
}

/// The messages that a commit releases.
#[derive(Clone, Debug, Serialize)]
pub struct Outgoing {
    /// The announcement, which the caller rebroadcasts until the next commit.
    pub announcement: Announcement,
    /// The receipts to send, by device.
    pub receipts: BTreeMap<String, Receipt>,
}

impl Host {
    /// Restores a host from a snapshot.
    ///
    /// # Errors
    /// The text is not a snapshot.
    pub fn restore(snapshot: &str) -> serde_json::Result<Self> {
        Ok(Self {
            room: serde_json::from_str(snapshot)?,
            stored_change_count: Some(0),
            ..Self::default()
        })
    }

    /// The room, including what has not been stored yet.
    pub fn room(&self) -> &Room {
        &self.room
    }

    /// Applies the instructor's command.
    ///
    /// # Errors
    /// The question cannot be shown on phones, which then show no question.
    pub fn apply(&mut self, command: Command) -> Result<(), Refusal> {
        self.change_count += 1;
        self.room.apply(command)
    }

    /// Takes a request, which the caller has authenticated as this device's.
    pub fn receive(&mut self, device: &str, request: Request, now_ms: u64) {
        self.change_count += u64::from(self.room.receive(device, request, now_ms));
        self.awaiting_receipt.insert(device.to_owned());
    }

    /// Returns the snapshot to store, if anything has changed. If storing fails, skip
    /// `finish_commit` and call this again later. The receipts of the failed commit are lost, but
    /// devices repeat their requests until they get one.
    pub fn begin_commit(&mut self) -> Option<String> {
        let with_receipt = |device: String| {
            let receipt = self.room.receipt(&device);
            (device, receipt)
        };
        let outgoing = Outgoing {
            announcement: self.room.announcement(),
            receipts: mem::take(&mut self.awaiting_receipt)
                .into_iter()
                .map(with_receipt)
                .collect(),
        };
        self.commit = Some((self.change_count, outgoing));
        (self.stored_change_count != Some(self.change_count))
            .then(|| serde_json::to_string(&self.room).expect("a room is plain data"))
    }

    /// Notes that the snapshot is stored, and releases the messages that describe it.
    pub fn finish_commit(&mut self) -> Option<Outgoing> {
        let (change_count, outgoing) = self.commit.take()?;
        self.stored_change_count = Some(change_count);
        Some(outgoing)
    }
}
