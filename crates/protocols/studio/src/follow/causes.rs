//! The chain of messages and faults behind an anomaly. Every step is something that a replay saw.

mod duplicate;
mod lost;
mod orphan;
mod stale;

use faultline_sim::{Fault, MessageId, NodeId, Time};
use faultline_view::Label;

use super::faults::Faults;
use super::replay::Replay;
use super::trail::{Content, Packet, Trail, Visit};
use super::{Step, words};
use crate::event::Event;
use crate::message::Outcome;
use crate::status::{Anomaly, AnomalyKind};

/// The causes of an anomaly, given the trail of its request.
pub(super) async fn of(anomaly: &Anomaly, trail: &Trail, replay: &mut Replay) -> Vec<Step> {
    let plan = replay.run().config();
    let read = trail.value_of(anomaly).filter(|_| trail.request.is_read());
    let store = read.map_or(plan.parts[plan.part_of(anomaly.machine)].store, |value| {
        value.store
    });
    let mut chain = CauseChain::new(replay, store);
    // Steps at the same time are listed in the order in which they were added. A stale read can be
    // sent in the instant that the write it missed is confirmed, so `stale` adds its sending later,
    // after the write's steps.
    if !matches!(anomaly.kind, AnomalyKind::Stale { .. }) {
        chain.sending(trail);
    }
    match anomaly.kind {
        AnomalyKind::Lost { .. } => chain.lost(anomaly).await,
        AnomalyKind::Duplicate { first, .. } => chain.duplicate(trail, first, anomaly.at),
        AnomalyKind::Stale {
            missed,
            confirmed,
            own,
            ..
        } => chain.stale(anomaly, trail, missed, confirmed, own).await,
        AnomalyKind::Ghost { write } => chain.ghost(anomaly, trail, write).await,
    }
    chain.steps
}

/// The causes of a charge for a payment that failed.
pub(super) fn of_orphan(charge: &Visit, trail: &Trail, replay: &mut Replay) -> Vec<Step> {
    let mut chain = CauseChain::new(replay, None);
    chain.orphan(trail, charge);
    chain.steps
}

struct CauseChain<'a> {
    /// The store that the anomaly is in, unless it is in a queue.
    store: Option<u8>,
    replay: &'a mut Replay,
    faults: Faults,
    /// Sorted by time, then in the order in which they were added.
    steps: Vec<Step>,
}

impl<'a> CauseChain<'a> {
    fn new(replay: &'a mut Replay, store: Option<u8>) -> Self {
        Self {
            store,
            faults: replay.faults(),
            replay,
            steps: Vec::new(),
        }
    }

    /// Whether a node belongs to the anomaly's store. Other stores' handling of the write is
    /// irrelevant.
    fn is_in_store(&self, node: NodeId) -> bool {
        let plan = self.replay.run().config();
        self.store.is_none() || plan.parts[plan.part_of(node)].store == self.store
    }

    /// Adds steps for the optional calls that failed to bring a write to the store.
    fn skips(&mut self, write: &Trail) {
        for skip in write.skips(true) {
            let plan = self.replay.run().config();
            let behind = plan
                .route(plan.links[skip.connection].to, write.request.operation)
                .stores;
            if behind.iter().any(|store| Some(store) == self.store) {
                let text = format!(
                    "The optional call to {} fails ({}), and {} carries on without it.",
                    words::callee(plan, skip.connection),
                    skip.failure,
                    self.name(skip.caller)
                );
                self.blame(skip.caller, skip.at, None, text);
            }
        }
    }

    fn name(&self, node: NodeId) -> Label {
        self.replay.name(node)
    }

    fn add(
        &mut self,
        node: Option<NodeId>,
        at: Time,
        message: Option<MessageId>,
        text: String,
        is_fault: bool,
    ) {
        let step = Step {
            at,
            part: node.map(|node| self.replay.run().system.part_of(node)),
            text: words::capitalised(text),
            message: message.map(|id| self.replay.message_name(id)),
            is_fault,
        };
        if !self
            .steps
            .iter()
            .any(|other| (other.at, &other.text) == (at, &step.text))
        {
            self.steps
                .insert(self.steps.partition_point(|other| other.at <= at), step);
        }
    }

    fn add_step(&mut self, node: NodeId, at: Time, message: Option<MessageId>, text: String) {
        self.add(Some(node), at, message, text, false);
    }

    fn blame(&mut self, node: NodeId, at: Time, message: Option<MessageId>, text: String) {
        self.add(Some(node), at, message, text, true);
    }

    /// Adds a step for a fault or a repair.
    fn command(&mut self, at: Time, fault: &Fault, is_fault: bool) {
        let node = match fault {
            Fault::Crash { node }
            | Fault::Pause { node }
            | Fault::Restart { node, .. }
            | Fault::Link { from: node, .. } => Some(*node),
            Fault::Partition { groups } => {
                let smallest = groups.iter().min_by_key(|group| group.len());
                smallest.and_then(|group| group.first().copied())
            }
            _ => None,
        };
        let run = self.replay.run();
        let text = match self.faults.disruption_of(at, fault, run.system.design()) {
            Some(disruption) => disruption.sentence(run.system.design()),
            None => words::fault(fault, run),
        };
        self.add(node, at, None, text, is_fault);
    }

