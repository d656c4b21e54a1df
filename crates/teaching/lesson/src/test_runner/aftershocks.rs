//! A chain of faults, each of which strikes while the cluster is reacting to the one before.
//!
//! Faults at random times mostly find a cluster that has settled. This chain watches the run for
//! *news*: a type of message that its sender has not sent lately, such as a request for votes, a
//! new leader's first append or a restarted node's first heartbeat. Soon afterwards it strikes
//! again, usually at that sender. It needs no knowledge of the protocol.

use std::collections::BTreeMap;
use std::ops::Range;

use faultline_run::TimedCommand;
use faultline_sim::{FaultKind, Kind, NodeId, Purpose, Span, Stream, Time};
use faultline_systems::Lab;
use faultline_systems::commands::Names;

#[cfg(test)]
mod tests;

/// Times are multiples of this, so that they read well on a timeline.
const TIME_STEP_NS: u64 = 1_000_000;
/// The longest wait for news is the chain's duration divided by this.
const WAIT_DIVISOR: u64 = 8;
const FAULTS_MAX: usize = 24;
/// The most faults that may be active at the same time.
const OVERLAP_MAX: usize = 2;
/// The most news events that the chain waits for before its next action.
const NEWS_MAX: u64 = 4;

/// A period of chained faults. Every fault is repaired before the period ends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Aftershocks {
    kinds: Vec<FaultKind>,
    pub(crate) targets: Vec<String>,
    window: Range<Time>,
}

impl Aftershocks {
    /// Plans faults of these kinds, aimed at the named nodes, or at every node under test if none
    /// is named.
    pub fn new(
        kinds: Vec<FaultKind>,
        targets: Vec<String>,
        window: Range<Time>,
    ) -> Result<Self, String> {
        let allowed = [FaultKind::Crash, FaultKind::Pause, FaultKind::Partition];
        match kinds.iter().find(|kind| !allowed.contains(kind)) {
            Some(kind) => Err(format!(
                "aftershocks cannot be of the kind {:?}; allowed: crash, pause, partition",
                kind.name()
            )),
            None => Ok(Self {
                kinds,
                targets,
                window,
            }),
        }
    }

    /// Injects the faults for a seed, running `lab` as far as necessary. Returns each fault
    /// together with its repair.
    pub fn inject(&self, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Vec<TimedCommand>> {
        let (start, end) = (self.window.start.as_nanos(), self.window.end.as_nanos());
        // Finish one time step early, so that the cluster is repaired before any command that is
        // scheduled for the end of the window.
        let last = end.saturating_sub(TIME_STEP_NS);
        let mut chain = Chain::new(self, lab, seed, events_max);
        if start >= last || chain.targets.is_empty() {
            return Vec::new();
        }
        let mut victim = chain.let_settle(start);
        let mut now = start;
        while now < last && chain.episodes.len() < FAULTS_MAX && chain.lab.events() < events_max {
            chain.repair_or_inject(now, victim);
            let deadline = last.min(now + chain.max_wait_ns);
            // Some mistakes show only if the cluster gets work done between two faults.
            (now, victim) = if chain.random.chance(0.3) {
                (deadline, chain.let_settle(deadline))
            } else {
                chain.await_news(deadline)
            };
        }
        while !chain.outages.is_empty() {
            chain.repair(0, now.min(last));
        }
        chain.episodes
    }
}

/// A fault that is in force.
struct Outage {
    node: NodeId,
    kind: FaultKind,
    repair: String,
    /// The index in `Chain::episodes` of this fault's commands.
    episode: usize,
}

/// The state of one run's chain.
struct Chain<'a> {
    lab: &'a mut Lab,
    kinds: &'a [FaultKind],
    targets: Vec<NodeId>,
    random: Stream,
    events_max: u64,
    /// The longest wait for news, and how long a message must have been absent to be news.
    max_wait_ns: u64,
    /// When each node last sent each type of message.
    last_sent: BTreeMap<(NodeId, String), u64>,
    /// How many messages each node has sent since the last fault or repair.
    traffic: BTreeMap<NodeId, usize>,
    outages: Vec<Outage>,
    episodes: Vec<Vec<TimedCommand>>,
}

impl<'a> Chain<'a> {
    fn new(plan: &'a Aftershocks, lab: &'a mut Lab, seed: u64, events_max: u64) -> Self {
        let names = lab.node_names();
        let named = plan.targets.iter().map(|name| Names(&names).node(name));
        let length = plan.window.end.since(plan.window.start);
        Self {
            kinds: &plan.kinds,
            targets: if plan.targets.is_empty() {
                lab.fault_targets()
            } else {
                named.flatten().collect()
            },
            random: Stream::derive(seed, Purpose::Chaos, plan.window.end.as_nanos()),
            events_max,
            max_wait_ns: (length.as_nanos() / WAIT_DIVISOR + 1).next_multiple_of(TIME_STEP_NS),
            last_sent: BTreeMap::new(),
            traffic: BTreeMap::new(),
            outages: Vec::new(),
            episodes: Vec::new(),
            lab,
        }
    }

