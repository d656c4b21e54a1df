//! A summary of a run, from which the sentence that reports an experiment's result is built.

use faultline_runtime::Lab;

use super::Quorum;
use super::availability::reachable;
use super::process::CLIENT;

/// The conditions that explain a run's metrics. Internal: it may change in any release.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Summary {
    /// The replicas that a read needs, including those for a write-back.
    pub needed_to_read: u32,
    /// The replicas that the writer can exchange messages with now.
    pub reachable: u32,
    /// Whether a client has ever reached too few replicas for its quorum.
    pub had_outage: bool,
    /// Whether a quorum has ever depended on links that lose messages.
    pub had_loss: bool,
}

impl Summary {
    /// The summary of a run of this system, at its cursor.
    pub fn of(lab: &Lab) -> Self {
        let run = lab.scene::<Quorum>();
        let availability = &run.system.availability;
        Self {
            needed_to_read: run.config().needed_to_read(),
            reachable: reachable(run, CLIENT).count() as u32,
            had_outage: availability.has_been_unavailable(run.now()),
            had_loss: availability.has_been_lossy(run.now()),
        }
    }
}
