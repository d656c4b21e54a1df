//! A summary of a run, from which the sentence that reports an experiment's result is built.

use faultline_runtime::{Lab, Scene};
use faultline_sim::Span;

use super::picture::finish;
use super::{Gossip, Progress};

/// How the last update has spread. Internal: it may change in any release.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Summary {
    /// How far it has spread.
    pub progress: Progress,
    /// The live nodes that have it.
    pub informed: u32,
    /// The nodes that have not crashed.
    pub live: u32,
    /// Whether the update reached exactly the current live nodes within `rounds`. False if a later
    /// restart changed who has it.
    pub is_finished: bool,
    /// The rounds from the update until every live node had it, or else until now.
    pub rounds: u64,
    /// The same interval as a duration.
    pub elapsed: Span,
    /// The messages that all nodes sent in that time.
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
            informed: census.informed,
            live: census.live,
            is_finished: finish(run).is_some(),
            rounds,
            elapsed: system.spread.span(run.now()).unwrap_or_default(),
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
