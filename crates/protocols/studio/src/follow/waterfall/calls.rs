//! A visit's calls, which may overlap, and the critical path through them.
//!
//! The path is found backwards: from the call whose end let the visit reply, to the one whose end
//! let that call begin, and so on.

use faultline_sim::{NodeId, Time};

use super::Builder;
use crate::design::Kind;
use crate::follow::trail::{Attempt, Extent, Trail};
use crate::follow::{Phase, words};
use crate::message::Failure;

/// With more calls than this beside the critical path, each of them gets only one row, after
/// the whole path.
const DETAILED_CALLS_MAX: usize = 3;

/// An attempt with any wait for a pool before it, or a call that was never sent.
#[derive(Clone, Copy)]
struct Call<'a> {
    extent: Extent,
    ended: Time,
    attempt: Option<(usize, &'a Attempt)>,
    failure: Option<Failure>,
}

fn calls_of(trail: &Trail, visit: usize) -> Vec<Call<'_>> {
    let sent = trail.attempts_of(visit).map(|(index, attempt)| Call {
        extent: attempt.extent,
        ended: attempt.ended.map_or(trail.now, |(at, _)| at),
        attempt: Some((index, attempt)),
        failure: attempt.answer().and_then(|answer| answer.outcome.failure()),
    });
    let mut calls: Vec<_> = sent.collect();
    let unsent = trail.unsent.iter().filter(|call| call.parent == visit);
    calls.extend(unsent.map(|call| Call {
        extent: call.extent,
        ended: call.ended.unwrap_or(trail.now),
        attempt: None,
        failure: call.failure,
    }));
    calls
}

impl Call<'_> {
    fn is_cancelled(&self) -> bool {
        self.attempt
            .is_some_and(|(_, attempt)| attempt.is_cancelled)
    }

    fn hedge_of(&self) -> Option<usize> {
        self.attempt?.1.hedge_of
    }

    /// Whether this is a hedge or a retry, rather than a call in its own right.
    fn is_repeat(&self, calls: &[Self]) -> bool {
        match self.attempt {
            Some((_, attempt)) => attempt.hedge_of.is_some() || attempt.retry > 0,
            None => calls.iter().any(|other| {
                other.extent.is_same_call(self.extent) && other.extent.opened < self.extent.opened
            }),
        }
    }

    /// The call before this one on the critical path. A service can have several calls in progress
    /// at once, each with its own retries, so there a failed attempt at the same call is preferred
    /// to whichever call ended last.
    fn predecessor(&self, calls: &[Self], is_service: bool) -> Option<Self> {
        let mut others = calls.iter().copied();
        if let Some(first) = self.hedge_of() {
            return others.find(|other| other.attempt.is_some_and(|(index, _)| index == first));
        }
        let earlier = others
            .filter(|other| other.extent.closed < self.extent.opened && !other.is_cancelled());
        earlier.max_by_key(|other| {
            let is_same_series =
                is_service && other.extent.is_same_call(self.extent) && other.failure.is_some();
            (
                is_same_series,
                other.ended == self.extent.began,
                other.extent.closed,
            )
        })
    }
}

