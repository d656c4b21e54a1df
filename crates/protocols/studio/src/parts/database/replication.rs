//! Copying the primary's log to its replicas, with Raft's rule for matching logs.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Span};

use super::heartbeat_period;
use crate::design::settings::{Database, Replication};
use crate::event::{Event, Notice};
use crate::machine::{Context, Task};
use crate::message::{Failure, LogEnd, LogEntry, Message, Outcome, Value};

/// The most entries in one message.
const BATCH_ENTRIES_MAX: u32 = 512;
/// The longest time between two announcements to the callers.
const ANNOUNCE_INTERVAL_MAX: Span = Span::from_millis(500);

/// An action that a primary defers until its log is committed.
#[derive(Clone)]
pub(super) enum Deferred {
    Confirm(Task, Value),
    Send(NodeId, Message),
}

#[derive(Clone)]
pub(super) struct Primary {
    settings: Database,
    followers: Vec<Follower>,
    /// Whether this primary has taken over from its only peer, and so confirms writes alone until
    /// the peer is back.
    is_alone: bool,
    /// The log's length when this primary took over, or when it stopped confirming writes alone.
    /// Those entries may already have been confirmed to clients, even if the followers have not
    /// acknowledged them.
    inherited: u32,
    /// The length of the log's prefix that is due to be sent.
    due: u32,
    /// The deferred actions, each with the length of the log that must be committed first.
    deferred: VecDeque<(u32, Deferred)>,
    /// The length of the log's prefix that enough followers have acknowledged.
    committed: u32,
    since_announcement: Span,
}

#[derive(Clone)]
struct Follower {
    node: NodeId,
    sent: u32,
    acknowledged: u32,
    silence: Span,
}

impl Primary {
    /// Becomes the primary, and announces that to the replicas and the callers.
    pub fn start(settings: Database, is_alone: bool, cx: &mut Context) -> Self {
        let length = cx.store().length();
        let follower = |node| Follower {
            node,
            sent: length.saturating_sub(1),
            acknowledged: 0,
            silence: Span::ZERO,
        };
        let mut primary = Self {
            settings,
            followers: cx.peers().map(follower).collect(),
            is_alone,
            inherited: length,
            due: length,
            deferred: VecDeque::new(),
            committed: 0,
            since_announcement: ANNOUNCE_INTERVAL_MAX,
        };
        primary.heartbeat(cx);
        primary
    }

    pub fn deferred_count(&self) -> u32 {
        self.deferred.len() as u32
    }

    /// Whether a message to a machine is already waiting for the replicas.
    pub fn has_deferred_message_to(&self, node: NodeId) -> bool {
        self.deferred
            .iter()
            .any(|(_, action)| matches!(action, Deferred::Send(to, _) if *to == node))
    }

    pub fn waits_for_replicas(&self) -> bool {
        self.settings.replication == Replication::Sync && self.quorum() > 0
    }

    /// The last position that reads may see.
    pub fn visible(&self) -> u32 {
        if self.waits_for_replicas() {
            self.committed.max(self.inherited)
        } else {
            u32::MAX
        }
    }

    /// Confirms a write once it is as durable as the settings require.
    pub fn confirm(&mut self, task: Task, value: Value, cx: &mut Context) {
        match self.settings.replication {
            Replication::Sync => self.commit(Deferred::Confirm(task, value), cx),
            Replication::Async => cx.reply(task, Outcome::Value(value)),
        }
    }

    /// Performs an action once the whole log, as it is now, would survive a failover.
    pub fn commit(&mut self, action: Deferred, cx: &mut Context) {
        self.deferred.push_back((cx.store().length(), action));
        self.replicate(cx);
        self.perform_committed(cx);
    }

    /// Whether enough replicas have been heard from lately for a commit to be likely to succeed.
    pub fn can_commit(&self) -> bool {
        let responsive = self
            .followers
            .iter()
            .filter(|follower| follower.silence < self.settings.failover_after);
        responsive.count() >= self.quorum()
    }

    /// How many replicas must acknowledge a write, so that with the primary they overlap every
    /// majority that could replace it.
    fn quorum(&self) -> usize {
        if self.is_alone || self.followers.is_empty() {
            0
        } else {
            (self.followers.len() / 2).max(1)
        }
    }

    fn perform_committed(&mut self, cx: &mut Context) {
        let committed_length = if self.quorum() > 0 {
            self.committed
        } else {
            u32::MAX
        };
        let count = self
            .deferred
            .partition_point(|(length, _)| *length <= committed_length);
        for (_, action) in self.deferred.drain(..count) {
            match action {
                Deferred::Confirm(task, value) => cx.reply(task, Outcome::Value(value)),
                Deferred::Send(to, message) => cx.send(to, message),
            }
        }
    }

    /// Steps down, and fails the writes that it can no longer confirm. The new primary may still
    /// have them.
    pub fn step_down(self, cx: &mut Context) {
        cx.notice(Notice::Demoted);
        for (_, action) in self.deferred {
            if let Deferred::Confirm(task, _) = action {
                cx.refuse(task, Failure::NotPrimary);
            }
        }
    }

