//! Detects that a program uses the network as a star, with one node as the hub.

use faultline_sim::NodeId;

/// Detects a node through which all messages pass. A hub collects before it distributes, so only
/// the receiver of the first message is a candidate.
#[derive(Clone, Debug, Default)]
pub struct HubDetector {
    candidate: Option<NodeId>,
    messages: u32,
    is_bypassed: bool,
}

impl HubDetector {
    /// Notes a message between two nodes.
    pub fn record(&mut self, from: NodeId, to: NodeId) {
        let candidate = *self.candidate.get_or_insert(to);
        self.is_bypassed |= from != candidate && to != candidate;
        self.messages = self.messages.saturating_add(1);
    }

    /// The node that sent or received every message, once there are more messages than nodes.
    pub fn hub(&self, nodes: u32) -> Option<NodeId> {
        self.candidate
            .filter(|_| !self.is_bypassed && self.messages > nodes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hub_of(messages: &[(u32, u32)]) -> Option<NodeId> {
        let mut detector = HubDetector::default();
        for (from, to) in messages {
            detector.record(NodeId(*from), NodeId(*to));
        }
        detector.hub(3)
    }

    #[test]
    fn a_node_is_the_hub_until_a_message_bypasses_it() {
        let messages = [(0, 2), (1, 2), (2, 0), (2, 1), (0, 1)];
        assert_eq!(hub_of(&messages[..2]), None);
        assert_eq!(hub_of(&messages[..4]), Some(NodeId(2)));
        assert_eq!(hub_of(&messages), None);
    }

    #[test]
    fn an_acknowledged_broadcast_does_not_make_its_sender_a_hub() {
        assert_eq!(hub_of(&[(0, 1), (0, 2), (1, 0), (2, 0)]), None);
    }
}
