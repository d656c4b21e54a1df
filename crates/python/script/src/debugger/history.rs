//! A traced run, in which each call has its node, its moment and its messages.

use std::collections::{BTreeMap, BTreeSet};

use faultline_run::RecordingRequest;
use faultline_runtime::code::Turn;
use faultline_runtime::commands::Names;
use faultline_sim::{Entry, Kind, MessageId};

use crate::Python;
use crate::debugger::Moment;
use crate::debugger::replay::{Replay, TurnContext};
use crate::trace::{Call, EffectKind, EventKind, File, Focus, Origin, Place, RunTrace, State};

/// The run or hash function that is being debugged.
#[derive(Clone, Debug)]
pub enum Subject {
    /// A run, and the index of one of its panes.
    Run(RecordingRequest, usize),
    /// A hash function applied to one key.
    Hash {
        /// The program.
        code: String,
        /// The key.
        key: String,
    },
}

impl Subject {
    pub(crate) fn source(&self, file: File) -> &str {
        match (self, file) {
            (Self::Run(request, _), File::Program) => &request.code,
            (Self::Run(request, _), File::Protocol) => &request.protocol,
            (Self::Hash { code, .. }, _) => code,
        }
    }
}

#[derive(Default)]
pub struct History {
    pub trace: RunTrace,
    pub replay: Replay,
    /// The moment after each call.
    pub moments: Vec<Moment>,
    /// Whether the calls are to a pure function, such as a hash, and so do not depend on the
    /// cursor.
    pub is_timeless: bool,
    /// The call that sent each message, and the index of its effect.
    senders: BTreeMap<MessageId, (usize, usize)>,
    handlers: BTreeMap<MessageId, usize>,
    continuations: BTreeMap<usize, Vec<usize>>,
}

impl History {
    pub fn new(python: &Python, subject: &Subject, focus: Focus) -> Self {
        let (trace, replay) = match subject {
            Subject::Hash { code, key } => (python.trace_hash(code, key), Replay::default()),
            Subject::Run(request, pane) => {
                let mut trace = python.trace(request, *pane, focus);
                let tape = std::mem::take(&mut trace.tape);
                (trace, Replay::new(request, *pane, python.systems, tape))
            }
        };
        let mut history = Self {
            is_timeless: trace.calls.iter().any(|call| call.origin == Origin::Batch),
            trace,
            replay,
            ..Self::default()
        };
        for index in history.indices() {
            history.index_call(index);
        }
        history
    }

    fn index_call(&mut self, index: usize) {
        let call = self.call(index);
        let turn_context = turn_of(call).and_then(|turn| self.replay.turns.get(&turn));
        let instant = Moment {
            at: call.at.as_nanos(),
            entry: None,
        };
        self.moments
            .push(turn_context.map_or(instant, |turn_context| turn_context.moment));
        if let Some(suspended) = self.call(index).resumes {
            self.continuations.entry(suspended).or_default().push(index);
        }
        if let Some(id) = self.received(index) {
            self.handlers.entry(id).or_insert(index);
        }
        let sent = self.sent(index).into_iter();
        let sent = sent.filter_map(|(effect, entry)| Some((entry.kind.message_id()?, effect)));
        for (id, effect) in sent.collect::<Vec<_>>() {
            self.senders.insert(id, (index, effect));
        }
    }

    pub fn indices(&self) -> std::ops::Range<usize> {
        0..self.trace.calls.len()
    }

    pub fn call(&self, index: usize) -> &Call {
        &self.trace.calls[index]
    }

