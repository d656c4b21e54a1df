//! Choosing the nodes that a varied run's faults strike, and injecting those faults.

use std::mem::discriminant;
use std::ops::Range;

use faultline_run::TimedCommand;
use faultline_sim::{Fault, Latency, NodeId, Purpose, Stream, Time};
use faultline_systems::Lab;
use faultline_systems::commands::{Names, fault_text};

use super::{MILLISECOND_NS, targets};

/// Separates this random stream from the others with the same seed.
const STREAM: u64 = 0x6169_6d73;

/// Faults whose kinds and times have been drawn.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outages {
    pub(super) intervals: Vec<FaultInterval>,
    /// The names of the nodes that they are aimed at; empty for all under test.
    pub on: Vec<String>,
}

/// One fault and its period, in milliseconds.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct FaultInterval {
    pub during: Range<u64>,
    pub effect: FaultEffect,
}

/// A kind of fault. Loss and duplication rates are in percent, and latencies in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum FaultEffect {
    Crash,
    Pause,
    Partition,
    Loss(u64),
    Duplication(u64),
    Latency { fastest: u64, slowest: u64 },
}

impl Outages {
    /// Injects the faults, and returns each together with its repair.
    pub fn inject(&self, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Vec<TimedCommand>> {
        lab.seek(Time::ZERO, events_max);
        let mut picker = TargetPicker {
            targets: targets(lab, &self.on),
            lab,
            stopped: Vec::new(),
            random: Stream::derive(seed, Purpose::Chaos, STREAM),
        };
        let mut episodes = Vec::new();
        for interval in &self.intervals {
            let bounds = self.bounds(interval);
            for (fault, repair) in picker.commands(interval) {
                episodes.extend(bounds.windows(2).map(|stretch| {
                    vec![
                        TimedCommand::new(stretch[0] * MILLISECOND_NS, &fault),
                        TimedCommand::new(stretch[1] * MILLISECOND_NS, &repair),
                    ]
                }));
            }
        }
        // Commands with the same time apply in this order, so repairs precede renewed faults.
        episodes.sort_by_key(|episode| episode[0].at);
        episodes.retain(|episode| {
            let mut commands = episode.iter();
            commands
                .all(|command| (lab.insert(Time::from_nanos(command.at), &command.text)).is_ok())
        });
        episodes
    }

    /// A fault's start, the times at which it must be injected again, and its end.
    ///
    /// One command repairs all network faults of a kind, so the end of an overlapping fault ends
    /// this one too. Each stretch between two of the returned times gets its own fault and repair,
    /// so that shrinking can remove any stretch.
    fn bounds(&self, interval: &FaultInterval) -> Vec<u64> {
        let mut bounds = vec![interval.during.start, interval.during.end];
        if !matches!(interval.effect, FaultEffect::Crash | FaultEffect::Pause) {
            let same_kind = (self.intervals.iter())
                .filter(|other| discriminant(&other.effect) == discriminant(&interval.effect));
            let repairs = same_kind.map(|other| other.during.end);
            bounds.extend(repairs.filter(|at| interval.during.contains(at)));
        }
        bounds.sort_unstable();
        bounds.dedup();
        bounds
    }
}

struct TargetPicker<'a> {
    lab: &'a Lab,
    targets: Vec<NodeId>,
    /// The periods in which nodes are crashed or paused, tracked because a node that has stopped
    /// cannot be stopped again.
    stopped: Vec<(NodeId, Range<u64>)>,
    random: Stream,
}

impl TargetPicker<'_> {
    /// The commands that make up a fault, each with its repair.
    fn commands(&mut self, interval: &FaultInterval) -> Vec<(String, String)> {
        let pair = match interval.effect {
            FaultEffect::Crash => return self.stop(&interval.during, "crash", "restart"),
            FaultEffect::Pause => return self.stop(&interval.during, "pause", "resume"),
            FaultEffect::Partition => self.partition().map(|fault| (fault, "heal".to_owned())),
            FaultEffect::Loss(percent) => Some((format!("loss {percent}"), "loss 0".to_owned())),
            FaultEffect::Duplication(percent) => {
                Some((format!("duplication {percent}"), "duplication 0".to_owned()))
            }
            FaultEffect::Latency { fastest, slowest } => (self.usual_latency())
                .map(|usual| (format!("latency {fastest}-{slowest}ms"), usual)),
        };
        pair.into_iter().collect()
    }

    /// Stops one node, or sometimes several.
    fn stop(&mut self, during: &Range<u64>, fault: &str, repair: &str) -> Vec<(String, String)> {
        let mut victims = self.targets.clone();
        victims.retain(|node| {
            self.stopped.iter().all(|(other, earlier)| {
                other != node || earlier.end < during.start || during.end < earlier.start
            })
        });
        self.random.shuffle(&mut victims);
        let others = if self.random.chance(0.4) {
            self.random.index(victims.len().max(1))
        } else {
            0
        };
        victims.truncate(1 + others);
        (self.stopped).extend(victims.iter().map(|node| (*node, during.clone())));
        let names = self.lab.node_names();
        let victims = victims.into_iter().map(|node| Names(&names).of(node));
        victims
            .map(|name| (format!("{fault} {name}"), format!("{repair} {name}")))
            .collect()
    }

    /// Cuts one link, splits the nodes under test from each other, or splits all nodes in two.
    fn partition(&mut self) -> Option<String> {
        let labels = self.lab.node_names();
        let names = Names(&labels);
        let servers = self.lab.fault_targets();
        let mut targets = self.targets.clone();
        self.random.shuffle(&mut targets);
        let node = *targets.first()?;
        let all = (0..labels.len() as u32).map(NodeId);
        let mut others: Vec<_> = all.filter(|other| *other != node).collect();
        self.random.shuffle(&mut others);
        // Most partitions should separate two of the nodes under test.
        let peer = others.iter().position(|other| servers.contains(other));
        let other = match peer.filter(|_| self.random.chance(0.8)) {
            Some(index) => others.remove(index),
            None => others.pop()?,
        };
        let groups = match self.random.index(6) {
            0 => return Some(format!("cut {}>{}", names.of(node), names.of(other))),
            1 => return Some(format!("cut {}>{}", names.of(other), names.of(node))),
            2 if targets.len() > 2 => targets[1..].iter().map(|node| vec![*node]).collect(),
            _ => {
                others.retain(|_| self.random.chance(0.35));
                others.insert(0, node);
                vec![others]
            }
        };
        Some(fault_text(&Fault::Partition { groups }, names))
    }

    /// The command that restores the system's own latency; none if no command could.
    fn usual_latency(&self) -> Option<String> {
        let (min, max) = match self.lab.kernel().network().default_link().latency {
            Latency::Constant(span) => (span, span),
            Latency::Uniform { min, max } => (min, max),
            Latency::Exponential { .. } | Latency::Normal { .. } => return None,
        };
        Some(fault_text(&Fault::Latency { min, max }, Names(&[])))
    }
}
