//! A liveness property (an `@eventually` function in Python), and the values that it has returned
//! during a run.

use std::rc::Rc;

use faultline_runtime::protocol::Invariant;
use faultline_sim::property::LivenessState;
use faultline_sim::{NodeId, Span, Time};

use super::cause::Cause;

#[derive(Clone)]
pub struct Liveness {
    /// Its name, sentence and faults, which it declares as an invariant does.
    pub declared: &'static Invariant,
    pub within: Span,
    states: Rc<Vec<State>>,
}

#[derive(Clone)]
struct State {
    at: Time,
    goal: LivenessState,
    /// When `goal` last changed, which is when the wait for the deadline began. A change of
    /// `reason` alone does not restart it.
    since: Time,
    reason: Rc<str>,
    node: Option<NodeId>,
    cause: Option<Cause>,
}

/// A deadline that has passed.
#[derive(Debug, PartialEq)]
pub struct Overdue<'a> {
    pub since: Time,
    pub deadline: Time,
    /// The reason that the property gave at the deadline. May be empty.
    pub reason: &'a str,
    /// The node that was being waited for, if the property names one.
    pub node: Option<NodeId>,
    pub cause: Option<&'a Cause>,
}

impl Liveness {
    pub fn new(declared: &'static Invariant, within: Span) -> Self {
        Self {
            declared,
            within,
            states: Rc::default(),
        }
    }

    pub fn goal(&self) -> LivenessState {
        self.states
            .last()
            .map_or(LivenessState::Idle, |state| state.goal)
    }

    pub fn note(
        &mut self,
        at: Time,
        goal: LivenessState,
        reason: &str,
        node: Option<NodeId>,
        cause: Option<Cause>,
    ) {
        let unchanged = self.states.last().filter(|state| state.goal == goal);
        let state = State {
            at,
            goal,
            since: unchanged.map_or(at, |state| state.since),
            reason: reason.into(),
            node,
            cause,
        };
        Rc::make_mut(&mut self.states).push(state);
    }

    /// The first deadline that it missed, if time counts only between `from` and `end`.
    pub fn overdue(&self, from: Time, end: Time, within: Span) -> Option<Overdue<'_>> {
        self.states.iter().enumerate().find_map(|(index, state)| {
            let since = state.since.max(from);
            let deadline = since + within;
            let next = self.states.get(index + 1);
            let has_passed = next.map_or(deadline <= end, |next| deadline < next.at);
            (state.goal != LivenessState::Met && has_passed).then_some(Overdue {
                since,
                deadline,
                reason: &state.reason,
                node: state.node,
                cause: state.cause.as_ref(),
            })
        })
    }

    /// A sentence on the property's current state, for the command line.
    pub fn summary(&self) -> String {
        let name = &self.declared.name;
        let Some(state) = self.states.last() else {
            return format!("{name} has not been evaluated yet.");
        };
        let since = state.since.as_secs_f64();
        match state.goal {
            LivenessState::Met => format!("{name} holds."),
            LivenessState::Ongoing(_) => format!("{name} last made progress at {since:.2} s."),
            _ => format!("{name} has been false since {since:.2} s. {}", state.reason)
                .trim_end()
                .to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::property::LivenessState::{Met, Ongoing, Pending};

    use super::*;

    #[test]
    fn a_deadline_counts_from_the_last_fault_or_the_last_progress() {
        let waits = Pending(0);
        for (states, last_fault, expected) in [
            (&[(0, waits, "a"), (10, Met, "")][..], 0, None),
            (&[(0, waits, "a"), (11, Met, "")], 0, Some((10, "a"))),
            (&[(0, waits, "a"), (11, Met, "")], 5, None),
            (&[(0, waits, "a"), (6, waits, "b")], 0, Some((10, "b"))),
            (&[(0, waits, "a")], 20, Some((30, "a"))),
            (&[(0, Met, ""), (21, waits, "a")], 0, None),
            (
                &[(0, Ongoing(1), ""), (9, Ongoing(2), "")],
                0,
                Some((19, "")),
            ),
        ] {
            let mut property = Liveness::new(Box::leak(Box::default()), Span::from_secs(10));
            for &(second, goal, reason) in states {
                property.note(Time::from_secs(second), goal, reason, None, None);
            }
            let [from, end] = [last_fault, 30].map(Time::from_secs);
            let found = property.overdue(from, end, property.within);
            assert_eq!(
                found.map(|overdue| (overdue.deadline, overdue.reason)),
                expected.map(|(second, reason)| (Time::from_secs(second), reason)),
                "{states:?}"
            );
        }
    }
}
