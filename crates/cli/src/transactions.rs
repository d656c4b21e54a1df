//! `faultline history` for transactions.

use std::io::Write;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use faultline_history::Transactions;

use crate::failure::Failure;
use crate::history::{Args, Outcome};
use crate::output::{Plain, json};

/// Checks all the histories in a file, sharing the time `budget` between them.
pub fn check(
    histories: &[Transactions],
    budget: Duration,
    args: &Args,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    let end = Instant::now() + budget;
    let mut worst = Outcome::Passed;
    for (index, history) in histories.iter().enumerate() {
        // Time that one history does not use goes to the rest.
        let remaining = end.saturating_duration_since(Instant::now());
        let end = Instant::now() + remaining / (histories.len() - index) as u32;
        let report = history.check(&mut || Instant::now() < end);
        worst = worst.max(args.outcome(report.levels()[args.level as usize], report.stats()));
        match args.format {
            Plain::Json => json::line(&report, out)?,
            Plain::Text => {
                writeln!(out, "{}", report.sentence())?;
                let mut lines = history.legend(&report);
                lines.extend(history.assumption.map(str::to_owned));
                lines.extend(report.stats().caveat());
                lines.push(report.stats().sentence());
                for line in lines {
                    writeln!(out, "  {line}")?;
                }
            }
        }
    }
    Ok(worst.into())
}
