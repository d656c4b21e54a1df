//! `g-counter` and `pn-counter`: a read returns the sum of some of the additions, and a final read
//! must include all acknowledged ones.

use faultline_runtime::code::Datum;
use faultline_sim::{Stream, Time};

use super::Workload;
use crate::host::finding::{Finding, FindingKind};
use crate::host::history::{History, final_reads};
use crate::host::message::{Body, int};
use crate::host::schema::Field;
use crate::host::settings::Settings;

pub const TOTAL: Field = Field::number("value");
/// The most that a client adds or subtracts at once.
pub const DELTA_MAX: usize = 5;

pub fn add(delta: i64) -> Body {
    Body::new("add", [("delta", Datum::Int(delta))])
}

pub fn generate(workload: Workload, random: &mut Stream) -> Body {
    let below_zero = if workload == Workload::PnCounter {
        DELTA_MAX
    } else {
        0
    };
    add(random.index(below_zero + DELTA_MAX) as i64 - below_zero as i64)
}

/// The lower and upper bounds of the counter's total, each with the time from which they apply.
#[derive(Clone, Debug, Default)]
pub struct Bounds(Vec<(Time, (i64, i64))>);

impl Bounds {
    fn at(&self, time: Time) -> (i64, i64) {
        let earlier = &self.0[..self.0.partition_point(|(at, _)| *at <= time)];
        earlier.last().map_or((0, 0), |(_, bounds)| *bounds)
    }

    pub fn shift(&mut self, lower: i64, upper: i64, now: Time) {
        let (min, max) = self.at(now);
        self.0.push((now, (min + lower, max.saturating_add(upper))));
    }

    pub fn check(&self, history: &History, index: usize, settings: &Settings) -> Option<Finding> {
        let read = &history[index];
        let value = int(read.result("value")?)?;
        let (min, max) = self.at(read.end?);
        (!(min..=max).contains(&value)).then(|| {
            let node = settings.name(read.node);
            let text =
                format!("{node} returned {value} when the total had to be from {min} to {max}");
            Finding {
                figure: max,
                ..Finding::of(FindingKind::ImpossibleTotal, text, history, &[index])
            }
        })
    }
}

pub fn wrong_total(history: &History, settings: &Settings) -> Option<Finding> {
    final_reads(history).find_map(|(index, read)| {
        let value = int(read.result("value")?)?;
        let mut acknowledged = 0;
        let mut min = 0;
        let mut uncertain = [0; DELTA_MAX + 1];
        for request in history.iter().filter(|request| !request.is_rejected()) {
            let delta = request.body.number("delta").unwrap_or(0);
            if request.is_ok() && request.end <= Some(read.start) {
                acknowledged += delta;
            } else {
                min += delta.min(0);
                uncertain[delta.unsigned_abs() as usize] += 1;
            }
        }
        let possible = sums(uncertain);
        let rest = usize::try_from(value.saturating_sub(acknowledged + min));
        if rest.is_ok_and(|rest| possible.get(rest) == Some(&true)) {
            return None;
        }
        let node = settings.name(read.node);
        let mut text = format!("the final read at {node} returned {value}, not {acknowledged}");
        if possible.len() > 1 {
            text += ", and unacknowledged additions cannot explain the difference";
        }
        Some(Finding::of(
            FindingKind::WrongTotal,
            text,
            history,
            &[index],
        ))
    })
}

/// Which sums can be made from `counts[n]` copies of each number `n`.
fn sums(counts: [usize; DELTA_MAX + 1]) -> Vec<bool> {
    let mut possible = vec![true];
    for (size, mut left) in counts.into_iter().enumerate() {
        // Add the copies in bundles of a half, a quarter and so on. Some subset of the bundles
        // makes up any count, so this takes only logarithmically many passes.
        while left > 0 {
            let step = size * left.div_ceil(2);
            left /= 2;
            possible.resize(possible.len() + step, false);
            for sum in (step..possible.len()).rev() {
                possible[sum] |= possible[sum - step];
            }
        }
    }
    possible
}
