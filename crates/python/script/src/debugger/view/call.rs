//! The selected call: what triggered it, what it changed and what it sent.

use faultline_runtime::text::grouped;
use faultline_sim::{Entry, Kind, MessageId};
use serde::Serialize;

use super::{LineView, Link, lines, words};
use crate::debugger::filter::runs_program;
use crate::debugger::history::History;
use crate::debugger::replay::Delivery;
use crate::debugger::{Debugger, Line, passes, values};
use crate::trace::{EventKind, File, Origin, State};

const CHANGES_MAX: usize = 20;
const WAITS_MAX: usize = 4;

/// One call in full.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CallView {
    /// Its index in the run.
    pub index: usize,
    /// Its node; empty for none.
    pub node: String,
    /// Its node, time and trigger.
    pub heading: String,
    /// The fields of its message, or its arguments.
    pub input: String,
    /// The lines that sent its message or set its timer, and the other parts of an `async` handler.
    pub related: Vec<Link>,
    /// How it changed the program's variables; none if that is not known.
    pub changes: Option<Vec<String>>,
    /// Its messages.
    pub sent: Vec<MessageView>,
    /// The lines that ran, including those before the wait that this call resumes from.
    pub lines: Vec<LineView>,
    /// The first and the last line of each function that ran.
    pub functions: Vec<(Line, u32)>,
    /// The line to bring into view.
    pub focus: Option<Line>,
    /// Whether the learner asked for the `focus` line, in which case it is highlighted.
    pub is_pointed: bool,
    /// How far the learner has stepped through its lines.
    pub pass: Option<usize>,
    /// How many such steps there are.
    pub passes: usize,
}

/// A message, with links to its sender and its handler.
#[derive(Debug, Serialize)]
pub struct MessageView {
    /// Its type and receiver.
    pub title: String,
    /// Its fields.
    pub fields: String,
    /// The line that sent it, if the program did.
    pub sender: Option<Link>,
    /// The call that handled it, or what else became of it.
    pub fate: Link,
}

impl Debugger {
    pub(super) fn call_view(&self, index: usize) -> CallView {
        let history = &self.history;
        let call = self.history.call(index);
        let passes = passes::of(call, self.pass);
        let stepped = self.pass.and(passes.last()).map(|pass| pass.place.into());
        let highlighted_line = stepped.or(self.highlighted_line);
        let mut places = passes.iter().map(|pass| pass.place);
        let first = places.find(|place| place.file == File::Program || !runs_program(call));
        let first = lines::fatal_place(history, index)
            .or(first)
            .or(call.lines.first().copied());
        let sent = history.sent(index).into_iter();
        CallView {
            index,
            node: history.node(index).to_owned(),
            heading: words::heading(history, index),
            input: input(history, index),
            related: related(history, index),
            changes: changes(history, index),
            sent: sent
                .filter_map(|(_, entry)| message_view(history, entry))
                .collect(),
            lines: lines::of(history, index, &passes, self.pass.is_none()),
            functions: lines::functions(&passes, lines::reaches_function_start(history, index)),
            focus: highlighted_line.or(first.map(Into::into)),
            is_pointed: highlighted_line.is_some(),
            pass: self.pass,
            passes: self.pass_count(),
        }
    }
}

/// A call's arguments, or the fields of its message or command.
pub fn input(history: &History, index: usize) -> String {
    let is_handler = history
        .turn_context(index)
        .is_some_and(|turn| turn.is_handler);
    match history.trigger(index) {
        Some(entry)
            if is_handler && matches!(entry.kind, Kind::Delivered { .. } | Kind::Commanded) =>
        {
            words::fields(entry)
        }
        Some(_) => history.call(index).arguments.to_string(),
        None => String::new(),
    }
}

