//! `faultline run --seeds`: the same run over many seeds, summed up.

use std::io::Write;
use std::str::FromStr;

use faultline_experiments::sweeps::{EarlyEnds, metrics};
use faultline_lesson::Course;
use faultline_run::Run;
use faultline_run::outcome::Number;
use faultline_sim::Time;
use faultline_systems::{Lab, Values};
use serde::Serialize;

use crate::execute::execute;
use crate::failure::Failure;
use crate::output::seeds::{OverSeeds, Pane, Summaries};
use crate::output::{self, Plain};
use crate::parallel::in_parallel;
use crate::progress;
use crate::verdict::has_passed;

/// The most seeds in one sweep. Each seed keeps a number per metric in memory until the end.
pub const SEEDS_MAX: u64 = 100_000;

/// A range of seeds, both ends included.
#[derive(Clone, Copy, Debug, Eq, PartialEq, Serialize)]
pub struct Seeds {
    /// The first seed.
    pub from: u64,
    /// The last seed.
    pub to: u64,
}

impl Seeds {
    /// The number of seeds, which is at most [`SEEDS_MAX`].
    pub fn count(self) -> u64 {
        self.to - self.from + 1
    }
}

impl FromStr for Seeds {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (from, to) = text
            .split_once("..")
            .and_then(|(from, to)| Some((from.parse().ok()?, to.parse().ok()?)))
            .ok_or_else(|| format!("{text:?} is not a range of seeds such as 1..200"))?;
        if from > to {
            return Err(format!(
                "{text} is an empty range: put the lower seed first, as in 1..200"
            ));
        }
        if to - from >= SEEDS_MAX {
            return Err(format!(
                "{text} has too many seeds: at most {SEEDS_MAX} are allowed"
            ));
        }
        Ok(Self { from, to })
    }
}

/// Runs every seed and writes the summary. Returns whether every run passed.
pub fn command(
    course: &Course,
    run: &Run,
    program: &str,
    seeds: Seeds,
    format: Plain,
    out: &mut dyn Write,
) -> Result<bool, Failure> {
    // Run the first seed before any thread starts, to catch the errors that every seed would have.
    let first = execute(course, with_seed(run, seeds.from), program)?;
    let system = first.system().name;
    let pane_info: Vec<(String, Values, Vec<String>)> = (0..first.pane_count())
        .map(|pane| {
            (
                first.pane_id(pane).to_owned(),
                first.lab(pane).values().clone(),
                numeric_names(first.lab(pane)),
            )
        })
        .collect();
    drop(first);

    let bar = progress::bar("Seeds", seeds.count() as usize);
    let samples = in_parallel(
        seeds.count() as usize,
        rayon::current_num_threads(),
        |index| {
            let session = execute(course, with_seed(run, seeds.from + index as u64), program)?;
            bar.inc(1);
            Ok::<_, Failure>((session.measure(), has_passed(&session)))
        },
    );
    drop(bar);
    let (samples, passed): (Vec<_>, Vec<_>) = samples?.into_iter().unzip();

    let panes = pane_info
        .into_iter()
        .enumerate()
        .map(|(index, (id, params, mut names))| {
            let metrics = metrics(&samples, index);
            names.retain(|name| metrics.iter().all(|metric| metric.name != *name));
            Pane {
                id,
                params,
                metrics: Summaries {
                    measured: metrics,
                    cut_short: names,
                },
                ended_early: EarlyEnds::among(&samples, index),
            }
        })
        .collect::<Vec<_>>();
    let sweep = OverSeeds {
        system,
        seeds,
        end: Time::from_nanos(run.at),
        panes,
    };
    output::seeds::write(&sweep, format, out)?;
    Ok(!passed.contains(&false))
}

fn numeric_names(lab: &Lab) -> Vec<String> {
    let metrics = lab.metrics().into_iter();
    let numeric = metrics.filter(|(_, value)| Number::of(value).is_some());
    numeric.map(|(name, _)| name.to_string()).collect()
}

fn with_seed(run: &Run, seed: u64) -> Run {
    Run {
        seed,
        ..run.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_include_both_ends_and_have_a_limit() {
        let seeds: Seeds = "1..200".parse().unwrap();
        assert_eq!(seeds.count(), 200);
        assert_eq!("7..7".parse::<Seeds>().unwrap().count(), 1);
        for bad in [
            "",
            "1",
            "1..",
            "..2",
            "2..1",
            "-1..2",
            "a..b",
            "1..100001",
            "0..18446744073709551615",
        ] {
            assert!(bad.parse::<Seeds>().is_err(), "{bad}");
        }
        assert!("1..100000".parse::<Seeds>().is_ok());
    }
}
