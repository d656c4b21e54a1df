//! When requests arrive, and what they ask for.

use std::rc::Rc;

use faultline_sim::{Span, Stream, Time};

use crate::design::settings::{Clients, Popularity, Traffic};
use crate::message::Operation;

#[derive(Clone)]
pub(super) struct Workload {
    pub settings: Clients,
    /// Under Zipf's law, the cumulative weight of the keys up to each one.
    weights: Rc<[f64]>,
}

impl Workload {
    pub fn new(settings: Clients) -> Self {
        let ranked = if settings.popularity == Popularity::Zipf {
            settings.keys
        } else {
            0
        };
        let weights = (1..=ranked).scan(0.0, |total, rank| {
            *total += libm::pow(rank.into(), -settings.skew);
            Some(*total)
        });
        Self {
            settings,
            weights: weights.collect(),
        }
    }

    pub fn operation(&self, random: &mut Stream) -> Operation {
        let Clients {
            writes, payments, ..
        } = self.settings;
        match random.index(100) as u32 {
            roll if roll < payments => Operation::Payment,
            roll if roll < payments + writes => Operation::Write,
            _ => Operation::Read,
        }
    }

    pub fn key(&self, random: &mut Stream) -> u32 {
        let keys = self.settings.keys as usize;
        let key = match self.settings.popularity {
            Popularity::Uniform => random.index(keys),
            Popularity::Hot if keys == 1 || random.percent(self.settings.hot_share.into()) => 0,
            Popularity::Hot => 1 + random.index(keys - 1),
            Popularity::Zipf => {
                let target_weight = random.unit() * self.weights[keys - 1];
                self.weights.partition_point(|total| *total < target_weight)
            }
        };
        key as u32
    }

    /// The time until the next arrival of a Poisson process whose rate varies. A gap is drawn at
    /// the usual rate, and is then consumed faster wherever it overlaps the surge.
    pub fn gap(&self, now: Time, random: &mut Stream) -> Span {
        let Clients {
            rate,
            traffic,
            surge,
            surge_at,
            surge_for,
            ..
        } = self.settings;
        let start = surge_at.as_secs_f64();
        let length = surge_for.as_secs_f64();
        // The factor on the rate as the surge begins, its slope, and the factor afterwards.
        let (first, slope, last) = match traffic {
            Traffic::Steady => (1.0, 0.0, 1.0),
            Traffic::Spike => (surge, 0.0, 1.0),
            Traffic::Ramp => (1.0, (surge - 1.0) / length, surge),
        };
        let now = now.as_secs_f64();
        let second = Span::from_secs(1);
        let mut remaining = random.exp(rate.into());
        let mut gap = 0.0;
        for (from, until, factor, slope) in [
            (0.0, start, 1.0, 0.0),
            (start, start + length, first, slope),
        ] {
            let factor = factor + slope * (now + gap - from);
            let rest = (until - now - gap).max(0.0);
            let area = rest * (factor + slope * rest / 2.0);
            if remaining < area {
                let root = libm::sqrt(factor * factor + 2.0 * slope * remaining);
                return second.scaled(gap + 2.0 * remaining / (factor + root));
            }
            remaining -= area;
            gap += rest;
        }
        second.scaled(gap + remaining / last)
    }
}
