//! Which calls the learner steps through.

use serde::Serialize;

use crate::debugger::Line;
use crate::debugger::history::History;
use crate::trace::{Call, File, Origin};

/// The conditions that a call must meet.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Filter {
    /// The node that ran it.
    pub node: Option<String>,
    /// The function with which it began.
    pub handler: Option<String>,
    /// A line that it ran.
    pub line: Option<Line>,
}

impl Filter {
    /// The calls that match, in order. Those that only load the program or run the lesson's
    /// protocol are left out, unless they are asked for or there are no others.
    pub(crate) fn apply(&self, history: &History) -> Vec<usize> {
        let mut calls: Vec<_> = history
            .indices()
            .filter(|index| !history.call(*index).lines.is_empty())
            .filter(|index| self.has_node(history, *index))
            .filter(|index| self.has_handler(history.call(*index)))
            .filter(|index| self.has_line(history.call(*index)))
            .collect();
        let mut prefer = |is_wanted: fn(&Call) -> bool| {
            if calls.iter().any(|index| is_wanted(history.call(*index))) {
                calls.retain(|index| is_wanted(history.call(*index)));
            }
        };
        prefer(|call| !matches!(call.origin, Origin::Load(_)));
        if self.handler.is_none() && self.line.is_none() {
            prefer(runs_program);
        }
        calls
    }

    /// Changes the filter as little as necessary for a call to match.
    pub(crate) fn admit(&mut self, history: &History, index: usize) {
        if !self.has_node(history, index) {
            self.node = Some(history.node(index).to_owned()).filter(|node| !node.is_empty());
        }
        if !self.has_handler(history.call(index)) {
            self.handler = None;
        }
        if !self.has_line(history.call(index)) {
            self.line = None;
        }
    }

    fn has_node(&self, history: &History, index: usize) -> bool {
        self.node
            .as_deref()
            .is_none_or(|node| node == history.node(index))
    }

    fn has_handler(&self, call: &Call) -> bool {
        self.handler
            .as_deref()
            .is_none_or(|handler| *handler == *call.function)
    }

    fn has_line(&self, call: &Call) -> bool {
        self.line
            .is_none_or(|line| call.lines.binary_search(&line.into()).is_ok())
    }
}

/// Whether a call ran any of the learner's own lines.
pub fn runs_program(call: &Call) -> bool {
    call.lines.iter().any(|place| place.file == File::Program)
}
