//! The rules of Raft, after figure 2 of Ongaro and Ousterhout, "In search of an understandable
//! consensus algorithm", 2014. Section numbers refer to that paper.
//!
//! # The algorithm
//!
//! 1. Time is divided into numbered *terms*. A server that learns of a higher term adopts it and
//!    becomes a follower. A request from a lower term is rejected.
//! 2. A follower that hears from no leader for a random election timeout becomes a candidate: it
//!    starts the next term, votes for itself and sends `RequestVote` to the others.
//! 3. A server votes for at most one candidate per term, and only if that candidate's log is at
//!    least as up to date as its own. A candidate with the votes of a majority becomes the leader.
//! 4. The leader appends each command to its log, and sends it in `AppendEntries` with the index
//!    and term of the entry before it. A follower accepts only if it has that previous entry, and
//!    then overwrites any entries that conflict. Otherwise the leader retries from further back.
//! 5. Once a majority has stored an entry *of the leader's own term*, that entry and all before it
//!    are committed. Every server applies committed entries to its state machine in log order.
//!
//! # Why it is safe
//!
//! Any two majorities share a server, and that server votes once per term, so a term has at most
//! one leader (*Election Safety*). A leader never overwrites its log (*Leader Append-Only*), so an
//! index and a term identify one entry. By induction over the check in step 4, two logs that share
//! an entry are then identical up to it (*Log Matching*).
//!
//! The majority that stored a committed entry also overlaps the majority that elects any later
//! leader. The server in both refuses a candidate whose log is behind its own, so every later
//! leader has the entry (*Leader Completeness*). Hence no two servers apply different entries at
//! one index (*State Machine Safety*). This argument needs the restriction in step 5: an entry of
//! an older term can be on a majority and still be overwritten, as figure 8 shows.
//!
//! # What it assumes
//!
//! - Servers may crash and restart, but they follow the protocol. Messages may be lost, delayed,
//!   duplicated or reordered, but not corrupted.
//! - `current_term`, `voted_for` and `log` are on the [`Disk`](super::process::Disk) before a
//!   message that depends on them is sent. A server that loses its disk rejoins as a new member.
//! - Safety does not depend on timing, except for lease reads. Progress needs a majority that can
//!   communicate, with round trips much shorter than the election timeout.
//!
//! # Extensions
//!
//! Ongaro's dissertation ("Consensus: bridging theory and practice", 2014) adds pre-vote (its
//! section 9.6), which is in this file, and most of what is in the submodules: [`check_quorum`],
//! leadership [`transfer`], [`membership`] changes, [`snapshots`], and the reads in [`clients`].

mod check_quorum;
mod clients;
mod invariants;
mod lifecycle;
mod logging;
mod membership;
mod snapshots;
mod timers;
mod transfer;

use faultline_sim::{NodeId, Outbox, Time, TimerId};

use super::client::Operation;
use super::log::{Entries, Entry, EntryId, Log, Update};
use super::members::DiskId;
use super::process::{Message, Node, Rule};
use super::rpc::{AppendEntries, AppendReply, RequestVote, Vote};
use super::state_machine::StateMachine;
use clients::PendingRead;
use membership::is_voter;
pub use timers::FIRST_LEADER;

/// A server's volatile state. Its persistent state is `out.disk()`.
#[derive(Clone, Debug, Default)]
pub struct Server {
    pub role: Role,
    /// The leader of the current term, if known. This may be the server itself.
    pub leader: Option<NodeId>,
    /// When this server started or last heard from the leader. On the leader, it keeps advancing
    /// for as long as a majority responds.
    last_heard: Time,
    /// The highest index known to be committed.
    pub commit_index: u32,
    /// The highest index applied to the state machine.
    pub last_applied: u32,
    /// The state machine.
    pub state_machine: StateMachine,
    election_timer: Option<TimerId>,
    heartbeat_timer: Option<TimerId>,
    /// The unanswered requests of users at this server, by request number.
    pub local_requests: Vec<(u32, Operation)>,
    last_request_number: u32,
}

#[derive(Clone, Debug, Default)]
pub enum Role {
    #[default]
    Follower,
    /// Collects votes or, with `pre_vote`, pre-votes.
    Candidate {
        pre_vote: bool,
        votes: Vec<NodeId>,
    },
    Leader(Leader),
}

/// A leader's volatile state, which starts afresh after each election.
#[derive(Clone, Debug, Default)]
pub struct Leader {
    /// All other members.
    pub peers: Vec<Peer>,
    /// The index of the no-op with which this term began. All later entries are of this term too.
    no_op_index: u32,
    /// The writes that await a reply, by client and request number.
    writes: Vec<(NodeId, u32)>,
    reads: Vec<PendingRead>,
    /// The target of a leadership transfer, and when the transfer began.
    transfer: Option<(NodeId, Time)>,
    /// Whether it has sent `TimeoutNow`. The target can then be elected at once, so this leader may
    /// no longer serve reads from its lease.
    has_handed_over: bool,
}

