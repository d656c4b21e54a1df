//! Measurements of a run for the headline and experiments, beyond its metrics.

use faultline_runtime::{Lab, Scene};

use super::Quorum;

/// Measurements of a run beyond its metrics.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Summary {
    /// The reads and the writes that have neither succeeded nor failed, although a healthy network
    /// would have answered them by now.
    pub unanswered: [u64; 2],
    /// The fewest replicas that a running client has been able to exchange messages with.
    pub reachable_min: u32,
    /// The share of the time that a replica has been down, averaged over the replicas.
    pub down_percent: f64,
    /// Whether a client is down or paused now.
    pub is_client_stopped: bool,
}

impl Summary {
    /// The summary of a run of this system, at its cursor.
    pub fn of(lab: &Lab) -> Self {
        Self::of_scene(lab.scene())
    }

    pub(super) fn of_scene(run: &Scene<Quorum>) -> Self {
        let (system, settings, now) = (&run.system, run.config(), run.now());
        let mut clients = run.ids().filter(|id| settings.is_client(*id));
        Self {
            unanswered: system.undecided.overdue(now),
            reachable_min: system.availability.reachable_min.unwrap_or(settings.n),
            down_percent: system.availability.down_percent(now),
            is_client_stopped: clients.any(|id| !run.is_up(id)),
        }
    }
}
