//! Builds a request's waterfall chart from its trail, as segments of time.

mod calls;

use faultline_sim::{Fault, MessageId, NodeId, Span, Time};

use super::delays::Delays;
use super::faults::Faults;
use super::replay::Replay;
use super::trail::{Attempt, Loss, Trail, Visit};
use super::{Phase, Segment, Waterfall, words};
use crate::design::{Kind, settings};
use crate::explain::words::is_numbered;
use crate::message::{Failure, Outcome};

/// Work that exceeds its mean by this factor needs explaining.
const LONG_WORK_FACTOR: f64 = 3.0;

/// Builds a request's waterfall, and collects the delays that the client met.
pub(super) fn of(trail: &Trail, replay: &Replay) -> (Waterfall, Delays) {
    let mut builder = Builder {
        trail,
        replay,
        faults: replay.faults(),
        segments: Vec::new(),
        delays: Delays::default(),
        depth: 0,
        gave_up: None,
    };
    if !trail.visits.is_empty() {
        builder.visit(0);
    }
    let delays = std::mem::take(&mut builder.delays);
    // A queue acknowledges a request before delivering it, so `visit` skipped its deliveries. Add
    // them now at depth 1, as work that the client did not wait for.
    builder.depth = 1;
    for (index, visit) in trail.visits.iter().enumerate() {
        if builder.kind(visit.node) == Kind::Queue {
            builder.calls(
                index,
                visit.received,
                if visit.is_queued && visit.arrival.is_some() {
                    trail.now
                } else {
                    visit.received
                },
            );
        }
    }
    let began = trail.request.began;
    let waterfall = Waterfall {
        began,
        latency: trail.finished.map(|(at, _)| at.since(began)),
        segments: builder.segments,
    };
    (waterfall, delays)
}

struct Builder<'a> {
    trail: &'a Trail,
    replay: &'a Replay,
    faults: Faults,
    segments: Vec<Segment>,
    delays: Delays,
    depth: usize,
    /// The first upstream caller to time out, and when it did.
    gave_up: Option<(Time, NodeId)>,
}

