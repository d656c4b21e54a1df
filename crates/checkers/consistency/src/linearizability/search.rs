//! The search for an order of one key's operations that explains their responses.
//!
//! It goes from event to event and keeps every *configuration* that the responses so far allow: the
//! key's value, and which of the open operations have taken effect. Operations take effect only
//! when a response arrives, and only as far as that response requires.
//!
//! There can be very many configurations, but three observations prune most of them.
//!
//! 1. An operation may take effect *unnoticed*: in a state that it leaves unchanged or, if it is a
//!    write or an append, just before a write. Once that has been possible, the operation may
//!    complete, or may still take effect later instead. So an open operation has two marks. It is
//!    *due* if it must take effect before its response, and *done* if it has changed the state and
//!    cannot do so again.
//! 2. Each mark is a constraint. Of two configurations with the same state, one whose marks are a
//!    subset of the other's can continue in every way that the other can, so the other is dropped.
//! 3. Among open operations with the same effect, it is enough to try the one that completes first.
//!
//! Operations that never get a response stay open for ever, so a long history with timeouts still
//! has too many configurations. [`shortcut`] decides most of those without visiting them all.

mod shortcut;

use std::collections::{BTreeMap, VecDeque};

use fixedbitset::FixedBitSet;

use crate::linearizability::key::{Effect, Key, KeyOperation};
use crate::linearizability::state::State;

/// The limits on the number of configurations that a search keeps (its *width*), from the narrowest
/// search to the widest.
pub const WIDTHS: [usize; 7] = [1 << 6, 1 << 8, 1 << 10, 1 << 12, 1 << 14, 1 << 16, 1 << 18];

/// The memory limit for one set of configurations. Up to four such sets are held.
const BYTES_MAX: usize = 1 << 25;

/// The number of comparisons between two polls of `should_continue`, which take a few milliseconds.
const COMPARISONS_PER_POLL: usize = 200_000;

/// Counts comparisons, and polls the caller to learn when to give up.
pub struct Budget<'a> {
    should_continue: &'a mut dyn FnMut() -> bool,
    comparisons: usize,
    is_over: bool,
}

impl<'a> Budget<'a> {
    pub fn new(should_continue: &'a mut dyn FnMut() -> bool) -> Self {
        Self {
            should_continue,
            comparisons: 0,
            is_over: false,
        }
    }

    fn spend(&mut self, comparisons: usize) {
        self.comparisons += comparisons;
        if self.comparisons >= COMPARISONS_PER_POLL && !self.is_over {
            self.comparisons = 0;
            self.is_over = !(self.should_continue)();
        }
    }
}

/// The result of a search.
pub enum Search {
    /// An order explains all responses. The states are those that [`Effect::ReadAny`] could have
    /// seen.
    Explained(Vec<State>),
    /// No order explains the response at this index among the events.
    Unexplained(usize),
    /// There were too many configurations, or the budget is spent.
    GaveUp,
}

/// The response index of an operation that has no response.
const NEVER: usize = usize::MAX;

/// An operation that has started and has no response yet.
#[derive(Clone, Copy)]
struct Open<'a> {
    effect: Effect<'a>,
    /// The index of its response among the events, or [`NEVER`].
    response: usize,
    slot: usize,
}

impl<'a> Open<'a> {
    /// The operation as it appears in the first `until` events; `None` if it can have no effect
    /// there.
    fn new(operation: &KeyOperation<'a>, until: usize) -> Option<Self> {
        let response = operation.response.filter(|response| *response < until);
        Some(Self {
            effect: match response {
                Some(_) => operation.effect,
                None => operation.effect.unanswered()?,
            },
            response: response.unwrap_or(NEVER),
            slot: operation.slot,
        })
    }

    /// Its position among the open operations, which are sorted by effect and then by response.
    fn insertion_index(&self, open: &[Self]) -> usize {
        open.partition_point(|open| (open.effect, open.response) < (self.effect, self.response))
    }
}

