//! The faults that the parameter `trouble` injects.

use faultline_derive::Choice;
use faultline_runtime::OwnCommand;
use faultline_sim::{Fault, LinkChange, NodeId, Span, Time};

use super::Profile;
use super::settings::{STARTS, Settings};

/// The interval between crashes, and the time until a crashed node restarts.
const CRASH_EVERY: Span = Span::from_secs(3);
const RESTART_AFTER: Span = Span::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum FaultPattern {
    #[choice("None")]
    None,
    #[choice("A temporary network partition")]
    Partition,
    #[choice("Nodes crash and restart in turn")]
    Crashes,
}

/// When `trouble=partition` begins and ends.
pub fn partition_times(settings: &Settings) -> [Time; 2] {
    [0.3, 0.7].map(|part| Time::ZERO + STARTS + settings.lasts.scaled(part))
}

/// The faults that cut the link between two nodes in both directions.
pub fn cuts(a: NodeId, b: NodeId) -> [Fault; 2] {
    let change = LinkChange {
        cut: Some(true),
        ..LinkChange::default()
    };
    [(a, b), (b, a)].map(|(from, to)| Fault::Link { from, to, change })
}

/// Schedules the faults of `trouble`. `partition` holds the faults by which this profile divides
/// its cluster.
pub fn script<P: Profile>(
    settings: &Settings,
    partition: Vec<Fault>,
) -> Vec<(Time, OwnCommand<P>)> {
    let mut script = Vec::new();
    let mut add = |at, fault| script.push((at, OwnCommand::outage("trouble", fault)));
    match settings.trouble {
        FaultPattern::None => {}
        FaultPattern::Partition => {
            let [begins, ends] = partition_times(settings);
            partition.into_iter().for_each(|fault| add(begins, fault));
            add(ends, Fault::Heal);
        }
        FaultPattern::Crashes => {
            let mut next = Time::ZERO + STARTS + CRASH_EVERY;
            let mut node = NodeId(0);
            while next + RESTART_AFTER < settings.ends() {
                let empty_disk = false;
                add(next, Fault::Crash { node });
                add(next + RESTART_AFTER, Fault::Restart { node, empty_disk });
                next += CRASH_EVERY;
                node = settings.server_of(node.0 + 1);
            }
        }
    }
    script
}
