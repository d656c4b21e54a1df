//! Summarises a program's verdicts with other seeds, to show whether its result was luck.

use faultline_run::outcome::SeedResult;
use faultline_systems::text::listed;
use faultline_view::plural::noun_for;

/// The metric that is 1 if a run has passed.
pub const VERDICT: &str = "passed";

/// How many seeds passed, and which did not.
pub fn verdicts(outcomes: &[SeedResult]) -> String {
    let is_set = |outcome: &SeedResult, metric: &str| {
        let number = outcome.panes.last().and_then(|numbers| numbers.get(metric));
        number.is_some_and(|number| number.value() > 0.0)
    };
    let mut failed = Vec::new();
    let mut undecided = Vec::new();
    for outcome in outcomes.iter().filter(|outcome| !is_set(outcome, VERDICT)) {
        if is_set(outcome, "undecided") {
            undecided.push(outcome.seed);
        } else {
            failed.push(outcome.seed);
        }
    }
    let passed = outcomes.len() - failed.len() - undecided.len();
    let mut words = format!("{passed} of {} seeds passed.", outcomes.len());
    for (seeds, verdict) in [(failed, "failed"), (undecided, "could not be judged")] {
        let noun = noun_for(seeds.len(), "Seed");
        if !seeds.is_empty() {
            words += &format!(" {noun} {} {verdict}.", listed(seeds, "and"));
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use faultline_run::outcome::{Number, Numbers};

    use super::*;

    #[test]
    fn seeds_that_did_not_pass_are_named() {
        let outcome = |(seed, metric): (u64, &str)| SeedResult {
            seed,
            panes: vec![Numbers {
                metrics: vec![(metric.to_owned(), Number::Int(1))],
                early_end: None,
            }],
        };
        let outcomes = [(1, "passed"), (2, "lost"), (3, "undecided"), (4, "lost")].map(outcome);
        assert_eq!(
            verdicts(&outcomes),
            "1 of 4 seeds passed. Seeds 2 and 4 failed. Seed 3 could not be judged."
        );
        assert_eq!(verdicts(&outcomes[..1]), "1 of 1 seeds passed.");
    }
}