fn related(history: &History, index: usize) -> Vec<Link> {
    let sender = history.received(index).and_then(|id| sender(history, id));
    let timer = history.trigger(index).and_then(|entry| {
        let name = words::timer_name(entry)?;
        let (call, place) = history.timer_origin(history.node(index), &name, index)?;
        let text = format!("set by {}", words::line(place));
        Some(Link::to(text, call, Some(place)))
    });
    let earlier = history.call(index).resumes.map(|call| {
        let mut events = history.call(call).events.iter().flatten();
        let wait = events.find(|event| event.kind == EventKind::Suspend);
        Link::to("before the wait", call, wait.map(|event| event.place))
    });
    let continuations = history.continuations(index);
    let later = continuations.iter().take(WAITS_MAX).map(|call| {
        let text = match continuations {
            [_] => "after the wait".to_owned(),
            _ => format!("after the wait for {}", words::trigger(history, *call)),
        };
        Link::to(text, *call, None)
    });
    [sender, timer, earlier]
        .into_iter()
        .flatten()
        .chain(later)
        .collect()
}

fn changes(history: &History, index: usize) -> Option<Vec<String>> {
    let call = history.call(index);
    let empty = State::default();
    let after = call.state.as_ref()?;
    let before = match history.state_before(index) {
        None if matches!(call.origin, Origin::Turn(turn) if turn.number > 0) => return None,
        before => before.unwrap_or(&empty),
    };
    let mut changes = Vec::new();
    for (old, new) in [(&before.disk, &after.disk), (&before.memory, &after.memory)] {
        for (name, value) in new.iter().filter(|(_, value)| value.changed.call == index) {
            let earlier = values::at(old, &[name.to_string()]);
            values::describe_changes(name, earlier, Some(value), &mut changes);
        }
        for (name, value) in old.iter() {
            if new.iter().all(|(new_name, _)| new_name != name) {
                values::describe_changes(name, Some(value), None, &mut changes);
            }
        }
    }
    Some(abridged(changes, CHANGES_MAX))
}

/// Truncates a list to `max_items`, and appends an item that counts the rest.
pub fn abridged(mut items: Vec<String>, max_items: usize) -> Vec<String> {
    if items.len() > max_items {
        let rest = items.split_off(max_items).len();
        items.push(format!("and {} more", grouped(rest as u64)));
    }
    items
}

/// A message that the program sent or handled.
pub fn message(history: &History, id: MessageId) -> Option<MessageView> {
    if let Some(handler) = history.handler(id) {
        return message_view(history, history.trigger(handler)?);
    }
    let mut sent = history.sent(history.sender(id)?.0).into_iter();
    let (_, entry) = sent.find(|(_, entry)| entry.kind.message_id() == Some(id))?;
    message_view(history, entry)
}

/// The view of the message in a trace entry for a send or a delivery.
pub fn message_view(history: &History, entry: &Entry) -> Option<MessageView> {
    let (id, to) = match entry.kind {
        Kind::Sent { id, to, .. } => (id, to),
        Kind::Delivered { id, .. } => (id, entry.node?),
        _ => return None,
    };
    let fate = match (history.handler(id), history.replay.deliveries.get(&id)) {
        (Some(call), _) => {
            let text = format!("handled at {}", words::time_of(history, call));
            Link::to(text, call, None)
        }
        (_, Some(Delivery::Delivered(at))) => {
            Link::plain(format!("arrived at {}", words::time(at.as_nanos())))
        }
        (_, Some(Delivery::Dropped(why))) => Link::plain(format!("never arrived ({why})")),
        (_, None) => Link::plain("still in flight when the run ends"),
    };
    Some(MessageView {
        title: format!("{} to {}", words::label(entry), history.names().of(to)),
        fields: words::fields(entry),
        sender: sender(history, id),
        fate,
    })
}

fn sender(history: &History, id: MessageId) -> Option<Link> {
    let (call, place) = history.sender(id)?;
    let by = place.map_or_else(|| history.node(call).to_owned(), words::line);
    Some(Link::to(format!("sent by {by}"), call, place))
}
