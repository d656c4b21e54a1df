//! The rules of two-phase commit (Gray, "Notes on data base operating systems", 1978), in the
//! variant known as presumed abort. Each participant is a shard of the accounts.
//!
//! # The algorithm
//!
//! 1. The coordinator sends `Prepare` to every participant in the transaction.
//! 2. A participant locks the accounts, makes that durable, and votes Yes with their balances. It
//!    is then *prepared*. If it cannot get the locks and may not wait for them, it votes No.
//! 3. If all vote Yes, the coordinator writes a commit record to its disk. That write is the
//!    *commit point*. After a No or too many timeouts, it aborts and writes nothing. It also aborts
//!    if the balances are too low for the request.
//! 4. The coordinator sends its decision. A participant applies the writes of a `Commit`, releases
//!    its locks and acknowledges. The coordinator resends a `Commit` until all have acknowledged
//!    it, and only then deletes the record. An `Abort` is sent once and is not acknowledged.
//! 5. A prepared participant that hears no decision is *in doubt*, and sends inquiries until it
//!    gets one. A coordinator that is not running the transaction and has no commit record for it
//!    presumes that it aborted.
//!
//! # Why it is safe
//!
//! Only the coordinator decides, and its commit record is durable before any node hears of it, so
//! no crash can change the decision. The record is written only when every participant is prepared,
//! and a prepared participant keeps its locks and never decides alone, so each is still able to
//! commit. Presuming an abort is safe because a record is deleted only when no participant can be
//! in doubt any more, and a restarted coordinator never resumes an undecided transaction. So either
//! all participants commit or none does. Holding the locks until the decision (strict two-phase
//! locking) also makes transactions serializable.
//!
//! # What it assumes
//!
//! - Nodes may crash and restart, but they follow the protocol and keep their disks. Messages may
//!   be lost, delayed, duplicated or reordered, but not corrupted.
//! - Safety does not depend on timing, but the protocol *blocks*: while a coordinator is down or
//!   unreachable, its prepared participants keep their locks.
//! - A participant's state survives the crash of its leader. [`Replica::change`] replicates each
//!   change before the replies to it are sent.
//!
//! The locks and deadlock prevention are in [`super::shard`], and the coordinator's queue of
//! requests is in [`super::coordinator`].

use faultline_sim::{NodeId, Outbox};

use super::bank::{Accounts, Balances};
use super::coordinator::{Attempt, Coordinator};
use super::group::{Replica, Role};
use super::process::{AbortReason, Id, Line, Message, Node, OmittedRule, Prepare, Timer};
use super::shard::Vote;

/// How many times the coordinator sends `Prepare` before it aborts.
const PREPARE_ROUNDS_MAX: u32 = 3;

/// A decision to commit, on the coordinator's disk.
#[derive(Clone, Debug)]
pub struct CommitRecord {
    pub id: Id,
    pub writes: Balances,
    /// The participants that have not acknowledged it yet.
    pub unacknowledged: Vec<u32>,
}

type Out<'a> = Outbox<'a, Node>;

