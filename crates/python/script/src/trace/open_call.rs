//! Collects the events of the call that is running, and cuts out the middle of a long one.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::Time;

use super::{Call, Effect, EffectKind, Event, EventKind, Origin, Place, Print, Text};

/// Events and printed lines that are kept at each end of a call.
const EVENTS_PER_END: usize = 1_500;
const PRINTS_PER_END: usize = 250;
/// The most effects (messages, timers and commands) that are kept of one call. It is twice the
/// number that a node may issue in one call.
const EFFECTS_MAX: usize = 2_000;
const PRINT_BYTES: usize = 2_000;

#[derive(Default)]
pub struct OpenCall {
    /// The first function's name and arguments.
    pub function: Option<(Text, Text)>,
    pub resumes: Option<usize>,
    pub omitted_lines: u64,
    /// The depth that the next events get.
    pub depth: usize,
    lines: Vec<Place>,
    first_events: Vec<Event>,
    last_events: VecDeque<Event>,
    is_cut: bool,
    effects: Vec<Effect>,
    prints: VecDeque<Print>,
    omitted_prints: usize,
    is_line_open: bool,
}

impl OpenCall {
    pub fn has_run(&self, place: Place) -> bool {
        self.lines.binary_search(&place).is_ok()
    }

    pub fn add_line(&mut self, place: Place) {
        if let Err(index) = self.lines.binary_search(&place) {
            self.lines.insert(index, place);
        }
    }

    pub fn push(&mut self, place: Place, kind: EventKind) {
        if matches!(
            kind,
            EventKind::Line | EventKind::Enter { .. } | EventKind::Resume { .. }
        ) {
            self.add_line(place);
        }
        let depth = self.depth;
        let event = Event { place, depth, kind };
        if self.first_events.len() < EVENTS_PER_END {
            return self.first_events.push(event);
        }
        if self.last_events.len() == EVENTS_PER_END
            && let Some(oldest) = self.last_events.pop_front()
        {
            self.is_cut = true;
            self.omitted_lines += u64::from(matches!(oldest.kind, EventKind::Line));
        }
        self.last_events.push_back(event);
    }

    pub fn effect(&mut self, place: Option<Place>, kind: EffectKind) {
        if self.effects.len() < EFFECTS_MAX {
            if let Some(place) = place {
                self.push(place, EventKind::Effect(self.effects.len()));
            }
            self.effects.push(Effect { place, kind });
        }
    }

    /// Adds to the output. Only a traced line gets an event.
    pub fn print(&mut self, place: Option<Place>, text: &str, is_traced: bool) {
        for piece in text.split_inclusive('\n') {
            if !self.is_line_open {
                if let Some(place) = place.filter(|_| is_traced) {
                    self.push(
                        place,
                        EventKind::Print(self.prints.len() + self.omitted_prints),
                    );
                }
                if self.prints.len() == 2 * PRINTS_PER_END {
                    self.prints.remove(PRINTS_PER_END);
                    self.omitted_prints += 1;
                }
                self.prints.push_back(Print {
                    place,
                    text: "".into(),
                });
            }
            self.is_line_open = !piece.ends_with('\n');
            if let Some(line) = self
                .prints
                .back_mut()
                .filter(|line| line.text.len() <= PRINT_BYTES)
            {
                let mut text = [&line.text, piece.trim_end_matches('\n')].concat();
                if text.len() > PRINT_BYTES {
                    text.truncate(text.ceil_char_boundary(PRINT_BYTES));
                    text.push('…');
                }
                line.text = text.into();
            }
        }
    }

    pub fn has_printed(&self) -> bool {
        !self.prints.is_empty()
    }

    /// The finished call, as yet without its state.
    pub fn close(mut self, origin: Origin, at: Time) -> Call {
        let mut events = self.first_events;
        if let Some(next) = self.last_events.front().filter(|_| self.is_cut) {
            // Report at least one omitted line, since the cut events may all belong to one line's
            // comprehension.
            events.push(Event {
                place: next.place,
                depth: 0,
                kind: EventKind::Omitted(self.omitted_lines.max(1)),
            });
        }
        events.extend(self.last_events);
        events.retain_mut(|event| match &mut event.kind {
            EventKind::Print(index) if *index >= PRINTS_PER_END => {
                *index = index.saturating_sub(self.omitted_prints);
                *index >= PRINTS_PER_END
            }
            _ => true,
        });
        events.shrink_to_fit();
        self.effects.shrink_to_fit();
        let (function, arguments) = self.function.unwrap_or_default();
        Call {
            origin,
            at,
            function,
            arguments,
            resumes: self.resumes,
            lines: Rc::from(self.lines),
            events: Some(events),
            effects: self.effects,
            prints: self.prints.into(),
            omitted_prints: self.omitted_prints as u64,
            state: None,
        }
    }
}