    fn client(&self, trail: &Trail) -> NodeId {
        self.replay.run().config().parts[usize::from(trail.request.group)].node(0)
    }

    fn fault(&mut self, fault: Option<(Time, Fault)>) {
        if let Some((at, fault)) = fault {
            self.command(at, &fault, true);
        }
    }

    /// Adds steps for a message's loss and the fault behind it, and returns whether it was lost.
    fn message_loss(&mut self, packet: &Packet, noun: &str) -> bool {
        let Some((at, loss)) = packet.lost else {
            return false;
        };
        let (from, to) = (self.name(packet.id.from), self.name(packet.to));
        self.fault(self.faults.cause_of_message_loss(packet));
        self.blame(
            packet.id.from,
            at,
            Some(packet.id),
            format!(
                "The {noun} from {from} to {to} is {}.",
                words::loss(loss, &to)
            ),
        );
        true
    }

    fn sending(&mut self, trail: &Trail) {
        let message = trail.attempts.first().map(|attempt| attempt.message);
        self.add_step(
            self.client(trail),
            trail.request.began,
            message,
            format!("A client sends {}.", words::request(trail.request)),
        );
    }

    /// Adds steps for how a write was queued, stored and confirmed. `remark` is appended to the
    /// step in which it is stored.
    fn write(&mut self, trail: &Trail, remark: &str) {
        let write = words::request(trail.request);
        if let Some(visit) = trail.visits.iter().rfind(|visit| {
            visit.reply.is_some_and(|(answer, _)| {
                (answer.outcome, answer.by) == (Outcome::Queued, visit.node)
            })
        }) {
            let text = format!(
                "{} accepts {write}, to deliver it later.",
                self.name(visit.node)
            );
            self.add_step(
                visit.node,
                visit.received,
                visit.arrival.map(|(_, id)| id),
                text,
            );
        }
        self.skips(trail);
        let mut stored: Vec<_> = trail
            .visits
            .iter()
            .filter(|visit| self.is_in_store(visit.node))
            .filter_map(|visit| Some((visit.stored?, visit.node, visit.arrival?.1)))
            .collect();
        stored.sort_unstable();
        stored.dedup_by_key(|(_, node, _)| *node);
        for (at, node, message) in stored {
            self.add_step(
                node,
                at,
                Some(message),
                format!("{} stores {write}{remark}.", self.name(node)),
            );
        }
        if let Some((at, _)) = trail.finished {
            self.add_step(
                self.client(trail),
                at,
                final_reply(trail),
                format!("The client is told that {write} has succeeded."),
            );
        }
    }

    /// Adds steps for what happened to the copy that a replica needed by a certain time.
    fn missing_copy(&mut self, trail: &Trail, replica: NodeId, needed: Time) {
        let name = self.name(replica);
        let write = words::request(trail.request);
        let copies = || trail.packets.sent_to(replica, Content::Copy);
        let copied = trail.time_of(
            replica,
            Event::Copied {
                id: trail.request.id,
            },
        );
        if let Some(packet) = copies().next().filter(|packet| packet.sent <= needed)
            && !self.message_loss(packet, "copy")
        {
            let is_refused = packet.arrives <= needed && copied.is_none_or(|at| at > needed);
            let remark = if is_refused {
                ", which cannot apply it yet"
            } else {
                ""
            };
            self.add_step(
                packet.id.from,
                packet.sent,
                Some(packet.id),
                format!(
                    "{} sends a copy to {name}{remark}.",
                    self.name(packet.id.from)
                ),
            );
        }
        if let Some(at) = copied.filter(|at| *at > needed) {
            let message = copies().rfind(|packet| packet.lost.is_none() && packet.arrives <= at);
            self.add_step(
                replica,
                at,
                message.map(|packet| packet.id),
                format!("Only now does {name} have its copy of {write}."),
            );
        }
    }

    /// Adds steps for the failover from `old` to whichever machine is the primary at `at`, and
    /// returns the time of the promotion.
    async fn failover(&mut self, old: NodeId, at: Time) -> Option<Time> {
        self.replay.seek(at).await;
        let run = self.replay.run();
        let part = run.system.part_of(old);
        let new = Some(run.system.audit.primary(part)).filter(|new| *new != old)?;
        let epoch = run.disk(new).store.end().epoch;
        let delay = run.config().parts[part].database?.failover_after;
        let promoted = self
            .replay
            .find(at, &|run| {
                run.system.audit.primary(part) == new && run.disk(new).store.end().epoch >= epoch
            })
            .await?;
        self.fault(
            self.faults
                .cause_of_silence(old, new, (promoted - delay, promoted)),
        );
        self.add_step(
            new,
            promoted,
            None,
            format!(
                "{} takes over from {} as the primary.",
                self.name(new),
                self.name(old)
            ),
        );
        Some(promoted)
    }
}

/// The message that brought the client its answer.
fn final_reply(trail: &Trail) -> Option<MessageId> {
    let (_, last) = trail
        .attempts_of(0)
        .rfind(|(_, attempt)| !attempt.is_cancelled)?;
    Some(last.reply?.1)
}