/// The leader's record of another member's progress.
#[derive(Clone, Debug)]
pub struct Peer {
    pub node: NodeId,
    /// The latest known id of the peer's disk, which increases when the disk is erased.
    disk: DiskId,
    /// The index of the next entry to send.
    next_index: u32,
    /// The highest index known to be replicated on this peer.
    pub match_index: u32,
    /// The send time of the latest request that the peer has answered in this term.
    confirmed: Time,
    /// When its latest reply arrived.
    pub last_heard: Time,
}

/// The kind of election that a candidate starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Election {
    /// Asks whether it could win, without starting a new term.
    PreVote,
    Regular,
    /// A regular election that the leader has asked for with `TimeoutNow`.
    Transfer,
}

type Out<'a> = Outbox<'a, Node>;

/// Rules for all servers.
impl Server {
    pub fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::RequestVote(request) => self.on_request_vote(from, request, out),
            Message::Vote(vote) => self.on_vote(from, vote, out),
            Message::AppendEntries(request) => self.on_append_entries(from, request, out),
            Message::AppendReply(reply) => self.on_append_reply(from, reply, out),
            Message::InstallSnapshot(request) => self.on_install_snapshot(from, request, out),
            Message::TimeoutNow { term } => self.on_timeout_now(term, out),
            Message::Request { number, ask } => self.on_request(from, number, ask, out),
            Message::Reply { number, answer } => self.on_reply(number, &answer, out),
        }
    }

    /// Step 1: adopts a higher term, as a follower.
    fn observe_term(&mut self, term: u32, out: &mut Out) {
        if term > out.disk().current_term {
            out.write_disk(|disk| {
                disk.current_term = term;
                disk.voted_for = None;
            });
            self.become_follower(None, out);
        }
    }

    fn become_follower(&mut self, leader: Option<NodeId>, out: &mut Out) {
        self.cancel_heartbeat_timer(out);
        self.abandon_local_requests(out);
        self.role = Role::Follower;
        self.leader = leader;
        if leader.is_some() {
            self.last_heard = out.clock();
        }
        // A higher term alone does not postpone the election timeout; hearing from a leader does.
        if leader.is_some() || self.election_timer.is_none() {
            self.reset_election_timer(out);
        }
    }

    /// Step 5: raises the commit index, and applies the newly committed entries in order.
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
                self.state_machine.apply(*client, *number, request);
            }
            self.last_applied += 1;
        }
        self.take_snapshot_if_due(out);
    }
}

/// Leader election (section 5.2).
impl Server {
    pub fn on_election_timeout(&mut self, out: &mut Out) {
        self.election_timer = None;
        let election = if out.config().pre_vote {
            Election::PreVote
        } else {
            Election::Regular
        };
        self.start_election(election, out);
    }

    /// Step 2: becomes a candidate and requests votes.
    pub fn start_election(&mut self, election: Election, out: &mut Out) {
        if matches!(self.role, Role::Leader(_)) {
            return;
        }
        self.reset_election_timer(out);
        if !is_voter(out) && !self.is_being_removed(out) {
            return;
        }
        let me = out.me();
        let term = out.disk().current_term + 1;
        let pre_vote = election == Election::PreVote;
        if !pre_vote {
            out.write_disk(|disk| {
                disk.current_term = term;
                disk.voted_for = Some(me);
            });
            logging::election_started(out);
        }
        self.leader = None;
        let votes = Vec::from_iter(is_voter(out).then_some(me));
        self.role = Role::Candidate { pre_vote, votes };

        let request = RequestVote {
            term,
            last: out.disk().log.last(),
            pre_vote,
            transfer: election == Election::Transfer,
        };
        let voters = out.disk().log.members().voters.clone();
        for voter in voters.iter().filter(|voter| voter.node != me) {
            out.send(voter.node, Message::RequestVote(request.clone()));
        }
        // The only voter of a cluster wins at once.
        self.count_votes(out);
    }

