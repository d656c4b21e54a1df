//! Client requests (section 8), and reads that bypass the log (section 6.4 of the dissertation).

use std::rc::Rc;

use faultline_sim::{NodeId, Time};

use super::{Out, Role, Server};
use crate::raft::client::Operation;
use crate::raft::log::{Entry, Update};
use crate::raft::process::{Answer, ClientRequest, Line, Message, Reads, Rule};

/// A read that waits until the leader has confirmed that it still leads (read index).
#[derive(Clone, Debug)]
pub(super) struct PendingRead {
    client: NodeId,
    number: u32,
    ask: ClientRequest,
    /// The read index: entries up to here must be applied first.
    index: u32,
    /// A majority must acknowledge a request that was sent at this time or later.
    since: Time,
}

impl Server {
    pub(super) fn on_request(
        &mut self,
        client: NodeId,
        number: u32,
        ask: ClientRequest,
        out: &mut Out,
    ) {
        if let (ClientRequest::Get(key), Reads::Follower) = (&ask, out.config().users.reads) {
            let answer = Answer::Value(self.state_machine.value(key));
            out.send(client, Message::Reply { number, answer });
            return;
        }
        let Role::Leader(leader) = &mut self.role else {
            let answer = Answer::NotLeader(self.leader);
            out.send(client, Message::Reply { number, answer });
            return;
        };
        if let (ClientRequest::Write(_), Some((to, _))) = (&ask, leader.transfer) {
            // New entries would keep the target from catching up.
            let answer = Answer::Transferring(to);
            out.send(client, Message::Reply { number, answer });
            return;
        }
        match ask {
            ClientRequest::Write(request) => {
                leader.writes.push((client, number));
                let entries = &out.disk().log.entries;
                let is_in_log = entries
                    .iter()
                    .any(|entry| is_request(entry, client, number));
                if is_in_log || self.state_machine.response(client, number).is_some() {
                    return self.answer_clients(out);
                }
                let update = Update::Request {
                    client,
                    number,
                    request,
                };
                if out.config().left_out == Rule::AppendOnly {
                    self.discard_uncommitted_write(out);
                }
                self.append(update, out);
            }
            ClientRequest::Read | ClientRequest::Get(_) => {
                leader.reads.push(PendingRead {
                    client,
                    number,
                    ask,
                    index: self.commit_index.max(leader.no_op_index),
                    since: out.clock(),
                });
                if !self.has_lease(out) {
                    self.broadcast_append_entries(out);
                }
                self.answer_clients(out);
            }
        }
    }

    /// Removes the leader's last entry if it is an uncommitted write. This breaks Leader
    /// Append-Only on purpose, since followers may already have the entry.
    fn discard_uncommitted_write(&self, out: &mut Out) {
        let is_write = |entry: &mut Entry| matches!(entry.update, Update::Request { .. });
        if out.disk().log.last().index > self.commit_index {
            out.write_disk(|disk| disk.log.pop_if(is_write));
        }
    }

    /// When a leader steps down, reports a failure for each pending request that a user made
    /// directly at this server. Unlike a client's requests, these are not retried.
    pub(super) fn abandon_local_requests(&mut self, out: &mut Out) {
        let Role::Leader(leader) = &self.role else {
            return;
        };
        let writes = leader
            .writes
            .iter()
            .map(|write| (*write, "the write may or may not be committed"));
        let reads = leader
            .reads
            .iter()
            .map(|read| ((read.client, read.number), "the read has failed"));
        for ((client, number), outcome) in writes.chain(reads) {
            if client == out.me() {
                self.local_requests
                    .retain(|(pending, _)| *pending != number);
                out.report(format!("Leadership lost: {outcome}"));
            }
        }
    }

    /// The latest time at which a majority is known to have accepted this node as leader.
    fn confirmed(&self, out: &Out) -> Time {
        match &self.role {
            Role::Leader(leader) => leader.majority_value(out.clock(), |peer| peer.confirmed, out),
            _ => Time::ZERO,
        }
    }

    /// Whether no other leader can exist yet, given accurate clocks: a majority has heard from this
    /// leader so recently that it will refuse to vote (section 6.4.1).
    fn has_lease(&self, out: &Out) -> bool {
        let settings = out.config();
        matches!(&self.role, Role::Leader(leader) if !leader.has_handed_over)
            && settings.lease_reads
            && out.clock().since(self.confirmed(out)) < settings.election_timeout
    }

    /// Replies to the writes that have been applied and the reads that are safe to serve.
    pub(super) fn answer_clients(&mut self, out: &mut Out) {
        if matches!(&self.role, Role::Leader(leader) if leader.writes.is_empty() && leader.reads.is_empty())
        {
            return;
        }
        let confirmed = self.confirmed(out);
        let has_lease = self.has_lease(out);
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let state_machine = &self.state_machine;
        let applied = self.last_applied;
        leader.writes.retain(|(client, number)| {
            let response = state_machine.response(*client, *number);
            if let Some(response) = response {
                let number = *number;
                let answer = Answer::Done(response.clone());
                out.send(*client, Message::Reply { number, answer });
            }
            response.is_none()
        });
        leader.reads.retain(|read| {
            let is_ready = applied >= read.index && (has_lease || confirmed >= read.since);
            if is_ready {
                let answer = match &read.ask {
                    ClientRequest::Get(key) => Answer::Value(state_machine.value(key)),
                    _ => Answer::Texts(state_machine.texts.clone()),
                };
                let number = read.number;
                out.send(read.client, Message::Reply { number, answer });
            }
            !is_ready
        });
    }

    /// Makes a request for a user at this server. The response appears in the server's log lines.
    pub fn ask(&mut self, ask: ClientRequest, out: &mut Out) {
        self.last_request_number += 1;
        let number = self.last_request_number;
        self.local_requests
            .push((number, Operation::begin(&ask, out)));
        match self.leader.filter(|leader| *leader != out.me()) {
            Some(leader) => _ = out.send(leader, Message::Request { number, ask }),
            None => self.on_request(out.me(), number, ask, out),
        }
    }

    pub(super) fn on_reply(&mut self, number: u32, answer: &Answer, out: &mut Out) {
        let position = self
            .local_requests
            .iter()
            .position(|(pending, _)| *pending == number);
        if let Some(position) = position {
            self.local_requests.remove(position).1.end(answer, out);
            out.log(Line::Answer(Rc::new(answer.clone())));
        }
    }
}

fn is_request(entry: &Entry, sender: NodeId, request: u32) -> bool {
    matches!(&entry.update, Update::Request { client, number, .. } if (*client, *number) == (sender, request))
}