/// The coordinator's rules.
impl Coordinator {
    pub fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::Vote { id, shard, vote } => {
                self.set_contact(shard, from);
                self.on_vote(id, shard, vote, out);
            }
            Message::Ack { id, shard } => Self::on_ack(id, shard, out),
            Message::Inquiry { id, shard } => {
                self.set_contact(shard, from);
                self.on_inquiry(from, id, out);
            }
            _ => {}
        }
    }

    /// Step 1: sends `Prepare` to the participants that have not voted yet.
    pub(super) fn send_prepares(&mut self, out: &mut Out) {
        let Some(attempt) = &mut self.attempt else {
            return;
        };
        attempt.prepare_rounds += 1;
        let id = attempt.id;
        for shard in attempt.missing_votes(out.config()) {
            let prepare = Prepare {
                id,
                since: attempt.pending.since,
                accounts: Accounts(attempt.accounts_on(shard, out.config())),
            };
            out.send(self.contacts[shard as usize], Message::Prepare(prepare));
        }
        out.set_timer(Timer::VotesDue { id }, out.config().timeout);
    }

    /// Step 3: aborts after a No, and commits once every participant has voted Yes.
    fn on_vote(&mut self, id: Id, shard: u32, vote: Vote, out: &mut Out) {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.id == id) else {
            return;
        };
        match vote {
            Vote::No => return self.abort(AbortReason::Lock, out),
            Vote::Yes(_) if attempt.has_voted(shard) => return,
            Vote::Yes(balances) => attempt.votes.push((shard, balances)),
        }
        if attempt.missing_votes(out.config()).is_empty() {
            match attempt.writes() {
                Some(writes) => write_commit_record(attempt, writes, out),
                None => self.abort(AbortReason::Funds, out),
            }
        }
    }

    /// Step 3: retries the participants that have not voted, and finally aborts. A message may have
    /// been lost, or a shard may have a new leader.
    pub(super) fn on_vote_timeout(&mut self, id: Id, out: &mut Out) {
        let Some(attempt) = self.attempt.as_ref().filter(|attempt| attempt.id == id) else {
            return;
        };
        let missing = attempt.missing_votes(out.config());
        if missing.is_empty() {
            return;
        }
        if attempt.prepare_rounds == PREPARE_ROUNDS_MAX {
            return self.abort(AbortReason::Silence, out);
        }
        self.rotate_contacts(&missing, out.config());
        self.send_prepares(out);
    }

    /// Step 4 for an abort, which needs no record on disk.
    fn abort(&mut self, why: AbortReason, out: &mut Out) {
        let Some(attempt) = self.attempt.take() else {
            return;
        };
        let id = attempt.id;
        out.log(Line::Aborted { id, why });
        for shard in attempt.participants(out.config()) {
            out.send(self.contacts[shard as usize], Message::Abort { id });
        }
        self.finish_aborted(attempt, why, out);
    }

    /// Step 4 for a commit, which is announced only once its record has been written.
    pub(super) fn on_commit_record_written(&mut self, id: Id, out: &mut Out) {
        self.finish_committed(id, out);
        if let Some(record) = find_commit_record(id, out) {
            self.send_commits(&record, out);
        }
        self.begin_next(out);
    }

    fn send_commits(&self, record: &CommitRecord, out: &mut Out) {
        for shard in &record.unacknowledged {
            let commit = Message::Commit {
                id: record.id,
                writes: record.writes.clone(),
            };
            out.send(self.contacts[*shard as usize], commit);
        }
    }

    /// Step 4: periodically resends every commit that some participant has not acknowledged.
    pub(super) fn resend_commits(&mut self, out: &mut Out) {
        for record in out.disk().commit_records.clone() {
            // The record of the running attempt is still being written.
            if !self.is_running(record.id) {
                self.send_commits(&record, out);
                self.rotate_contacts(&record.unacknowledged, out.config());
            }
        }
        out.set_timer(Timer::Remind, out.config().timeout);
    }

    /// Step 4: deletes a commit record once all participants have acknowledged it.
    fn on_ack(id: Id, shard: u32, out: &mut Out) {
        out.write_disk(|disk| {
            let records = &mut disk.commit_records;
            for record in records.iter_mut().filter(|record| record.id == id) {
                record.unacknowledged.retain(|other| *other != shard);
            }
            records.retain(|record| !record.unacknowledged.is_empty());
        });
    }

    /// Step 5: answers a participant in doubt. No commit record means an abort.
    fn on_inquiry(&self, participant: NodeId, id: Id, out: &mut Out) {
        if self.is_running(id) {
            // There is no decision to announce yet.
            return;
        }
        let decision = match find_commit_record(id, out) {
            Some(CommitRecord { writes, .. }) => Message::Commit { id, writes },
            None => Message::Abort { id },
        };
        out.send(participant, decision);
    }

    /// After a restart, finishes the commits that are on disk. All else is presumed aborted.
    pub(super) fn recover(&mut self, out: &mut Out) {
        for CommitRecord { id, .. } in out.disk().commit_records.clone() {
            out.log(Line::Recovered { id });
        }
        self.resend_commits(out);
    }
}

