//! Random faults, planned from the seed.

use faultline_runtime::lab::COMMANDS_MAX;
use faultline_sim::{Purpose, Span, Stream, Time};

use crate::{Error, Test};

/// The share of messages between nodes that is lost or duplicated while such a fault lasts.
const AFFECTED_PERCENT: u32 = 25;
/// The most node names that fit in a partition command. The remaining nodes are implied.
const MAX_NAMED_NODES: usize = 50;
/// The share of the workload, up to `QUIET_PERIOD_MAX`, that is kept free of certain faults at its
/// end.
const QUIET_PERIOD_SHARE: f64 = 0.35;
const QUIET_PERIOD_MAX: Span = Span::from_secs(10);

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nemesis {
    /// Some nodes cannot reach others.
    Partition,
    /// A node is killed, and later starts afresh.
    Crash,
    /// A node is frozen, and later continues.
    Pause,
    /// Some messages between nodes are lost.
    Loss,
    /// Some messages between nodes arrive twice.
    Duplication,
}

impl Nemesis {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::Partition,
        Self::Crash,
        Self::Pause,
        Self::Loss,
        Self::Duplication,
    ];

    /// Its name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Partition => "partition",
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Loss => "loss",
            Self::Duplication => "duplication",
        }
    }

    /// The kind of this name. Jepsen's `kill` is a crash.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "kill" => Some(Self::Crash),
            "duplicate" => Some(Self::Duplication),
            _ => Self::ALL.iter().copied().find(|kind| kind.name() == name),
        }
    }

    const fn stops_a_node(self) -> bool {
        matches!(self, Self::Crash | Self::Pause)
    }

    /// Whether the fault must be repaired before the workload ends, because its damage only shows
    /// in later requests. A restarted node may reuse an ID or a sequence number, and a store has no
    /// final reads to reveal a lost write. Any other fault may last to the end, so that later
    /// requests cannot mask its damage.
    fn needs_quiet_period(self, workload: &str) -> bool {
        match self {
            Self::Crash => true,
            Self::Partition | Self::Pause => workload == "lin-kv" || workload.starts_with("txn-"),
            Self::Loss | Self::Duplication => false,
        }
    }

    /// A fault among these shuffled nodes, and its repair; none if there are too few.
    fn commands(self, nodes: &[&str], random: &mut Stream) -> Option<[String; 2]> {
        let node = nodes.first()?;
        Some(match self {
            Self::Crash => [format!("crash {node}"), format!("restart {node}")],
            Self::Pause => [format!("pause {node}"), format!("resume {node}")],
            _ if nodes.len() < 2 => return None,
            Self::Partition => [partition(nodes, random), "heal".into()],
            _ => [AFFECTED_PERCENT, 0].map(|percent| format!("{} {percent}", self.name())),
        })
    }
}

/// One of Jepsen's partitions: a single node, a third, a half, or overlapping majorities in a ring.
fn partition(nodes: &[&str], random: &mut Stream) -> String {
    let count = nodes.len();
    let minority = match random.index(4) {
        0 => 1,
        1 => ((count - 1) / 3).max(1),
        2 if count > 3 => return format!("ring {}", nodes[..count.min(MAX_NAMED_NODES)].join(",")),
        _ => count / 2,
    };
    let group = |nodes: &[&str]| {
        let mut nodes = nodes.to_vec();
        nodes.sort_by_key(|name| (name.len(), *name));
        nodes.join(",")
    };
    let (smaller_side, rest) = nodes.split_at(minority);
    if count > MAX_NAMED_NODES {
        return format!("partition {}", group(smaller_side));
    }
    format!("partition {}|{}", group(smaller_side), group(rest))
}

/// The commands for a workload that runs between two times. Every fault is repaired by its end.
pub fn plan(
    test: &Test,
    servers: &[String],
    (start, end): (Time, Time),
) -> Result<Vec<(u64, String)>, Error> {
    let interval = test.nemesis_interval.max(Span::from_millis(1));
    let workload = test.values()?.get("workload");
    let workload = workload.map(|name| name.to_string()).unwrap_or_default();
    let length = end.since(start);
    let quiet_from = start + length.scaled(1.0 - QUIET_PERIOD_SHARE);
    let quiet_from = quiet_from.max(Time::from_nanos(
        end.as_nanos().saturating_sub(QUIET_PERIOD_MAX.as_nanos()),
    ));
    let mut commands = Vec::new();
    let mut stopped: Vec<(&str, Time, Time)> = Vec::new();
    for &kind in Nemesis::ALL
        .iter()
        .filter(|kind| test.nemesis.contains(kind))
    {
        let mut random = Stream::derive(test.seed, Purpose::Chaos, kind as u64);
        // The first fault comes early, so that even a short test meets one.
        let first_delay = interval.min(length.scaled(0.25));
        let end = if kind.needs_quiet_period(&workload) {
            quiet_from
        } else {
            end
        };
        let mut from = start + first_delay.scaled(0.5 + random.unit());
        while from < end {
            let until = end.min(from + interval.scaled(0.5 + random.unit()));
            let mut nodes: Vec<&str> = servers.iter().map(String::as_str).collect();
            random.shuffle(&mut nodes);
            if kind.stops_a_node() {
                let overlapping = stopped
                    .iter()
                    .filter(|(_, began, ended)| *began <= until && from <= *ended);
                nodes.retain(|node| overlapping.clone().all(|(other, ..)| other != node));
                stopped.extend(nodes.first().map(|node| (*node, from, until)));
            }
            if let Some([fault, repair]) = kind.commands(&nodes, &mut random) {
                commands.extend([(from.as_nanos(), fault), (until.as_nanos(), repair)]);
            }
            if commands.len() + test.commands.len() > COMMANDS_MAX {
                return Err(Error::Setting(format!(
                    "a test has at most {} faults; lengthen the nemesis interval",
                    COMMANDS_MAX / 2
                )));
            }
            from = until + interval.scaled(0.5 + random.unit());
        }
    }
    Ok(commands)
}
