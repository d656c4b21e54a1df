//! Properties: named predicates over the states of a run.
//!
//! The three kinds are those of explicit-state model checkers. *Always* must hold in every state.
//! *Eventually* must become true before a deadline whenever it is false. *Sometimes* should hold in
//! at least one state.

mod liveness;

use std::fmt;
use std::sync::Arc;

use crate::{EntryId, FaultKind, Kernel, Outcome, Process, Span, Stop, Time, World};
use liveness::Liveness;
pub use liveness::LivenessState;

/// When a predicate must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantifier {
    /// Safety: it is an invariant, which must hold in every state.
    Always,
    /// Liveness: whenever it is false, it must become true before a deadline.
    Eventually,
    /// Reachability: it should hold in some state. A run without such a state proves nothing.
    Sometimes,
}

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The virtual time.
    pub time: Time,
    /// How many events had run.
    pub event: u64,
    /// The last trace entry before this moment; `None` if there is none or recording is off.
    pub entry: Option<EntryId>,
}

/// A property's status so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Undecided: *always* has held so far, *eventually* is pending, or *sometimes* has not held
    /// yet.
    Open,
    /// *Eventually* has held since this moment, *sometimes* first held at it, or *always* held
    /// until the run ended at it.
    Holds(Moment),
    /// *Always* was first violated at this moment, or *eventually* has been overdue since it.
    Violated(Moment),
}

/// A predicate over states.
type Predicate<W> = Arc<dyn Fn(&W) -> LivenessState + Send + Sync>;

/// A named predicate over the states of a run.
pub struct Property<W> {
    name: &'static str,
    text: &'static str,
    quantifier: Quantifier,
    survives: &'static [FaultKind],
    within: fn(&W) -> Span,
    /// A fixed deadline, which overrides `within`.
    deadline: Option<Span>,
    holds: Predicate<W>,
}

impl<W> Clone for Property<W> {
    fn clone(&self) -> Self {
        Self {
            holds: Arc::clone(&self.holds),
            ..*self
        }
    }
}

impl<W> fmt::Debug for Property<W> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {}", self.quantifier, self.name)
    }
}

impl<W> Property<W> {
    /// The property's name.
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The property's description, as a sentence.
    pub fn text(&self) -> &'static str {
        self.text
    }

    /// When it must hold.
    pub fn quantifier(&self) -> Quantifier {
        self.quantifier
    }

    /// The kinds of fault that it claims to tolerate.
    pub fn survives(&self) -> &'static [FaultKind] {
        self.survives
    }

    /// Whether the predicate holds in a state.
    pub fn holds(&self, state: &W) -> bool {
        matches!(
            (self.holds)(state),
            LivenessState::Met
                | LivenessState::Ongoing(_)
                | LivenessState::Attempts { succeeded: 1.., .. }
        )
    }

    /// How long the property may go without progress in this run; `None` if it has no deadline.
    pub fn within(&self, state: &W) -> Option<Span> {
        Some(self.time_allowed(state)).filter(|within| *within != Span::MAX)
    }

    fn time_allowed(&self, state: &W) -> Span {
        self.deadline.unwrap_or_else(|| (self.within)(state))
    }
}

/// Watches properties as a run advances.
#[derive(Debug)]
pub struct Monitor<W> {
    watched: Vec<(Property<W>, Verdict, Option<Liveness>)>,
}

impl<W> Default for Monitor<W> {
    fn default() -> Self {
        Self {
            watched: Vec::new(),
        }
    }
}

impl<W> Clone for Monitor<W> {
    fn clone(&self) -> Self {
        Self {
            watched: self.watched.clone(),
        }
    }
}

impl<W> Monitor<W> {
    /// Adds an invariant, which must hold in every state. It claims to tolerate only the kinds of
    /// fault in `survives`.
    pub fn always(
        &mut self,
        name: &'static str,
        text: &'static str,
        survives: &'static [FaultKind],
        holds: impl Fn(&W) -> bool + Send + Sync + 'static,
    ) {
        self.watch(
            name,
            text,
            Quantifier::Always,
            survives,
            |_| Span::MAX,
            predicate(holds),
        );
    }

    /// Adds a liveness property, which must be met or make progress before the deadline that
    /// `within` computes. It claims to tolerate the faults in `survives` even if they are never
    /// repaired.
    pub fn eventually_within(
        &mut self,
        name: &'static str,
        text: &'static str,
        survives: &'static [FaultKind],
        within: fn(&W) -> Span,
        goal: impl Fn(&W) -> LivenessState + Send + Sync + 'static,
    ) {
        self.watch(
            name,
            text,
            Quantifier::Eventually,
            survives,
            within,
            Arc::new(goal),
        );
    }

    /// Like [`eventually_within`](Self::eventually_within), with a fixed deadline.
    pub fn eventually_with_deadline(
        &mut self,
        name: &'static str,
        text: &'static str,
        survives: &'static [FaultKind],
        deadline: Span,
        goal: impl Fn(&W) -> LivenessState + Send + Sync + 'static,
    ) {
        self.eventually_within(name, text, survives, |_| Span::MAX, goal);
        if let Some((property, ..)) = self.watched.last_mut() {
            property.deadline = Some(deadline);
        }
    }

    /// Adds a liveness property that must hold when the run is [finished](Self::finish). A run with
    /// no fixed end needs [`eventually_within`](Self::eventually_within).
    pub fn eventually(
        &mut self,
        name: &'static str,
        text: &'static str,
        holds: impl Fn(&W) -> bool + Send + Sync + 'static,
    ) {
        self.watch(
            name,
            text,
            Quantifier::Eventually,
            &[],
            |_| Span::MAX,
            predicate(holds),
        );
    }

