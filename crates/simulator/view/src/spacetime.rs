//! The space-time diagram as plain data: a lane for each node, an arrow for each message.
//!
//! Times are whole nanoseconds from the start of the run.
//! The run is known up to `known_ns`, which may be after the cursor: a rewound run still shows what
//! came next.

use serde::Serialize;

use crate::panel::{Label, NodeStatus, Tone};

/// The lane number of nodes that have no lane of their own; see [`SpaceTime::others`].
pub const OTHERS: u32 = u32::MAX;

/// The events and messages of a window of time.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTime {
    /// The title above the picture; may be empty.
    pub title: Label,
    /// The nodes shown, top to bottom.
    pub lanes: Vec<SpaceTimeLane>,
    /// How many nodes have no lane of their own. One lane beneath the others, whose number is
    /// [`OTHERS`], stands for them all.
    pub others: u32,
    /// Where the window begins.
    pub from_ns: u64,
    /// Where the window ends.
    pub to_ns: u64,
    /// The time of the cursor.
    pub cursor_ns: u64,
    /// The end of the known part of the run. Later times are greyed out.
    pub known_ns: u64,
    /// The start of the known part, since a long run's beginning may have been discarded. Earlier
    /// times are greyed out.
    pub since_ns: u64,
    /// The messages in flight during the window, in the order in which they were sent.
    pub messages: Vec<SpaceTimeMessage>,
    /// The nodes' local events.
    pub events: Vec<LaneEvent>,
    /// Faults and commands, by time.
    pub marks: Vec<SpaceTimeMark>,
    /// The network partitions.
    pub partitions: Vec<PartitionSpan>,
    /// The first response that is not linearizable.
    pub unexplained: Option<UnexplainedAnswer>,
    /// The number of messages in the window that were left out because there are too many.
    pub hidden: u64,
    /// The reader's selection.
    pub selected: Selection,
}

/// A node of a [`SpaceTime`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTimeLane {
    /// The name commands use, e.g. "D" or "3".
    pub name: Label,
    /// The text shown beside the lane, e.g. "D".
    pub label: Label,
    /// The node's own tone.
    pub tone: Tone,
    /// When the node first started.
    pub since_ns: u64,
    /// The intervals in which it was down or paused, in order and disjoint.
    pub stops: Vec<StatusSpan>,
}

/// An interval in which a node was down or paused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct StatusSpan {
    /// Its start.
    pub from_ns: u64,
    /// Its end; `None` if it has not ended.
    pub to_ns: Option<u64>,
    /// Crashed or paused.
    pub status: NodeStatus,
}

/// A message of a [`SpaceTime`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTimeMessage {
    /// How commands name it, e.g. "A.17".
    pub id: Label,
    /// The sender's lane.
    pub from: u32,
    /// The receiver's lane.
    pub to: u32,
    /// When it was sent.
    pub sent_ns: u64,
    /// When it reaches the receiver, or would have; `None` if the network lost it at once.
    pub arrives_ns: Option<u64>,
    /// Its original arrival time, if a command held it back.
    pub planned_ns: Option<u64>,
    /// Its description, e.g. "Transfer key_7".
    pub label: Label,
    /// Its tone, e.g. its sender's.
    pub tone: Tone,
    /// Its fate, as far as is known.
    pub fate: MessageFate,
    /// Whether it is a duplicate of another message.
    pub copy: bool,
    /// The command on the timeline that dropped, delayed or copied it, if one did.
    pub command: Option<u64>,
}

impl SpaceTimeMessage {
    /// The time at which it was handled or lost, or is due. For a message that was lost at once,
    /// this is when it was sent.
    #[must_use]
    pub fn end_ns(&self) -> u64 {
        match self.fate {
            MessageFate::InFlight => self.arrives_ns.unwrap_or(self.sent_ns),
            MessageFate::Delivered { at_ns } | MessageFate::Dropped { at_ns, .. } => at_ns,
        }
    }
}

/// The fate of a message.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "fate")]
pub enum MessageFate {
    /// In transit, or waiting for a paused receiver.
    #[default]
    InFlight,
    /// The receiver handled it.
    Delivered {
        /// The time of delivery.
        at_ns: u64,
    },
    /// It was lost.
    Dropped {
        /// The time of the loss.
        at_ns: u64,
        /// The reason, e.g. "receiver is down".
        why: Label,
        /// Where it was lost.
        place: DropPlace,
    },
}

/// Where a message was lost.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DropPlace {
    /// Between the nodes.
    #[default]
    OnTheWay,
    /// Where the network is cut.
    AtTheCut,
    /// At the receiver.
    AtTheReceiver,
}

