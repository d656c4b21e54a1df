//! How the log comes to be the same everywhere (section 5.3), and snapshots (section 7).

use faultline_sim::{NodeId, Time};

use super::{Out, Peer, Role, Server, is_voter};
use crate::raft::log::{Entries, Entry, EntryId, Log, Snapshot, Update};
use crate::raft::members::DiskId;
use crate::raft::process::{Message, Rule};

impl Server {
    pub(super) fn append(&mut self, update: Update, out: &mut Out) {
        let term = out.disk().term;
        out.write_disk(|disk| disk.log.push(Entry { term, update }));
        self.follow_members(out);
        self.send_entries(out);
        // A cluster of one agrees at once.
        self.advance_commit_index(out);
    }

    /// Sends each member what it lacks, or nothing but a sign of life.
    pub(super) fn send_entries(&mut self, out: &mut Out) {
        if let Role::Leader(leader) = &self.role {
            for peer in &leader.peers {
                let message = append_entries(peer, self.commit_index, out);
                out.send(peer.node, message);
            }
        }
    }

    pub(super) fn on_append_entries(
        &mut self,
        from: NodeId,
        (term, sent): (u32, Time),
        (previous, entries): (EntryId, &Entries),
        leader_commit: u32,
        out: &mut Out,
    ) {
        self.see_term(term, out);
        if term < out.disk().term {
            return send_append_reply(from, false, 0, sent, out);
        }
        self.become_follower(Some(from), out);
        let log = &out.disk().log;
        // What a snapshot stands for is committed, and so the same everywhere.
        let success = previous.index <= log.snapshot.last.index
            || log.id_at(previous.index) == Some(previous);
        if !success {
            let index = last_possible_match(log, previous);
            return send_append_reply(from, false, index, sent, out);
        }
        if !entries.0.is_empty() {
            out.write_disk(|disk| disk.log.append_after(previous.index, &entries.0));
        }
        let last = previous.index + entries.0.len() as u32;
        // No further than the message shows that the logs agree.
        self.commit(leader_commit.min(last), out);
        send_append_reply(from, true, last, sent, out);
    }

    pub(super) fn on_append_reply(
        &mut self,
        (from, disk): (NodeId, DiskId),
        (success, index): (bool, u32),
        sent: Time,
        out: &mut Out,
    ) {
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(peer) = leader.peers.iter_mut().find(|peer| peer.node == from) else {
            return;
        };
        if disk < peer.disk {
            // It was sent before that disk was emptied.
            return;
        }
        if disk > peer.disk {
            (peer.disk, peer.match_index) = (disk, 0);
        }
        peer.last_heard = out.clock();
        peer.confirmed = peer.confirmed.max(sent);
        let next_before = peer.next_index;
        match success {
            true => {
                peer.match_index = peer.match_index.max(index);
                peer.next_index = peer.next_index.max(peer.match_index + 1);
            }
            // A late answer cannot take back what is known.
            false => peer.next_index = (index + 1).max(peer.match_index + 1).min(peer.next_index),
        }
        let last = out.disk().log.last().index;
        if peer.match_index < last {
            // To send more for an answer that says nothing new would bring ever more answers where
            // messages come twice. What was lost goes with the next heartbeat.
            if peer.next_index != next_before {
                let message = append_entries(peer, self.commit_index, out);
                out.send(from, message);
            }
        } else if leader.transfer.is_some_and(|(to, _)| to == from) {
            leader.has_handed_over = true;
            let term = out.disk().term;
            out.send(from, Message::TimeoutNow { term });
        }
        self.advance_commit_index(out);
        self.review_member(from, disk, out);
    }

    /// A leader commits what a majority has, once an entry of its own term is among it (section
    /// 5.4.2).
    fn advance_commit_index(&mut self, out: &mut Out) {
        let own_last = out.disk().log.last().index;
        let most_have = self.most_have(own_last, |peer| peer.match_index, out);
        let Role::Leader(leader) = &self.role else {
            return;
        };
        if most_have >= leader.first || out.config().left_out == Rule::OwnTerm {
            self.commit(most_have, out);
        }
        self.answer_clients(out);
        if !is_voter(out) && self.may_change_members(out.disk()) {
            out.log("is no member any more: leads no more");
            self.become_follower(None, out);
        }
    }

    fn commit(&mut self, index: u32, out: &mut Out) {
        self.commit_index = self.commit_index.max(index);
        while self.last_applied < self.commit_index
            && let Some(entry) = out.disk().log.entry(self.last_applied + 1)
        {
            if let Update::Request {
                client,
                number,
                request,
            } = &entry.update
            {
                self.chat.apply(*client, *number, request);
            }
            self.last_applied += 1;
        }
        let snapshot_after = out.config().snapshot_after;
        if self.last_applied - out.disk().log.snapshot.last.index >= snapshot_after {
            self.take_snapshot(out);
        }
    }

    /// Replaces the entries that are applied by a snapshot.
    pub fn take_snapshot(&mut self, out: &mut Out) {
        let log = &out.disk().log;
        let last = log.id_at(self.last_applied);
        if let Some(last) = last.filter(|last| last.index > log.snapshot.last.index) {
            let snapshot = Snapshot {
                last,
                members: log.members_up_to(last.index).1.clone(),
                chat: self.chat.clone(),
            };
            out.write_disk(|disk| disk.log.install(snapshot));
        }
    }

    pub(super) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        (term, sent): (u32, Time),
        snapshot: Snapshot,
        out: &mut Out,
    ) {
        self.see_term(term, out);
        if term < out.disk().term {
            return send_append_reply(from, false, 0, sent, out);
        }
        self.become_follower(Some(from), out);
        let index = snapshot.last.index;
        if index > self.commit_index {
            out.write_disk(|disk| disk.log.install(snapshot.clone()));
            self.restore(snapshot);
        }
        send_append_reply(from, true, index, sent, out);
    }
}

/// What a node lacks, as far as the leader knows: entries, or the snapshot that stands for them.
fn append_entries(peer: &Peer, leader_commit: u32, out: &Out) -> Message {
    let (term, log, sent) = (out.disk().term, &out.disk().log, out.clock());
    match log.id_at(peer.next_index - 1) {
        Some(previous) => {
            let most = out.config().entries_per_message as usize;
            let entries = log.entries_from(peer.next_index).iter().take(most);
            Message::AppendEntries {
                term,
                previous,
                entries: Entries(entries.cloned().collect()),
                leader_commit,
                sent,
            }
        }
        None => Message::InstallSnapshot {
            term,
            snapshot: log.snapshot.clone(),
            sent,
        },
    }
}

fn send_append_reply(to: NodeId, success: bool, index: u32, sent: Time, out: &mut Out) {
    let disk = out.disk();
    let message = Message::AppendReply {
        term: disk.term,
        success,
        index,
        disk: disk.id.unwrap_or_default(),
        sent,
    };
    out.send(to, message);
}

/// Where this log may still agree with a leader's whose `previous` entry it does not have: nothing
/// before that is of a later term.
fn last_possible_match(log: &Log, previous: EntryId) -> u32 {
    let mut index = log.last().index.min(previous.index - 1);
    while log.id_at(index).is_some_and(|own| own.term > previous.term) {
        index -= 1;
    }
    index
}
