//! A call's events, grouped by each time that a line ran.

use faultline_script::trace::{Call, EventKind, Place};

/// One execution of a line.
pub struct Pass<'a> {
    pub place: Place,
    pub events: Vec<&'a EventKind>,
}

/// A call's passes in the order in which they began, or only what had happened by the `last`.
pub fn of(call: &Call, last: Option<usize>) -> Vec<Pass<'_>> {
    let mut passes: Vec<Pass> = Vec::new();
    for event in call.events.iter().flatten() {
        let begins = matches!(
            event.kind,
            EventKind::Line
                | EventKind::Enter { .. }
                | EventKind::Resume { .. }
                | EventKind::Omitted(_)
        );
        // A line that calls a helper goes on after the helper's lines, and a recursive one after
        // its own inner passes have returned.
        let open = passes
            .iter()
            .rposition(|pass| pass.place == event.place && !pass.has_returned());
        match open.filter(|_| !begins) {
            Some(index) => passes[index].events.push(&event.kind),
            None if last.is_some_and(|last| passes.len() > last) => break,
            None => passes.push(Pass {
                place: event.place,
                events: vec![&event.kind],
            }),
        }
    }
    passes
}

impl Pass<'_> {
    fn has_returned(&self) -> bool {
        matches!(self.events.last(), Some(EventKind::Return(_)))
    }
}
