//! The arguments and results of Raft's remote procedure calls (figures 2 and 13 of the paper).
//!
//! Each travels as a message of its own. The sender's id comes with the message, so there is no
//! `candidateId` or `leaderId`. Field names and their order are part of a run's fingerprint.

use faultline_derive::Payload;
use faultline_sim::Time;

use super::log::{Entries, EntryId, Snapshot};
use super::members::DiskId;

/// A candidate's request for a vote.
#[derive(Clone, Debug, Payload)]
pub struct RequestVote {
    /// The candidate's term or, in a pre-vote, the term that it would start.
    pub term: u32,
    /// The candidate's last entry: `lastLogTerm` and `lastLogIndex`.
    pub last: EntryId,
    /// Whether this only asks if the vote would be granted, which changes no state.
    pub pre_vote: bool,
    /// Whether this election is part of a leadership transfer. If so, a voter must not ignore the
    /// request merely because it still hears from the leader.
    pub transfer: bool,
}

/// The result of [`RequestVote`].
#[derive(Clone, Debug, Payload)]
pub struct Vote {
    /// The request's term if the vote is granted, or else the voter's current term.
    pub term: u32,
    pub granted: bool,
    /// Copied from the request.
    pub pre_vote: bool,
    /// The id of the voter's disk, which changes when the disk is erased. A vote counts only if
    /// this is the id in the cluster's configuration.
    pub disk: DiskId,
}

/// A leader's request to replicate entries. Without entries, it is a heartbeat.
#[derive(Clone, Debug, Payload)]
pub struct AppendEntries {
    pub term: u32,
    /// The entry just before the new ones: `prevLogTerm` and `prevLogIndex`.
    pub previous: EntryId,
    pub entries: Entries,
    /// The leader's commit index.
    pub leader_commit: u32,
    /// The send time on the leader's clock. The reply echoes it, which tells the leader how
    /// recently it was still accepted as leader. Reads that bypass the log rely on that.
    pub sent: Time,
}

/// The result of [`AppendEntries`] or [`InstallSnapshot`].
#[derive(Clone, Debug, Payload)]
pub struct AppendReply {
    /// The follower's current term.
    pub term: u32,
    pub success: bool,
    /// On success, the logs match up to this index. On failure, they match at most up to it.
    pub index: u32,
    /// The id of the follower's disk. A new id tells the leader that the disk has been erased.
    pub disk: DiskId,
    /// Copied from the request.
    pub sent: Time,
}

/// Sent instead of entries that the leader has already compacted.
#[derive(Clone, Debug, Payload)]
pub struct InstallSnapshot {
    pub term: u32,
    pub snapshot: Snapshot,
    /// As in [`AppendEntries`].
    pub sent: Time,
}
