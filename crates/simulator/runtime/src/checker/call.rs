//! The calls of nodes' handlers, as a run's trace shows them.

use faultline_sim::{Entry, Fault, Kind, MessageId, NodeId, Time};

use crate::Lab;
use crate::commands::Names;

/// One call of a node's handler.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Call {
    /// When the handler ran.
    pub at: Time,
    /// The node on which the handler ran.
    pub node: NodeId,
    /// A message that the call handled or sent, which distinguishes it from other calls at the same
    /// time.
    pub message: Option<MessageId>,
}

impl Call {
    /// The call that sent a message at this time.
    pub const fn sending(message: MessageId, at: Time) -> Self {
        Self {
            at,
            node: message.from,
            message: Some(message),
        }
    }

    /// The call that an entry belongs to; none for one that concerns the whole network.
    pub fn of(entry: &Entry) -> Option<Self> {
        Some(Self {
            at: entry.time,
            node: entry.node?,
            message: entry.kind.message_id(),
        })
    }

    /// The entries that begin a call at exactly this time, in order.
    pub fn triggers(lab: &Lab, at: Time) -> impl Iterator<Item = &Entry> {
        lab.entries(0, usize::MAX).filter(move |entry| {
            entry.time == at
                && matches!(
                    entry.kind,
                    Kind::Started
                        | Kind::Delivered { .. }
                        | Kind::TimerFired { .. }
                        | Kind::Commanded
                        | Kind::Faulted {
                            fault: Fault::Restart { .. }
                        }
                )
        })
    }
}

/// Describes the call that an entry begins, as in "n1 was handling a timer".
pub fn activity(entry: &Entry, names: Names) -> Option<String> {
    let label = || Some(entry.payload.as_ref()?.label());
    let what = match entry.kind {
        Kind::Faulted {
            fault: Fault::Restart { .. },
        } => "restarting".to_owned(),
        Kind::Delivered { from, .. } => format!("handling “{}” from {}", label()?, names.of(from)),
        Kind::TimerFired { .. } => "handling a timer".to_owned(),
        Kind::Commanded => format!("handling the command “{}”", label()?),
        _ => return None,
    };
    Some(format!("{} was {what}", names.of(entry.node?)))
}
