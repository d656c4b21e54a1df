//! The notes that are shown beside the lines of a call.

use std::collections::BTreeMap;

use faultline_runtime::text::{counted, shortened};
use faultline_sim::Kind;
use serde::Serialize;

use super::{Link, words};
use crate::debugger::history::History;
use crate::debugger::passes::{self, Pass};
use crate::debugger::replay::Delivery;
use crate::debugger::{Action, Line};
use crate::trace::{Call, EffectKind, EventKind, File, Place};

/// The most notes on one pass, since a comprehension can evaluate a condition for each of its
/// items.
const NOTES_MAX: usize = 12;
const RESUMED_NOTES_MAX: usize = 6;
const TEXT_CHARS: usize = 160;
/// The most `await`s that are followed back to show a resumed function's earlier lines.
const EARLIER_MAX: usize = 20;

/// A line that ran.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LineView {
    /// The line.
    pub line: Line,
    /// Whether it ran only before the wait that the call resumes from.
    pub is_earlier: bool,
    /// Each time that it ran, as far as that was kept.
    pub passes: Vec<PassView>,
}

/// One execution of a line.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PassView {
    /// The action that selects this pass.
    pub action: Action,
    /// Whether it is a call of the function or lambda that is defined on this line.
    pub is_entry: bool,
    /// The notes on this pass.
    pub notes: Vec<Note>,
}

/// Something that a line did.
#[derive(Debug, Serialize)]
pub struct Note {
    /// The kind of note.
    pub kind: NoteKind,
    /// The note's text, in parts that may be links.
    pub parts: Vec<Link>,
}

/// The kind of a [`Note`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum NoteKind {
    /// An argument, an assignment or a result.
    Value,
    /// A condition, whose last part is its outcome.
    Condition,
    /// A message, a timer, a wait or a print.
    Effect,
    /// An exception.
    Error,
    /// A notice that something is left out.
    Omission,
}

impl Note {
    fn new(kind: NoteKind, text: impl Into<String>) -> Self {
        let parts = vec![Link::plain(text)];
        Self { kind, parts }
    }

    /// The whole text, without links.
    pub fn text(&self) -> String {
        self.parts.iter().map(|part| part.text.as_str()).collect()
    }
}

/// The views of the lines that `passes` ran. The passes are the whole call if `is_whole`, and
/// otherwise its beginning.
pub fn of(history: &History, index: usize, passes: &[Pass], is_whole: bool) -> Vec<LineView> {
    let mut lines = BTreeMap::<Place, Vec<PassView>>::new();
    let mut add = |call: usize, pass: &Pass, action: Action| {
        let known = lines.entry(pass.place).or_default();
        let mut notes = notes(history, call, pass);
        match (pass.events[0], known.last_mut()) {
            // Drop the notes on a resumed function's variables, which are already shown beside
            // their own lines.
            (EventKind::Resume { .. }, Some(suspended)) => {
                suspended.notes.extend(notes.drain(1..));
                keep_latest(&mut suspended.notes);
            }
            (first, _) => known.push(PassView {
                action,
                is_entry: matches!(first, EventKind::Enter { .. }),
                notes,
            }),
        }
    };
    let earlier: Vec<_> = history.earlier_parts(index).take(EARLIER_MAX).collect();
    for call in earlier.into_iter().rev() {
        for (_, pass) in sorted_by_end(&passes::of(history.call(call), None)) {
            let line = Some(pass.place.into());
            add(call, pass, Action::Select { call, line });
        }
    }
    for (position, pass) in sorted_by_end(passes) {
        add(index, pass, Action::Pass(Some(position)));
    }
    if is_whole {
        for place in history.call(index).lines.iter() {
            lines.entry(*place).or_default();
        }
        if let Some(place) = fatal_place(history, index)
            && let Some(failure) = &history.trace.failure
            && let Some((_, passes)) = lines.range_mut(..=place).next_back()
            && let Some(last) = passes.last_mut()
        {
            let message = shortened(&failure.error.message, TEXT_CHARS);
            last.notes.push(Note::new(NoteKind::Error, message));
        }
    }
    let view = |(place, passes): (Place, _)| LineView {
        line: place.into(),
        is_earlier: history.call(index).lines.binary_search(&place).is_err(),
        passes,
    };
    lines.into_iter().map(view).collect()
}

