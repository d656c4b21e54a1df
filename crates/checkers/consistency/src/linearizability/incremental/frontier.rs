//! The state of one key's search between two events.
//!
//! It keeps the configurations and the marks *due* and *done* that `search.rs` describes, and
//! prunes them by the three observations listed there. Two more observations stop timeouts from
//! slowing down the rest of a long history:
//!
//! 4. A write, or any unanswered operation, need not take effect before another operation's
//!    response unless an open operation depends on the value that it leaves. It can still do so
//!    later.
//! 5. An unanswered operation that is done in every configuration is used up, and needs no mark.

use std::collections::VecDeque;

use super::effect::{Effect, Held, Unanswered};

/// The most configurations that are kept.
const MAX_CONFIGURATIONS: usize = 512;
/// The most steps for one response: about a millisecond.
const STEPS_MAX: usize = 200_000;
/// The response index of an operation that has no response.
const NEVER: usize = usize::MAX;

/// The mark for an operation that has yet to take effect.
const fn due(operation_index: usize) -> usize {
    2 * operation_index
}

/// The mark for an operation that has taken effect, and so cannot do so again.
const fn done(operation_index: usize) -> usize {
    2 * operation_index + 1
}

/// The key's value, and the marks of the open operations.
#[derive(Clone, Debug)]
struct Configuration {
    state: Held,
    marks: Vec<usize>,
}

impl Configuration {
    fn has(&self, mark: usize) -> bool {
        self.marks.contains(&mark)
    }

    fn clear(&mut self, mark: usize) {
        self.marks.retain(|other| *other != mark);
    }

    /// Whether this configuration subsumes the other: it can continue in every way that the other
    /// can.
    fn covers(&self, other: &Self) -> bool {
        self.marks.len() <= other.marks.len()
            && self.state == other.state
            && self.marks.iter().all(|mark| other.has(*mark))
    }
}

/// A set of configurations in which none subsumes another.
#[derive(Default)]
struct Configurations {
    all: Vec<Configuration>,
    /// Whether a configuration was dropped because the search hit a limit.
    is_truncated: bool,
    steps: usize,
}

impl Configurations {
    /// Returns whether the configuration was added.
    fn add(&mut self, new: &Configuration) -> bool {
        self.steps += 1 + self.all.len();
        if self.all.iter().any(|existing| existing.covers(new)) {
            return false;
        }
        self.all.retain(|existing| !new.covers(existing));
        let has_capacity = self.all.len() < MAX_CONFIGURATIONS;
        self.is_truncated |= !has_capacity;
        self.all.extend(has_capacity.then(|| new.clone()));
        has_capacity
    }
}

/// An operation that has started, and whose response the search has not reached.
#[derive(Clone, Debug)]
struct Open {
    effect: Effect,
    operation_index: usize,
    /// The index of its response among the key's events, or [`NEVER`].
    response: usize,
}

impl Open {
    /// Inserts the operation into a list that is sorted by effect, and then by response.
    fn insert_sorted(self, list: &mut Vec<Self>) {
        let is_before = |old: &Self| (&old.effect, old.response) <= (&self.effect, self.response);
        list.insert(list.partition_point(is_before), self);
    }
}

#[derive(Clone, Debug)]
pub struct Frontier {
    configurations: Vec<Configuration>,
    /// The open operations whose responses are known.
    awaited: Vec<Open>,
    /// The unanswered operations that are done in some configurations.
    used: Vec<Open>,
    /// Whether a configuration has ever been dropped because the search hit a limit.
    is_truncated: bool,
}

impl Frontier {
    pub fn new(state: Held) -> Self {
        let marks = Vec::new();
        Self {
            configurations: vec![Configuration { state, marks }],
            awaited: Vec::new(),
            used: Vec::new(),
            is_truncated: false,
        }
    }

    /// Whether no order explains the responses so far.
    pub fn is_refuted(&self) -> bool {
        self.configurations.is_empty() && !self.is_truncated
    }

    /// Whether no remaining order explains the responses so far, but a dropped one might have.
    pub fn is_undecided(&self) -> bool {
        self.configurations.is_empty() && self.is_truncated
    }

    pub fn size_bytes(&self) -> usize {
        let marks = self
            .configurations
            .iter()
            .map(|configuration| size_of_val(&*configuration.marks));
        size_of_val(&*self.configurations)
            + marks.sum::<usize>()
            + size_of_val(&*self.awaited)
            + size_of_val(&*self.used)
    }

    /// Processes the start of an operation whose response is known.
    pub fn start(&mut self, operation_index: usize, effect: &Effect, response: usize) {
        for configuration in &mut self.configurations {
            if !effect.is_unnoticed(&configuration.state) {
                configuration.marks.push(due(operation_index));
            }
        }
        let effect = effect.clone();
        let open = Open {
            effect,
            operation_index,
            response,
        };
        open.insert_sorted(&mut self.awaited);
    }