    /// Step 3: grants at most one vote per term, and only to an up-to-date log (section 5.4.1).
    fn on_request_vote(&mut self, candidate: NodeId, request: RequestVote, out: &mut Out) {
        if self.is_disruptive(&request, out) {
            return;
        }
        if !request.pre_vote {
            self.observe_term(request.term, out);
        }
        let disk = out.disk();
        let can_vote = if request.pre_vote {
            request.term > disk.current_term
        } else {
            request.term == disk.current_term
                && disk.voted_for.is_none_or(|voted| voted == candidate)
        };
        let is_up_to_date = request.last >= disk.log.last();
        let granted = can_vote && is_up_to_date;
        let vote = Vote {
            term: if granted {
                request.term
            } else {
                disk.current_term
            },
            granted,
            pre_vote: request.pre_vote,
            disk: disk.id.unwrap_or_default(),
        };
        if granted && !request.pre_vote {
            out.write_disk(|disk| disk.voted_for = Some(candidate));
            self.reset_election_timer(out);
        }
        out.send(candidate, Message::Vote(vote));
    }

    fn on_vote(&mut self, voter: NodeId, vote: Vote, out: &mut Out) {
        if !vote.granted {
            return self.observe_term(vote.term, out);
        }
        let Role::Candidate { pre_vote, votes } = &mut self.role else {
            return;
        };
        // A pre-vote is for the term after the current one.
        let election_term = out.disk().current_term + u32::from(*pre_vote);
        let is_for_this_election = vote.pre_vote == *pre_vote && vote.term == election_term;
        let is_member = out.disk().log.members().has_voter(voter, vote.disk);
        if is_for_this_election && is_member && !votes.contains(&voter) {
            votes.push(voter);
            self.count_votes(out);
        }
    }

    fn count_votes(&mut self, out: &mut Out) {
        let Role::Candidate { pre_vote, votes } = &self.role else {
            return;
        };
        if votes.len() < out.disk().log.members().majority() {
            return;
        }
        if *pre_vote {
            self.start_election(Election::Regular, out);
        } else {
            self.become_leader(out);
        }
    }

    fn become_leader(&mut self, out: &mut Out) {
        self.cancel_election_timer(out);
        self.role = Role::Leader(Leader {
            no_op_index: out.disk().log.last().index + 1,
            ..Leader::default()
        });
        self.update_peers(out);
        self.leader = Some(out.me());
        self.last_heard = out.clock();
        logging::elected(out);
        // Earlier entries can be committed only together with one of this term (section 8).
        self.append(Update::NoOp, out);
        self.set_heartbeat_timer(out);
    }
}

/// Log replication (section 5.3).
impl Server {
    /// Step 4: appends a command to the leader's log, and starts replicating it.
    fn append(&mut self, update: Update, out: &mut Out) {
        let term = out.disk().current_term;
        out.write_disk(|disk| disk.log.push(Entry { term, update }));
        self.update_peers(out);
        self.broadcast_append_entries(out);
        // The only voter of a cluster commits at once.
        self.advance_commit_index(out);
    }

    /// Heartbeats prevent elections, and resend any entries that were lost.
    pub fn on_heartbeat_timeout(&mut self, out: &mut Out) {
        self.heartbeat_timer = None;
        self.check_quorum(out);
        if matches!(self.role, Role::Leader(_)) {
            self.review_transfer(out);
            self.broadcast_append_entries(out);
            self.set_heartbeat_timer(out);
        }
    }

    fn broadcast_append_entries(&self, out: &mut Out) {
        if let Role::Leader(leader) = &self.role {
            for peer in &leader.peers {
                send_append_entries(peer, self.commit_index, out);
            }
        }
    }

    /// Step 4: a follower accepts entries only if its log has the entry before them.
    fn on_append_entries(&mut self, leader: NodeId, request: AppendEntries, out: &mut Out) {
        let AppendEntries {
            term,
            previous,
            entries: Entries(entries),
            leader_commit,
            sent,
        } = request;
        self.observe_term(term, out);
        if term < out.disk().current_term {
            return send_append_reply(leader, AppendResult::StaleTerm, sent, out);
        }
        self.become_follower(Some(leader), out);

        let log = &out.disk().log;
        // Entries in the snapshot are committed, so they match the leader's.
        let has_previous = previous.index <= log.snapshot.last.index
            || log.id_at(previous.index) == Some(previous);
        if !has_previous {
            let result = AppendResult::MatchesAtMost(last_possible_match(log, previous));
            return send_append_reply(leader, result, sent, out);
        }
        if !entries.is_empty() {
            out.write_disk(|disk| disk.log.append_after(previous.index, &entries));
        }
        // Entries after these may still differ from the leader's, so they must not be committed.
        let last_new_index = previous.index + entries.len() as u32;
        self.commit(leader_commit.min(last_new_index), out);
        send_append_reply(leader, AppendResult::Matches(last_new_index), sent, out);
    }

