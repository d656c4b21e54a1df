//! Replication of a shard, after Oki and Liskov, "Viewstamped replication", 1988.
//!
//! The leader changes the shard's state, sends the whole state to the other replicas, and replies
//! to a coordinator only once a majority has stored it. When the leader falls silent, another
//! replica starts a new view, collects the states of a majority, and continues from the newest.

use std::collections::VecDeque;
use std::fmt::{self, Display};

use faultline_sim::{NodeId, Outbox, TimerId};

use super::process::{Id, Line, Message, Node, Timer};
use super::shard::Shard;

/// The version of a shard's state: the view in which it was written, and a sequence number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    pub view: u32,
    pub number: u32,
}

impl Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.view, self.number)
    }
}

/// A replica's copy of the shard's state.
#[derive(Clone, Debug, Default)]
pub struct ShardCopy {
    pub version: Version,
    pub shard: Shard,
}

impl Display for ShardCopy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.version)
    }
}

/// A replica's role in the current view.
#[derive(Clone, Debug)]
pub enum Role {
    /// Follows this leader, if one is known.
    Follower(Option<NodeId>),
    /// Runs a view change: the replicas that have replied, and the newest state among them.
    Candidate(Vec<NodeId>, ShardCopy),
    /// Leads, and tracks the sequence number that each other replica has acknowledged.
    Leader(Vec<(NodeId, u32)>),
}

/// A replica's volatile state.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) shard: u32,
    pub role: Role,
    timer: Option<TimerId>,
    /// Replies that are held back until a majority has stored the version with this number.
    unsent: VecDeque<(u32, NodeId, Message)>,
}

type Out<'a> = Outbox<'a, Node>;

impl Replica {
    pub fn new(shard: u32) -> Self {
        Self {
            shard,
            role: Role::Follower(None),
            timer: None,
            unsent: VecDeque::new(),
        }
    }

    fn majority(out: &Out) -> usize {
        out.config().copies as usize / 2 + 1
    }

    /// A shard's first replica leads view 0. A replica that restarts is a follower.
    pub fn start(&mut self, out: &mut Out) {
        if out.incarnation() == 0 {
            let shard = Shard::new(self.shard, out.config());
            out.write_disk(|disk| disk.copy.shard = shard);
            if out.config().group(self.shard).next() == Some(out.me()) {
                self.role = Role::Leader(Vec::new());
            }
        }
        self.reset_timer(out);
    }

    /// Sets the timer for a leader's next heartbeat, or for another replica's view change. The
    /// latter is random, so that two replicas seldom start one at once.
    fn reset_timer(&mut self, out: &mut Out) {
        let timeout = out.config().timeout;
        let delay = match self.role {
            Role::Leader(_) => timeout.scaled(0.25),
            _ => out.random().span(timeout, timeout.scaled(2.0)),
        };
        if !self
            .timer
            .is_some_and(|timer| out.reset_timer(timer, delay))
        {
            self.timer = Some(out.set_timer(Timer::Lead, delay));
        }
    }

    pub fn on_timer(&mut self, timer: &Timer, out: &mut Out) {
        match timer {
            Timer::DecisionDue { id } => self.on_decision_timeout(*id, out),
            _ if matches!(self.role, Role::Leader(_)) => self.replicate(out),
            _ => self.start_view_change(out),
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::Hold { copy } => self.on_hold(from, copy, out),
            Message::Holds { version } => self.on_holds(from, version, out),
            Message::Lead { view } => self.on_lead(from, view, out),
            Message::Follow { view, copy } => self.on_follow(from, view, copy, out),
            message => match self.role {
                Role::Leader(_) => self.on_coordinator_message(message, out),
                Role::Follower(Some(leader)) => _ = out.send(leader, message),
                _ => {}
            },
        }
    }

    /// Changes the shard's state. The messages that `change` returns are sent once a majority has
    /// stored the new state.
    pub(super) fn change(
        &mut self,
        out: &mut Out,
        change: impl FnOnce(&mut Shard) -> Vec<(NodeId, Message)>,
    ) {
        let before = out.disk().copy.shard.clone();
        let (number, messages) = out.write_disk(|disk| {
            disk.copy.version.number += 1;
            (disk.copy.version.number, change(&mut disk.copy.shard))
        });
        let messages = messages.into_iter();
        self.unsent
            .extend(messages.map(|(to, message)| (number, to, message)));
        self.replicate(out);
        self.send_replicated_replies(out);
        let is_new = |id: &Id| !before.prepared().any(|open| open.id == *id);
        Self::await_decisions(is_new, out);
    }

    /// Sets a timeout for the decision on each prepared transaction that `is_new`.
    fn await_decisions(is_new: impl Fn(&Id) -> bool, out: &mut Out) {
        let prepared = out.disk().copy.shard.prepared().map(|open| open.id);
        for id in prepared.filter(is_new).collect::<Vec<_>>() {
            out.set_timer(Timer::DecisionDue { id }, out.config().timeout);
        }
    }

