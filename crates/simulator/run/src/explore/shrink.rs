//! Shrinks a counterexample to the fewest faults, at the earliest and roundest times.

use faultline_sim::{Fault, Span, Time};

use super::{Outcome, Plan};

/// Times are rounded to multiples of these, as long as the property is still violated.
const ROUNDING_STEPS: [Span; 5] = [
    Span::from_secs(1),
    Span::from_millis(500),
    Span::from_millis(100),
    Span::from_millis(10),
    Span::from_millis(1),
];

/// With up to this many faults, every pair is also removed together, since one often repairs the
/// other.
const PAIRS_FAULTS_MAX: usize = 12;

/// How many run seeds are tried with a nemesis that has found a violation.
const SEEDS: u64 = 200;

/// How many candidates are tried in one batch. The first that still violates the property wins, so
/// the rest of a large batch would often be wasted.
const BATCH_SIZE: usize = 8;

/// How much work shrinking may take.
#[derive(Clone, Copy)]
pub struct Effort {
    seeds: u64,
    batch_size: usize,
    runs_max: usize,
    moves_earlier: bool,
}

impl Effort {
    pub const FULL: Self = Self {
        seeds: SEEDS,
        batch_size: BATCH_SIZE,
        runs_max: usize::MAX,
        moves_earlier: true,
    };
    /// A small budget for a protocol in Python, whose runs are a hundred times slower and are made
    /// one at a time.
    pub const SPARING: Self = Self {
        seeds: 30,
        batch_size: 1,
        runs_max: 300,
        moves_earlier: true,
    };
    /// A small budget for a design, whose runs are slow too. Faults are not moved earlier, because
    /// they are easier to follow once traffic is flowing.
    pub const DESIGN: Self = Self {
        seeds: 2,
        batch_size: 2,
        runs_max: 200,
        moves_earlier: false,
    };
}

