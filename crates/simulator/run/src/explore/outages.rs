//! Faults at random times, each with its repair.

use std::ops::Range;

use faultline_sim::{Fault, FaultKind, Latency, Link, LinkChange, NodeId, Span, Stream, Time};

use super::random::{Nodes, OFFSETS_MS, SHARES, SLOWNESS, SPEEDS};

/// Times are multiples of this, so that they read well on a timeline.
pub const STEP: Span = Span::from_millis(10);

/// An outage: its faults together with their repairs. Any subset of a run's episodes therefore
/// leaves the cluster healthy in the end.
pub type Episode = Vec<(Time, Fault)>;

/// Draws the outages of one run.
pub struct Outages<'a> {
    pub kinds: &'a [FaultKind],
    pub nodes: &'a Nodes,
    /// The link settings that repairs restore.
    pub healthy: Link,
    pub window: Range<Time>,
}

impl Outages<'_> {
    /// Up to `count` outages. Many overlap the one before, or strike during the recovery from it.
    pub fn draw(&self, count: u64, random: &mut Stream) -> Vec<Episode> {
        let steps = self.window.end.since(self.window.start).as_nanos() / STEP.as_nanos();
        if steps == 0 || self.kinds.is_empty() || self.nodes.targets.is_empty() {
            return Vec::new();
        }
        let time = |step: u64| self.window.start + Span::from_nanos(step * STEP.as_nanos());
        let mut episodes: Vec<Episode> = Vec::new();
        let (mut start, mut end) = (0, 0);
        for _ in 0..count {
            start = match random.index(5) {
                0 => random.range(start, end),
                1 | 2 if end > 0 => {
                    let longest = steps >> random.range(2, 6);
                    end + 1 + random.range(0, longest)
                }
                _ => steps,
            };
            if start >= steps {
                start = random.range(0, steps - 1);
            }
            let longest = steps >> random.range(0, 3);
            end = steps.min(start + 1 + random.range(longest / 8, longest));
            let episode = self.episode(time(start)..time(end), random);
            episodes.extend(
                episode.filter(|new| !episodes.iter().any(|old| overlap_on_one_node(old, new))),
            );
        }
        episodes
    }

    fn episode(&self, during: Range<Time>, random: &mut Stream) -> Option<Episode> {
        let node = self.nodes.targets[random.index(self.nodes.targets.len())];
        let kind = self.kinds[random.index(self.kinds.len())];
        let faults = match kind {
            FaultKind::Crash | FaultKind::Empty => vec![Fault::Crash { node }],
            FaultKind::Pause => vec![Fault::Pause { node }],
            FaultKind::Partition => self.partition(node, random)?,
            FaultKind::Loss => vec![Fault::Loss {
                percent: one_of(&SHARES, random),
            }],
            FaultKind::Latency => {
                let (min, usual) = bounds(self.healthy.latency)?;
                // The slowest message must still arrive before the window ends.
                let time_left = self.window.end.since(during.end);
                let longest = time_left.min(during.end.since(during.start));
                let extra_steps = random.range(0, longest.as_nanos() / STEP.as_nanos());
                let max = usual + Span::from_nanos(extra_steps * STEP.as_nanos());
                (extra_steps > 0).then(|| vec![Fault::Latency { min, max }])?
            }
            FaultKind::Slow => vec![Fault::Slow {
                node,
                factor: one_of(&SLOWNESS[1..3], random),
            }],
            FaultKind::Clock => vec![Fault::Clock {
                node,
                factor: one_of(&SPEEDS[1..], random),
            }],
            FaultKind::Offset => vec![Fault::Offset {
                node,
                nanos: one_of(&OFFSETS_MS, random) * 1_000_000,
            }],
            // No duplication outage: duplicating all messages would repeat the clients' requests
            // too.
            FaultKind::Duplicate => return None,
        };
        let ending = match kind {
            FaultKind::Empty => Fault::Restart {
                node,
                empty_disk: true,
            },
            _ => repair(&faults[0], &self.healthy)?,
        };
        let faults = faults.into_iter().map(|fault| (during.start, fault));
        Some(faults.chain([(during.end, ending)]).collect())
    }

    fn partition(&self, node: NodeId, random: &mut Stream) -> Option<Vec<Fault>> {
        let all = (0..self.nodes.count).map(NodeId);
        let mut others: Vec<_> = all.filter(|id| *id != node).collect();
        random.shuffle(&mut others);
        // Most partitions should separate two of the nodes under test.
        let peer = others.iter().position(|id| self.nodes.targets.contains(id));
        let other = match peer.filter(|_| random.chance(0.7)) {
            Some(index) => others.remove(index),
            None => others.pop()?,
        };
        let change = LinkChange {
            cut: Some(true),
            ..LinkChange::default()
        };
        let cut = |from, to| Fault::Link { from, to, change };
        Some(match random.index(6) {
            0 => vec![cut(node, other)],
            1 => vec![cut(other, node)],
            2 => vec![cut(node, other), cut(other, node)],
            _ => {
                others.retain(|_| random.chance(0.35));
                others.insert(0, node);
                vec![Fault::Partition {
                    groups: vec![others],
                }]
            }
        })
    }
}

/// The fault that repairs this one; `None` if it is itself a repair, or needs none.
pub fn repair(fault: &Fault, healthy: &Link) -> Option<Fault> {
    let repair = match *fault {
        Fault::Crash { node } => Fault::Restart {
            node,
            empty_disk: false,
        },
        Fault::Pause { node } => Fault::Resume { node },
        Fault::Partition { .. } | Fault::Link { .. } => Fault::Heal,
        Fault::Loss { .. } => Fault::Loss {
            percent: healthy.loss_percent,
        },
        Fault::Latency { .. } => {
            let (min, max) = bounds(healthy.latency)?;
            Fault::Latency { min, max }
        }
        Fault::Slow { node, .. } => Fault::Slow { node, factor: 1.0 },
        Fault::Clock { node, .. } => Fault::Clock { node, factor: 1.0 },
        Fault::Offset { node, .. } => Fault::Offset { node, nanos: 0 },
        _ => return None,
    };
    (repair != *fault).then_some(repair)
}

/// The minimum and maximum of a latency distribution; `None` for a distribution that no command
/// could restore.
fn bounds(latency: Latency) -> Option<(Span, Span)> {
    match latency {
        Latency::Constant(span) => Some((span, span)),
        Latency::Uniform { min, max } => Some((min, max)),
        Latency::Exponential { .. } | Latency::Normal { .. } => None,
    }
}

/// Whether two outages would affect one node at once, so that one of them would have no effect.
fn overlap_on_one_node(first: &Episode, second: &Episode) -> bool {
    let ([(start, fault), .., (end, _)], [(from, other_fault), .., (to, _)]) =
        (&first[..], &second[..])
    else {
        return false;
    };
    fault.node().is_some() && fault.node() == other_fault.node() && start <= to && from <= end
}

fn one_of<T: Copy>(choices: &[T], random: &mut Stream) -> T {
    choices[random.index(choices.len())]
}
