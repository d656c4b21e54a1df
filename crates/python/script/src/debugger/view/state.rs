//! A node's memory, disk and timers, and the local variables at an exception.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_runtime::text::{counted, grouped};
use faultline_runtime::{NodeReport, TimerReport};
use faultline_view::NodeStatus;
use serde::Serialize;

use super::{Link, call, words};
use crate::debugger::{Action, Debugger, values};
use crate::trace::{Change, Shape, State, Text, Value};

/// How many more parts of a value each click reveals.
pub const PARTS_PER_PAGE: usize = 200;
/// The length at which a closed container is cut short.
const PREVIEW_CHARS: usize = 60;
const CHANGES_MAX: usize = 3;
const FRAMES_MAX: usize = 8;

/// One node at the cursor.
#[derive(Debug, Serialize)]
pub struct StateView {
    /// Its name; empty for a program that runs on none.
    pub node: String,
    /// The moment that is shown.
    pub when: String,
    /// Why something is missing; usually empty.
    pub notice: String,
    /// Its memory, disk and timers, without those that are empty.
    pub groups: Vec<Group>,
}

/// Variables that belong together.
#[derive(Debug, Serialize)]
pub struct Group {
    /// Where they are kept.
    pub title: String,
    /// The variables, each followed by the parts that are open.
    pub rows: Vec<Row>,
}

/// A variable, a part of one, or a timer.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Row {
    /// The number of values that it is inside.
    pub depth: usize,
    /// Its name, which opens or closes it if it has parts.
    pub name: Link,
    /// Whether its parts follow; none if it has none.
    pub is_open: Option<bool>,
    /// Its value.
    pub value: String,
    /// Whether the selected call changed it.
    pub is_changed: bool,
    /// Whether a failed test blames its value.
    pub is_suspect: bool,
    /// How the selected call changed it, with a link to the previous change.
    pub difference: Option<Link>,
    /// The call and the line that last changed it.
    pub origin: Option<Link>,
    /// Compares it across nodes.
    pub compare: Option<Action>,
}

/// A node's state at the cursor.
pub struct Snapshot<'a> {
    pub last_call: Option<usize>,
    pub state: Option<&'a State>,
    pub report: Option<NodeReport>,
    /// Whether the node has restarted and run no handler since, so that the memory from `last_call`
    /// is gone.
    has_restarted: bool,
}

impl<'a> Snapshot<'a> {
    pub fn is_down(&self) -> bool {
        let report = self.report.as_ref();
        report.is_some_and(|report| report.status == NodeStatus::Down)
    }

    pub fn memory(&self) -> &'a [(Text, Rc<Value>)] {
        let state = self
            .state
            .filter(|_| !self.is_down() && !self.has_restarted);
        state.map_or(&[], |state| &state.memory)
    }

    pub fn disk(&self) -> &'a [(Text, Rc<Value>)] {
        self.state.map_or(&[], |state| &state.disk)
    }
}

impl Debugger {
    pub(super) fn snapshot(&self, node: &str) -> Snapshot<'_> {
        let history = &self.history;
        let last_call = history.calls_of(node, self.elapsed).next();
        Snapshot {
            last_call,
            state: last_call.and_then(|index| history.call(index).state.as_ref()),
            report: history.replay.node_at(node, self.cursor),
            has_restarted: last_call.is_some_and(|index| history.has_restarted(index, self.cursor)),
        }
    }

    pub(super) fn state_view(&self) -> StateView {
        let history = &self.history;
        let nodes = self.history.nodes();
        let inspected = self.inspected.as_deref();
        let node = inspected
            .filter(|node| nodes.contains(node))
            .or(self.selected.map(|index| history.node(index)))
            .or(self.filter.node.as_deref())
            .or(nodes.first().copied())
            .unwrap_or_default();
        let snapshot = self.snapshot(node);
        let current = self
            .selected
            .filter(|_| snapshot.last_call == self.selected);
        let before = current.and_then(|index| history.state_before(index));
        let before = before.cloned().unwrap_or_default();
        let tree = Tree {
            debugger: self,
            current,
            has_origins: true,
            can_compare: nodes.len() > 1,
        };
        let timers = snapshot.report.iter().flat_map(|report| &report.timers);
        let mut groups = vec![
            tree.group("Disk", &[], snapshot.disk(), &before.disk),
            tree.group("Memory", &[], snapshot.memory(), &before.memory),
            Group {
                title: "Timers".to_owned(),
                rows: timers.filter_map(|timer| self.timer(node, timer)).collect(),
            },
        ];
        groups.retain(|group| !group.rows.is_empty());
        let notice = if snapshot.is_down() {
            "This node is down. The crash took its memory and timers."
        } else if snapshot.last_call.is_some() && snapshot.state.is_none() {
            "This run is long. Step to one of this node\u{2019}s calls to load its variables."
        } else if groups.is_empty() {
            "The program keeps no variables between calls at this point."
        } else {
            ""
        };
        let is_at_call =
            |index: usize| history.is_timeless || history.moments[index].at == self.cursor.at;
        StateView {
            node: node.to_owned(),
            when: if !current.is_some_and(is_at_call) {
                format!("at {}", words::time(self.cursor.at))
            } else if self.pass.is_some() {
                "after the whole call, not this line".to_owned()
            } else {
                "after this call".to_owned()
            },
            notice: notice.to_owned(),
            groups,
        }
    }

    fn is_suspect(&self, path: &[String]) -> bool {
        let node = self.selected.map(|index| self.history.node(index));
        let is_same_node = self.inspected.is_none() || self.inspected.as_deref() == node;
        is_same_node && self.suspect.as_slice() == path
    }

    /// A timer's row; `None` if the system set the timer, rather than the program.
    fn timer(&self, node: &str, timer: &TimerReport) -> Option<Row> {
        let (_, name) = timer.fields.iter().find(|(field, _)| &**field == "name")?;
        let origin = self.history.timer_origin(node, name, self.elapsed);
        let remaining_ns = timer.due.as_nanos().saturating_sub(self.cursor.at);
        Some(Row {
            name: Link::plain(&**name),
            value: format!("in {}", words::time(remaining_ns)),
            is_changed: origin.is_some_and(|(call, _)| Some(call) == self.selected),
            origin: origin.map(|(call, place)| {
                let place = Some(place);
                words::change(&self.history, Change { call, place })
            }),
            ..Row::default()
        })
    }

    pub(super) fn locals(&self) -> Vec<Group> {
        let tree = Tree {
            debugger: self,
            current: None,
            has_origins: false,
            can_compare: false,
        };
        let failure = self.history.trace.failure.iter();
        let frames = failure.flat_map(|failure| failure.frames.iter().enumerate().rev());
        let groups = frames.take(FRAMES_MAX).map(|(depth, frame)| {
            let line = words::line(frame.place);
            let title = format!("Variables in {}, at {line}", frame.function);
            // Hide a node's `self`, whose attributes are already shown as its state.
            let mut locals = frame.locals.clone();
            locals.retain(|(name, value)| &**name != "self" || value.shape != Shape::Scalar);
            tree.group(&title, &[depth.to_string()], &locals, &[])
        });
        groups.filter(|group| !group.rows.is_empty()).collect()
    }
}