/// How often an operation that is never answered may take effect.
#[derive(Clone, Copy, PartialEq)]
enum Unanswered {
    Once,
    /// An over-approximation, which accepts too many histories but needs far fewer configurations.
    Repeatedly,
}

/// The marks of all open operations, two bits for each.
type Marks = FixedBitSet;

/// The mark for an operation that has yet to take effect.
const fn due(slot: usize) -> usize {
    2 * slot
}

/// The mark for an operation that has taken effect, and so cannot do so again.
const fn done(slot: usize) -> usize {
    2 * slot + 1
}

/// The key's state, and the state that [`Effect::ReadAny`] has seen.
type Values = (State, Option<State>);

/// The configurations between two events.
struct Configurations {
    by_state: BTreeMap<Values, Vec<Marks>>,
    len: usize,
    width: usize,
    /// Whether a configuration was dropped because the search hit a limit.
    is_truncated: bool,
}

impl Configurations {
    fn new(width: usize) -> Self {
        Self {
            by_state: BTreeMap::new(),
            len: 0,
            width,
            is_truncated: false,
        }
    }

    /// Adds a configuration unless an existing one subsumes it, or the set is full. Returns whether
    /// it was added.
    fn add(&mut self, state: Values, marks: &Marks, budget: &mut Budget) -> bool {
        let mark_sets = self.by_state.entry(state).or_default();
        budget.spend(1 + mark_sets.len());
        if mark_sets.iter().any(|existing| existing.is_subset(marks)) {
            return false;
        }
        self.len -= mark_sets.len();
        mark_sets.retain(|existing| !marks.is_subset(existing));
        self.len += mark_sets.len();
        if self.len >= self.width {
            self.is_truncated = true;
            return false;
        }
        self.len += 1;
        mark_sets.push(marks.clone());
        true
    }
}

