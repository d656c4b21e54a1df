//! The debugger's state (the selected call, the filter and the cursor), and how each action changes
//! it.

use std::collections::BTreeMap;

use faultline_sim::{MessageId, Time};

use crate::Python;
use crate::debugger::history::History;
use crate::debugger::{Action, Filter, Line, Moment, Step, Subject, View, passes};
use crate::trace::{Focus, Origin, Value};

/// A traced run, and the learner's selection in it.
pub struct Debugger {
    pub(crate) subject: Subject,
    pub(crate) history: History,
    /// The index of the call around which the run was last traced again. That is only needed if the
    /// run is too large to keep every call's details.
    refocused: Option<usize>,
    pub(crate) filter: Filter,
    /// The calls that match the filter.
    pub(crate) matches: Vec<usize>,
    pub(crate) cursor: Moment,
    /// The number of calls that have run up to the cursor's position.
    pub(crate) elapsed: usize,
    pub(crate) selected: Option<usize>,
    /// How far the learner has stepped through the selected call's lines.
    pub(crate) pass: Option<usize>,
    /// The source line to focus on, set by a link, the line filter or a failed test's evidence.
    pub(crate) highlighted_line: Option<Line>,
    /// Whether the last action selected a call, so that the page's cursor should follow.
    pub(crate) has_moved: bool,
    /// The message that is selected on the stage.
    pub(crate) message: Option<MessageId>,
    /// The node whose state is shown, if not the selected call's.
    pub(crate) inspected: Option<String>,
    /// The number of children shown for each expanded value, keyed by the value's path.
    pub(crate) expanded: BTreeMap<Vec<String>, usize>,
    pub(crate) compared: Option<Vec<String>>,
    /// The variable that a failed test blames, until another call is selected.
    pub(crate) suspect: Option<String>,
}

impl Debugger {
    /// Traces `subject`, and opens the debugger at `cursor`. The filter and the expanded values of
    /// an `earlier` debugger are kept where they still apply.
    pub fn open(python: &Python, subject: Subject, cursor: Moment, earlier: Option<Self>) -> Self {
        // Taking `earlier` apart also frees its trace before the next one is made.
        let (mut filter, expanded, compared, earlier_call) = earlier
            .map(|old| (old.filter, old.expanded, old.compared, old.selected))
            .unwrap_or_default();
        let history = History::new(python, &subject, Focus::Time(Time::from_nanos(cursor.at)));
        filter.line = None;
        if filter.apply(&history).is_empty() {
            filter = Filter::default();
        }
        let mut debugger = Self {
            subject,
            matches: filter.apply(&history),
            history,
            refocused: None,
            filter,
            cursor,
            elapsed: 0,
            selected: None,
            pass: None,
            highlighted_line: None,
            has_moved: false,
            message: None,
            inspected: None,
            expanded,
            compared,
            suspect: None,
        };
        debugger.follow_cursor(cursor);
        if let Some(fatal) = debugger.history.fatal_call() {
            debugger.select(fatal);
        } else if debugger.history.is_timeless {
            let same = earlier_call.filter(|index| debugger.matches.contains(index));
            debugger.select_if_some(same.or(debugger.matches.first().copied()));
        }
        debugger
    }

    /// Applies an action, and returns the new view. The engine is only used if a very large run
    /// must be traced again.
    pub fn update(&mut self, python: &Python, action: Action) -> View {
        self.has_moved = false;
        match action {
            Action::Cursor(moment) => self.follow_cursor(moment),
            Action::Begin => self.select_if_some(self.selected.or_else(|| self.nearest_match())),
            Action::Call(step) => self.select_if_some(self.neighbour(step)),
            Action::Number(number) => {
                self.select_if_some(self.matches.iter().take(number.max(1)).next_back().copied());
            }
            Action::Line(step) => self.step_line(step),
            Action::Pass(pass) => self.pass = pass.filter(|pass| *pass < self.pass_count()),
            Action::Select { call, line } => {
                self.select_if_some(self.history.indices().contains(&call).then_some(call));
                self.highlighted_line = line;
            }
            Action::OnlyNode(node) => self.only_node(node),
            Action::OnlyHandler(handler) => {
                self.filter.handler = handler;
                self.filter.line = None;
                self.refilter();
            }
            Action::OnlyLine(line) => self.only_line(line),
            Action::Message(name) => {
                self.message = name.and_then(|name| self.history.message(&name));
            }
            Action::Evidence {
                at,
                node,
                message,
                key,
                variable,
                suspect,
            } => {
                self.show_evidence(at, node, message.as_deref(), key.as_deref());
                self.compared = variable
                    .and_then(|word| self.variable_named(self.selected?, &word))
                    .map(|(name, _)| vec![name.to_owned()]);
                self.suspect = suspect.and_then(|word| self.show_suspect(&word));
            }
            Action::Inspect(node) => self.inspected = Some(node),
            Action::Expand(path, count) => _ = self.expanded.insert(path, count),
            Action::Compare(path) => self.compared = path,
        }
        if self.has_moved {
            self.refocus(python);
        }
        self.view()
    }