    /// Processes the response of the operation at `operation_index`, before which `begun`
    /// operations had started. Returns the number of steps taken.
    pub fn process_response(
        &mut self,
        operation_index: usize,
        begun: usize,
        unanswered: &Unanswered,
    ) -> usize {
        let Some(index) = self
            .awaited
            .iter()
            .position(|open| open.operation_index == operation_index)
        else {
            return 0;
        };
        let changes_nothing = self.awaited[index].effect.changes_nothing();
        let can_act = |current: &Configuration| {
            if changes_nothing {
                current.has(due(operation_index))
            } else {
                !current.has(done(operation_index))
            }
        };
        let keep = |mut current: Configuration, after: &mut Configurations| {
            current.clear(due(operation_index));
            current.clear(done(operation_index));
            after.add(&current);
        };
        let (actors, mut steps) = self.actors(operation_index, begun, unanswered);
        let [mut after, mut reached] = <[Configurations; 2]>::default();
        let mut queue = VecDeque::new();
        for current in std::mem::take(&mut self.configurations) {
            if !current.has(due(operation_index)) {
                keep(current.clone(), &mut after);
            }
            if can_act(&current) && reached.add(&current) {
                queue.push_back(current);
            }
        }
        while let Some(current) = queue.pop_front() {
            steps += actors.len();
            if steps + reached.steps + after.steps > STEPS_MAX {
                reached.is_truncated = true;
                break;
            }
            for same_effect in actors.chunk_by(|a, b| a.effect == b.effect) {
                let actor = same_effect
                    .iter()
                    .find(|open| !current.has(done(open.operation_index)));
                let Some((actor, next)) =
                    actor.and_then(|actor| Some((actor, self.act(actor, &current)?)))
                else {
                    continue;
                };
                if actor.response == NEVER
                    && self
                        .used
                        .iter()
                        .all(|old| old.operation_index != actor.operation_index)
                {
                    self.used.push(actor.clone());
                }
                if actor.operation_index == operation_index
                    || current.has(due(operation_index)) && !next.has(due(operation_index))
                {
                    keep(next.clone(), &mut after);
                }
                if can_act(&next) && reached.add(&next) {
                    queue.push_back(next);
                }
            }
        }
        self.awaited.remove(index);
        self.is_truncated |= after.is_truncated || reached.is_truncated;
        self.configurations = after.all;
        steps + reached.steps + after.steps
    }

    /// Takes the marks off the unanswered operations that are done in every configuration, and
    /// returns those operations.
    pub fn take_used_up(&mut self) -> Vec<(Effect, usize)> {
        let all = &mut self.configurations;
        let mut used_up = Vec::new();
        self.used.retain(|open| {
            let mark = done(open.operation_index);
            let count = all
                .iter()
                .filter(|configuration| configuration.has(mark))
                .count();
            if count > 0 && count == all.len() {
                all.iter_mut()
                    .for_each(|configuration| configuration.clear(mark));
                used_up.push((open.effect.clone(), open.operation_index));
            }
            count > 0 && count < all.len()
        });
        used_up
    }

    /// The operations that may have to take effect before the response of the one at
    /// `operation_index`, and the number of steps taken to find them.
    fn actors(
        &self,
        operation_index: usize,
        begun: usize,
        unanswered: &Unanswered,
    ) -> (Vec<Open>, usize) {
        let is_due = |open: &Open| {
            let mut all = self.configurations.iter();
            all.any(|configuration| configuration.has(due(open.operation_index)))
        };
        // Work out which values the open operations depend on. An append or a failed cas depends on
        // every value: an append can follow any value, and nearly any value makes a cas fail.
        let mut needs_any = unanswered.last().is_some_and(|last| last.0.is_append());
        let mut needed: Vec<&Held> = Vec::new();
        for open in &self.awaited {
            match &open.effect {
                Effect::Read(result) => add_needed(&mut needed, is_due(open).then_some(result)),
                Effect::Set { expected, .. } => add_needed(&mut needed, expected.as_ref()),
                Effect::Refused { .. } => needs_any |= is_due(open),
                Effect::Append(_) => needs_any = true,
            }
        }
        let mut useful_unanswered: Vec<&(Effect, usize)> = Vec::new();
        if needs_any {
            useful_unanswered.extend(unanswered);
        }
        let mut next = 0;
        while let Some(value) = needed.get(next).copied().filter(|_| !needs_any) {
            next += 1;
            for entry in unanswered.range((Effect::write(value.clone()), 0)..) {
                match &entry.0 {
                    Effect::Set { new, expected } if new == value => {
                        add_needed(&mut needed, expected.as_ref());
                        useful_unanswered.push(entry);
                    }
                    _ => break,
                }
            }
        }
        let may_act = |open: &&Open| match &open.effect {
            Effect::Set {
                new,
                expected: None,
            } => open.operation_index == operation_index || needs_any || needed.contains(&new),
            effect => !effect.changes_nothing(),
        };
        let mut actors: Vec<Open> = self.awaited.iter().filter(may_act).cloned().collect();
        for (effect, operation_index) in useful_unanswered
            .iter()
            .filter(|(_, operation_index)| *operation_index < begun)
        {
            let open = Open {
                effect: effect.clone(),
                operation_index: *operation_index,
                response: NEVER,
            };
            open.insert_sorted(&mut actors);
        }
        (actors, self.awaited.len() + useful_unanswered.len())
    }

    /// The configuration after an open operation has taken effect, if it can.
    fn act(&self, actor: &Open, before: &Configuration) -> Option<Configuration> {
        let mut next = Configuration {
            state: actor.effect.apply(&before.state)?,
            marks: before.marks.clone(),
        };
        next.clear(due(actor.operation_index));
        next.marks.push(done(actor.operation_index));
        for Open {
            effect,
            operation_index,
            ..
        } in &self.awaited
        {
            let is_hidden = actor.effect.is_write() && (effect.is_write() || effect.is_append());
            if is_hidden || effect.is_unnoticed(&next.state) {
                next.clear(due(*operation_index));
            }
        }
        Some(next)
    }
}

fn add_needed<'a>(needed: &mut Vec<&'a Held>, value: Option<&'a Held>) {
    if let Some(value) = value.filter(|value| !needed.contains(value)) {
        needed.push(value);
    }
}