    fn on_append_reply(&mut self, follower: NodeId, reply: AppendReply, out: &mut Out) {
        self.observe_term(reply.term, out);
        if reply.term != out.disk().current_term {
            return;
        }
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(peer) = leader.peers.iter_mut().find(|peer| peer.node == follower) else {
            return;
        };
        if reply.disk < peer.disk {
            // The reply was sent before the follower's disk was erased.
            return;
        }
        if reply.disk > peer.disk {
            peer.disk = reply.disk;
            peer.match_index = 0;
        }
        peer.last_heard = out.clock();
        peer.confirmed = peer.confirmed.max(reply.sent);

        // Replies can arrive out of order, so none may undo what is known to match.
        let old_next_index = peer.next_index;
        if reply.success {
            peer.match_index = peer.match_index.max(reply.index);
            peer.next_index = peer.next_index.max(peer.match_index + 1);
        } else {
            let retry_from = reply.index.max(peer.match_index) + 1;
            peer.next_index = peer.next_index.min(retry_from);
        }
        if peer.match_index >= out.disk().log.last().index {
            leader.hand_over_if_target(follower, out);
        } else if peer.next_index != old_next_index {
            // Sending again after a reply that changes nothing would multiply the traffic on a
            // network that duplicates messages. The next heartbeat resends whatever was lost.
            send_append_entries(peer, self.commit_index, out);
        }
        self.advance_commit_index(out);
        self.review_member(follower, reply.disk, out);
    }

    /// Step 5: commits the highest entry that a majority has stored, if it is of the leader's own
    /// term (section 5.4.2).
    fn advance_commit_index(&mut self, out: &mut Out) {
        let Role::Leader(leader) = &self.role else {
            return;
        };
        let last_index = out.disk().log.last().index;
        let majority_index = leader.majority_value(last_index, |peer| peer.match_index, out);
        let is_of_own_term = majority_index >= leader.no_op_index;
        // A lesson can leave this rule out, to reproduce figure 8.
        if is_of_own_term || out.config().left_out == Rule::OwnTerm {
            self.commit(majority_index, out);
        }
        self.answer_clients(out);
        self.step_down_if_removed(out);
    }
}

impl Leader {
    /// The highest value that a majority has reached, given the leader's own value and each
    /// peer's. Only voters count, and only with the disk that the configuration names.
    fn majority_value<T: Ord + Copy + Default>(
        &self,
        leader_value: T,
        of_peer: impl Fn(&Peer) -> T,
        out: &Out,
    ) -> T {
        let members = out.disk().log.members();
        let peers = self.peers.iter();
        let voters = peers.filter(|peer| members.has_voter(peer.node, peer.disk));
        let mut values: Vec<T> = voters.map(of_peer).collect();
        values.extend(is_voter(out).then_some(leader_value));
        values.sort_unstable_by(|a, b| b.cmp(a));
        values
            .get(members.majority() - 1)
            .copied()
            .unwrap_or_default()
    }
}

/// Sends a peer the entries from its `next_index` on, or the snapshot if they have been compacted.
fn send_append_entries(peer: &Peer, leader_commit: u32, out: &mut Out) {
    let log = &out.disk().log;
    let Some(previous) = log.id_at(peer.next_index - 1) else {
        return snapshots::send_snapshot(peer.node, out);
    };
    let batch_size = out.config().entries_per_message as usize;
    let entries = log.entries_from(peer.next_index).iter().take(batch_size);
    let request = AppendEntries {
        term: out.disk().current_term,
        previous,
        entries: Entries(entries.cloned().collect()),
        leader_commit,
        sent: out.clock(),
    };
    out.send(peer.node, Message::AppendEntries(request));
}

/// A follower's verdict on a leader's entries or snapshot.
enum AppendResult {
    /// Accepted: the logs now match up to this index.
    Matches(u32),
    /// Rejected: the follower lacks the previous entry, and the logs match at most up to this index.
    MatchesAtMost(u32),
    /// Rejected: the sender's term is over.
    StaleTerm,
}

fn send_append_reply(leader: NodeId, result: AppendResult, sent: Time, out: &mut Out) {
    let (success, index) = match result {
        AppendResult::Matches(index) => (true, index),
        AppendResult::MatchesAtMost(index) => (false, index),
        AppendResult::StaleTerm => (false, 0),
    };
    let reply = AppendReply {
        term: out.disk().current_term,
        success,
        index,
        disk: out.disk().id.unwrap_or_default(),
        sent,
    };
    out.send(leader, Message::AppendReply(reply));
}

/// The highest index at which `log` could match a leader's log whose `previous` entry it lacks.
/// The leader's entries before `previous` have no higher term, so any here that do are skipped.
fn last_possible_match(log: &Log, previous: EntryId) -> u32 {
    let mut index = log.last().index.min(previous.index - 1);
    while log
        .id_at(index)
        .is_some_and(|entry| entry.term > previous.term)
    {
        index -= 1;
    }
    index
}
