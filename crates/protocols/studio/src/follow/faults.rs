//! The faults that were injected into a run.

use faultline_runtime::Lab;
use faultline_runtime::commands::{Names, Words, read_fault};
use faultline_sim::{Fault, NodeId, Time};

use super::trail::{Loss, Packet};
use crate::Studio;
use crate::design::Design;
use crate::disruption::Disruption;

/// The faults that took effect, in order, and the disruptions that some of them were part of.
pub(super) struct Faults(Vec<(Time, Fault)>, Vec<(Time, Disruption)>);

impl Faults {
    pub fn of(lab: &Lab) -> Self {
        let names = lab.node_names();
        let read = |text: &str| read_fault(&Words::new(text).ok()?, Names(&names))?.ok();
        let applied = lab
            .commands()
            .into_iter()
            .filter(|command| command.refused.is_none());
        let design = lab.scene::<Studio>().system.design();
        let mut faults = Vec::new();
        let mut disruptions = Vec::new();
        for command in applied {
            let timed = |fault| (command.at, fault);
            faults.extend(read(&command.text).map(timed));
            if let Some(disruption) = Disruption::of(&command.text, design) {
                faults.extend(disruption.faults(design).into_iter().map(timed));
                disruptions.push((command.at, disruption));
            }
        }
        Self(faults, disruptions)
    }

    /// The power cut or lost zone that last harmed a machine's disk, unless it has been wiped since.
    pub fn cause_of_disk_loss(
        &self,
        node: NodeId,
        until: Time,
        design: &Design,
    ) -> Option<(Time, Disruption)> {
        let wiped = self.latest(until, |fault| {
            *fault
                == Fault::Restart {
                    node,
                    empty_disk: true,
                }
        });
        let since = wiped.map_or(Time::ZERO, |(at, _)| at);
        self.1.iter().copied().rfind(|(at, disruption)| {
            (since..=until).contains(at)
                && matches!(
                    disruption,
                    Disruption::LoseZone(_) | Disruption::PowerCut(_)
                )
                && disruption.target(design).machines(design).contains(&node)
        })
    }

    /// The disruption that a fault was part of, if any.
    pub fn disruption_of(&self, at: Time, fault: &Fault, design: &Design) -> Option<Disruption> {
        let found = self
            .1
            .iter()
            .find(|(time, disruption)| *time == at && disruption.faults(design).contains(fault));
        found.map(|(_, disruption)| *disruption)
    }

    pub fn latest(&self, until: Time, predicate: impl Fn(&Fault) -> bool) -> Option<(Time, Fault)> {
        self.0
            .iter()
            .rfind(|(at, fault)| *at <= until && predicate(fault))
            .cloned()
    }

    /// The injected fault that lost a message, or `None` if the loss came from the connection's own
    /// settings.
    pub fn cause_of_message_loss(&self, packet: &Packet) -> Option<(Time, Fault)> {
        let (at, loss) = packet.lost?;
        let found = self.latest(at, |fault| match loss {
            Loss::Down => *fault == Fault::Crash { node: packet.to },
            Loss::Cut => cuts(fault, packet.id.from, packet.to),
            Loss::Dropped => matches!(fault, Fault::Loss { .. }),
        });
        found.filter(|(_, fault)| *fault != Fault::Loss { percent: 0.0 })
    }

    /// The latest fault that kept one machine from hearing another at some point in a stretch of time.
    pub fn cause_of_silence(
        &self,
        from: NodeId,
        to: NodeId,
        (since, until): (Time, Time),
    ) -> Option<(Time, Fault)> {
        let silences = |fault: &Fault| match *fault {
            Fault::Crash { node } | Fault::Pause { node } => node == from,
            _ => cuts(fault, from, to),
        };
        let found = self.0.iter().enumerate().rfind(|(index, (at, fault))| {
            *at <= until && silences(fault) && self.repair_time(*index) > since
        });
        found.map(|(_, fault)| fault.clone())
    }

    /// The heal or restart that repaired a fault, with its time.
    pub fn repair_of(&self, fault: &(Time, Fault)) -> Option<&(Time, Fault)> {
        self.ending_fault(self.0.iter().position(|other| other == fault)?)
            .filter(|(_, end)| matches!(end, Fault::Heal | Fault::Restart { .. }))
    }

    /// When each of a machine's pauses began and ended.
    pub fn pauses(&self, node: NodeId) -> impl DoubleEndedIterator<Item = (Time, Time)> {
        let pauses = self
            .0
            .iter()
            .enumerate()
            .filter(move |(_, (_, fault))| *fault == Fault::Pause { node });
        pauses.map(|(index, (at, _))| (*at, self.repair_time(index)))
    }

    /// When a crash, pause, partition or cut ended.
    fn repair_time(&self, index: usize) -> Time {
        self.ending_fault(index).map_or(Time::MAX, |(at, _)| *at)
    }

    fn ending_fault(&self, index: usize) -> Option<&(Time, Fault)> {
        self.0[index + 1..]
            .iter()
            .find(|(_, later)| match (&self.0[index].1, later) {
                (
                    Fault::Crash { node } | Fault::Pause { node },
                    Fault::Crash { node: other }
                    | Fault::Restart { node: other, .. }
                    | Fault::Resume { node: other },
                ) => node == other,
                (Fault::Partition { .. }, Fault::Heal | Fault::Partition { .. })
                | (Fault::Link { .. }, Fault::Heal) => true,
                _ => false,
            })
    }
}

fn cuts(fault: &Fault, sender: NodeId, receiver: NodeId) -> bool {
    match fault {
        Fault::Partition { groups } => groups
            .iter()
            .any(|group| group.contains(&sender) != group.contains(&receiver)),
        Fault::Link { from, to, change } => {
            (*from, *to, change.cut) == (sender, receiver, Some(true))
        }
        _ => false,
    }
}