    /// Repairs a fault, adds one, or does both at once.
    fn repair_or_inject(&mut self, now: u64, victim: Option<NodeId>) {
        let open = self.outages.len();
        // If there are several targets, at least one stays healthy, so that it can react.
        let is_full = open >= OVERLAP_MAX.min(self.targets.len() - 1).max(1);
        let repairs = is_full || open > 0 && self.random.chance(0.6);
        if repairs {
            let index = self.random.index(open);
            self.repair(index, now);
        }
        if !repairs || self.random.chance(0.3) {
            let random_target = self.targets[self.random.index(self.targets.len())];
            let victim = victim.filter(|_| self.random.chance(0.8));
            self.inject_fault(victim.unwrap_or(random_target), now);
        }
        self.traffic.clear();
    }

    fn inject_fault(&mut self, node: NodeId, now: u64) {
        // There is one partition at a time, and a node that has stopped cannot stop again.
        let is_possible = |kind: &FaultKind| {
            self.outages.iter().all(|outage| match outage.kind {
                FaultKind::Partition => *kind != FaultKind::Partition,
                _ => outage.node != node,
            })
        };
        let kinds: Vec<_> = self.kinds.iter().copied().filter(is_possible).collect();
        if kinds.is_empty() {
            return;
        }
        let kind = kinds[self.random.index(kinds.len())];
        let names = self.lab.node_names();
        let name = Names(&names).of(node);
        let (fault, repair) = match kind {
            FaultKind::Crash => (format!("crash {name}"), format!("restart {name}")),
            FaultKind::Pause => (format!("pause {name}"), format!("resume {name}")),
            _ => {
                // Put some clients on the isolated node's side. If it is a leader and is deposed,
                // it then goes on receiving requests that the other nodes never see.
                let servers = self.lab.fault_targets();
                let mut side = name.clone();
                for other in (0..names.len() as u32).map(NodeId) {
                    if other != node && !servers.contains(&other) && self.random.chance(0.5) {
                        side = format!("{side},{}", Names(&names).of(other));
                    }
                }
                (format!("partition {side}"), "heal".to_owned())
            }
        };
        if self.lab.insert(Time::from_nanos(now), &fault).is_err() {
            return;
        }
        self.outages.push(Outage {
            node,
            kind,
            repair,
            episode: self.episodes.len(),
        });
        self.episodes.push(vec![TimedCommand::new(now, fault)]);
        // A quick restart erases the node's memory before the others notice the crash.
        if kind == FaultKind::Crash && self.random.chance(0.3) {
            self.repair(self.outages.len() - 1, now);
        }
    }

    fn repair(&mut self, index: usize, now: u64) {
        let outage = self.outages.remove(index);
        if (self.lab.insert(Time::from_nanos(now), &outage.repair)).is_ok() {
            self.episodes[outage.episode].push(TimedCommand::new(now, outage.repair));
        }
        // The node's next messages are part of its recovery, so they count as news.
        self.last_sent.retain(|(node, _), _| *node != outage.node);
    }

    /// Runs up to a time, and returns the busiest node, which is the leader if there is one.
    fn let_settle(&mut self, until: u64) -> Option<NodeId> {
        self.run_to(until);
        let busiest = self.traffic.iter().max_by_key(|(_, count)| **count);
        busiest.map(|(node, _)| *node)
    }

    /// Runs until just after some news, or up to a deadline. Returns that time and the sender of
    /// the latest news, or else the busiest node.
    fn await_news(&mut self, deadline: u64) -> (u64, Option<NodeId>) {
        let mut news_left = self.random.range(1, NEWS_MAX) as usize;
        let mut sender = None;
        while let Some(next) = self.lab.next_time().map(Time::as_nanos)
            && next < deadline
            && self.lab.events() < self.events_max
        {
            let news = self.run_to(next);
            sender = news.last().copied().or(sender);
            news_left = news_left.saturating_sub(news.len());
            if news_left == 0 {
                // It is not known how long the cluster stays vulnerable after the news, so draw the
                // delay from ranges of very different lengths.
                let longest = Span::from_nanos(self.max_wait_ns >> self.random.range(1, 7));
                let delay = self.random.span(Span::ZERO, longest).as_nanos();
                let then = deadline.min((next + delay + 1).next_multiple_of(TIME_STEP_NS));
                self.run_to(then);
                return (then, sender);
            }
        }
        let busiest = self.let_settle(deadline);
        (deadline, sender.or(busiest))
    }

    /// Runs up to a time, and returns the sender of each piece of news on the way.
    fn run_to(&mut self, until: u64) -> Vec<NodeId> {
        let first = self.lab.last_entry() + 1;
        self.lab.seek(Time::from_nanos(until), self.events_max);
        let servers = self.lab.fault_targets();
        let mut news = Vec::new();
        for entry in self.lab.entries(first, usize::MAX) {
            let (Kind::Sent { to, .. }, Some(node), Some(payload)) =
                (&entry.kind, entry.node, &entry.payload)
            else {
                continue;
            };
            // Replies to clients come and go with the workload, and would drown the real news.
            if !self.targets.contains(&node) || !servers.contains(to) {
                continue;
            }
            *self.traffic.entry(node).or_default() += 1;
            let label = payload.label();
            let at = entry.time.as_nanos();
            let kind = label.split(' ').next().unwrap_or_default().to_owned();
            let before = self.last_sent.insert((node, kind), at);
            if before.is_none_or(|before| at - before > self.max_wait_ns) {
                news.push(node);
            }
        }
        news
    }
}
