//! Chooses the seed, workload and faults for each random run of a search.

use faultline_sim::{Fault, Purpose, Stream, Time};

use super::{Claim, Exploration, messages, random};

/// One run in this many tests recovery, which takes several times as long as the others.
const RECOVERY_EVERY: u64 = 12;
/// For a built-in system, one run in this many disturbs single messages, but only after the first
/// `MESSAGES_AFTER` runs.
const MESSAGES_EVERY: u64 = 8;
const MESSAGES_AFTER: u64 = 32;

/// The inputs of one trial.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// The claim's index.
    pub claim: usize,
    /// The workload's index.
    pub workload: usize,
    pub seed: u64,
    pub faults: Vec<(Time, Fault)>,
    /// The seed with which its strategy adds faults while it runs.
    pub nemesis: Option<u64>,
    pub strategy: Strategy,
    /// Whether to collect its states, so that a further fault can be tried in each.
    pub branches: bool,
}

/// How a run gets its faults.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Strategy {
    /// Faults strike just after a node has acted or, if the plan has no nemesis seed, at random
    /// times.
    #[default]
    Nemesis,
    /// Single messages are dropped, held back and reordered.
    Messages,
    /// Faults of any of the other strategies, all of which are repaired in the end.
    Turbulence,
}

impl Exploration {
    /// The next plan with random faults. Every second round over the claims uses a new seed for the
    /// run.
    pub(super) fn random_plan(&mut self) -> Plan {
        let strategy = self.next_strategy();
        let claim_rotation = self.claim_rotation(strategy);
        let number = self.random[strategy as usize];
        let count = claim_rotation.len() as u64;
        self.random[strategy as usize] += 1;
        let claim = claim_rotation[(number % count) as usize];
        let round = number / count;
        let random = &mut Stream::derive(self.run.seed, Purpose::Chaos, number);
        let end = Time::from_nanos(self.run.until);
        // Every few rounds, use faults at random times instead of a nemesis. Do so more often for a
        // design, whose heavy traffic makes a nemesis spend all its faults in the first moments.
        let untriggered_every = if self.has_design { 3 } else { 5 };
        let is_reactive = strategy != Strategy::Nemesis
            || !round.is_multiple_of(untriggered_every) && !self.is_driven;
        let nemesis = is_reactive.then(|| random.range(0, u64::MAX));
        Plan {
            claim,
            nemesis,
            strategy,
            seed: self.run.seed.wrapping_add(round / 2 * (round % 2)),
            faults: match nemesis {
                Some(_) => Vec::new(),
                None => random::faults(&self.claims[claim].faults, &self.nodes, end, random),
            },
            workload: random.index(self.workloads.len()),
            branches: false,
        }
    }

    fn next_strategy(&self) -> Strategy {
        let number = self.random.iter().sum::<u64>() + 1;
        // Disturb single messages in every second run of a Python protocol, which sends so few
        // messages that each of them matters.
        let intercepts = if self.run.protocol.is_empty() {
            number > MESSAGES_AFTER && number.is_multiple_of(MESSAGES_EVERY)
        } else {
            number.is_multiple_of(2)
        };
        let candidates = [
            (Strategy::Turbulence, number.is_multiple_of(RECOVERY_EVERY)),
            (Strategy::Messages, intercepts && !self.is_driven),
            (Strategy::Nemesis, true),
        ];
        let mut candidates = candidates.into_iter();
        let possible = candidates
            .find(|(strategy, is_due)| *is_due && !self.claim_rotation(*strategy).is_empty());
        possible.map_or(Strategy::Turbulence, |(strategy, _)| strategy)
    }

    /// The indexes of the claims that a strategy suits, once for each of their properties.
    fn claim_rotation(&self, strategy: Strategy) -> Vec<usize> {
        let suits = |claim: &Claim| match strategy {
            Strategy::Nemesis => claim.recovery.is_none(),
            Strategy::Messages => {
                claim.recovery.is_none() && claim.faults.iter().any(messages::applies)
            }
            Strategy::Turbulence => claim.recovery.is_some(),
        };
        let claims = self.claims.iter().enumerate();
        claims
            .filter(|(_, claim)| suits(claim))
            .flat_map(|(index, claim)| claim.properties.iter().map(move |_| index))
            .collect()
    }
}
