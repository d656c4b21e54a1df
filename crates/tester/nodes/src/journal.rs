//! Records every message of a run, and whether it was delivered or dropped. The simulator's own
//! trace keeps only the latest entries.

use std::collections::BTreeMap;
use std::sync::Arc;

use faultline_sim::{DropReason, MessageId, NodeId, Time};

use crate::envelope;

/// Once the bodies total this many bytes, messages between nodes are abridged after they arrive.
const ABRIDGE_ABOVE_BYTES: usize = 64 << 20;

/// Whether a message was delivered or dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The run ended first.
    InFlight,
    /// It arrived at this time.
    Delivered(Time),
    /// The network dropped it at this time.
    Dropped(Time, DropReason),
}

/// A message between any two nodes, clients or services.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The sender.
    pub from: NodeId,
    /// The sender that the message names. A node that forwards a request may leave it unchanged.
    pub src: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// When it was sent.
    pub sent: Time,
    /// Its body as JSON.
    pub body: Arc<str>,
    /// Whether it was delivered or dropped.
    pub fate: Fate,
    /// Whether the network made it by duplicating another.
    pub is_copy: bool,
    /// Whether long fields of its body were cut short to save memory.
    pub is_abridged: bool,
}

impl Message {
    /// Its `type`; empty if it has none.
    pub fn kind(&self) -> String {
        envelope::kind(&self.body)
    }
}

#[derive(Default)]
pub struct Journal {
    pub messages: Vec<Message>,
    /// The total size of the messages' bodies.
    pub bytes: usize,
    in_flight: BTreeMap<MessageId, usize>,
}

impl Journal {
    /// Adds a message, and returns its index.
    pub fn send(
        &mut self,
        id: MessageId,
        src: NodeId,
        to: NodeId,
        sent: Time,
        body: Arc<str>,
    ) -> usize {
        let index = self.messages.len();
        self.bytes += body.len();
        self.in_flight.insert(id, index);
        self.messages.push(Message {
            from: id.from,
            src,
            to,
            sent,
            body,
            fate: Fate::InFlight,
            is_copy: false,
            is_abridged: false,
        });
        index
    }

    pub fn duplicate(&mut self, original: MessageId, copy: MessageId) {
        if let Some(&index) = self.in_flight.get(&original) {
            let Message {
                src,
                to,
                sent,
                body,
                ..
            } = self.messages[index].clone();
            let index = self.send(copy, src, to, sent, body);
            self.messages[index].is_copy = true;
        }
    }

    /// Records a message's fate, and returns its index.
    pub fn record_fate(&mut self, id: MessageId, fate: Fate) -> Option<usize> {
        let index = self.in_flight.remove(&id)?;
        self.messages[index].fate = fate;
        Some(index)
    }

    /// Abridges a message if the journal has grown large.
    pub fn compact(&mut self, index: usize) {
        if self.bytes > ABRIDGE_ABOVE_BYTES {
            let message = &mut self.messages[index];
            let short = envelope::abridged(&message.body);
            self.bytes = self.bytes + short.len() - message.body.len();
            message.is_abridged = short != message.body;
            message.body = short;
        }
    }
}