/// A node's local event. Several that are close together are merged into one.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LaneEvent {
    /// The trace entry of the first event.
    pub id: u64,
    /// The node's lane.
    pub lane: u32,
    /// The time of the first event.
    pub from_ns: u64,
    /// The time of the last event.
    pub to_ns: u64,
    /// The number of events.
    pub count: u32,
    /// The first event's description, e.g. "timer Announce".
    pub label: Label,
    /// Whether it is a note, which is drawn differently from a timer.
    pub note: bool,
}

/// A fault or a command of a [`SpaceTime`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SpaceTimeMark {
    /// Its id in this diagram: a command's, e.g. "3", or a trace entry's, e.g. "e120".
    pub id: Label,
    /// The affected node's lane; `None` if it concerns several nodes, or the network.
    pub lane: Option<u32>,
    /// Its time.
    pub at_ns: u64,
    /// Its kind.
    pub kind: MarkKind,
    /// Its description, e.g. "crash B".
    pub label: Label,
    /// The command on the timeline; `None` for an automatic event, e.g. a planned change.
    pub command: Option<u64>,
    /// The reason that it was refused; `None` if it took effect, or has not been applied yet.
    pub refused: Option<Label>,
}

/// The kind of a mark.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MarkKind {
    /// A node crashed.
    Crash,
    /// A node restarted.
    Restart,
    /// A node paused.
    Pause,
    /// A paused node resumed.
    Resume,
    /// The network was partitioned.
    Partition,
    /// The network was healed.
    Heal,
    /// A fault acted on one message.
    Message,
    /// Any other fault, such as loss, latency, a slow node or clock drift.
    Network,
    /// One of the system's own commands.
    #[default]
    Command,
}

/// An interval in which the network was partitioned.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct PartitionSpan {
    /// Its start.
    pub from_ns: u64,
    /// Its end; `None` if it has not ended.
    pub to_ns: Option<u64>,
    /// The groups as text, e.g. "A,B|C,D".
    pub label: Label,
    /// The side on which each lane is: nodes of different sides do not reach each other.
    pub sides: Vec<u32>,
}

/// A store's response that no valid order of the operations explains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct UnexplainedAnswer {
    /// The lane of the client that received it.
    pub lane: u32,
    /// The time of the request.
    pub from_ns: u64,
    /// The time of the response.
    pub to_ns: u64,
}

/// The reader's selection in a diagram.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "selected", content = "id")]
pub enum Selection {
    /// Nothing in particular.
    #[default]
    None,
    /// A message, by its id.
    Message(Label),
    /// A mark, by its id.
    Mark(Label),
    /// A node, by its name.
    Node(Label),
}

impl Selection {
    /// Whether it is this message.
    #[must_use]
    pub fn is_message(&self, id: &str) -> bool {
        matches!(self, Self::Message(selected) if &**selected == id)
    }

    /// Whether it is this mark.
    #[must_use]
    pub fn is_mark(&self, id: &str) -> bool {
        matches!(self, Self::Mark(selected) if &**selected == id)
    }

    /// Whether it is this node.
    #[must_use]
    pub fn is_node(&self, name: &str) -> bool {
        matches!(self, Self::Node(selected) if &**selected == name)
    }
}

impl SpaceTime {
    /// The name of a lane, "other nodes" for [`OTHERS`].
    #[must_use]
    pub fn lane_name(&self, lane: u32) -> &str {
        match self.lanes.get(lane as usize) {
            Some(lane) => &lane.name,
            None => "other nodes",
        }
    }

    /// The selected message, if it is in the window.
    #[must_use]
    pub fn selected_message(&self) -> Option<&SpaceTimeMessage> {
        self.messages
            .iter()
            .find(|message| self.selected.is_message(&message.id))
    }

    /// The selected mark, if there is one.
    #[must_use]
    pub fn selected_mark(&self) -> Option<&SpaceTimeMark> {
        self.marks
            .iter()
            .find(|mark| self.selected.is_mark(&mark.id))
    }
}

/// Chooses which of many lanes to show: the required ones, then the busiest, then the earliest.
///
/// Each entry of `lanes` says whether that lane is required, and how busy it is. At most `limit`
/// are chosen, and the result has an entry for each lane.
#[must_use]
pub fn choose_lanes(lanes: &[(bool, u32)], limit: usize) -> Vec<bool> {
    let mut order: Vec<usize> = (0..lanes.len()).collect();
    // The sort is stable, so ties keep their order.
    order.sort_by_key(|&index| core::cmp::Reverse(lanes[index]));
    let mut chosen = vec![false; lanes.len()];
    for index in order.into_iter().take(limit) {
        chosen[index] = true;
    }
    chosen
}
