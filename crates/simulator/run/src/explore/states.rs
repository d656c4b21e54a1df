//! The states that a run was in, and what could have happened in each.

use faultline_runtime::Lab;
use faultline_sim::{
    Entry, Fault, FaultKind, Fingerprint, Kind, MessageAction, MessageId, NodeId, Span, Time,
};

/// A state in which something else could have happened.
pub struct Branch {
    /// Names the state.
    pub state: u64,
    /// When the run was in it.
    pub at: Time,
    /// The faults that would make a difference.
    pub faults: Vec<Fault>,
}

/// The states that a run was in from a time on, each after a node has done something.
///
/// A node's state follows from what it has received. So two runs are in the same state if each node
/// has received the same in the same order, whatever came first elsewhere, and whenever it was.
pub fn branches(lab: &Lab, from: Time, kinds: &[FaultKind]) -> Vec<Branch> {
    let entries: Vec<&Entry> = lab.entries(0, usize::MAX).collect();
    let is_input = |entry: &Entry| {
        matches!(
            entry.kind,
            Kind::Started | Kind::Delivered { .. } | Kind::TimerFired { .. } | Kind::Commanded
        )
    };
    let inputs: Vec<&Entry> = entries
        .iter()
        .copied()
        .filter(|one| is_input(one))
        .collect();
    let mut cluster = Cluster {
        nodes: vec![(Fingerprint::new(), Status::Up); lab.node_names().len()],
        is_cut: false,
        lost: 0,
    };
    let targets = lab.fault_targets();
    let mut branches = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        cluster.see(entry);
        let Some(node) = entry.node.filter(|_| is_input(entry) && entry.time >= from) else {
            continue;
        };
        let what_follows = entries[index + 1..].iter();
        let sent = what_follows.map_while(|one| (one.cause == Some(entry.id)).then_some(&one.kind));
        let mut faults = cluster.faults(node, kinds);
        faults.retain(|fault| fault.node().is_none_or(|node| targets.contains(&node)));
        for kind in sent {
            if let Kind::Sent {
                id,
                to,
                arrives: Some(arrives),
            } = kind
            {
                let later = inputs.partition_point(|one| one.time <= *arrives);
                let other = inputs[later..].iter().find(|one| one.node == Some(*to));
                let overtaken = other.map(|other| other.time.since(*arrives));
                faults.extend(message_faults(*id, overtaken, kinds));
            }
        }
        branches.push(Branch {
            state: cluster.state(),
            at: entry.time,
            faults,
        });
    }
    branches
}

#[derive(Clone, Copy, PartialEq)]
enum Status {
    Up,
    Paused,
    Down,
}

/// What the trace so far tells.
struct Cluster {
    /// What each node has received, and whether it runs.
    nodes: Vec<(Fingerprint, Status)>,
    is_cut: bool,
    /// Names the messages that were lost.
    lost: u64,
}

impl Cluster {
    fn see(&mut self, entry: &Entry) {
        let mut what = Fingerprint::new();
        what.text(entry.kind.name());
        match &entry.kind {
            Kind::Dropped { id, .. } => {
                what.word(id.as_u64());
                self.lost = self.lost.wrapping_add(what.value());
                return;
            }
            Kind::Delivered { from, .. } => what.word(u64::from(from.0)),
            Kind::Started | Kind::TimerFired { .. } | Kind::Commanded => {}
            Kind::Faulted { fault } => match fault {
                Fault::Partition { .. } | Fault::Link { .. } => self.is_cut = true,
                Fault::Heal => self.is_cut = false,
                _ => {}
            },
            _ => return,
        }
        let Some(node) = entry.node else { return };
        if let Some(payload) = &entry.payload {
            payload.fold(&mut what);
        }
        let (received, status) = &mut self.nodes[node.index()];
        received.word(what.value());
        *status = match &entry.kind {
            Kind::Faulted {
                fault: Fault::Crash { .. },
            } => Status::Down,
            Kind::Faulted {
                fault: Fault::Pause { .. },
            } => Status::Paused,
            Kind::Faulted {
                fault: Fault::Restart { .. } | Fault::Resume { .. },
            } => Status::Up,
            _ => *status,
        };
    }

    fn state(&self) -> u64 {
        let mut all = Fingerprint::new();
        self.nodes
            .iter()
            .for_each(|(received, _)| all.word(received.value()));
        all.word(self.lost);
        all.word(u64::from(self.is_cut));
        all.value()
    }

    /// Faults of the node that has just done something, and ends of faults there are.
    fn faults(&self, node: NodeId, kinds: &[FaultKind]) -> Vec<Fault> {
        let mut faults = vec![
            Fault::Crash { node },
            Fault::Restart {
                node,
                empty_disk: true,
            },
            Fault::Pause { node },
            Fault::Partition {
                groups: vec![vec![node]],
            },
        ];
        if self.is_cut {
            faults.push(Fault::Heal);
        }
        for (index, (_, status)) in self.nodes.iter().enumerate() {
            let node = NodeId(index as u32);
            match status {
                Status::Up => {}
                Status::Paused => faults.push(Fault::Resume { node }),
                Status::Down => faults.push(Fault::Restart {
                    node,
                    empty_disk: false,
                }),
            }
        }
        faults.retain(|fault| fault.kind().is_some_and(|kind| kinds.contains(&kind)));
        faults
    }
}

/// What may happen to a message that was just sent; `overtaken`: how much later it must arrive to come after the next thing that its receiver gets.
fn message_faults(id: MessageId, overtaken: Option<Span>, kinds: &[FaultKind]) -> Vec<Fault> {
    let delay = overtaken.map(|span| MessageAction::Delay(span + Span::from_millis(1)));
    let actions = [
        Some(MessageAction::Drop),
        delay,
        Some(MessageAction::Duplicate),
    ];
    let faults = actions
        .into_iter()
        .flatten()
        .map(|action| Fault::Message { id, action });
    faults
        .filter(|fault| fault.kind().is_some_and(|kind| kinds.contains(&kind)))
        .collect()
}