    /// Adds a reachability property, which holds once any state satisfies it.
    pub fn sometimes(
        &mut self,
        name: &'static str,
        text: &'static str,
        holds: impl Fn(&W) -> bool + Send + Sync + 'static,
    ) {
        self.watch(
            name,
            text,
            Quantifier::Sometimes,
            &[],
            |_| Span::MAX,
            predicate(holds),
        );
    }

    fn watch(
        &mut self,
        name: &'static str,
        text: &'static str,
        quantifier: Quantifier,
        survives: &'static [FaultKind],
        within: fn(&W) -> Span,
        holds: Predicate<W>,
    ) {
        let property = Property {
            name,
            text,
            quantifier,
            survives,
            within,
            deadline: None,
            holds,
        };
        self.watched.push((property, Verdict::Open, None));
    }

    /// Evaluates the properties in a state. States must be observed in the order of the run.
    pub fn observe(&mut self, state: &W, kernel: &Kernel) {
        for (property, verdict, liveness) in &mut self.watched {
            if property.quantifier == Quantifier::Eventually {
                let liveness =
                    liveness.get_or_insert_with(|| Liveness::new(property.time_allowed(state)));
                liveness.observe((property.holds)(state), moment(kernel));
                *verdict = liveness.verdict(kernel.now());
                continue;
            }
            if *verdict != Verdict::Open {
                continue;
            }
            match (property.quantifier, property.holds(state)) {
                (Quantifier::Always, false) => *verdict = Verdict::Violated(moment(kernel)),
                (Quantifier::Sometimes, true) => {
                    *verdict = Verdict::Holds(moment(kernel));
                }
                _ => {}
            }
        }
    }

    /// Call this after a fault or a repair, so that the system gets its full time to recover.
    pub fn restart_deadlines(&mut self, kernel: &Kernel) {
        for liveness in self.watched.iter_mut().flat_map(|(.., liveness)| liveness) {
            liveness.restart(moment(kernel));
        }
    }

    /// Ends the run in this state. An *always* that was never violated holds, an *eventually* that
    /// is not met is violated, and a *sometimes* that never held stays open.
    pub fn finish(&mut self, state: &W, kernel: &Kernel) {
        self.observe(state, kernel);
        for (property, verdict, _) in &mut self.watched {
            match (property.quantifier, *verdict) {
                (Quantifier::Always, Verdict::Open) => *verdict = Verdict::Holds(moment(kernel)),
                (Quantifier::Eventually, Verdict::Open) => {
                    *verdict = Verdict::Violated(moment(kernel));
                }
                _ => {}
            }
        }
    }

    /// The properties and their verdicts, in the order in which they were added.
    pub fn verdicts(&self) -> impl Iterator<Item = (&Property<W>, Verdict)> {
        self.watched
            .iter()
            .map(|(property, verdict, _)| (property, *verdict))
    }

    /// The verdicts at a time after the last observation, when a deadline may have passed.
    pub fn verdicts_at(&self, now: Time) -> impl Iterator<Item = (&Property<W>, Verdict)> {
        self.watched.iter().map(
            move |(property, verdict, liveness)| match (verdict, liveness) {
                (Verdict::Violated(_), _) | (_, None) => (property, *verdict),
                (_, Some(liveness)) => (property, liveness.verdict(now)),
            },
        )
    }

    /// For each property, whether the system has completed any work; `None` unless its goal counts
    /// work. The verdict does not show this, because an [ongoing](LivenessState::Ongoing) goal
    /// holds until its first deadline even if no work is done.
    pub fn work_done(&self) -> impl Iterator<Item = Option<bool>> {
        let goals = self.watched.iter().map(|(.., liveness)| liveness.as_ref());
        goals.map(|liveness| liveness?.has_done_work())
    }

    /// The verdict on the property with this name, if there is one.
    pub fn verdict(&self, name: &str) -> Option<Verdict> {
        self.watched
            .iter()
            .find(|(property, ..)| property.name == name)
            .map(|&(_, verdict, _)| verdict)
    }

    /// The names of the properties that are violated.
    pub fn violated(&self) -> impl Iterator<Item = &'static str> {
        self.watched
            .iter()
            .filter(|(_, verdict, _)| matches!(verdict, Verdict::Violated(_)))
            .map(|(property, ..)| property.name)
    }
}

impl<P: Process> Monitor<World<P>> {
    /// Runs a world like [`World::run_until`], evaluating the properties after every event.
    pub fn run(&mut self, world: &mut World<P>, until: Time, max_events: u64) -> Outcome {
        self.observe(world, world);
        let mut events = 0;
        while events < max_events {
            let outcome = world.run_until(until, 1);
            self.observe(world, world);
            events += outcome.events;
            if outcome.stop != Stop::Budget {
                return Outcome {
                    events,
                    stop: outcome.stop,
                };
            }
        }
        Outcome {
            events,
            stop: Stop::Budget,
        }
    }
}

fn predicate<W>(holds: impl Fn(&W) -> bool + Send + Sync + 'static) -> Predicate<W> {
    Arc::new(move |state| LivenessState::met_if(holds(state)))
}

fn moment(kernel: &Kernel) -> Moment {
    let last = kernel.next_entry().0.saturating_sub(1);
    Moment {
        time: kernel.now(),
        event: kernel.event_count(),
        entry: (last > 0).then_some(EntryId(last)),
    }
}