/// A plan that violates a property, and the progress of shrinking it.
pub struct Shrinking {
    pub plan: Plan,
    /// The property, and when it is violated.
    pub violation: (&'static str, Time),
    phase: Option<Phase>,
    /// How many of the current phase's candidates have been tried without success.
    tried: usize,
    /// The remaining budget.
    effort: Effort,
}

#[derive(Clone, Copy)]
enum Phase {
    /// Tries no fault or a single one, which is enough for most bugs. Carries the seed of the
    /// nemesis, if there was one.
    Single(Option<u64>),
    /// Tries the nemesis with this seed on other run seeds, where it may succeed sooner. Each of
    /// its faults changes everything after it, so few of them can simply be removed.
    OtherSeeds(u64),
    Fewer,
    Earlier,
    Rounder,
}

type Faults = Vec<(Time, Fault)>;

impl Shrinking {
    pub fn new(plan: Plan, violation: (&'static str, Time), effort: Effort) -> Self {
        let phase = Some(Phase::Single(plan.nemesis));
        let plan = Plan {
            nemesis: None,
            branches: false,
            ..plan
        };
        Self {
            plan,
            violation,
            phase,
            tried: 0,
            effort,
        }
    }

    /// Whether there is nothing more to try.
    pub fn is_over(&self) -> bool {
        self.phase.is_none()
    }

    /// The next candidates, the best first; empty if there is nothing more to try.
    pub fn smaller(&mut self, original_seed: u64) -> Vec<Plan> {
        while let Some(phase) = self.phase {
            let faults = &self.plan.faults;
            let candidates = match phase {
                Phase::OtherSeeds(nemesis) => {
                    let plan = |offset| Plan {
                        seed: original_seed.wrapping_add(offset),
                        faults: Vec::new(),
                        nemesis: Some(nemesis),
                        ..self.plan
                    };
                    return (0..self.effort.seeds).map(plan).collect();
                }
                Phase::Single(_) => single(faults),
                Phase::Fewer => fewer(faults),
                Phase::Earlier => earlier(faults),
                Phase::Rounder => rounder(faults),
            };
            let with = |faults| Plan {
                faults,
                ..self.plan.clone()
            };
            let mut plans: Vec<Plan> = candidates.into_iter().map(with).collect();
            if matches!(phase, Phase::Fewer) && self.plan.seed != original_seed {
                plans.push(Plan {
                    seed: original_seed,
                    ..self.plan.clone()
                });
            }
            if self.tried < plans.len() {
                let untried = plans.into_iter().skip(self.tried);
                return untried.take(self.effort.batch_size).collect();
            }
            self.next_phase();
        }
        Vec::new()
    }

    /// Adopts the best candidate that still violates the property.
    pub fn take(&mut self, plans: Vec<Plan>, outcomes: &[Outcome]) {
        let tried = plans.into_iter().zip(outcomes);
        let mut found = tried.filter_map(|(plan, outcome)| Some((plan, outcome.violation?)));
        let better = match self.phase {
            Some(Phase::OtherSeeds(_)) => {
                self.next_phase();
                let known = (self.plan.clone(), self.violation);
                found
                    .chain([known])
                    .min_by_key(|(plan, violation)| (plan.faults.len(), violation.1))
            }
            Some(Phase::Earlier) => found.find(|(_, violation)| violation.1 < self.violation.1),
            _ => found.next(),
        };
        match better {
            Some((plan, violation)) => {
                let nemesis = None;
                self.plan = Plan { nemesis, ..plan };
                self.violation = violation;
                self.tried = 0;
                if matches!(self.phase, Some(Phase::Single(_))) {
                    self.phase = Some(Phase::Fewer);
                }
            }
            None => self.tried += outcomes.len(),
        }
        self.effort.runs_max = self.effort.runs_max.saturating_sub(outcomes.len());
        if self.effort.runs_max == 0 {
            self.phase = None;
        }
    }

    fn next_phase(&mut self) {
        self.tried = 0;
        self.phase = match self.phase {
            Some(Phase::Single(nemesis)) => Some(nemesis.map_or(Phase::Fewer, Phase::OtherSeeds)),
            Some(Phase::OtherSeeds(_)) => Some(Phase::Fewer),
            Some(Phase::Fewer) if self.effort.moves_earlier => Some(Phase::Earlier),
            Some(Phase::Fewer | Phase::Earlier) => Some(Phase::Rounder),
            _ => None,
        };
    }
}

/// The smallest candidates: first no fault at all, then each fault paired with the next fault on
/// the same node, which is usually its repair.
fn single(faults: &Faults) -> Vec<Faults> {
    let with_repair = |(index, first): (usize, &(Time, Fault))| {
        let mut later = faults[index + 1..].iter();
        let end = later.find(|(_, fault)| fault.node() == first.1.node());
        [first].into_iter().chain(end).cloned().collect()
    };
    let singles = faults.iter().enumerate().map(with_repair);
    [Vec::new()].into_iter().chain(singles).collect()
}

/// Candidates with some faults removed: large chunks first, then single faults, then pairs.
fn fewer(faults: &Faults) -> Vec<Faults> {
    let without = |is_removed: &dyn Fn(usize) -> bool| {
        let remaining = faults
            .iter()
            .enumerate()
            .filter(|(index, _)| !is_removed(*index));
        remaining
            .map(|(_, fault)| fault.clone())
            .collect::<Faults>()
    };
    let mut fewer = Vec::new();
    let mut size = faults.len();
    while size > 0 {
        let parts = (0..faults.len()).step_by(size);
        fewer.extend(parts.map(|from| without(&|index| (from..from + size).contains(&index))));
        size /= 2;
    }
    if faults.len() <= PAIRS_FAULTS_MAX {
        for first in 0..faults.len() {
            fewer
                .extend((0..first).map(|other| without(&|index| index == first || index == other)));
        }
    }
    fewer
}

/// Candidates with a shorter gap before one of the faults.
fn earlier(faults: &Faults) -> Vec<Faults> {
    let sooner = |index: usize, share: f64| {
        let before = index
            .checked_sub(1)
            .map_or(Time::ZERO, |before| faults[before].0);
        let shift = faults[index].0.since(before).scaled(share);
        let mut faults = faults.clone();
        for (at, _) in &mut faults[index..] {
            *at = *at - shift;
        }
        (shift > Span::from_millis(1)).then_some(faults)
    };
    let shares = [1.0, 0.5, 0.1].into_iter();
    shares
        .flat_map(|share| (0..faults.len()).filter_map(move |index| sooner(index, share)))
        .collect()
}

/// Candidates with one of the times rounded.
fn rounder(faults: &Faults) -> Vec<Faults> {
    let round = |index: usize, to: Span| {
        let at = faults[index].0.as_nanos();
        let to = to.as_nanos();
        let rounded = Time::from_nanos((at + to / 2) / to * to);
        let mut rounder = faults.clone();
        rounder[index].0 = rounded;
        let is_ordered = rounder.windows(2).all(|pair| pair[0].0 <= pair[1].0);
        (rounded.as_nanos() != at && is_ordered).then_some(rounder)
    };
    let indexes = 0..faults.len();
    ROUNDING_STEPS
        .into_iter()
        .flat_map(|to| indexes.clone().filter_map(move |index| round(index, to)))
        .collect()
}