    /// The call that a step would select.
    pub(crate) fn neighbour(&self, step: Step) -> Option<usize> {
        let mut matches = self.matches.iter().copied();
        match step {
            Step::Previous => matches.rfind(|index| Some(*index) < self.selected),
            Step::Next => matches.find(|index| Some(*index) > self.selected),
        }
    }

    /// The number of lines that the selected call ran, as far as they were kept.
    pub(crate) fn pass_count(&self) -> usize {
        self.selected
            .map_or(0, |index| passes::of(self.history.call(index), None).len())
    }

    fn follow_cursor(&mut self, cursor: Moment) {
        // Several calls can share a moment, and the cursor cannot say which is meant. So keep the
        // selected call while the cursor is at its moment.
        let is_on_selected = self.selected.is_some_and(|index| {
            let moment = self.history.moments[index];
            self.elapsed == index + 1
                && moment.at == cursor.at
                && (moment.entry.is_none() || moment.entry == cursor.entry)
        });
        self.cursor = cursor;
        if !is_on_selected && !self.history.is_timeless {
            self.elapsed = self.history.count_until(cursor);
            let latest = self.latest_match();
            if latest != self.selected {
                self.selected = latest;
                self.pass = None;
                self.highlighted_line = None;
                self.suspect = None;
            }
        }
    }

    /// The last matching call that has run by the cursor.
    fn latest_match(&self) -> Option<usize> {
        let mut matches = self.matches.iter().copied();
        matches.rfind(|index| *index < self.elapsed)
    }

    fn nearest_match(&self) -> Option<usize> {
        self.latest_match().or(self.matches.first().copied())
    }

    fn select(&mut self, index: usize) {
        self.filter.admit(&self.history, index);
        self.matches = self.filter.apply(&self.history);
        self.selected = Some(index);
        self.elapsed = index + 1;
        self.pass = None;
        self.highlighted_line = self.filter.line;
        self.inspected = None;
        self.message = None;
        self.suspect = None;
        self.cursor = self.history.moments[index];
        self.has_moved = true;
    }

    fn select_if_some(&mut self, index: Option<usize>) {
        if let Some(index) = index {
            self.select(index);
        }
    }

    fn refilter(&mut self) {
        self.matches = self.filter.apply(&self.history);
        self.selected = None;
        self.pass = None;
        self.highlighted_line = None;
        self.select_if_some(self.nearest_match());
    }

    fn only_node(&mut self, node: Option<String>) {
        self.filter.node = node;
        if self.filter.apply(&self.history).is_empty() {
            self.filter.handler = None;
        }
        self.refilter();
    }

    fn only_line(&mut self, line: Option<Line>) {
        // Reset the other filters, or a line that only other nodes ran would seem never to have
        // run.
        if line.is_some() {
            self.filter = Filter::default();
        }
        self.filter.line = line;
        self.refilter();
    }

    /// Stepping past the first or the last line selects the call as a whole.
    fn step_line(&mut self, step: Step) {
        let count = self.pass_count();
        let pass = match step {
            Step::Previous => self.pass.unwrap_or(count).checked_sub(1),
            Step::Next => Some(self.pass.map_or(0, |pass| pass + 1)),
        };
        self.pass = pass.filter(|pass| *pass < count);
    }