impl Builder<'_> {
    /// Adds segments for a visit's calls, and for the waits around them.
    pub(super) fn calls(&mut self, index: usize, mut from: Time, until: Time) {
        let visit = &self.trail.visits[index];
        let mut calls = calls_of(self.trail, index);
        let kind = self.kind(visit.node);
        let awaited = calls.iter().copied().filter(|call| {
            !call.is_cancelled() && (kind == Kind::Queue || call.extent.closed <= visit.closed)
        });
        let last = awaited.max_by_key(|call| call.extent.closed);
        let mut path: Vec<_> =
            std::iter::successors(last, |call| call.predecessor(&calls, kind == Kind::Service))
                .collect();
        calls.retain(|call| path.iter().all(|other| other.extent != call.extent));
        let is_detailed = calls.len() <= DETAILED_CALLS_MAX;
        let mut previous = None;
        while let Some(call) = path.pop() {
            self.wait(visit, previous, (from, call.extent.began));
            let mut alongside = Vec::new();
            for other in calls.extract_if(.., |other| {
                is_detailed && other.extent.began <= call.extent.began
            }) {
                // Put off a call that began together with the critical one, or its rows would push
                // the critical call out of sight.
                if other.extent.began == call.extent.began {
                    alongside.push(other)
                } else {
                    self.add_off_path_call(visit.node, other, is_detailed)
                }
            }
            let hedge = path.last().filter(|next| next.hedge_of().is_some());
            from = hedge.map_or(call.ended, |hedge| hedge.extent.began);
            self.pool(visit.node, call);
            match (call.attempt, hedge) {
                (Some((_, attempt)), Some(_)) => {
                    let label = format!("{} waits before it hedges", self.replay.name(visit.node));
                    self.push(Phase::Held, visit.node, attempt.sent, from, label, None);
                    let extent = Extent {
                        began: attempt.sent,
                        ..call.extent
                    };
                    self.add_off_path_call(visit.node, Call { extent, ..call }, true);
                }
                (Some((number, _)), None) => {
                    self.note_slowest(index, call);
                    self.attempt(number, from);
                }
                (None, _) => {}
            }
            for other in alongside {
                self.add_off_path_call(visit.node, other, is_detailed);
            }
            previous = call.attempt.map(|(_, attempt)| attempt);
        }
        for other in calls {
            self.add_off_path_call(visit.node, other, is_detailed);
        }
        self.wait(visit, previous, (from, until));
    }

    fn callee(&self, call: Call) -> String {
        let plan = self.replay.run().config();
        match call.attempt {
            Some((_, attempt)) => plan.name_in_sentence(attempt.to),
            None => words::callee(plan, call.extent.connection),
        }
    }

    /// Records the wait for the slowest of a visit's parallel calls. A call and its retries count
    /// as one, from the first attempt to the end of `last`.
    fn note_slowest(&mut self, visit: usize, last: Call) {
        if self.depth > 0 || last.failure.is_some() {
            return;
        }
        let calls = calls_of(self.trail, visit);
        let originals = || calls.iter().filter(|call| !call.is_repeat(&calls));
        let first = originals().filter(|call| {
            call.extent.is_same_call(last.extent) && call.extent.opened <= last.extent.opened
        });
        let Some(began) = first.map(|call| call.extent.began).max() else {
            return;
        };
        let together = originals()
            .filter(|call| call.extent.began == began && call.ended <= last.ended)
            .count();
        let took = last.ended.since(began);
        if together < 2 || took <= self.delays.slowest.0 {
            return;
        }
        let slowest = if together == 2 { "slower" } else { "slowest" };
        let call = format!("the {slowest} of {together} parallel calls");
        let callee = self.callee(last);
        let awaited = match last.hedge_of() {
            Some(_) => format!("{call}, until {callee} answered its hedge"),
            None if last.is_repeat(&calls) => format!("{call}, until {callee} answered a retry"),
            None => format!("{callee}, {call}"),
        };
        let caller = self.replay.name(self.trail.visits[visit].node);
        let sentence = format!("{caller} waited {} for {awaited}.", words::duration(took));
        self.delays.slowest = (took, Some(sentence));
    }

    /// Adds a call's wait in the pool, and its refusal if it was never sent.
    fn pool(&mut self, caller: NodeId, call: Call) {
        let name = self.replay.name(caller);
        let began = call.extent.began;
        let callee = words::callee(self.replay.run().config(), call.extent.connection);
        let left_pool_at = call.attempt.map_or(call.ended, |(_, attempt)| attempt.sent);
        if began < left_pool_at {
            let place = format!("at {name}, waiting for a free connection to {callee}");
            self.note_delay(Phase::Pool, (began, left_pool_at), &place);
            self.push(
                Phase::Pool,
                caller,
                began,
                left_pool_at,
                format!("{name} waits in its pool for {callee}"),
                None,
            );
        }
        if let (None, Some(failure)) = (call.attempt, call.failure) {
            self.push(
                Phase::Refused,
                caller,
                left_pool_at,
                left_pool_at,
                format!("{name} does not call {callee}"),
                Some(failure.to_string()),
            );
        }
    }

    /// Adds segments for a call that is off the critical path, and so delays nobody.
    fn add_off_path_call(&mut self, caller: NodeId, call: Call, is_detailed: bool) {
        let delays = std::mem::take(&mut self.delays);
        let depth = self.depth;
        self.depth += 1;
        if let Some((number, attempt)) = call.attempt {
            let role = match (call.hedge_of(), call.is_cancelled()) {
                (Some(_), true) => "hedge, not needed",
                (Some(_), false) => "hedge",
                (None, true) => "overtaken by its hedge",
                (None, false) if attempt.retry > 0 => "retried in parallel",
                (None, false) => "in parallel",
            };
            let note = call
                .failure
                .map_or(role.to_owned(), |failure| format!("{role}, {failure}"));
            let label = format!("{} calls {}", self.replay.name(caller), self.callee(call));
            self.push(
                Phase::Parallel,
                caller,
                call.extent.began,
                call.ended,
                label,
                Some(note),
            );
            if is_detailed {
                self.depth += 1;
                self.pool(caller, call);
                if call.is_cancelled() {
                    self.unused_exchanges(number)
                } else {
                    self.attempt(number, call.ended)
                }
            }
        } else {
            self.pool(caller, call);
        }
        self.delays = delays;
        self.depth = depth;
    }
}