    pub fn names(&self) -> Names<'_> {
        Names(&self.replay.names)
    }

    /// The name of a call's node; empty for a program that runs on none.
    pub fn node(&self, index: usize) -> &str {
        turn_of(self.call(index))
            .and_then(|turn| self.replay.names.get(turn.node as usize))
            .map_or("", |name| name)
    }

    fn is_node(&self, name: &str) -> bool {
        self.replay.names.iter().any(|known| **known == *name)
    }

    /// Whether a call's node restarted between that call and `moment`.
    pub fn has_restarted(&self, index: usize, moment: Moment) -> bool {
        let node = turn_of(self.call(index)).map(|turn| turn.node);
        let after = self.moments[index];
        let until = moment.or_end_of_instant();
        let mut restarts = self.replay.restarts.iter();
        restarts.any(|(restarted, at)| Some(*restarted) == node && after < *at && *at <= until)
    }

    /// The nodes that ran any Python.
    pub fn nodes(&self) -> Vec<&str> {
        let turns = self.trace.calls.iter().filter_map(turn_of);
        let ids: BTreeSet<_> = turns.map(|turn| turn.node as usize).collect();
        let names = ids.into_iter().filter_map(|id| self.replay.names.get(id));
        names.map(|name| &**name).collect()
    }

    pub fn turn_context(&self, index: usize) -> Option<&TurnContext> {
        match self.call(index).origin {
            Origin::Turn(turn) => self.replay.turns.get(&turn),
            _ => None,
        }
    }

    pub fn trigger(&self, index: usize) -> Option<&Entry> {
        self.turn_context(index)?.trigger.as_ref()
    }

    /// The message that a call handled.
    pub fn received(&self, index: usize) -> Option<MessageId> {
        match self.trigger(index)?.kind {
            Kind::Delivered { id, .. } => Some(id),
            _ => None,
        }
    }

    /// The messages that a call sent, each with the index of its effect.
    pub fn sent(&self, index: usize) -> Vec<(usize, &Entry)> {
        let entries = self.turn_context(index).map_or(&[][..], |turn| &turn.sent);
        let effects = self.call(index).effects.iter().enumerate();
        let sends: Vec<_> = effects
            .filter_map(|(position, effect)| match &effect.kind {
                // A message to an unknown node is refused and has no trace entry. The messages
                // after it are still sent, so skip it to keep effects and entries aligned.
                EffectKind::Send { to: Some(name), .. } if !self.is_node(name) => None,
                EffectKind::Send { to, .. } => Some((position, to.is_none())),
                _ => None,
            })
            .collect();
        // A broadcast is one effect, but has an entry for each receiver. All the broadcasts of one
        // node have the same receivers, so they share equally the entries that single sends leave.
        let broadcasts = sends.iter().filter(|(_, is_to_all)| *is_to_all).count();
        let peers = entries.len().saturating_sub(sends.len() - broadcasts) / broadcasts.max(1);
        let effects = sends.into_iter().flat_map(|(position, is_to_all)| {
            std::iter::repeat_n(position, if is_to_all { peers } else { 1 })
        });
        effects.zip(entries).collect()
    }

    /// The call and the line that sent a message or, for a duplicate, its original.
    pub fn sender(&self, id: MessageId) -> Option<(usize, Option<Place>)> {
        let (index, effect) = *self.senders.get(&self.replay.original(id))?;
        Some((index, self.call(index).effects[effect].place))
    }

    pub fn handler(&self, id: MessageId) -> Option<usize> {
        self.handlers.get(&id).copied()
    }

    /// The message with this name, if the program sent or handled it.
    pub fn message(&self, name: &str) -> Option<MessageId> {
        let mut ids = self.handlers.keys().chain(self.senders.keys()).copied();
        ids.find(|id| self.names().message(*id) == name)
    }

    /// The number of calls that have run by a moment.
    pub fn count_until(&self, moment: Moment) -> usize {
        let limit = moment.or_end_of_instant();
        let last = self.moments.iter().rposition(|moment| *moment <= limit);
        last.map_or(0, |index| index + 1)
    }

    /// A node's calls among the first `count`, the latest first.
    pub fn calls_of<'a>(&'a self, node: &'a str, count: usize) -> impl Iterator<Item = usize> + 'a {
        (0..count)
            .rev()
            .filter(move |index| self.node(*index) == node)
    }

    /// The node's variables just before a call.
    pub fn state_before(&self, index: usize) -> Option<&State> {
        let previous = self.calls_of(self.node(index), index).next()?;
        self.call(previous).state.as_ref()
    }

    /// The call and the line that last set a node's timer, among the first `count` calls. For a
    /// periodic timer, this is the line that started it.
    pub fn timer_origin(&self, node: &str, timer: &str, count: usize) -> Option<(usize, Place)> {
        self.calls_of(node, count).find_map(|index| {
            let mut effects = self.call(index).effects.iter().rev();
            effects.find_map(|effect| match &effect.kind {
                EffectKind::SetTimer { name, .. } if **name == *timer => {
                    Some((index, effect.place?))
                }
                _ => None,
            })
        })
    }

    /// The calls that resume the functions that were suspended in this one.
    pub fn continuations(&self, index: usize) -> &[usize] {
        self.continuations.get(&index).map_or(&[], Vec::as_slice)
    }

    /// Whether a call left just one coroutine waiting, so that there is no doubt which one resumes.
    pub fn has_one_wait(&self, index: usize) -> bool {
        let events = self.call(index).events.as_deref().unwrap_or_default();
        // Nested coroutines are suspended together, with a `Suspend` event each, so consecutive
        // ones count as a single wait.
        let runs = events.chunk_by(|left, right| left.kind == right.kind);
        let waits = runs.filter(|run| run[0].kind == EventKind::Suspend);
        waits.count() == 1 && self.continuations(index).len() == 1
    }

    /// The earlier calls in which the function that this call resumes was running, the latest
    /// first.
    pub fn earlier_parts(&self, index: usize) -> impl Iterator<Item = usize> {
        let before = |index: &usize| {
            self.call(*index)
                .resumes
                .filter(|earlier| self.has_one_wait(*earlier))
        };
        std::iter::successors(before(&index), before)
    }

    /// The call in which the program failed.
    pub fn fatal_call(&self) -> Option<usize> {
        self.trace.failure.as_ref()?.call
    }
}

impl Moment {
    fn or_end_of_instant(self) -> Self {
        Self {
            entry: self.entry.or(Some(u64::MAX)),
            ..self
        }
    }
}

fn turn_of(call: &Call) -> Option<Turn> {
    match call.origin {
        Origin::Turn(turn) | Origin::Load(Some(turn)) => Some(turn),
        _ => None,
    }
}