    fn show_evidence(
        &mut self,
        at: u64,
        node: Option<String>,
        message: Option<&str>,
        key: Option<&str>,
    ) {
        let history = &self.history;
        self.filter = Filter {
            node: node.filter(|node| history.nodes().contains(&node.as_str())),
            ..Filter::default()
        };
        self.matches = self.filter.apply(history);
        let moment = Moment { at, entry: None };
        self.elapsed = history.count_until(moment);
        let message_call = message.and_then(|name| {
            let id = history.message(name)?;
            let calls = [history.handler(id), history.sender(id).map(|from| from.0)];
            let mut calls = calls.into_iter().flatten();
            calls.find(|index| {
                let node = self.filter.node.as_deref();
                history.moments[*index].at <= at
                    && node.is_none_or(|node| node == history.node(*index))
            })
        });
        let key_call = key.and_then(|key| {
            let argument = format!("{key:?}");
            let mut calls = history.trace.calls.iter();
            calls.position(|call| {
                // Match only the start of the arguments, because parameters with defaults, such as
                // a seed, may follow the key.
                let values = call.arguments.split_once('=').unwrap_or_default().1;
                call.origin == Origin::Batch && values.starts_with(&argument)
            })
        });
        let fatal = history.fatal_call();
        let fatal = fatal.filter(|index| history.moments[*index].at <= at);
        let first = self.matches.first().filter(|_| history.is_timeless);
        // A program that drives the run may finish one operation and begin the next at the same
        // time. Take its first call at that time, which is the one that finished.
        let resumed = history.indices().find(|index| {
            history.call(*index).origin == Origin::Driver && history.moments[*index].at == at
        });
        let evidence_call = message_call.or(key_call).or(first.copied()).or(resumed);
        let call = fatal.or(evidence_call).or(self.latest_match());
        let elapsed = self.elapsed;
        self.selected = None;
        self.select_if_some(call);
        // If no call is tied to the failure, move the cursor to the failure's own time, which may
        // be much later than the latest call.
        if call.is_none() || self.cursor.at < at && fatal.or(evidence_call).is_none() {
            self.cursor = moment;
            self.elapsed = elapsed;
            self.has_moved = true;
        }
    }

    /// Points at the line that changed a variable at the selected moment, if one did. Returns the
    /// variable's full name.
    fn show_suspect(&mut self, word: &str) -> Option<String> {
        let selected = self.selected?;
        let at = self.history.moments[selected].at;
        // A node that resumes after a pause runs several calls at the same time, so the change may
        // be in one of the others.
        let simultaneous = (self.matches.iter().copied().rev())
            .filter(|index| self.history.moments[*index].at == at);
        let change = [selected]
            .into_iter()
            .chain(simultaneous)
            .find_map(|index| {
                let (_, value) = self.variable_named(index, word)?;
                (value.changed.call == index).then_some(value.changed)
            });
        if let Some(change) = change {
            self.select(change.call);
            self.highlighted_line = change.place.map(Line::from);
        }
        let (name, _) = self.variable_named(self.selected?, word)?;
        Some(name.to_owned())
    }

    /// The variable with this name after a call, or else the largest whose name contains the word.
    fn variable_named(&self, call: usize, word: &str) -> Option<(&str, &Value)> {
        let state = self.history.call(call).state.as_ref()?;
        let variables = state.disk.iter().chain(state.memory.iter());
        let is_exact = |name: &str| name.split(['.', '"']).any(|part| part == word);
        let (name, value) = variables
            .filter(|(name, _)| name.contains(word))
            .max_by_key(|(name, value)| (is_exact(name), value.items.len()))?;
        Some((name, value))
    }

    fn refocus(&mut self, python: &Python) {
        let Some(index) = self.selected.filter(|index| self.refocused != Some(*index)) else {
            return;
        };
        let call = self.history.call(index);
        if call.events.is_some() && (call.omitted_prints == 0 || !call.prints.is_empty()) {
            return;
        }
        self.refocused = Some(index);
        // Drop the old trace first, because two would not fit in memory together.
        self.history = History::default();
        self.history = History::new(python, &self.subject, Focus::Call(index));
        self.matches = self.filter.apply(&self.history);
        self.selected = self.history.indices().contains(&index).then_some(index);
        self.elapsed = self.elapsed.min(self.history.indices().len());
    }
}
