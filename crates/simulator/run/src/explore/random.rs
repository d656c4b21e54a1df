//! Generates a schedule of faults at random times, without watching the run.

use faultline_runtime::commands::{Names, fault_text};
use faultline_runtime::{COMMAND_CHARS_MAX, Lab};
use faultline_sim::{Fault, FaultKind, LinkChange, NodeId, Span, Stream, Time};

/// The most faults in a run.
pub const FAULTS_MAX: usize = 64;
/// The percentages of messages that a random fault may lose or duplicate.
pub const SHARES: [f64; 4] = [10.0, 30.0, 60.0, 100.0];
/// The factors by which a random fault may slow a node down.
pub const SLOWNESS: [f64; 4] = [1.0, 3.0, 10.0, 100.0];
/// The clock speeds that a random fault may set, as multiples of the true rate.
pub const SPEEDS: [f64; 4] = [1.0, 0.1, 0.5, 3.0];
pub const OFFSETS_MS: [i64; 4] = [-300, 300, -3_000, 3_000];

/// The nodes of a run.
#[derive(Clone)]
pub struct Nodes {
    /// How many there are. Any of them can end up on either side of a partition.
    pub count: u32,
    /// The nodes that faults are aimed at.
    pub targets: Vec<NodeId>,
}

impl Nodes {
    pub fn of(lab: &Lab) -> Self {
        Self {
            count: lab.node_names().len() as u32,
            targets: lab.fault_targets(),
        }
    }
}

/// Faults of some of these kinds, in the order of their times.
///
/// Each run uses only a few of the kinds, so that one does not mask the effect of another (Groce
/// and others, "Swarm testing", 2012), and has its own fault rate.
pub fn faults(
    kinds: &[FaultKind],
    nodes: &Nodes,
    end: Time,
    random: &mut Stream,
) -> Vec<(Time, Fault)> {
    let kinds: Vec<_> = (0..random.range(1, 3))
        .filter_map(|_| kind(kinds, random))
        .collect();
    let mut cluster = Cluster {
        targets: &nodes.targets,
        is_up: vec![true; nodes.count as usize],
        is_paused: vec![false; nodes.count as usize],
        is_cut: false,
        last: nodes.targets.first().map_or(0, |node| node.index()),
    };
    let end = end.as_nanos() / MILLISECOND_NS;
    let max_gap = end >> random.range(0, 7);
    let mut at = random.range(0, max_gap);
    let mut faults = Vec::new();
    while !kinds.is_empty() && !nodes.targets.is_empty() && at < end && faults.len() < FAULTS_MAX {
        let kind = kinds[random.index(kinds.len())];
        faults.push((Time::from_millis(at), cluster.fault(kind, random)));
        let gap = max_gap >> random.range(0, 6);
        at += random.range(1, gap.max(1));
    }
    faults
}

/// A generated fault as a command. A random side of a large cluster's partition is cut down to the
/// nodes that a command has room to name.
pub fn command_text(fault: &Fault, names: Names) -> String {
    let mut fault = fault.clone();
    loop {
        let text = fault_text(&fault, names);
        match &mut fault {
            Fault::Partition { groups } if text.chars().count() > COMMAND_CHARS_MAX => {
                let kept = groups[0].len() * 3 / 4;
                groups[0].truncate(kept);
            }
            _ => return text,
        }
    }
}

/// Picks a random kind, favouring those early in the list; `None` if the list is empty.
pub fn kind(kinds: &[FaultKind], random: &mut Stream) -> Option<FaultKind> {
    let mut draw_index = || random.index(kinds.len().max(1));
    kinds.get(draw_index().min(draw_index())).copied()
}

const MILLISECOND_NS: u64 = 1_000_000;

/// The cluster's state after the faults generated so far.
struct Cluster<'a> {
    targets: &'a [NodeId],
    is_up: Vec<bool>,
    is_paused: Vec<bool>,
    is_cut: bool,
    /// The node that the last fault was aimed at.
    last: usize,
}

impl Cluster<'_> {
    /// A fault of this kind, or its repair.
    fn fault(&mut self, kind: FaultKind, random: &mut Stream) -> Fault {
        if random.chance(0.5) {
            self.last = self.targets[random.index(self.targets.len())].index();
        }
        let index = self.last;
        let node = NodeId(index as u32);
        let choice = random.index(4);
        match kind {
            FaultKind::Crash if self.is_up[index] => {
                self.is_up[index] = false;
                self.is_paused[index] = false;
                Fault::Crash { node }
            }
            FaultKind::Crash | FaultKind::Empty => {
                self.is_up[index] = true;
                self.is_paused[index] = false;
                let empty_disk = kind == FaultKind::Empty;
                Fault::Restart { node, empty_disk }
            }
            FaultKind::Pause => {
                self.is_paused[index] ^= true;
                if self.is_paused[index] {
                    Fault::Pause { node }
                } else {
                    Fault::Resume { node }
                }
            }
            FaultKind::Partition if self.is_up.len() < 2 || self.is_cut && random.chance(0.5) => {
                self.is_cut = false;
                Fault::Heal
            }
            FaultKind::Partition => {
                self.is_cut = true;
                self.cut(node, random)
            }
            FaultKind::Loss => Fault::Loss {
                percent: SHARES[choice],
            },
            FaultKind::Duplicate => Fault::Duplicate {
                percent: SHARES[choice],
            },
            FaultKind::Latency => {
                let max = Span::from_millis(1 << random.range(0, 13));
                let min = Span::from_millis(1);
                Fault::Latency { min, max }
            }
            FaultKind::Slow => Fault::Slow {
                node,
                factor: SLOWNESS[choice],
            },
            FaultKind::Offset => Fault::Offset {
                node,
                nanos: OFFSETS_MS[choice] * MILLISECOND_NS as i64,
            },
            FaultKind::Clock => Fault::Clock {
                node,
                factor: SPEEDS[choice],
            },
        }
    }

    /// Cuts one direction of a link, or partitions some nodes from the rest.
    fn cut(&self, node: NodeId, random: &mut Stream) -> Fault {
        let nodes = self.is_up.len() as u32;
        let other = NodeId((node.0 + random.range(1, u64::from(nodes) - 1) as u32) % nodes);
        if random.chance(0.3) {
            let change = LinkChange {
                cut: Some(true),
                ..LinkChange::default()
            };
            return Fault::Link {
                from: node,
                to: other,
                change,
            };
        }
        let all = (0..nodes).map(NodeId);
        let group = all.filter(|id| *id == node || *id != other && random.chance(0.3));
        Fault::Partition {
            groups: vec![group.collect()],
        }
    }
}
