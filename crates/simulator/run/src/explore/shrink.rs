//! Making what was found small: the fewest faults, as early as can be, at round times.

use faultline_sim::{Fault, Span, Time};

use super::{Outcome, Plan};

/// Times are made round to these, if that breaks the property all the same.
const ROUND: [Span; 5] = [
    Span::from_secs(1),
    Span::from_millis(500),
    Span::from_millis(100),
    Span::from_millis(10),
    Span::from_millis(1),
];

/// Of so many faults, each two are left out together: one often ends the other.
const FEW: usize = 12;

/// With so many seeds a nemesis that has won tries again.
const SEEDS: u64 = 200;

/// Candidates that are tried at once. The first that works wins, so the rest are often not needed.
const AT_ONCE: usize = 8;

/// How much work shrinking may take.
#[derive(Clone, Copy)]
pub struct Effort {
    seeds: u64,
    at_once: usize,
    runs_max: usize,
    moves_earlier: bool,
}

impl Effort {
    pub const FULL: Self = Self {
        seeds: SEEDS,
        at_once: AT_ONCE,
        runs_max: usize::MAX,
        moves_earlier: true,
    };
    /// For a protocol in Python, whose runs are a hundred times slower and made one at a time.
    pub const SPARING: Self = Self {
        seeds: 30,
        at_once: 1,
        runs_max: 300,
        moves_earlier: true,
    };
    /// For a design, whose runs are slow too. Its faults are easier to follow once traffic flows.
    pub const DESIGN: Self = Self {
        seeds: 2,
        at_once: 2,
        runs_max: 200,
        moves_earlier: false,
    };
}

