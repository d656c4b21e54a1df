//! Partial credit for a program that passes some of an exercise's scenarios.

use faultline_lesson::suite::{Kind, Row, Suite, Verdict};

use crate::jobs::{Aborted, Tested};

/// How a program's scenarios count towards its points.
///
/// A program that does nothing meets every safety requirement, and a student can hand in the
/// lesson's own code unchanged. Neither should earn points, so a scenario earns credit only if it
/// has a liveness requirement and the [`baseline`] does not pass it. Every scenario that is not
/// passed costs credit.
pub struct Credit {
    earned: usize,
    missed: usize,
    neutral: usize,
}

impl Credit {
    pub fn new(suite: &Suite, rows: &[Row], baseline: &[Row]) -> Self {
        let earns_credit = |row: &&Row| {
            let mut requirements = suite.requirements.iter();
            requirements.any(|requirement| {
                requirement.kind == Kind::Liveness && requirement.applies_to(&row.id)
            }) && !baseline
                .iter()
                .any(|baseline_row| baseline_row.id == row.id && is_passed(baseline_row))
        };
        let earned = rows
            .iter()
            .filter(|row| is_passed(row))
            .filter(earns_credit)
            .count();
        let missed = rows.iter().filter(|row| !is_passed(row)).count();
        Self {
            earned,
            missed,
            neutral: rows.len() - earned - missed,
        }
    }

    pub fn share(&self) -> f64 {
        match self.missed {
            0 => 1.0,
            missed => self.earned as f64 / (self.earned + missed) as f64,
        }
    }

    /// Tells the student why the points are not the share of runs that passed.
    pub fn explanation(&self) -> String {
        let neutral = match self.neutral {
            0 => String::new(),
            count => format!(", and {count} more for which there is no partial credit"),
        };
        let all = self.earned + self.missed;
        format!("Scenarios passed: {} of {all}{neutral}.", self.earned)
    }
}

/// The test results of the programs that a lesson gives to students, such as its starter and
/// examples. `results` must begin with the starter's. Returns none if any result is unknown.
pub fn baseline(results: Vec<Result<Tested, Aborted>>) -> Option<Vec<Row>> {
    let mut results = results.into_iter();
    let mut rows = results.next()?.ok()?.report.rows;
    for result in results {
        match result.map(|tested| tested.report) {
            // Leave out a program that passes everything, since there would be no credit left to
            // earn. Students do not get such a program on a site built with `--no-solutions`.
            Ok(report) if report.verdict != Verdict::Passed => rows.extend(report.rows),
            Ok(_) | Err(Aborted::Exceeded(_)) => {}
            Err(Aborted::Unfinished(_)) => return None,
        }
    }
    Some(rows)
}

pub fn is_passed(row: &Row) -> bool {
    row.verdict() == Verdict::Passed
}

/// Whether a scenario was run without reaching a verdict, as opposed to being skipped after a
/// failure.
pub fn has_undecided_run(row: &Row) -> bool {
    row.verdict() == Verdict::Undecided && row.runs.contains(&Verdict::Undecided)
}