/// Lays values out as rows.
struct Tree<'a> {
    debugger: &'a Debugger,
    /// The call whose changes are marked.
    current: Option<usize>,
    has_origins: bool,
    can_compare: bool,
}

impl Tree<'_> {
    fn group(
        &self,
        title: &str,
        prefix: &[String],
        variables: &[(Text, Rc<Value>)],
        before: &[(Text, Rc<Value>)],
    ) -> Group {
        let mut rows = Vec::new();
        for (name, value) in variables {
            let name = [name.to_string()];
            let old = values::at(before, &name);
            self.add(&[prefix, &name].concat(), 0, value, old, &mut rows);
        }
        let title = title.to_owned();
        Group { title, rows }
    }

    fn add(
        &self,
        path: &[String],
        depth: usize,
        value: &Value,
        old: Option<&Value>,
        rows: &mut Vec<Row>,
    ) {
        let shown_count = self.debugger.expanded.get(path).copied().unwrap_or(0);
        let is_open = (values::size(value) > 0).then_some(shown_count > 0);
        let expand = |count| Action::Expand(path.to_vec(), count);
        let is_changed = Some(value.changed.call) == self.current;
        rows.push(Row {
            depth,
            name: Link {
                text: path.last().cloned().unwrap_or_default(),
                action: is_open.map(|is_open| expand(if is_open { 0 } else { PARTS_PER_PAGE })),
            },
            is_open,
            value: preview(value, is_open == Some(true)),
            is_changed,
            is_suspect: self.has_origins && self.debugger.is_suspect(path),
            difference: old.filter(|_| is_changed).map(|old| difference(old, value)),
            origin: self
                .has_origins
                .then(|| words::change(&self.debugger.history, value.changed)),
            compare: self
                .can_compare
                .then(|| Action::Compare(Some(path.to_vec()))),
        });
        if shown_count == 0 {
            return;
        }
        let old_parts: BTreeMap<_, _> = old.into_iter().flat_map(values::parts).collect();
        for (name, part) in values::parts(value).take(shown_count) {
            let old = old_parts.get(&name).copied();
            self.add(&[path, &[name]].concat(), depth + 1, part, old, rows);
        }
        let name = if value.items.len() > shown_count {
            let rest = grouped((values::size(value) - shown_count) as u64);
            Link::new(format!("{rest} more"), expand(shown_count + PARTS_PER_PAGE))
        } else if value.omitted > 0 {
            let rest = grouped(value.omitted as u64);
            Link::plain(format!("{rest} more left out: too large"))
        } else {
            return;
        };
        rows.push(Row {
            depth: depth + 1,
            name,
            ..Row::default()
        });
    }
}

fn preview(value: &Value, is_open: bool) -> String {
    if value.shape == Shape::Scalar {
        return value.text.to_string();
    }
    let size = counted(values::size(value) as u64, "item", "items");
    let text = values::repr(value, PREVIEW_CHARS);
    if is_open {
        format!("{}, {size}", value.text)
    } else if text.contains('\u{2026}') {
        format!("{text} ({size})")
    } else {
        text
    }
}

fn difference(old: &Value, new: &Value) -> Link {
    let has_parts = matches!(
        new.shape,
        Shape::List | Shape::Dict | Shape::Set | Shape::Object
    );
    let old_text = values::repr(old, PREVIEW_CHARS);
    if has_parts && old.shape == new.shape && old_text.contains('\u{2026}') {
        let mut changes = Vec::new();
        values::describe_changes("", Some(old), Some(new), &mut changes);
        let text = call::abridged(changes, CHANGES_MAX).join("; ");
        return Link::to(text, old.changed.call, old.changed.place);
    }
    Link::to(
        format!("was {old_text}"),
        old.changed.call,
        old.changed.place,
    )
}