/// A plan that breaks a property, on its way to a smaller one.
pub struct Shrinking {
    pub plan: Plan,
    /// The property, and when it is broken.
    pub broken: (&'static str, Time),
    aim: Option<Aim>,
    /// How many of the aim's candidates have been tried in vain.
    tried: usize,
    /// What is left of it.
    effort: Effort,
}

#[derive(Clone, Copy)]
enum Aim {
    /// Most bugs need no fault or a single one. It keeps the seed of the nemesis, if there was one.
    Single(Option<u64>),
    /// The nemesis of this seed may win sooner in another run. Each of its faults changes all that
    /// follows, so few of them can be left out.
    Luckier(u64),
    Fewer,
    Earlier,
    Rounder,
}

type Faults = Vec<(Time, Fault)>;

impl Shrinking {
    pub fn new(plan: Plan, broken: (&'static str, Time), effort: Effort) -> Self {
        let aim = Some(Aim::Single(plan.nemesis));
        let plan = Plan {
            nemesis: None,
            branches: false,
            ..plan
        };
        Self {
            plan,
            broken,
            aim,
            tried: 0,
            effort,
        }
    }

    /// Whether there is nothing more to try.
    pub fn is_over(&self) -> bool {
        self.aim.is_none()
    }

    /// Smaller plans, the best first; none if there is nothing more to try.
    pub fn smaller(&mut self, own_seed: u64) -> Vec<Plan> {
        while let Some(aim) = self.aim {
            let faults = &self.plan.faults;
            let smaller = match aim {
                Aim::Luckier(nemesis) => {
                    let plan = |offset| Plan {
                        seed: own_seed.wrapping_add(offset),
                        faults: Vec::new(),
                        nemesis: Some(nemesis),
                        ..self.plan
                    };
                    return (0..self.effort.seeds).map(plan).collect();
                }
                Aim::Single(_) => single(faults),
                Aim::Fewer => fewer(faults),
                Aim::Earlier => earlier(faults),
                Aim::Rounder => rounder(faults),
            };
            let with = |faults| Plan {
                faults,
                ..self.plan.clone()
            };
            let mut plans: Vec<Plan> = smaller.into_iter().map(with).collect();
            if matches!(aim, Aim::Fewer) && self.plan.seed != own_seed {
                plans.push(Plan {
                    seed: own_seed,
                    ..self.plan.clone()
                });
            }
            if self.tried < plans.len() {
                let untried = plans.into_iter().skip(self.tried);
                return untried.take(self.effort.at_once).collect();
            }
            self.go_on();
        }
        Vec::new()
    }

    /// Takes the best plan that breaks the property.
    pub fn take(&mut self, plans: Vec<Plan>, outcomes: &[Outcome]) {
        let tried = plans.into_iter().zip(outcomes);
        let mut found = tried.filter_map(|(plan, outcome)| Some((plan, outcome.broken?)));
        let better = match self.aim {
            Some(Aim::Luckier(_)) => {
                self.go_on();
                let known = (self.plan.clone(), self.broken);
                found
                    .chain([known])
                    .min_by_key(|(plan, broken)| (plan.faults.len(), broken.1))
            }
            Some(Aim::Earlier) => found.find(|(_, broken)| broken.1 < self.broken.1),
            _ => found.next(),
        };
        match better {
            Some((plan, broken)) => {
                let nemesis = None;
                (self.plan, self.broken, self.tried) = (Plan { nemesis, ..plan }, broken, 0);
                if matches!(self.aim, Some(Aim::Single(_))) {
                    self.aim = Some(Aim::Fewer);
                }
            }
            None => self.tried += outcomes.len(),
        }
        self.effort.runs_max = self.effort.runs_max.saturating_sub(outcomes.len());
        if self.effort.runs_max == 0 {
            self.aim = None;
        }
    }

    fn go_on(&mut self) {
        self.tried = 0;
        self.aim = match self.aim {
            Some(Aim::Single(nemesis)) => Some(nemesis.map_or(Aim::Fewer, Aim::Luckier)),
            Some(Aim::Luckier(_)) => Some(Aim::Fewer),
            Some(Aim::Fewer) if self.effort.moves_earlier => Some(Aim::Earlier),
            Some(Aim::Fewer | Aim::Earlier) => Some(Aim::Rounder),
            _ => None,
        };
    }
}

/// No fault at all, then each fault with the next one on the same node, which usually ends it.
fn single(faults: &Faults) -> Vec<Faults> {
    let with_its_end = |(index, first): (usize, &(Time, Fault))| {
        let mut later = faults[index + 1..].iter();
        let end = later.find(|(_, fault)| fault.node() == first.1.node());
        [first].into_iter().chain(end).cloned().collect()
    };
    let singles = faults.iter().enumerate().map(with_its_end);
    [Vec::new()].into_iter().chain(singles).collect()
}

/// Without a part of the faults: large parts first, then single ones, and of few faults each two.
fn fewer(faults: &Faults) -> Vec<Faults> {
    let without = |gone: &dyn Fn(usize) -> bool| {
        let kept = faults.iter().enumerate().filter(|(index, _)| !gone(*index));
        kept.map(|(_, fault)| fault.clone()).collect::<Faults>()
    };
    let mut fewer = Vec::new();
    let mut size = faults.len();
    while size > 0 {
        let parts = (0..faults.len()).step_by(size);
        fewer.extend(parts.map(|from| without(&|index| (from..from + size).contains(&index))));
        size /= 2;
    }
    if faults.len() <= FEW {
        for one in 0..faults.len() {
            fewer.extend((0..one).map(|other| without(&|index| index == one || index == other)));
        }
    }
    fewer
}

/// With less time before one of the faults.
fn earlier(faults: &Faults) -> Vec<Faults> {
    let sooner = |index: usize, share: f64| {
        let before = index
            .checked_sub(1)
            .map_or(Time::ZERO, |before| faults[before].0);
        let less = faults[index].0.since(before).scaled(share);
        let mut faults = faults.clone();
        for (at, _) in &mut faults[index..] {
            *at = *at - less;
        }
        (less > Span::from_millis(1)).then_some(faults)
    };
    let shares = [1.0, 0.5, 0.1].into_iter();
    shares
        .flat_map(|share| (0..faults.len()).filter_map(move |index| sooner(index, share)))
        .collect()
}

/// With one of the times rounder.
fn rounder(faults: &Faults) -> Vec<Faults> {
    let round = |index: usize, to: Span| {
        let (at, to) = (faults[index].0.as_nanos(), to.as_nanos());
        let rounded = Time::from_nanos((at + to / 2) / to * to);
        let mut rounder = faults.clone();
        rounder[index].0 = rounded;
        let is_ordered = rounder.windows(2).all(|two| two[0].0 <= two[1].0);
        (rounded.as_nanos() != at && is_ordered).then_some(rounder)
    };
    let places = 0..faults.len();
    ROUND
        .into_iter()
        .flat_map(|to| places.clone().filter_map(move |index| round(index, to)))
        .collect()
}