impl Builder<'_> {
    fn kind(&self, node: NodeId) -> Kind {
        self.replay.run().config().kind_of(node)
    }

    fn push(
        &mut self,
        phase: Phase,
        node: NodeId,
        from: Time,
        to: Time,
        label: String,
        note: Option<String>,
    ) {
        self.segments.push(Segment {
            phase,
            from,
            to,
            part: self.replay.run().system.part_of(node),
            label: words::capitalised(label),
            note,
            message: None,
            depth: self.depth,
        });
    }

    /// The time until which the client's answer depended on the current attempt. This is zero for
    /// work that the client never waited for, such as a duplicate.
    fn awaited_until(&self) -> Time {
        match self.gave_up {
            Some((at, _)) => at,
            None if self.depth == 0 => Time::MAX,
            None => Time::ZERO,
        }
    }

    fn note_delay(&mut self, phase: Phase, (from, to): (Time, Time), place: &str) {
        let until = to.min(self.awaited_until());
        if from < until {
            self.delays.add(phase, place.into(), until.since(from));
            if until < to {
                self.delays.abandoned_in.push(place.into());
            }
        }
    }

    fn note_loss(&mut self, at: Time, message: Option<MessageId>, sentence: String) {
        if at <= self.awaited_until() {
            let message = message.map(|id| self.replay.message_name(id));
            self.delays
                .losses
                .push((at, message, words::capitalised(sentence)));
        }
    }

    /// The phrase that follows "It spent 5 ms" for a phase at a machine.
    fn place(&self, phase: Phase, node: NodeId) -> String {
        let name = self.replay.name(node);
        // Queueing can be distinguished from work only once a worker has finished. Until then, say
        // only that the request was held up.
        let is_served = |visit: &Visit| visit.node == node && visit.served.is_some();
        match phase {
            Phase::Queueing if self.trail.visits.iter().any(is_served) => {
                format!("in the queue at {name}")
            }
            Phase::Work => format!("being worked on at {name}"),
            Phase::Replication => format!("at {name}, waiting for a replica"),
            Phase::Backoff => format!("waiting for {name} to retry"),
            _ => format!("held up at {name}"),
        }
    }

    /// A machine as the picture names it.
    fn display_name(&self, node: NodeId) -> String {
        let plan = self.replay.run().config();
        if is_numbered(&plan.design.parts[plan.part_of(node)]) {
            plan.name(node)
        } else {
            plan.design.parts[plan.part_of(node)].label()
        }
    }

    /// Adds segments for time spent at a machine, with separate ones for the machine's pauses.
    fn add_time_at_machine(
        &mut self,
        phase: Phase,
        node: NodeId,
        (mut from, to): (Time, Time),
        label: &str,
        note: Option<String>,
    ) {
        let pauses: Vec<_> = self
            .faults
            .pauses(node)
            .filter(|&(start, end)| start.max(from) < end.min(to))
            .collect();
        let place = self.place(phase, node);
        for (start, end) in pauses {
            let paused = format!("at {}, which was paused", self.replay.name(node));
            self.note_delay(Phase::Held, (start.max(from), end.min(to)), &paused);
            if from < start {
                self.note_delay(phase, (from, start), &place);
                self.push(phase, node, from, start, label.into(), None);
            }
            self.push(
                Phase::Held,
                node,
                start.max(from),
                end.min(to),
                format!("{} is paused", self.replay.name(node)),
                None,
            );
            from = end;
        }
        if from < to {
            self.note_delay(phase, (from, to), &place);
            self.push(phase, node, from, to, label.into(), note);
        }
    }

    /// Adds a segment for a message, from when it was sent until it was `read`, or else as far as
    /// it got.
    fn add_message(&mut self, id: MessageId, sent: Time, read: Option<Time>, note: Option<String>) {
        let Some(packet) = self.trail.packets.get(id) else {
            return;
        };
        let receiver = self.replay.name(packet.to);
        let (phase, to, note) = match packet.lost {
            Some((at, loss)) => (Phase::Lost, at, Some(words::loss(loss, &receiver))),
            None => (
                Phase::Network,
                packet.arrives.min(read.unwrap_or(self.trail.now)),
                note,
            ),
        };
        self.note_delay(Phase::Network, (sent, to), "crossing the network");
        if let Some((at, loss)) = packet.lost {
            let description = match loss {
                Loss::Down => format!("lost because {receiver} was down"),
                _ => words::loss(loss, &receiver),
            };
            let sender = self.replay.name(id.from);
            self.note_loss(
                at,
                Some(id),
                format!("A message from {sender} to {receiver} was {description}."),
            );
        }
        let label = [id.from, packet.to]
            .map(|node| self.display_name(node))
            .join(" → ");
        let message = Some(self.replay.message_name(id));
        self.segments.push(Segment {
            phase,
            from: sent,
            to,
            part: self.replay.run().system.part_of(id.from),
            label: label.clone(),
            note,
            message,
            depth: self.depth,
        });
        self.add_time_at_machine(
            Phase::Network,
            packet.to,
            (to, read.unwrap_or(to)),
            &label,
            None,
        );
    }

    fn visit(&mut self, index: usize) {
        let visit = &self.trail.visits[index];
        let node = visit.node;
        let name = self.replay.name(visit.node);
        if let Some((done, worked)) = visit.served {
            let pauses = self
                .faults
                .pauses(node)
                .rev()
                .filter(|(_, end)| *end <= done);
            let start = pauses.fold(done - worked, |start, (from, to)| {
                if to > start {
                    start - to.since(from)
                } else {
                    start
                }
            });
            let start = start.max(visit.received);
            self.add_time_at_machine(
                Phase::Queueing,
                node,
                (visit.received, start),
                &format!("Queueing at {name}"),
                None,
            );
            let note = match self.gave_up.filter(|(at, _)| *at < done) {
                Some((_, caller)) => {
                    Some(format!("done after {} gave up", self.replay.name(caller)))
                }
                None => visit
                    .is_deduplicated
                    .then(|| "recognised as a repeat".into())
                    .or_else(|| self.explain_long_work(node, worked, done)),
            };
            self.add_time_at_machine(
                Phase::Work,
                node,
                (start, done),
                &format!("Work at {name}"),
                note,
            );
        }
        if self.kind(node) == Kind::Queue {
            let span = (visit.received, visit.ended.unwrap_or(self.trail.now));
            self.add_time_at_machine(
                Phase::Replication,
                node,
                span,
                &format!("{name} waits for its mirror"),
                None,
            );
        } else {
            self.calls(
                index,
                visit.served.map_or(visit.received, |(done, _)| done),
                visit.ended.unwrap_or(self.trail.now),
            );
        }
        let is_answered = visit.reply.is_some() || index == 0 && self.trail.finished.is_some();
        if let Some(at) = visit.ended.filter(|_| !is_answered) {
            self.note_loss(at, None, format!("{name} crashed while handling it."));
            self.push(Phase::Lost, node, at, at, format!("{name} crashes"), None);
        }
    }

    /// Why work took far longer than its setting says.
    fn explain_long_work(&self, node: NodeId, worked: Span, done: Time) -> Option<String> {
        let run = self.replay.run();
        let values = &run.system.design().parts[run.system.part_of(node)].settings;
        let mean = match self.kind(node) {
            Kind::Service | Kind::Outside => values.span("service_time"),
            Kind::Database if self.trail.request.is_read() => {
                settings::Database::read(values).read_time
            }
            Kind::Database => settings::Database::read(values).write_time,
            _ => return None,
        };
        let slows =
            |fault: &Fault| matches!(*fault, Fault::Slow { node: slow, .. } if slow == node);
        let why = match self.faults.latest(done - worked, slows) {
            Some((_, Fault::Slow { factor, .. })) if factor > 1.0 => {
                "the machine is running slowly"
            }
            _ if self.kind(node) != Kind::Database && worked == values.span("slow_time") => {
                "this is one of its slow requests"
            }
            _ => "service times vary",
        };
        (worked > mean.scaled(LONG_WORK_FACTOR)).then(|| {
            format!(
                "far above the mean of {}, because {why}",
                words::duration(mean)
            )
        })
    }

    fn wait(&mut self, visit: &Visit, previous: Option<&Attempt>, span: (Time, Time)) {
        let name = self.replay.name(visit.node);
        let failure = previous
            .and_then(Attempt::answer)
            .and_then(|answer| answer.outcome.failure());
        let (phase, label) = match (self.kind(visit.node), previous) {
            (Kind::Queue, _) => (Phase::Queueing, format!("Waiting in {name}")),
            (_, Some(attempt)) if self.kind(attempt.to) == Kind::Cache => {
                (Phase::Held, format!("{name} shares another read's fetch"))
            }
            _ if matches!(failure, Some(Failure::Moved(_))) => {
                (Phase::Held, format!("{name} waits for the key to move"))
            }
            (Kind::Service, _) if visit.served.is_some() && failure.is_none() => {
                (Phase::Held, format!("{name} waits for its other calls"))
            }
            (_, Some(_)) => (Phase::Backoff, format!("Backoff at {name}")),
            (Kind::Limiter, _) => (Phase::Held, format!("Held back by {name}")),
            (Kind::Database, _) if visit.served.is_some() => {
                (Phase::Replication, format!("{name} waits for a replica"))
            }
            _ => (
                Phase::Queueing,
                format!("Queueing or unfinished work at {name}"),
            ),
        };
        self.add_time_at_machine(phase, visit.node, span, &label, None);
    }

    fn attempt(&mut self, index: usize, ended: Time) {
        let trail = self.trail;
        let outer = self.gave_up;
        let attempt = &trail.attempts[index];
        let caller = attempt.message.from;
        if let Some((visit, reply)) = attempt.reply {
            self.exchange(visit, Some((reply, ended)));
        } else {
            let (from, to) = (self.replay.name(caller), self.replay.name(attempt.to));
            let (phase, label) = if attempt.timed_out() {
                (Phase::Timeout, format!("{from} times out on {to}"))
            } else {
                (Phase::Held, format!("{from} waits for {to}"))
            };
            self.push(
                phase,
                caller,
                attempt.sent,
                ended,
                label,
                self.attempt_note(attempt),
            );
            self.gave_up = outer
                .into_iter()
                .chain(attempt.timed_out().then_some((ended, caller)))
                .min();
        }
        self.depth += 1;
        self.unused_exchanges(index);
        self.depth -= 1;
        self.gave_up = outer;
    }

    /// Adds an attempt's messages and visits, apart from the visit whose reply the caller used.
    fn unused_exchanges(&mut self, index: usize) {
        let trail = self.trail;
        let attempt = &self.trail.attempts[index];
        if trail.visits_of(index).next().is_none() {
            self.add_message(attempt.message, attempt.sent, None, None);
        }
        for (visit, _) in trail
            .visits_of(index)
            .filter(|(visit, _)| attempt.reply.is_none_or(|(used, _)| used != *visit))
        {
            self.exchange(visit, None);
        }
    }

    fn attempt_note(&self, attempt: &Attempt) -> Option<String> {
        match (attempt.retry, self.kind(attempt.message.from)) {
            _ if attempt.hedge_of.is_some() => Some("hedge".into()),
            (0, _)
                if self.replay.run().config().links[attempt.extent.connection]
                    .settings
                    .optional =>
            {
                Some("optional".into())
            }
            (0, _) => (self.kind(attempt.to) == Kind::Cache && !self.trail.request.is_read())
                .then(|| "invalidation".into()),
            (retry, Kind::Queue) => Some(format!("redelivery {retry}")),
            (retry, _) => Some(format!("retry {retry}")),
        }
    }

    /// Adds segments for a call, its visit and its reply. `used` is the reply that the caller used
    /// and when, if it used one.
    fn exchange(&mut self, index: usize, used: Option<(MessageId, Time)>) {
        let visit = &self.trail.visits[index];
        let Some((attempt, call)) = visit.arrival else {
            return;
        };
        let attempt = &self.trail.attempts[attempt];
        let note = if call.is_copy() {
            Some("duplicate".into())
        } else {
            used.and(self.attempt_note(attempt))
        };
        self.add_message(call, attempt.sent, Some(visit.received), note);
        self.visit(index);
        let (Some((answer, reply)), Some(sent)) = (visit.reply, visit.ended) else {
            return;
        };
        let note = match answer.outcome {
            _ if used.is_none() => Some("too late".into()),
            Outcome::Failed(_) if answer.by != visit.node => Some("error".into()),
            Outcome::Failed(_) | Outcome::Miss => Some(answer.to_string()),
            Outcome::Value(_) if self.kind(visit.node) == Kind::Cache => Some("hit".into()),
            _ => None,
        };
        self.add_message(
            used.map_or(reply, |(id, _)| id),
            sent,
            used.map(|(_, at)| at),
            note,
        );
    }
}