impl Key<'_> {
    /// Searches for an order that explains the responses among the first `until` events. Operations
    /// that are answered later count as never answered.
    pub fn search(&self, until: usize, width: usize, budget: &mut Budget) -> Search {
        self.sweep(until, until, width, Unanswered::Once, budget)
    }

    /// Like [`Self::search`], but stops after the first `stop` events.
    fn sweep(
        &self,
        until: usize,
        stop: usize,
        width: usize,
        unanswered: Unanswered,
        budget: &mut Budget,
    ) -> Search {
        let marks = Marks::with_capacity(2 * self.slots);
        let width = width.min(self.configurations_max());
        let mut configurations = Configurations::new(width);
        configurations.add((self.initial, None), &marks, budget);
        let mut open: Vec<Open> = Vec::new();
        let mut is_truncated = false;
        let mut may_try_shortcut =
            unanswered == Unanswered::Once && shortcut::is_worth_trying(until, width);
        for (at, (event, index)) in self.events[..stop].iter().enumerate() {
            let operation = &self.operations[*index];
            if !event.is_response {
                let Some(new) = Open::new(operation, until) else {
                    continue;
                };
                let position = new.insertion_index(&open);
                let is_same = |old: &Open| (old.effect, old.response) == (new.effect, NEVER);
                let is_reusable = unanswered == Unanswered::Repeatedly && new.response == NEVER;
                if !(is_reusable && open.get(position).is_some_and(is_same)) {
                    self.start(&new, &mut configurations);
                    open.insert(position, new);
                }
                continue;
            }
            configurations =
                self.process_response(operation, &open, configurations, unanswered, budget);
            open.retain(|open| open.slot != operation.slot);
            is_truncated |= configurations.is_truncated;
            if is_truncated && may_try_shortcut && open.iter().any(|open| open.response == NEVER) {
                may_try_shortcut = false;
                if let Some(found) = self.shortcut(until, width, budget) {
                    return found;
                }
            }
            let is_hopeless = configurations.len == 0 || unanswered == Unanswered::Repeatedly;
            if budget.is_over || is_truncated && is_hopeless {
                return Search::GaveUp;
            }
            if configurations.len == 0 {
                return Search::Unexplained(at);
            }
        }
        let seen = configurations.by_state.keys().filter_map(|(_, seen)| *seen);
        Search::Explained(seen.collect())
    }

    /// How many configurations fit into [`BYTES_MAX`].
    fn configurations_max(&self) -> usize {
        BYTES_MAX / (2 * size_of::<Marks>() + self.slots / 4)
    }

    /// Marks an operation that has just started as due, in every configuration where it cannot take
    /// effect unnoticed.
    fn start(&self, new: &Open, configurations: &mut Configurations) {
        if new.response == NEVER {
            return;
        }
        for ((state, _), mark_sets) in &mut configurations.by_state {
            if !new.effect.is_unnoticed(*state, &self.texts) {
                mark_sets
                    .iter_mut()
                    .for_each(|marks| marks.insert(due(new.slot)));
            }
        }
    }

    /// The configurations after an operation's response: those in which it no longer needs to take
    /// effect, and those in which it takes effect now, after any of the other open operations.
    fn process_response(
        &self,
        answered: &KeyOperation,
        open: &[Open],
        before: Configurations,
        unanswered: Unanswered,
        budget: &mut Budget,
    ) -> Configurations {
        let slot = answered.slot;
        let changes_nothing = matches!(answered.effect, Effect::Read(_) | Effect::Refused(..));
        let can_act = |marks: &Marks| {
            if changes_nothing {
                marks[due(slot)]
            } else {
                !marks[done(slot)]
            }
        };
        let mut after = Configurations::new(before.width);
        let mut keep = |values: Values, mut marks: Marks, budget: &mut Budget| {
            marks.set(due(slot), false);
            marks.set(done(slot), false);
            after.add(values, &marks, budget);
        };
        let mut reached = Configurations::new(before.width);
        let mut queue = VecDeque::new();
        for (values, mark_sets) in before.by_state {
            for marks in mark_sets {
                if !marks[due(slot)] {
                    keep(values, marks.clone(), budget);
                }
                if can_act(&marks) && reached.add(values, &marks, budget) {
                    queue.push_back((values, marks));
                }
            }
        }
        let same_effect: Vec<&[Open]> = open.chunk_by(|a, b| a.effect == b.effect).collect();
        let awaited: Vec<&Open> = open.iter().filter(|open| open.response != NEVER).collect();
        while let Some((values, marks)) = queue.pop_front() {
            budget.spend(open.len() + same_effect.len() * awaited.len());
            if budget.is_over || queue.len() > before.width {
                reached.is_truncated = true;
                break;
            }
            for same_effect in &same_effect {
                let Some(acting) = same_effect.iter().find(|open| !marks[done(open.slot)]) else {
                    continue;
                };
                let Some((values, mut next)) = self.act(acting, &awaited, values, &marks) else {
                    continue;
                };
                if unanswered == Unanswered::Repeatedly && acting.response == NEVER {
                    next.set(done(acting.slot), false);
                }
                if acting.slot == slot || marks[due(slot)] && !next[due(slot)] {
                    keep(values, next.clone(), budget);
                }
                if can_act(&next) && reached.add(values, &next, budget) {
                    queue.push_back((values, next));
                }
            }
        }
        after.is_truncated |= reached.is_truncated;
        after
    }

    /// The configuration after an open operation has taken effect, if it can.
    fn act(
        &self,
        acting: &Open,
        awaited: &[&Open],
        (state, seen): Values,
        marks: &Marks,
    ) -> Option<(Values, Marks)> {
        let next = acting.effect.apply(state, &self.texts)?;
        let seen = match acting.effect {
            Effect::ReadAny => Some(state),
            _ => seen,
        };
        let mut marks = marks.clone();
        marks.set(due(acting.slot), false);
        marks.insert(done(acting.slot));
        let is_write = matches!(acting.effect, Effect::Write(_));
        for other in awaited {
            if marks[due(other.slot)]
                && (is_write && other.effect.is_blind()
                    || other.effect.is_unnoticed(next, &self.texts))
            {
                marks.set(due(other.slot), false);
            }
        }
        Some(((next, seen), marks))
    }
}
