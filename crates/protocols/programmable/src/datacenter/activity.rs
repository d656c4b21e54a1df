//! A worker's activities, with the words and colours that every view uses for them.

use faultline_sim::{NodeId, Time};
use faultline_view::Tone;

use super::process::{CONNECTIONS, Node};

/// A worker's current activity.
#[derive(Clone, Copy, PartialEq)]
pub enum Activity {
    Idle,
    Working,
    Saving,
    /// Waiting for a database that is busy, is down, or has not received the save.
    Waiting,
}

impl Activity {
    /// The busy activities, in the order of a worker's `spent` array.
    pub const ALL: [Self; 3] = [Self::Working, Self::Saving, Self::Waiting];

    /// The current activity of the worker `id`.
    pub fn of(nodes: &[Node], id: NodeId, now: Time, is_down: &dyn Fn(NodeId) -> bool) -> Self {
        let (Node::Worker(worker), false) = (&nodes[id.index()], is_down(id)) else {
            return Self::Idle;
        };
        let serves = |database: &NodeId| match &nodes[database.index()] {
            Node::Database(up) if !is_down(*database) => (0..CONNECTIONS).any(|connection| {
                let job = up.station.serving(connection, now).next();
                job.is_some_and(|(job, _)| job.about.0 == id)
            }),
            _ => false,
        };
        match worker.current.map(|current| current.unsaved) {
            None => Self::Idle,
            Some(None) => Self::Working,
            Some(_) if worker.saves_in.iter().any(serves) => Self::Saving,
            Some(_) => Self::Waiting,
        }
    }

    pub const fn word(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Working => "working",
            Self::Saving => "saving",
            Self::Waiting => "waiting",
        }
    }

    pub const fn tone(self) -> Tone {
        match self {
            Self::Idle => Tone::Hair,
            Self::Working => Tone::Series(1),
            Self::Saving => Tone::Series(0),
            Self::Waiting => Tone::Series(2),
        }
    }
}
