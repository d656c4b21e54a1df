//! The search for an order of one key's operations that explains their answers.
//!
//! It goes from event to event and keeps all *configurations* that the answers so far allow: what
//! the key holds, and which of the open operations have taken effect.
//! Only when an operation is answered do others take effect, and no more than its answer needs.
//!
//! There can be very many configurations; three observations leave few of them.
//!
//! 1. An operation may take effect *unnoticed*: where it leaves the state as it is; or, if it is a
//!    write or an append, just before a write. Once it could have, it may be answered, and may
//!    still take effect later instead. So an open operation has two marks: it is *due* if it must
//!    take effect before its answer, and *done* if it has changed the state and cannot again.
//! 2. Each mark is a burden. Of two configurations with the same state, one whose marks are all
//!    among the other's can go on in every way that the other can, so the other is dropped.
//! 3. Of open operations with the same effect, the first to be answered is as good as any.
//!
//! Operations that are never answered stay open for good, so a long history with timeouts still
//! has too many configurations. [`shortcut`] decides most of those without visiting them all.

mod shortcut;

use std::collections::{BTreeMap, VecDeque};

use fixedbitset::FixedBitSet;

use crate::key::{Effect, Key, KeyOperation};
use crate::state::State;

/// How many configurations a search keeps, from a narrow to a wide one.
pub const WIDTHS: [usize; 7] = [1 << 6, 1 << 8, 1 << 10, 1 << 12, 1 << 14, 1 << 16, 1 << 18];

/// What the configurations of one moment may take in memory. Up to four such sets are held.
const BYTES_MAX: usize = 1 << 25;

/// How many comparisons there are between two questions whether to go on: a few milliseconds.
const COMPARISONS_AT_ONCE: usize = 200_000;

/// Says when to give up.
pub struct Budget<'a> {
    go_on: &'a mut dyn FnMut() -> bool,
    comparisons: usize,
    is_over: bool,
}

impl<'a> Budget<'a> {
    pub fn new(go_on: &'a mut dyn FnMut() -> bool) -> Self {
        Self {
            go_on,
            comparisons: 0,
            is_over: false,
        }
    }

    fn spend(&mut self, comparisons: usize) {
        self.comparisons += comparisons;
        if self.comparisons >= COMPARISONS_AT_ONCE && !self.is_over {
            self.comparisons = 0;
            self.is_over = !(self.go_on)();
        }
    }
}

/// What came of a search.
pub enum Search {
    /// An order explains all answers. [`Effect::ReadAny`] can have seen these states.
    Explained(Vec<State>),
    /// No order explains the answer at this place among the events.
    Unexplained(usize),
    /// There were too many configurations, or the budget is spent.
    GaveUp,
}

/// The answer of an operation that has none.
const NEVER: usize = usize::MAX;

/// An operation that has started and is not answered yet.
#[derive(Clone, Copy)]
struct Open<'a> {
    effect: Effect<'a>,
    /// The place of its answer among the events, or [`NEVER`].
    answer: usize,
    slot: usize,
}

impl<'a> Open<'a> {
    /// How an operation takes part in the first `until` events, if it does.
    fn new(operation: &KeyOperation<'a>, until: usize) -> Option<Self> {
        let answer = operation.answer.filter(|answer| *answer < until);
        Some(Self {
            effect: match answer {
                Some(_) => operation.effect,
                None => operation.effect.unanswered()?,
            },
            answer: answer.unwrap_or(NEVER),
            slot: operation.slot,
        })
    }

    /// Its place among the open operations. Those with the same effect stand together there, in
    /// the order of their answers.
    fn place(&self, open: &[Self]) -> usize {
        open.partition_point(|open| (open.effect, open.answer) < (self.effect, self.answer))
    }
}

/// How often an operation that is never answered may take effect.
#[derive(Clone, Copy, PartialEq)]
enum Unanswered {
    Once,
    /// More is then explained than should be, but by far fewer configurations.
    Repeatedly,
}

/// The marks of all open operations, two bits for each.
type Marks = FixedBitSet;

const fn due(slot: usize) -> usize {
    2 * slot
}

const fn done(slot: usize) -> usize {
    2 * slot + 1
}

/// What the key holds, and what [`Effect::ReadAny`] has seen.
type Holds = (State, Option<State>);

/// Configurations of one moment.
struct Configurations {
    by_state: BTreeMap<Holds, Vec<Marks>>,
    len: usize,
    width: usize,
    /// Whether any had to be left out.
    is_cut: bool,
}

impl Configurations {
    fn new(width: usize) -> Self {
        Self {
            by_state: BTreeMap::new(),
            len: 0,
            width,
            is_cut: false,
        }
    }

