//! Why a read returned an old value, or one that had been lost.

use faultline_sim::{NodeId, Time};

use super::{CauseChain, Content, Trail, final_reply, words};
use crate::design::Kind;
use crate::event::Event;
use crate::explain::words::after;
use crate::message::{Outcome, Request, Value};
use crate::status::{Anomaly, AnomalyKind, StaleCause};

/// A machine that returned the value to a read.
struct Source {
    node: NodeId,
    at: Time,
    /// If it is a cache, when it stored the value.
    filled: Option<Time>,
}

impl CauseChain<'_> {
    pub(super) async fn stale(
        &mut self,
        anomaly: &Anomaly,
        read: &Trail,
        missed: Request,
        confirmed: Time,
        is_own_write: bool,
    ) {
        let value = read.value_of(anomaly).unwrap_or_default();
        let write = words::request(missed);
        let sources = self.provenance(read, anomaly).await;
        let trail = self.replay.trail(missed, |_| true).await;
        self.write(&trail, &format!(", a new value for key {}", missed.key));
        self.sending(read);
        let stored = trail
            .visits
            .iter()
            .filter(|visit| self.is_in_store(visit.node))
            .filter_map(|visit| Some((visit.stored?, visit.node)))
            .min();
        for Source { node, at, filled } in sources {
            let Some((stored, primary)) = stored.filter(|(stored, _)| *stored <= at) else {
                break;
            };
            if let Some(filled) = filled {
                self.invalidation(&trail, node, filled, at);
            } else if value.stored >= stored {
                self.overwriting(value, &write).await;
            } else if node != primary {
                self.lag(missed, node, at).await;
            }
        }
        let whose = if is_own_write { "the same user's " } else { "" };
        let AnomalyKind::Stale { cause, .. } = anomaly.kind else {
            return;
        };
        let was_stored = stored.is_some_and(|(stored, _)| stored <= read.request.began);
        let state = match cause {
            StaleCause::Skipped if was_stored => {
                "The write was confirmed without waiting for this store".into()
            }
            StaleCause::Skipped => "The write was confirmed without reaching this store".into(),
            StaleCause::Queued if was_stored => {
                "The write was still in the queue, because the database had not confirmed it".into()
            }
            StaleCause::Queued => "The write had yet to get from the queue to the database".into(),
            StaleCause::Missing => "The database had lost the write for a time".into(),
            _ => format!(
                "It was sent {} the write was confirmed, so its value is stale",
                after(read.request.began.since(confirmed))
            ),
        };
        self.blame(
            anomaly.machine,
            anomaly.at,
            final_reply(read),
            format!(
                "Read {} returns without {whose}{write}. {state}.",
                read.request.id
            ),
        );
    }

    pub(super) async fn ghost(&mut self, anomaly: &Anomaly, read: &Trail, write: Request) {
        if let Some(loss) = self.replay.find_loss(write, anomaly.at).await {
            self.lost(&loss).await;
        }
        self.provenance(read, anomaly).await;
        self.blame(
            anomaly.machine,
            anomaly.at,
            final_reply(read),
            format!(
                "Read {} returns a value that the database no longer has.",
                read.request.id
            ),
        );
    }

    /// Traces a read's value back to a database, through caches and shared fetches.
    async fn provenance(&mut self, read: &Trail, anomaly: &Anomaly) -> Vec<Source> {
        let mut until = anomaly.at;
        let value = read.value_of(anomaly).unwrap_or_default();
        let mut sources = Vec::new();
        let mut earlier = None;
        loop {
            let trail: &Trail = earlier.as_ref().unwrap_or(read);
            let replies_with_value =
                trail.visits.iter().filter_map(|visit| {
                    let (answer, message) = visit.reply?;
                    let at = visit.ended?;
                    // Match the machine too, because every key that a read fans out to has the same
                    // initial value.
                    let is_candidate = earlier.is_some() || visit.node == anomaly.machine;
                    let is_origin =
                        is_candidate && (answer.by == visit.node || visit.shared.is_some());
                    (is_origin && answer.outcome == Outcome::Value(value) && at < until)
                        .then_some((at, message, visit.shared))
                });
            let Some((at, message, shared)) = replies_with_value.max() else {
                break;
            };
            let node = message.from;
            let name = self.name(message.from);
            let id = trail.request.id;
            let (since, reader) = if let Some(reader) = shared {
                self.blame(node, at, Some(message), format!("{name} answers read {id} from the fetch that it had already begun for read {reader} (single flight)."));
                (at, reader)
            } else {
                self.add_step(
                    node,
                    at,
                    Some(message),
                    format!("{name} answers read {id} with {}.", words::value(value)),
                );
                let fill = match self.replay.run().config().kind_of(node) {
                    Kind::Cache => self.replay.find_fill(node, anomaly.request.key, at).await,
                    _ => None,
                };
                sources.push(Source {
                    node,
                    at,
                    filled: fill.map(|(at, _)| at),
                });
                let Some(fill) = fill else { break };
                fill
            };
            let Some(request) = self.replay.find_request(reader, since).await else {
                break;
            };
            let trail = self.replay.trail(request, |_| true).await;
            if shared.is_none() {
                let fill = trail
                    .packets
                    .sent_to(node, Content::Fill)
                    .rfind(|packet| packet.arrives <= since);
                self.add_step(
                    node,
                    since,
                    fill.map(|packet| packet.id),
                    format!("{name} stores the value that read {reader} has fetched."),
                );
            }
            until = since;
            earlier = Some(trail);
        }
        sources
    }

    /// Adds steps for why a write did not remove the value that a cache stored at `filled` and
    /// served at `served`.
    fn invalidation(&mut self, write: &Trail, cache: NodeId, filled: Time, served: Time) {
        let name = self.name(cache);
        let noun = words::request(write.request);
        let arrived = write.visits.iter().find(|visit| visit.node == cache);
        let sent = write.attempts.iter().find(|attempt| attempt.to == cache);
        if let Some(visit) = arrived {
            let timing = if visit.received <= filled {
                "before the old value gets there"
            } else {
                "too late for this read"
            };
            self.blame(
                cache,
                visit.received,
                visit.arrival.map(|(_, id)| id),
                format!("The invalidation for {noun} reaches {name} {timing}."),
            );
        } else if let Some(packet) = sent.and_then(|attempt| write.packets.get(attempt.message)) {
            if !self.message_loss(packet, "invalidation") {
                self.blame(
                    cache,
                    packet.sent,
                    Some(packet.id),
                    format!("The invalidation for {noun} is held up on its way to {name}."),
                );
            }
        } else {
            let at = write.finished.map_or(served, |(at, _)| at);
            self.blame(cache, at, None, format!("Nothing tells {name} about {noun}, so it can serve the old value until that expires."));
        }
    }

    async fn overwriting(&mut self, value: Value, newer: &str) {
        let Some(request) = self.replay.find_request(value.write, value.stored).await else {
            return;
        };
        let trail = self
            .replay
            .trail(request, |trail| trail.now > value.stored)
            .await;
        self.sending(&trail);
        if let Some(visit) = trail
            .visits
            .iter()
            .find(|visit| visit.stored == Some(value.stored))
        {
            let text = format!(
                "{} applies a late attempt at the older {}, which overwrites {newer}.",
                self.name(visit.node),
                words::request(request)
            );
            self.blame(
                visit.node,
                value.stored,
                visit.arrival.map(|(_, id)| id),
                text,
            );
        }
    }

    /// Adds steps for the replicas that let a synchronous primary confirm a write without the
    /// others.
    fn acknowledgements(&mut self, write: &Trail) {
        let confirmed = write
            .visits
            .iter()
            .filter(|visit| self.is_in_store(visit.node))
            .find_map(|visit| visit.stored.and(visit.ended));
        let copied = Event::Copied {
            id: write.request.id,
        };
        let noun = words::request(write.request);
        let copies: Vec<_> = self
            .replay
            .run()
            .ids()
            .filter(|node| self.is_in_store(*node))
            .filter_map(|node| Some((write.time_of(node, copied)?, node)))
            .filter(|(at, _)| Some(*at) < confirmed)
            .collect();
        for (at, node) in copies {
            self.add_step(
                node,
                at,
                None,
                format!("{} copies {noun} and acknowledges it.", self.name(node)),
            );
        }
    }

    /// Adds a step for the repair that let a replica answer a read, after a fault had stopped a
    /// write's copy from reaching it.
    fn repair(&mut self, write: &Trail, replica: NodeId, answered: Time) {
        let copy = write.packets.sent_to(replica, Content::Copy).next();
        let repair = copy.and_then(|copy| {
            self.faults
                .repair_of(&self.faults.cause_of_message_loss(copy)?)
        });
        if let Some((at, repair)) = repair.filter(|(at, _)| *at <= answered).cloned() {
            self.command(at, &repair, false);
        }
    }

    /// Adds steps for why a database's machine lacked a write that another had stored.
    async fn lag(&mut self, write: Request, node: NodeId, at: Time) {
        self.replay.seek(at).await;
        if self.replay.run().node(node).part.is_primary() && self.failover(node, at).await.is_some()
        {
            return self.blame(
                node,
                at,
                None,
                format!(
                    "{} does not know that it has been replaced.",
                    self.name(node)
                ),
            );
        }
        let copied = Event::Copied { id: write.id };
        let trail = self
            .replay
            .trail(write, |trail| trail.time_of(node, copied).is_some())
            .await;
        self.missing_copy(&trail, node, at);
        self.acknowledgements(&trail);
        self.repair(&trail, node, at);
        self.blame(
            node,
            at,
            None,
            format!(
                "{} has not copied {} yet.",
                self.name(node),
                words::request(write)
            ),
        );
    }
}
