//! The nodes' log lines. The sequence diagram and the latest events are built from them.

use std::fmt::{self, Display};

use faultline_sim::NodeId;

use super::process::id;

/// An event in a node's log.
#[derive(Clone, Copy, Debug)]
pub enum Line {
    /// The node starts an election.
    Starts,
    /// The node declares itself leader.
    Leads,
    /// No winner was announced in time.
    Restarts,
    /// A lower node has called an election.
    ChallengedBy(NodeId),
    /// Another node has announced that it leads.
    NewLeader(NodeId),
    /// The leader has not answered a ping.
    LeaderIsDown(NodeId),
    /// A higher node answers again.
    IsBack(NodeId),
    /// The supposed leader says that it does not lead.
    DoesNotLead(NodeId),
}

/// The workshop's wording.
impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Starts => f.write_str("Initiating Election..."),
            Self::Leads => f.write_str("I am the LEADER 👑"),
            Self::Restarts => f.write_str("Election timed out. Restarting..."),
            Self::ChallengedBy(node) => write!(f, "Received Election from Node {}", id(node)),
            Self::NewLeader(node) => write!(f, "New Leader: {}", id(node)),
            Self::LeaderIsDown(node) => {
                write!(f, "Leader {} is DOWN. Starting election...", id(node))
            }
            Self::IsBack(node) => write!(f, "Node {} is back. Starting election...", id(node)),
            Self::DoesNotLead(node) => {
                write!(f, "Node {} does not lead. Starting election...", id(node))
            }
        }
    }
}
