//! The node host with Maelstrom's behaviour, for programs that run outside the simulator and speak
//! JSON on standard input and output. Each simulated server sends the messages that its real
//! process wrote, as recorded in a [`transcript`].
//!
//! The servers are the kernel's first nodes and its only [fault targets](Lab::fault_targets).

mod caveats;
mod commands;
mod cycles;
mod export;
mod generator;
pub mod json;
mod mechanism;
mod models;
mod outages;
mod picture;
mod profile;
mod registers;
mod results;
mod schedule;
mod setup;
mod system;
mod topology;
pub mod transcript;
mod verdict;

use faultline_runtime::{Lab, SystemInfo};
use faultline_sim::{MessageId, NodeId, Time};

pub use crate::host::finding::FindingKind;
pub use results::{Finding, Request, Results, Status, Validity};
use schedule::Phase;
use system::Stdio;

/// The system. It is not in the catalogue, since it does nothing without a transcript.
pub fn info() -> &'static SystemInfo {
    &system::INFO
}

/// How far a run has come.
#[derive(Clone, Copy, Debug, Default)]
pub struct Progress {
    /// When the clients start and stop sending requests, once every node has been set up.
    pub workload: Option<(Time, Time)>,
    /// When the final reads are due, if the workload has any.
    pub final_reads: Option<Time>,
    /// Requests sent.
    pub requests: u64,
    /// Requests that were rejected or timed out.
    pub failed: u64,
    /// A node that did not answer `init` or `topology` in time, and which of the two it was. Such a
    /// node ends the run.
    pub silent: Option<(NodeId, &'static str)>,
    /// Whether the verdict is final.
    pub is_over: bool,
}

/// How far a run has come. It is cheap enough to call after every event.
pub fn progress(lab: &Lab) -> Progress {
    let system = &lab.scene::<Stdio>().system;
    Progress {
        workload: system.workload,
        final_reads: system.final_reads,
        requests: system.judge.invoked,
        failed: system.judge.failed,
        silent: system.silent,
        is_over: system.phase == Phase::Over,
    }
}

/// The body of a message that a client or service sent in the latest event, as JSON.
pub fn body(lab: &Lab, id: MessageId) -> Option<String> {
    let flight = lab
        .scene::<Stdio>()
        .in_flight()
        .find(|flight| flight.id == id)?;
    Some(json::object(&flight.message.0).to_string())
}

/// The history and the verdict at the cursor.
pub fn results(lab: &Lab) -> Results {
    export::results(lab.scene())
}
