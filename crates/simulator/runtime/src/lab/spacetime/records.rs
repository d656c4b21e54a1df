//! The records in a history: messages, nodes' local events, and faults.
//!
//! A run may produce a hundred thousand a second, of which few are drawn. So records keep the
//! kernel's raw data, and labels are formatted only for those that are drawn.

use std::fmt;
use std::rc::Rc;

use faultline_sim::{Described, DropReason, MessageId, Payload, Time};
use faultline_view::{DropPlace, Label, MessageFate};

use crate::commands::Names;

/// The longest value of a field that is part of a message's label.
const VALUE_CHARS_MAX: usize = 14;

/// The highest rank of a message.
pub const RANK_MAX: u32 = 32;

/// A message, and whether it was delivered or dropped.
#[derive(Clone, Debug)]
pub struct MessageRecord {
    pub entry: u64,
    pub id: MessageId,
    pub from: u32,
    pub to: u32,
    pub sent: Time,
    pub arrives: Option<Time>,
    /// Its original arrival time, if a fault has delayed it.
    pub planned: Option<Time>,
    pub carries: Carried,
    pub fate: MessageFate,
    /// The message that this is a copy of.
    pub original: Option<MessageId>,
    /// Whether a fault made this copy.
    pub by_fault: bool,
}

impl MessageRecord {
    /// When it was delivered or dropped or, if it is in flight, when it is due.
    pub fn end(&self) -> Time {
        match self.fate {
            MessageFate::InFlight => self.arrives.unwrap_or(self.sent),
            MessageFate::Delivered { at_ns } | MessageFate::Dropped { at_ns, .. } => Time(at_ns),
        }
    }

    /// An upper bound on its time in flight, in nanoseconds.
    pub fn length_ns(&self) -> u64 {
        let end = self.end().max(self.arrives.unwrap_or(self.sent));
        end.since(self.sent).as_nanos()
    }

    /// Its sampling priority, hashed from its trace entry's ID: half of all messages have rank 0, a
    /// quarter rank 1, and so on. Low ranks are left out first. The rank depends only on the
    /// message, so messages do not flicker as the window moves.
    pub fn rank(&self) -> u32 {
        // 2^64 divided by the golden ratio, odd: its multiples are spread evenly.
        let spread = self.entry.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (spread >> 24).trailing_zeros().min(RANK_MAX)
    }

    /// Its kind and its first field, e.g. "Transfer key_7".
    pub fn label(&self, names: Names) -> Label {
        match (&self.carries.0, self.original) {
            (Some(payload), _) => with_value(&payload.label(), &**payload),
            (None, Some(original)) => format!("copy of {}", names.message(original)).into(),
            (None, None) => "".into(),
        }
    }
}

/// The payload of a message, timer or command, if any.
#[derive(Clone, Default)]
pub struct Carried(pub Option<Rc<dyn Payload>>);

impl fmt::Debug for Carried {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Some(payload) => write!(f, "{}", Described(&**payload)),
            None => f.write_str("nothing"),
        }
    }
}

/// A journal entry: a message's state before a change.
#[derive(Clone, Debug)]
pub struct Change {
    pub at: Time,
    pub message: u64,
    pub arrives: Option<Time>,
    pub planned: Option<Time>,
    pub fate: MessageFate,
}

/// An event at one node that involves no message.
#[derive(Clone, Debug)]
pub struct Local {
    pub entry: u64,
    pub at: Time,
    pub kind: LocalKind,
    pub carries: Carried,
    /// The number of notes on its lane up to and including this event.
    pub notes: u32,
}

impl Local {
    /// Whether the node noted something.
    pub fn is_note(&self) -> bool {
        matches!(self.kind, LocalKind::Note(_))
    }

    /// A short description.
    pub fn label(&self) -> Label {
        let payload = self.carries.0.as_deref();
        let label = payload.map(Payload::label).unwrap_or_default();
        match (&self.kind, payload) {
            (LocalKind::Note(text), _) => text.clone(),
            (LocalKind::Disk, _) => "disk written".into(),
            (LocalKind::Timer, _) => format!("timer {label}").into(),
            (LocalKind::Command, Some(payload)) => with_value(&label.to_lowercase(), payload),
            (LocalKind::Command, None) => "".into(),
        }
    }
}

#[derive(Clone, Debug)]
pub enum LocalKind {
    Timer,
    Note(Label),
    Disk,
    /// A command was given to the node.
    Command,
}

/// A fault from the trace.
#[derive(Clone, Debug)]
pub struct FaultRecord {
    pub entry: u64,
    pub at: Time,
    pub text: Label,
}

/// Appends the payload's first field to a label, if that field is short.
fn with_value(label: &str, payload: &dyn Payload) -> Label {
    let mut first = None;
    payload.details(&mut |_, value| {
        if first.is_none() {
            first = Some(value.to_string());
        }
    });
    match first {
        Some(value) if value.len() <= VALUE_CHARS_MAX && !value.is_empty() => {
            format!("{label} {value}").into()
        }
        _ => label.into(),
    }
}

/// The fate of a message that was dropped, at its receiver or before.
pub fn lost(at: Time, why: DropReason, at_receiver: bool) -> MessageFate {
    MessageFate::Dropped {
        at_ns: at.as_nanos(),
        why: why.to_string().into(),
        place: match why {
            DropReason::Partition => DropPlace::AtTheCut,
            DropReason::Fault => DropPlace::OnTheWay,
            _ if at_receiver => DropPlace::AtTheReceiver,
            _ => DropPlace::OnTheWay,
        },
    }
}
