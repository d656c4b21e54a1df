//! The first runs of a search in the studio: one plain fault each.
//!
//! A design's runs are long and its clients never rest, so where a fault strikes matters more than
//! when. Trying each machine once finds most weaknesses, and leaves nothing to shrink.

use std::collections::VecDeque;

use faultline_sim::{Fault, FaultKind, Time};

use super::random::SHARES;
use super::{Exploration, Plan};

impl Exploration {
    /// No fault, each machine crashed, a lossy network, and each machine cut off.
    pub(super) fn survey(&self) -> VecDeque<Plan> {
        // Caches have begun to fill by then, and there is time left for a failover.
        let at = Time::from_nanos(self.run.until / 5);
        // The machines that hold the data come last.
        let targets = || self.nodes.targets.iter().rev().copied();
        let crashes = targets().map(|node| (FaultKind::Crash, Fault::Crash { node }));
        let loss = (FaultKind::Loss, Fault::Loss { percent: SHARES[0] });
        let cuts = targets().map(|node| {
            let groups = vec![vec![node]];
            (FaultKind::Partition, Fault::Partition { groups })
        });
        let plan = |claim, faults| Plan {
            claim,
            faults,
            seed: self.run.seed,
            ..Plan::default()
        };
        let claims = 0..self.claims.len();
        let mut plans: VecDeque<_> = claims
            .clone()
            .map(|claim| plan(claim, Vec::new()))
            .collect();
        for (kind, fault) in crashes.chain([loss]).chain(cuts) {
            let claims = claims
                .clone()
                .filter(|claim| self.claims[*claim].faults.contains(&kind));
            plans.extend(claims.map(|claim| plan(claim, vec![(at, fault.clone())])));
        }
        plans
    }
}