    /// Adds a configuration, unless one that can do the same is there. Says whether it was added.
    fn add(&mut self, state: Holds, marks: &Marks, budget: &mut Budget) -> bool {
        let kept = self.by_state.entry(state).or_default();
        budget.spend(1 + kept.len());
        if kept.iter().any(|kept| kept.is_subset(marks)) {
            return false;
        }
        self.len -= kept.len();
        kept.retain(|kept| !marks.is_subset(kept));
        self.len += kept.len();
        if self.len >= self.width {
            self.is_cut = true;
            return false;
        }
        self.len += 1;
        kept.push(marks.clone());
        true
    }
}

impl Key<'_> {
    /// Searches for an order that explains the answers among the first `until` events. Operations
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
        let mut is_cut = false;
        let mut has_shortcut =
            unanswered == Unanswered::Once && shortcut::is_worth_trying(until, width);
        for (at, (event, index)) in self.events[..stop].iter().enumerate() {
            let operation = &self.operations[*index];
            if !event.is_answer {
                let Some(new) = Open::new(operation, until) else {
                    continue;
                };
                let place = new.place(&open);
                let is_same = |old: &Open| (old.effect, old.answer) == (new.effect, NEVER);
                let is_spare = unanswered == Unanswered::Repeatedly && new.answer == NEVER;
                if !(is_spare && open.get(place).is_some_and(is_same)) {
                    self.start(&new, &mut configurations);
                    open.insert(place, new);
                }
                continue;
            }
            configurations = self.answer(operation, &open, configurations, unanswered, budget);
            open.retain(|open| open.slot != operation.slot);
            is_cut |= configurations.is_cut;
            if is_cut && has_shortcut && open.iter().any(|open| open.answer == NEVER) {
                has_shortcut = false;
                if let Some(found) = self.shortcut(until, width, budget) {
                    return found;
                }
            }
            let is_hopeless = configurations.len == 0 || unanswered == Unanswered::Repeatedly;
            if budget.is_over || is_cut && is_hopeless {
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

    /// Marks an operation that has just started as due, wherever it would be noticed.
    fn start(&self, new: &Open, configurations: &mut Configurations) {
        if new.answer == NEVER {
            return;
        }
        for ((state, _), kept) in &mut configurations.by_state {
            if !new.effect.is_unnoticed(*state, &self.texts) {
                kept.iter_mut()
                    .for_each(|marks| marks.insert(due(new.slot)));
            }
        }
    }

    /// The configurations after an operation was answered: those in which it need not take effect
    /// any more, and those in which it does now, after any of the other open ones.
    fn answer(
        &self,
        answered: &KeyOperation,
        open: &[Open],
        before: Configurations,
        unanswered: Unanswered,
        budget: &mut Budget,
    ) -> Configurations {
        let slot = answered.slot;
        let changes_nothing = matches!(answered.effect, Effect::Read(_) | Effect::Refused(..));
        let can_act = |marks: &Marks| match changes_nothing {
            true => marks[due(slot)],
            false => !marks[done(slot)],
        };
        let mut after = Configurations::new(before.width);
        let mut keep = |holds: Holds, mut marks: Marks, budget: &mut Budget| {
            marks.set(due(slot), false);
            marks.set(done(slot), false);
            after.add(holds, &marks, budget);
        };
        let mut reached = Configurations::new(before.width);
        let mut queue = VecDeque::new();
        for (holds, kept) in before.by_state {
            for marks in kept {
                if !marks[due(slot)] {
                    keep(holds, marks.clone(), budget);
                }
                if can_act(&marks) && reached.add(holds, &marks, budget) {
                    queue.push_back((holds, marks));
                }
            }
        }
        let alike: Vec<&[Open]> = open.chunk_by(|a, b| a.effect == b.effect).collect();
        let awaited: Vec<&Open> = open.iter().filter(|open| open.answer != NEVER).collect();
        while let Some((holds, marks)) = queue.pop_front() {
            budget.spend(open.len() + alike.len() * awaited.len());
            if budget.is_over || queue.len() > before.width {
                reached.is_cut = true;
                break;
            }
            for alike in &alike {
                let Some(acting) = alike.iter().find(|open| !marks[done(open.slot)]) else {
                    continue;
                };
                let Some((holds, mut next)) = self.act(acting, &awaited, holds, &marks) else {
                    continue;
                };
                if unanswered == Unanswered::Repeatedly && acting.answer == NEVER {
                    next.set(done(acting.slot), false);
                }
                if acting.slot == slot || marks[due(slot)] && !next[due(slot)] {
                    keep(holds, next.clone(), budget);
                }
                if can_act(&next) && reached.add(holds, &next, budget) {
                    queue.push_back((holds, next));
                }
            }
        }
        after.is_cut |= reached.is_cut;
        after
    }

    /// The configuration after an open operation has taken effect, if it can.
    fn act(
        &self,
        acting: &Open,
        awaited: &[&Open],
        (state, seen): Holds,
        marks: &Marks,
    ) -> Option<(Holds, Marks)> {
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