/// Keeps only the latest notes. A line that waits repeatedly, as in a program that drives the run,
/// would otherwise list its whole history.
fn keep_latest(notes: &mut Vec<Note>) {
    if notes.len() > RESUMED_NOTES_MAX {
        let earlier = ..=notes.len() - RESUMED_NOTES_MAX;
        notes.splice(earlier, [Note::new(NoteKind::Omission, "\u{2026}")]);
    }
}

/// Passes with their positions, in the order in which they ended, so that a line's own result
/// follows those of its lambdas and recursive calls.
fn sorted_by_end<'a, 'b>(passes: &'a [Pass<'b>]) -> Vec<(usize, &'a Pass<'b>)> {
    let mut sorted: Vec<_> = passes.iter().enumerate().collect();
    sorted.sort_by_key(|(_, pass)| pass.end);
    sorted
}

/// The line at which the program failed, if it did so in this call.
pub fn fatal_place(history: &History, index: usize) -> Option<Place> {
    let failure = history.trace.failure.as_ref()?;
    let reported = Place {
        file: File::Program,
        line: failure.error.line,
    };
    let place = failure.frames.last().map_or(reported, |frame| frame.place);
    (failure.call == Some(index)).then_some(place)
}

/// Whether the lines shown for a call reach back to the start of the function that it resumes.
pub fn reaches_function_start(history: &History, index: usize) -> bool {
    let first = history.earlier_parts(index).take(EARLIER_MAX).last();
    history.call(first.unwrap_or(index)).resumes.is_none()
}

/// The first and the last line of each function in these passes, as far as it is known which ran.
pub fn functions(passes: &[Pass], reaches_function_start: bool) -> Vec<(Line, u32)> {
    let spans = passes.iter().filter_map(|pass| match *pass.events[0] {
        EventKind::Resume {
            first_line: line,
            last_line,
            ..
        } if reaches_function_start => Some((Place { line, ..pass.place }, last_line)),
        EventKind::Enter { last_line, .. } | EventKind::Resume { last_line, .. } => {
            Some((pass.place, last_line))
        }
        _ => None,
    });
    let spans = spans.collect::<BTreeMap<_, _>>().into_iter();
    spans.map(|(first, last)| (first.into(), last)).collect()
}

/// The number of a call's lines that were left out.
pub fn omitted(call: &Call) -> u64 {
    let events = call.events.iter().flatten();
    let counts = events.map(|event| match event.kind {
        EventKind::Omitted(count) => count,
        _ => 0,
    });
    counts.sum()
}

/// The notes on one pass of a call.
pub fn notes(history: &History, index: usize, pass: &Pass) -> Vec<Note> {
    // If a line changed something, omit its notes on values that stayed the same. For example, in
    // `self.logs.setdefault(key, []).append(item)`, only the change is worth a note.
    let has_assigned = (pass.events.iter()).any(|event| matches!(event, EventKind::Assign { .. }));
    let mut notes: Vec<_> = (pass.events.iter())
        .filter(|event| !(has_assigned && matches!(event, EventKind::Unchanged { .. })))
        .filter_map(|event| note(history, index, event))
        .collect();
    if notes.len() > NOTES_MAX {
        let middle = NOTES_MAX / 2..notes.len() - NOTES_MAX / 2;
        let notice = Note::new(NoteKind::Omission, format!("{} more", middle.len()));
        notes.splice(middle, [notice]);
    }
    notes
}

