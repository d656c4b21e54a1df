//! A run's elections, which the headline and an experiment's figures report.

use faultline_runtime::{Lab, Latest, Scene};
use faultline_sim::{NodeId, Span, Time, World};

use super::log::Line;
use super::process::{Node, id};
use super::{Bully, leaders};

/// The election of a leader after a period without one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Takeover {
    /// The ID of the node that took office.
    pub leader: u32,
    /// Whether that node had also been the last to lead.
    pub is_return: bool,
    /// How long the cluster had been without a leader.
    pub gap: Span,
    /// The Election, OK and Coordinator messages of that election.
    pub messages: u64,
}

impl Takeover {
    /// The takeover that ended the time without a leader in which `time` lies.
    pub fn following(lab: &Lab, time: Time) -> Option<Self> {
        let mut all = lab.scene::<Bully>().system.takeovers.all.iter();
        let (at, takeover) = all.find(|(at, _)| *at > time)?;
        (at.since(time) <= takeover.gap).then_some(*takeover)
    }
}

/// Records how nodes come to lead.
#[derive(Clone, Default)]
pub(super) struct Takeovers {
    all: Latest<Takeover>,
    last_election: Option<Time>,
    false_alarms: u64,
    last_leader: Option<u32>,
    leaderless_since: Option<Time>,
    /// The number of election messages that had been sent when the cluster last lost its leader.
    earlier_sent: u64,
    /// Whether the election of the latest takeover is still going on.
    is_counting: bool,
}

impl Takeovers {
    pub fn on_line(&mut self, world: &World<Node>, node: NodeId, line: Line) {
        match line {
            Line::Starts => self.last_election = Some(world.now()),
            Line::Leads => {
                self.false_alarms += u64::from(world.running().any(|other| other > node))
            }
            _ => {}
        }
    }

    /// `total_sent` counts the messages of all elections so far.
    pub fn observe(&mut self, world: &World<Node>, total_sent: u64) {
        let now = world.now();
        let Some(leader) = leaders(world).last().map(id) else {
            if self.leaderless_since.is_none() {
                self.leaderless_since = Some(now);
                self.earlier_sent = total_sent;
            }
            self.is_counting = false;
            return;
        };
        if let Some(since) = self.leaderless_since.take().filter(|since| *since < now) {
            let takeover = Takeover {
                leader,
                is_return: self.last_leader == Some(leader),
                gap: now.since(since),
                messages: 0,
            };
            self.all.record(now, takeover);
            self.is_counting = true;
        }
        self.last_leader = Some(leader);
        if let Some(latest) = self.all.latest_mut().next().filter(|_| self.is_counting) {
            latest.messages = total_sent - self.earlier_sent;
            self.is_counting = !is_settled(world);
        }
    }
}

fn is_settled(world: &World<Node>) -> bool {
    world.running().all(|node| !world.node(node).in_election())
        && world.in_flight().all(|flight| flight.message.is_ping())
}

/// A summary of the run's leadership.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Summary {
    /// The ID of the highest node that leads now.
    pub leader: Option<u32>,
    /// The most leaders that there were at once.
    pub most_leaders: u32,
    /// The total time without a leader.
    pub leaderless: Span,
    /// The total time with more than one leader.
    pub several: Span,
    /// The latest takeover.
    pub takeover: Option<Takeover>,
    /// The messages of all elections, without pings.
    pub election_messages: u64,
    /// When a node last began an election.
    pub last_election: Option<Time>,
    /// How often a node has declared itself the leader while a higher one was running.
    pub false_alarms: u64,
    /// Whether several nodes lead now, and the network separates each from all the others.
    pub are_leaders_apart: bool,
}

impl Summary {
    /// The summary of a run of this system, at its cursor.
    pub fn of(lab: &Lab) -> Self {
        Self::of_scene(lab.scene())
    }

    pub(super) fn of_scene(run: &Scene<Bully>) -> Self {
        let system = &run.system;
        let is_apart = |from| leaders(run).all(|to| to == from || run.network().is_cut(from, to));
        Self {
            leader: leaders(run).last().map(id),
            most_leaders: system.leaders.max() as u32,
            leaderless: system.leaderless.total(run.now()),
            several: system.multiple_leaders.total(run.now()),
            takeover: system.takeovers.all.at(Time::MAX).copied(),
            election_messages: system.election.total_sent,
            last_election: system.takeovers.last_election,
            false_alarms: system.takeovers.false_alarms,
            are_leaders_apart: leaders(run).count() > 1 && leaders(run).all(is_apart),
        }
    }

    /// Whether the cluster spent longer with several leaders than with none.
    pub fn is_split(&self) -> bool {
        self.several > self.leaderless
    }
}