    fn replicate(&mut self, out: &mut Out) {
        let copy = out.disk().copy.clone();
        self.send_to_others(&Message::Hold { copy }, out);
        self.reset_timer(out);
    }

    fn send_to_others(&self, message: &Message, out: &mut Out) {
        for other in out.config().group(self.shard) {
            if other != out.me() {
                out.send(other, message.clone());
            }
        }
    }

    fn send_replicated_replies(&mut self, out: &mut Out) {
        let Role::Leader(acknowledged) = &self.role else {
            return;
        };
        let leader_number = out.disk().copy.version.number;
        let mut numbers: Vec<u32> = acknowledged.iter().map(|(_, number)| *number).collect();
        numbers.push(leader_number);
        numbers.sort_unstable_by(|a, b| b.cmp(a));
        let replicated = numbers.get(Self::majority(out) - 1).copied().unwrap_or(0);
        while self
            .unsent
            .front()
            .is_some_and(|(number, ..)| *number <= replicated)
            && let Some((_, to, message)) = self.unsent.pop_front()
        {
            out.send(to, message);
        }
    }

    /// Stores a leader's state and follows that leader, unless a newer view has begun.
    fn on_hold(&mut self, from: NodeId, copy: ShardCopy, out: &mut Out) {
        let Version { view, .. } = copy.version;
        if view >= out.disk().view {
            if copy.version > out.disk().copy.version {
                out.write_disk(|disk| (disk.view, disk.copy) = (view, copy));
            }
            self.follow(Some(from), out);
        }
        let view = out.disk().view;
        let number = out.disk().copy.version.number;
        let version = Version { view, number };
        out.send(from, Message::Holds { version });
    }

    fn on_holds(&mut self, from: NodeId, version: Version, out: &mut Out) {
        let view = out.disk().view;
        if version.view > view {
            out.write_disk(|disk| disk.view = version.view);
            return self.follow(None, out);
        }
        if let Role::Leader(acknowledged) = &mut self.role
            && version.view == view
        {
            match acknowledged.iter_mut().find(|(node, _)| *node == from) {
                Some((_, number)) => *number = version.number.max(*number),
                None => acknowledged.push((from, version.number)),
            }
            self.send_replicated_replies(out);
        }
    }

    fn follow(&mut self, leader: Option<NodeId>, out: &mut Out) {
        self.role = Role::Follower(leader);
        self.unsent.clear();
        self.reset_timer(out);
    }

    /// Starts a view change. Views are assigned to replicas round robin, so each has only one
    /// leader.
    fn start_view_change(&mut self, out: &mut Out) {
        let group: Vec<NodeId> = out.config().group(self.shard).collect();
        let next = out.disk().view + 1;
        let is_assigned_to_me = |view: &u32| group[*view as usize % group.len()] == out.me();
        let view = (next..)
            .find(is_assigned_to_me)
            .expect("every replica owns some views");
        out.write_disk(|disk| disk.view = view);
        self.role = Role::Candidate(vec![out.me()], out.disk().copy.clone());
        self.send_to_others(&Message::Lead { view }, out);
        self.reset_timer(out);
        self.finish_view_change(out);
    }

    fn on_lead(&mut self, from: NodeId, view: u32, out: &mut Out) {
        if view > out.disk().view {
            out.write_disk(|disk| disk.view = view);
            self.follow(None, out);
            let copy = out.disk().copy.clone();
            out.send(from, Message::Follow { view, copy });
        }
    }

    fn on_follow(&mut self, from: NodeId, view: u32, copy: ShardCopy, out: &mut Out) {
        if let Role::Candidate(answered, newest) = &mut self.role
            && view == out.disk().view
            && !answered.contains(&from)
        {
            answered.push(from);
            if copy.version > newest.version {
                *newest = copy;
            }
            self.finish_view_change(out);
        }
    }

    /// Becomes the leader once a majority has replied. That majority overlaps every earlier one, so
    /// the newest state in it has every change that a coordinator has heard of.
    fn finish_view_change(&mut self, out: &mut Out) {
        let Role::Candidate(answered, newest) = &self.role else {
            return;
        };
        if answered.len() < Self::majority(out) {
            return;
        }
        let view = out.disk().view;
        let number = newest.version.number + 1;
        let copy = ShardCopy {
            version: Version { view, number },
            shard: newest.shard.clone(),
        };
        out.write_disk(|disk| disk.copy = copy);
        self.role = Role::Leader(Vec::new());
        out.log(Line::TookOver);
        out.count("takeovers", 1);
        self.replicate(out);
        Self::await_decisions(|_| true, out);
    }

    pub fn size_bytes(&self) -> usize {
        self.unsent.len() * size_of::<(u32, NodeId, Message)>()
    }
}
