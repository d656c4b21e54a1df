//! The debugger's view, as plain data. `static/debugger/view.js` has the same types.

mod call;
mod comparison;
mod hash;
mod lines;
mod list;
mod output;
mod state;
mod words;

use std::collections::BTreeSet;

use faultline_runtime::text::{counted, grouped};
use serde::Serialize;

use crate::debugger::{Action, Debugger, Filter, Moment, Step};
use crate::trace::Place;
pub use call::{CallView, MessageView};
pub use comparison::{ComparedRow, Comparison};
pub use hash::HashRow;
pub use lines::{LineView, Note, NoteKind, PassView};
pub use list::{ListItem, Page};
pub use state::{Group, Row, StateView};

/// Everything that the debugger shows.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct View {
    /// Where the page's cursor should go.
    pub seek: Option<Moment>,
    /// Which calls are stepped through.
    pub filter: Filter,
    /// The nodes that the filter can be narrowed to.
    pub nodes: Vec<String>,
    /// The handlers that the filter can be narrowed to.
    pub handlers: Vec<String>,
    /// The number of calls that match.
    pub count: usize,
    /// The selected call's number among them, from 1.
    pub number: Option<usize>,
    /// Whether a matching call precedes the selected one.
    pub has_previous: bool,
    /// Whether a matching call follows the selected one.
    pub has_next: bool,
    /// The selected call.
    pub call: Option<CallView>,
    /// Why no call is selected, or what was left out; usually empty.
    pub notice: String,
    /// The message that is selected on the stage.
    pub message: Option<MessageView>,
    /// The matching calls around the selected one.
    pub calls: Page,
    /// The printed lines around the cursor.
    pub output: Page,
    /// One node's variables and timers.
    pub state: StateView,
    /// One variable on every node.
    pub comparison: Option<Comparison>,
    /// The call in which the program failed.
    pub failure: Option<Link>,
    /// The local variables at that moment, for the innermost function first.
    pub locals: Vec<Group>,
    /// How a hash was built; empty unless its function loops over the key.
    pub hash: Vec<HashRow>,
}

/// A text that may be clickable.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Link {
    /// The text.
    pub text: String,
    /// The action that a click sends.
    pub action: Option<Action>,
}

impl Link {
    fn plain(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            action: None,
        }
    }

    fn new(text: impl Into<String>, action: Action) -> Self {
        Self {
            text: text.into(),
            action: Some(action),
        }
    }

    fn to(text: impl Into<String>, call: usize, place: Option<Place>) -> Self {
        let line = place.map(Into::into);
        Self::new(text, Action::Select { call, line })
    }
}

impl Debugger {
    /// The current view.
    pub fn view(&self) -> View {
        let history = &self.history;
        let position = self
            .selected
            .and_then(|index| self.matches.binary_search(&index).ok());
        View {
            seek: (self.has_moved && !history.is_timeless).then_some(self.cursor),
            filter: self.filter.clone(),
            nodes: history.nodes().into_iter().map(str::to_owned).collect(),
            handlers: self.handlers(),
            count: self.matches.len(),
            number: position.map(|position| position + 1),
            has_previous: self.neighbour(Step::Previous).is_some(),
            has_next: self.neighbour(Step::Next).is_some(),
            call: self.selected.map(|index| self.call_view(index)),
            notice: self.notice(),
            message: self.message.and_then(|id| call::message(history, id)),
            calls: self.call_list(),
            output: self.output(),
            state: self.state_view(),
            comparison: self.comparison(),
            failure: history
                .fatal_call()
                .map(|index| Link::to(words::heading(history, index), index, None)),
            locals: self.locals(),
            hash: self.hash_rows().unwrap_or_default(),
        }
    }

    fn handlers(&self) -> Vec<String> {
        let history = &self.history;
        let node = self.filter.node.as_deref();
        let names: BTreeSet<_> = history
            .indices()
            .filter(|index| node.is_none_or(|node| node == history.node(*index)))
            .map(|index| &*history.call(index).function)
            .filter(|name| !name.is_empty())
            .collect();
        names.into_iter().map(str::to_owned).collect()
    }

    fn notice(&self) -> String {
        let trace = &self.history.trace;
        if trace.omitted_calls > 0 && (self.matches.is_empty() || self.elapsed == trace.calls.len())
        {
            return format!(
                "Only the first {} calls were traced, which leaves out {}.",
                grouped(trace.calls.len() as u64),
                grouped(trace.omitted_calls)
            );
        }
        let Some(index) = self.selected else {
            let node = self.filter.node.as_ref();
            let on_node = node.map(|node| format!(" on {node}")).unwrap_or_default();
            return match (self.filter.line, &trace.failure) {
                _ if !self.matches.is_empty() => "The first such call is still to come.".to_owned(),
                (Some(line), _) => format!("Line {} never ran{on_node} in this run.", line.number),
                (None, Some(_)) => "The program failed before it was called.".to_owned(),
                (None, None) => format!("Your program was never called{on_node} in this run."),
            };
        };
        let call = self.history.call(index);
        match lines::omitted(call) {
            _ if call.lines.is_empty() => "No line of your program ran.".to_owned(),
            _ if call.events.is_none() => {
                "This run is long. Step to a call to load its values.".to_owned()
            }
            0 => String::new(),
            count => format!(
                "This call is long, so {} left out of its middle.",
                counted(count, "line is", "lines are")
            ),
        }
    }
}