/// The commit point.
fn write_commit_record(attempt: &Attempt, writes: Balances, out: &mut Out) {
    let id = attempt.id;
    let decided = attempt.decided_line(&writes);
    let paid_in = attempt.paid_in(&writes);
    let record = CommitRecord {
        id,
        writes,
        unacknowledged: attempt.participants(out.config()),
    };
    out.write_disk(|disk| {
        disk.paid_in += paid_in;
        disk.commit_records.push(record);
    });
    out.log(decided);
    out.set_timer(Timer::Written { id }, out.config().write_time);
}

fn find_commit_record(id: Id, out: &Out) -> Option<CommitRecord> {
    let mut records = out.disk().commit_records.iter();
    records.find(|record| record.id == id).cloned()
}

/// The participant's rules, which the leader of a shard's replicas follows.
impl Replica {
    pub(super) fn on_coordinator_message(&mut self, message: Message, out: &mut Out) {
        match message {
            Message::Prepare(prepare) => self.on_prepare(&prepare, out),
            Message::Commit { id, writes } => self.on_commit(id, &writes, out),
            Message::Abort { id } => self.on_abort(id, out),
            _ => {}
        }
    }

    /// Step 2: takes the locks and votes. A transaction that has to wait gets its vote later, when
    /// the holder of the locks commits or aborts.
    fn on_prepare(&mut self, prepare: &Prepare, out: &mut Out) {
        let shard = self.shard;
        let without = out.config().without;
        self.change(out, |state| {
            let vote = state.prepare(prepare, without);
            vote_messages(shard, vote.map(|vote| (prepare.id, vote)))
        });
    }

    /// Step 4: applies the writes, releases the locks and acknowledges.
    fn on_commit(&mut self, id: Id, writes: &Balances, out: &mut Out) {
        let shard = self.shard;
        self.change(out, |state| {
            let unblocked = state.finish(id, writes);
            let mut replies = vote_messages(shard, unblocked);
            replies.push((id.by, Message::Ack { id, shard }));
            replies
        });
    }

    /// Step 4: releases the locks without writing.
    fn on_abort(&mut self, id: Id, out: &mut Out) {
        let shard = self.shard;
        self.change(out, |state| {
            let unblocked = state.finish(id, &Balances::default());
            vote_messages(shard, unblocked)
        });
    }

    /// Step 5: a participant in doubt can only ask the coordinator and keep waiting.
    pub(super) fn on_decision_timeout(&mut self, id: Id, out: &mut Out) {
        let is_in_doubt = out.disk().copy.shard.prepared().any(|open| open.id == id);
        if !is_in_doubt || !matches!(self.role, Role::Leader(_)) {
            return;
        }
        // A lesson can leave this rule out, to show that aborting alone breaks atomicity.
        if out.config().without == OmittedRule::Waiting {
            out.log(Line::GaveUp { id });
            return self.on_abort(id, out);
        }
        out.log(Line::Asked { id });
        let shard = self.shard;
        out.send(id.by, Message::Inquiry { id, shard });
        out.set_timer(Timer::DecisionDue { id }, out.config().timeout);
    }
}

/// Addresses each of a shard's votes to the coordinator of its transaction.
fn vote_messages(
    shard: u32,
    votes: impl IntoIterator<Item = (Id, Vote)>,
) -> Vec<(NodeId, Message)> {
    let message = |(id, vote): (Id, Vote)| (id.by, Message::Vote { id, shard, vote });
    votes.into_iter().map(message).collect()
}
