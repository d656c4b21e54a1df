//! Measurements of a run for experiments, beyond its metrics.

use faultline_runtime::{Lab, Scene};
use faultline_sim::Time;

use super::picture::finish;
use super::{Gossip, Progress};

/// How the last update has spread.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Summary {
    /// How far it has spread.
    pub progress: Progress,
    /// Whether the update reached exactly the current live nodes. False if a later crash or restart
    /// changed who has it.
    pub is_finished: bool,
    /// When every live node first had it.
    pub reached_all_at: Option<Time>,
    /// The messages that all nodes sent from the update until then, or else until now.
    pub messages: u64,
    /// The rounds that the update took after the round in which it reached 90% of the nodes.
    pub tail_rounds: u64,
}

impl Summary {
    /// The summary of a run of this system, at its cursor.
    pub fn of(lab: &Lab) -> Self {
        let run = lab.scene::<Gossip>();
        let system = &run.system;
        let census = run.system.census(run);
        let rounds = system.spread_rounds(run);
        Self {
            progress: system.progress(run, census),
            is_finished: finish(run).is_some(),
            reached_all_at: (system.last_update.zip(system.spread.span(run.now())))
                .filter(|_| !system.spread.goes_on())
                .map(|(update, spread)| update.at + spread),
            messages: system.spread_messages(run),
            tail_rounds: rounds
                .saturating_sub(round_reaching_90_percent(run, census.live).unwrap_or(rounds)),
        }
    }
}

fn round_reaching_90_percent(run: &Scene<Gossip>, live: u32) -> Option<u64> {
    let infections = &run.system.tree.infections;
    let last = infections.get(((live * 9).div_ceil(10) as usize).checked_sub(1)?)?;
    let elapsed = last.at.since(run.system.last_update?.at);
    Some(elapsed.as_nanos().div_ceil(run.config().period.as_nanos()))
}
