//! A node that holds the log: the rules of Raft (Ongaro and Ousterhout, "In search of an
//! understandable consensus algorithm", 2014, figure 2), with what Ongaro's dissertation
//! ("Consensus: bridging theory and practice", 2014) adds: pre-vote (9.6), check quorum (6.2),
//! leadership transfer (3.10), changes of the members (4) and reads without the log (6.4).

mod clients;
pub(super) mod elections;
mod invariants;
mod membership;
mod replication;
mod transfer;

use faultline_sim::{NodeId, Outbox, Time, TimerId};

use super::chat::Chat;
use super::client::Operation;
use super::log::Snapshot;
use super::members::{DiskId, Members};
use super::process::{Ask, Message, Node, Rule};

/// What a node is.
#[derive(Clone, Debug, Default)]
pub enum Role {
    /// It does as the leader says, if there is one.
    #[default]
    Follower,
    /// It asks for votes; with `pre_vote`, whether it would get them.
    Candidate { pre_vote: bool, votes: Vec<NodeId> },
    /// It leads.
    Leader(Leader),
}

/// What a leader keeps in mind.
#[derive(Clone, Debug)]
pub struct Leader {
    /// All other members.
    pub peers: Vec<Peer>,
    /// The index of its own first entry: with that one, all before it is committed.
    first: u32,
    /// Requests that are not applied yet: client and number.
    writes: Vec<(NodeId, u32)>,
    reads: Vec<PendingRead>,
    /// Who is to lead next, and since when.
    transfer: Option<(NodeId, Time)>,
    /// Whether it has told another one to lead: then its lease says nothing any more.
    has_handed_over: bool,
}

/// A read that waits until it is known that this node still leads (read index).
#[derive(Clone, Debug)]
struct PendingRead {
    client: NodeId,
    number: u32,
    ask: Ask,
    /// How much must have been applied.
    index: u32,
    /// Most nodes must have confirmed something that was sent at this time or later.
    since: Time,
}

/// What a leader knows of another node.
#[derive(Clone, Debug)]
pub struct Peer {
    pub node: NodeId,
    /// The disk with which it answers.
    disk: DiskId,
    /// The index of the next entry to send.
    next_index: u32,
    /// Up to where its log is known to be the leader's.
    pub match_index: u32,
    /// When the latest message was sent that it has answered in this term, and when it last
    /// answered.
    confirmed: Time,
    last_heard: Time,
}

/// A node that holds the log. This is its volatile state; what must survive a crash is on its disk.
#[derive(Clone, Debug, Default)]
pub struct Server {
    pub role: Role,
    /// Whom it takes for the leader; this may be itself.
    pub leader: Option<NodeId>,
    /// When it last heard the leader, or started.
    last_heard: Time,
    /// The index of the last entry that is known to be committed, and of the last one applied.
    pub commit_index: u32,
    pub last_applied: u32,
    pub chat: Chat,
    election: Option<TimerId>,
    heartbeat: Option<TimerId>,
    /// What people at this machine have asked and was not answered yet.
    pub asked: Vec<(u32, Operation)>,
    last_asked: u32,
}

type Out<'a> = Outbox<'a, Node>;

impl Server {
    /// Starts with what the disk holds; a disk that holds nothing begins a new life as a member.
    pub fn start(&mut self, out: &mut Out) {
        let (me, life, settings) = (out.me(), out.life(), out.config().clone());
        let forgets_that_it_is_new = settings.left_out == Rule::EmptyDisks;
        if out.disk().id.is_none() {
            let first = Members::first(settings.first_members());
            let is_first = life == 0 && first.nodes().any(|node| node == me);
            out.write_disk(|disk| {
                disk.id = Some(if forgets_that_it_is_new { 0 } else { life });
                if is_first || forgets_that_it_is_new {
                    disk.log.snapshot.members = first;
                }
            });
        }
        if life > 0 && settings.left_out == Rule::SavedVotes {
            out.write_disk(|disk| disk.voted_for = None);
        }
        self.restore(out.disk().log.snapshot.clone());
        self.last_heard = out.clock();
        self.last_asked = out.first_number();
        self.wait_for_leader(out);
    }

    fn restore(&mut self, snapshot: Snapshot) {
        (self.commit_index, self.last_applied) = (snapshot.last.index, snapshot.last.index);
        self.chat = snapshot.chat;
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::RequestVote {
                term,
                last,
                pre_vote,
                transfer,
            } => self.on_request_vote(from, (term, last), (pre_vote, transfer), out),
            Message::Vote {
                term,
                granted,
                pre_vote,
                disk,
            } => self.on_vote((from, disk), term, granted, pre_vote, out),
            Message::AppendEntries {
                term,
                previous,
                entries,
                leader_commit,
                sent,
            } => {
                self.on_append_entries(from, (term, sent), (previous, &entries), leader_commit, out)
            }
            Message::AppendReply {
                term,
                success,
                index,
                disk,
                sent,
            } => {
                self.see_term(term, out);
                if term == out.disk().term {
                    self.on_append_reply((from, disk), (success, index), sent, out);
                }
            }
            Message::InstallSnapshot {
                term,
                snapshot,
                sent,
            } => self.on_install_snapshot(from, (term, sent), snapshot, out),
            Message::TimeoutNow { term } if term == out.disk().term => {
                self.start_election(false, true, out);
            }
            Message::TimeoutNow { .. } => {}
            Message::Request { number, ask } => self.on_request(from, number, ask, out),
            Message::Reply { number, answer } => self.on_reply(number, &answer, out),
        }
    }

    pub fn size_bytes(&self) -> usize {
        let peers = match &self.role {
            Role::Leader(leader) => size_of_val(&*leader.peers),
            Role::Candidate { votes, .. } => size_of_val(&**votes),
            Role::Follower => 0,
        };
        peers + self.chat.size_bytes() + size_of_val(&*self.asked)
    }
}

/// Whether this node may vote and lead, as far as its own log says.
fn is_voter(out: &Out) -> bool {
    let disk = out.disk();
    let members = disk.log.members();
    disk.id.is_some_and(|id| members.has_voter(out.me(), id))
}
