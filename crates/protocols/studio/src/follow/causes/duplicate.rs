//! Why a write was applied twice.

use faultline_sim::{MessageId, Time};

use super::{CauseChain, Trail, words};
use crate::design::Kind;

/// An attempt, the message that delivered it, and the visit that followed.
type Hop = (usize, MessageId, usize);

/// The hops from the client to the visit that last stored the write by a given time.
pub(super) fn path(trail: &Trail, until: Time) -> Vec<Hop> {
    let stored = trail
        .visits
        .iter()
        .enumerate()
        .filter_map(|(index, visit)| Some((visit.stored?, index)));
    let hop = |visit: usize| {
        trail.visits[visit]
            .arrival
            .map(|(attempt, message)| (attempt, message, visit))
    };
    let last = stored
        .filter(|(at, _)| *at <= until)
        .max()
        .and_then(|(_, visit)| hop(visit));
    let mut path: Vec<_> =
        std::iter::successors(last, |(attempt, ..)| hop(trail.attempts[*attempt].parent)).collect();
    path.reverse();
    path
}

impl CauseChain<'_> {
    pub(super) fn duplicate(&mut self, trail: &Trail, first: Time, again: Time) {
        let mut paths = [path(trail, first), path(trail, again)];
        let [Some(&(_, message, visit)), Some(&(_, repeat, revisit))] =
            [paths[0].last(), paths[1].last()]
        else {
            return;
        };
        let payment = words::request(trail.request);
        let revisit = &trail.visits[revisit];
        self.add_step(
            trail.visits[visit].node,
            first,
            Some(message),
            format!("{} applies {payment}.", self.name(trail.visits[visit].node)),
        );

        // The retry may have been applied before the attempt that it repeats, so sort the two paths
        // into the order in which they were sent.
        paths.sort();
        let [earlier, later] = paths;
        if let Some(fork) = earlier
            .iter()
            .zip(&later)
            .position(|(hop, other)| hop != other)
        {
            let (index, message, _) = later[fork];
            let attempt = &trail.attempts[index];
            let (from, to) = (self.name(message.from), self.name(attempt.to));
            let before = &trail.attempts[earlier[fork].0];
            let is_retry = attempt.retry > before.retry
                && attempt.extent.is_same_call(before.extent)
                && attempt.extent.opened > before.extent.closed
                && before
                    .answer()
                    .is_some_and(|answer| answer.outcome.failure().is_some());
            if earlier[fork].0 == index {
                self.blame(
                    message.from,
                    attempt.sent,
                    Some(message),
                    format!("The network duplicates the message from {from} to {to}."),
                );
            } else if trail.visits[attempt.parent].arrival.is_none() && attempt.parent > 0 {
                let text = format!(
                    "{from} has not heard that the payment was delivered, so it delivers its own copy, to {to}."
                );
                self.blame(message.from, attempt.sent, Some(message), text);
            } else if !is_retry && self.replay.run().config().kind_of(message.from) == Kind::Service
            {
                let text = format!("{from} makes a separate call for the same payment, to {to}.");
                self.blame(message.from, attempt.sent, Some(message), text);
            } else {
                self.failure(trail, &earlier[fork..]);
                let text = match self.replay.run().config().kind_of(message.from) {
                    Kind::Queue => format!(
                        "{from} has had no acknowledgement, so it delivers the payment again, to {to}."
                    ),
                    _ => format!(
                        "{from} cannot tell whether the payment went through, so it retries."
                    ),
                };
                self.add_step(message.from, attempt.sent, Some(attempt.message), text);
            }
        }
        let text = format!(
            "{} has no idempotency key to recognise {payment} by, and applies it again.",
            self.name(revisit.node)
        );
        self.blame(
            revisit.node,
            revisit.stored.unwrap_or(again),
            Some(repeat),
            text,
        );
    }

    /// Adds steps for why the success was not reported back along these hops.
    pub(super) fn failure(&mut self, trail: &Trail, hops: &[Hop]) {
        let first_hop_ended = trail.attempts[hops[0].0]
            .ended
            .map_or(Time::MAX, |(at, _)| at);
        // The answer from the next hop downstream, which this hop may only be passing back.
        let mut downstream_answer = None;
        for &(attempt, _, index) in hops.iter().rev() {
            let attempt = &trail.attempts[attempt];
            let visit = &trail.visits[index];
            let caller = self.name(attempt.message.from);
            let name = self.name(visit.node);
            match (visit.ended.filter(|at| *at <= first_hop_ended), visit.reply) {
                (Some(at), None) => self.blame(
                    visit.node,
                    at,
                    None,
                    format!("{name} crashes before it has finished with the payment."),
                ),
                (Some(at), Some((answer, id))) => {
                    let plan = self.replay.run().config();
                    let is_elsewhere = plan.branches
                        && answer.by != visit.node
                        && downstream_answer != Some(answer);
                    if is_elsewhere && answer.outcome.failure().is_some() {
                        let text = format!(
                            "Another of the payment's calls has failed, because {}, so {name} replies with an error.",
                            words::why_failed(answer, plan)
                        );
                        self.blame(visit.node, at, Some(id), text);
                    } else if answer.by == visit.node && answer.outcome.failure().is_some() {
                        self.blame(
                            visit.node,
                            at,
                            Some(id),
                            format!("{name} replies with an error: {answer}."),
                        );
                    }
                    if let Some(packet) = trail.packets.get(id) {
                        self.message_loss(packet, "reply");
                    }
                }
                (None, _) => {}
            }
            downstream_answer = attempt
                .ended
                .filter(|(at, _)| *at <= first_hop_ended)
                .and_then(|(_, answer)| answer);
            match attempt.ended.filter(|(at, _)| *at <= first_hop_ended) {
                Some((at, None)) => self.blame(
                    attempt.message.from,
                    at,
                    None,
                    format!("{caller} crashes before it has finished with the payment."),
                ),
                Some((at, _)) if attempt.timed_out() => {
                    let is_busy =
                        visit.received <= at && visit.ended.is_none_or(|ended| ended > at);
                    let state = if is_busy {
                        ", which is still handling the payment"
                    } else {
                        ""
                    };
                    let waited = words::duration(at.since(attempt.sent));
                    self.blame(
                        attempt.message.from,
                        at,
                        None,
                        format!("After {waited}, {caller} stops waiting for {name}{state}."),
                    );
                }
                Some((at, Some(answer))) if answer.outcome.failure().is_some() => {
                    if let Some((_, reply)) = attempt.reply.filter(|(other, _)| *other != index) {
                        let text = format!(
                            "The network has delivered the payment to {name} twice, and {caller} hears that one of the two failed: {answer}."
                        );
                        self.blame(visit.node, at, Some(reply), text);
                    }
                }
                _ => {}
            }
        }
    }
}
