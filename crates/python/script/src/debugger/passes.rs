//! A call's events, grouped by each time that a line ran.

use crate::trace::{Call, Event, EventKind, Place};

/// One execution of a line.
pub struct Pass<'a> {
    pub place: Place,
    pub events: Vec<&'a EventKind>,
    /// The index of its last event in the call.
    pub end: usize,
    depth: usize,
}

/// A call's passes in the order in which they began. With `last`, only up to the pass with that
/// index.
pub fn of(call: &Call, last: Option<usize>) -> Vec<Pass<'_>> {
    let mut passes: Vec<Pass> = Vec::new();
    for (index, event) in call.events.iter().flatten().enumerate() {
        let open = match event.kind {
            // Entering a lambda and running its body are two events on the same line, so they make
            // one pass.
            EventKind::Line => passes
                .last_mut()
                .filter(|pass| pass.place == event.place && pass.has_just_entered()),
            EventKind::Enter { .. } | EventKind::Resume { .. } | EventKind::Omitted(_) => None,
            _ => passes.iter_mut().rfind(|pass| pass.continues_with(event)),
        };
        if let Some(pass) = open {
            pass.events.push(&event.kind);
            pass.end = index;
        } else if last.is_some_and(|last| passes.len() > last) {
            break;
        } else {
            passes.push(Pass {
                place: event.place,
                events: vec![&event.kind],
                end: index,
                depth: event.depth,
            });
        }
    }
    passes
}

impl Pass<'_> {
    fn has_just_entered(&self) -> bool {
        matches!(self.events.last(), Some(EventKind::Enter { .. }))
    }

    /// Whether `event` belongs to this pass. A pass continues after the functions that its line
    /// calls, even if they ran the same line. Its comprehensions have a greater depth, but no
    /// passes of their own.
    fn continues_with(&self, event: &Event) -> bool {
        let has_returned = matches!(self.events.last(), Some(EventKind::Return(_)));
        self.place == event.place && self.depth <= event.depth && !has_returned
    }
}