fn note(history: &History, index: usize, event: &EventKind) -> Option<Note> {
    use NoteKind::{Condition, Effect, Error, Omission, Value};
    Some(match event {
        EventKind::Line => return None,
        EventKind::Enter { arguments, .. } if arguments.is_empty() => return None,
        EventKind::Enter { arguments, .. } => Note::new(Value, &**arguments),
        EventKind::Resume { locals, .. } if locals.is_empty() => Note::new(Effect, "goes on"),
        EventKind::Resume { locals, .. } => Note::new(Effect, format!("goes on with {locals}")),
        EventKind::Condition { operands, holds } => {
            let outcome = if *holds { "True" } else { "False" };
            let operands = (**operands != *outcome).then(|| format!("{operands} \u{2192} "));
            let parts = operands.into_iter().chain([outcome.to_owned()]);
            Note {
                kind: Condition,
                parts: parts.map(Link::plain).collect(),
            }
        }
        EventKind::Assign { target, value } => Note::new(Value, format!("{target} = {value}")),
        EventKind::Unchanged { target, value } => {
            Note::new(Value, format!("{target} is still {value}"))
        }
        EventKind::Return(value) => Note::new(Value, format!("returned {value}")),
        EventKind::Suspend => match *history.continuations(index) {
            [later] if history.has_one_wait(index) => Note {
                kind: Effect,
                parts: vec![
                    Link::plain("waits until "),
                    Link::to(words::time_of(history, later), later, None),
                ],
            },
            _ => Note::new(Effect, "waits"),
        },
        EventKind::Catch(exception) => Note::new(Error, format!("caught {exception}")),
        EventKind::Effect(effect) => Note {
            kind: Effect,
            parts: effect_parts(history, index, *effect)?,
        },
        EventKind::Print(print) => {
            let text = &history.call(index).prints.get(*print)?.text;
            Note::new(Effect, format!("printed {}", shortened(text, TEXT_CHARS)))
        }
        EventKind::Omitted(count) => {
            let lines = counted(*count, "line", "lines");
            Note::new(Omission, format!("{lines} left out"))
        }
    })
}

fn effect_parts(history: &History, index: usize, effect: usize) -> Option<Vec<Link>> {
    let text = match &history.call(index).effects.get(effect)?.kind {
        EffectKind::Send { kind, .. } => return Some(send_parts(history, index, effect, kind)),
        EffectKind::SetTimer { name, seconds } => {
            let seconds = (seconds * 1e3).round() / 1e3;
            format!("set timer {name} for {seconds}\u{a0}s")
        }
        EffectKind::CancelTimer(name) => format!("cancelled timer {name}"),
        EffectKind::Command(command) => shortened(command, TEXT_CHARS),
    };
    Some(vec![Link::plain(text)])
}

/// The note on a sent message, such as "sent counts to n1, n2 (lost): total=4", in which each
/// receiver links to its handler.
fn send_parts(history: &History, index: usize, effect: usize, kind: &str) -> Vec<Link> {
    let mut sent = history.sent(index);
    sent.retain(|(position, _)| *position == effect);
    let Some((_, first)) = sent.first() else {
        return vec![Link::plain(format!("{kind} was not sent"))];
    };
    let mut parts = vec![Link::plain(format!("sent {kind} to "))];
    for (_, entry) in &sent {
        let Kind::Sent { id, to, .. } = entry.kind else {
            continue;
        };
        if parts.len() > 1 {
            parts.push(Link::plain(", "));
        }
        let to = history.names().of(to);
        parts.push(
            match (history.handler(id), history.replay.deliveries.get(&id)) {
                (Some(handler), _) => Link::to(to, handler, None),
                (_, Some(Delivery::Dropped(why))) => Link::plain(format!("{to} ({why})")),
                _ => Link::plain(to),
            },
        );
    }
    let fields = words::fields(first);
    if !fields.is_empty() {
        parts.push(Link::plain(format!(": {}", shortened(&fields, TEXT_CHARS))));
    }
    parts
}
