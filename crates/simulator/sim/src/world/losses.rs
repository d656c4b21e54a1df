//! Recently lost messages, which the stage draws.

use std::collections::VecDeque;

use crate::{MessageId, NodeId, Time};

/// The number of latest losses to keep.
const LOSSES_MAX: usize = 64;

/// A message that was lost.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Loss {
    /// The message.
    pub id: MessageId,
    /// The receiver.
    pub to: NodeId,
    /// When it was lost.
    pub at: Time,
    /// The fraction of its journey completed, from 0 to 1. A message that the network dropped on
    /// sending counts as halfway.
    pub way: f32,
}

impl Loss {
    /// Whether the network lost it as it was sent, so that it was never in flight.
    pub fn is_at_send(&self) -> bool {
        self.way == super::kernel::LOST_AT_FRACTION
    }
}

/// The latest losses, the oldest first. They are part of no trace and no fingerprint.
#[derive(Clone, Debug, Default)]
pub(crate) struct Losses(VecDeque<Loss>);

impl Losses {
    pub(crate) fn push(&mut self, loss: Loss) {
        if self.0.len() == LOSSES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(loss);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Loss> {
        self.0.iter()
    }

    pub(crate) fn size_bytes(&self) -> usize {
        self.0.capacity() * size_of::<Loss>()
    }
}
