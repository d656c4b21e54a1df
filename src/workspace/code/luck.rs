//! Was that luck? What a program comes to with other seeds.

use faultline_sweeps::{EarlyEnds, SeedResult, metrics};
use faultline_systems::SystemInfo;
use faultline_systems::text::listed;
use faultline_view::plural::noun_for;

use super::designs::{VERDICT, is_judged, rounded};
use super::seeds::Tally;
use crate::app::el::{El, el};

/// A sentence and, where designs are compared by their figures, a last row for their table.
pub fn show(tally: &Tally, info: &SystemInfo) -> (El, Option<El>) {
    let (words, row) = match is_judged(info) {
        true if tally.runs() => (tally.said(""), None),
        true => (
            tally.failure().unwrap_or_default() + &verdicts(&tally.outcomes),
            None,
        ),
        false => (
            tally.said("The last row shows the range"),
            spans(info, tally),
        ),
    };
    let words = match EarlyEnds::among(&tally.outcomes, 0).filter(|_| !tally.runs()) {
        Some(ends) => format!("{words} {ends}"),
        None => words,
    };
    let said = el("p").id("code-luck-said").set("role", "status");
    (said.text(words), row)
}

/// How many seeds passed, and which did not.
fn verdicts(outcomes: &[SeedResult]) -> String {
    let is_set = |outcome: &SeedResult, metric: &str| {
        let mut numbers = outcome.panes.last().into_iter().flatten();
        numbers.any(|(name, number)| name == metric && number.value() > 0.0)
    };
    let (mut failed, mut undecided) = (Vec::new(), Vec::new());
    for outcome in outcomes.iter().filter(|one| !is_set(one, VERDICT)) {
        match is_set(outcome, "undecided") {
            true => undecided.push(outcome.seed),
            false => failed.push(outcome.seed),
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

/// The least and the most that many runs came to.
fn spans(info: &SystemInfo, tally: &Tally) -> Option<El> {
    let metrics = metrics(&tally.outcomes, 0);
    let span = |name: &&str| {
        let summary = &metrics.iter().find(|metric| metric.name == **name)?.summary;
        let [least, most] = [summary.min, summary.max].map(rounded);
        Some(match least == most {
            true => least,
            false => format!("{least} to {most}"),
        })
    };
    let cells: Option<Vec<_>> = info.compares.iter().map(span).collect();
    let cells = cells?.into_iter().map(|words| el("td").text(words));
    let runs = el("td").text(format!("{} runs", tally.outcomes.len()));
    Some(el("tfoot").child(el("tr").id("code-luck").children(cells).child(runs)))
}

#[cfg(test)]
mod tests {
    use faultline_session::samples::Number;
    use faultline_systems::MetricValue;

    use super::*;

    #[test]
    fn seeds_that_did_not_pass_are_named() {
        let outcome = |(seed, metric): (u64, &str)| SeedResult {
            seed,
            panes: vec![vec![(
                metric.to_owned(),
                Number::of(&MetricValue::Int(1)).unwrap(),
            )]],
        };
        let outcomes = [(1, "passed"), (2, "lost"), (3, "undecided"), (4, "lost")].map(outcome);
        assert_eq!(
            verdicts(&outcomes),
            "1 of 4 seeds passed. Seeds 2 and 4 failed. Seed 3 could not be judged."
        );
        assert_eq!(verdicts(&outcomes[..1]), "1 of 1 seeds passed.");
    }
}