    /// Sends the entries that are new since the last time.
    pub fn replicate(&mut self, cx: &mut Context) {
        let before = std::mem::replace(&mut self.due, cx.store().length());
        for index in 0..self.followers.len() {
            // Send only to followers that have been sent every earlier entry. One that is further
            // behind gets its next batch when it acknowledges the last.
            while (before..self.due).contains(&self.followers[index].sent) {
                self.send_batch(index, cx);
            }
        }
    }

    fn send_batch(&mut self, index: usize, cx: &mut Context) {
        let follower = &mut self.followers[index];
        let store = cx.store();
        let count = BATCH_ENTRIES_MAX.min(self.due - follower.sent);
        let message = Message::Replicate {
            epoch: store.epoch,
            after: store.end_at(follower.sent),
            entries: store
                .entries_after(follower.sent)
                .take(count as usize)
                .copied()
                .collect(),
            in_sync_at: if self.is_alone {
                u32::MAX
            } else {
                self.due.max(self.inherited)
            },
        };
        let to = follower.node;
        let after = follower.sent;
        follower.sent += count;
        let message = cx.out.send(to, message);
        if count > 0 {
            cx.report(Event::Shipped {
                message,
                to,
                after,
                count,
            });
        }
    }

    pub fn heartbeat(&mut self, cx: &mut Context) {
        let period = heartbeat_period(&self.settings);
        if self.settings.replication == Replication::Sync {
            self.due = cx.store().length();
        }
        for index in 0..self.followers.len() {
            self.followers[index].silence += period;
            self.send_batch(index, cx);
        }
        self.since_announcement += period;
        if self.since_announcement + period
            > ANNOUNCE_INTERVAL_MAX.min(self.settings.failover_after.scaled(0.25))
        {
            self.since_announcement = Span::ZERO;
            for caller in cx.plan.callers(cx.part()) {
                cx.send(caller, self.announcement(cx));
            }
        }
    }

    pub fn announcement(&self, cx: &Context) -> Message {
        let readable = self.followers.iter().filter(|follower| {
            self.settings.replica_reads
                && follower.silence < self.settings.failover_after
                && follower.acknowledged >= self.inherited
        });
        let alive = readable
            .map(|follower| 1_u64 << cx.own_part().index_of(follower.node))
            .sum();
        Message::Primary {
            epoch: cx.store().epoch,
            alive,
        }
    }

    fn mark_heard_from(&mut self, from: NodeId) -> Option<usize> {
        let index = self
            .followers
            .iter()
            .position(|follower| follower.node == from)?;
        self.followers[index].silence = Span::ZERO;
        Some(index)
    }

    pub fn on_replicated(&mut self, from: NodeId, length: u32, cx: &mut Context) {
        let Some(index) = self.mark_heard_from(from) else {
            return;
        };
        let follower = &mut self.followers[index];
        follower.acknowledged = follower.acknowledged.max(length);
        follower.sent = follower.sent.max(length).min(self.due);
        let sent = follower.sent;
        if self.is_alone && sent == self.due {
            self.is_alone = false;
            self.inherited = cx.store().length();
            cx.write_store(|store| store.in_sync = false);
        }
        if sent == length && sent < self.due {
            self.send_batch(index, cx);
        }
        let holders = self
            .followers
            .iter()
            .filter(|follower| follower.acknowledged >= length);
        if holders.count() >= self.quorum() {
            self.committed = self.committed.max(length);
            self.perform_committed(cx);
        }
    }

    pub fn on_resend(&mut self, from: NodeId, length: u32, cx: &mut Context) {
        let Some(index) = self.mark_heard_from(from) else {
            return;
        };
        let follower = &mut self.followers[index];
        follower.sent = length.min(self.due);
        follower.acknowledged = follower.acknowledged.min(length);
        self.send_batch(index, cx);
    }
}

/// Copies entries from the current primary into a replica's log, and returns the reply.
pub(super) fn copy(
    after: LogEnd,
    entries: &[LogEntry],
    in_sync_at: u32,
    cx: &mut Context,
) -> Message {
    let store = cx.store();
    let epoch = cx.store().epoch;
    if after.length > store.length() {
        return Message::Resend {
            epoch,
            length: store.length(),
        };
    }
    if store.end_at(after.length) != after {
        return Message::Resend {
            epoch,
            length: after.length.saturating_sub(BATCH_ENTRIES_MAX / 2),
        };
    }
    let pairs = store.entries_after(after.length).zip(entries);
    let known = pairs.take_while(|(local, sent)| local == sent).count();
    let new = &entries[known..];
    let length = after.length + entries.len() as u32;
    if !new.is_empty() {
        let discarded = cx.write_store(|store| {
            let discarded = store.truncate(after.length + known as u32);
            new.iter()
                .for_each(|entry| store.push(entry.epoch, entry.change));
            discarded
        });
        if discarded > 0 {
            cx.notice(Notice::Discarded(discarded));
        }
        for record in new.iter().filter_map(LogEntry::record) {
            cx.report(Event::Copied {
                id: record.request.id,
            });
        }
    }
    if length >= in_sync_at && !cx.store().in_sync {
        cx.write_store(|store| store.in_sync = true);
    }
    Message::Replicated { epoch, length }
}
