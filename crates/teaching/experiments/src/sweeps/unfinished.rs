//! Reporting a sweep's runs that ended early or failed, which every output format has to show.

use faultline_view::Tone;
use faultline_view::chart::{Chart, Stretch};

use crate::sweeps::Curves;
use crate::sweeps::early_ends::{Unfinished, format_time_range};

/// Describes how the runs ended: "ended early at 3.7 s", or "failed" for errors, which have no
/// time.
fn describe_ending(runs: &[Unfinished]) -> String {
    match format_time_range(runs.iter().filter_map(|run| run.at)) {
        None => "failed".to_owned(),
        Some(times) if runs.iter().all(|run| run.at.is_some()) => format!("ended early at {times}"),
        Some(times) => format!("failed, or ended early at {times}"),
    }
}

impl Curves {
    /// The runs of a point that gave no complete result, by seed.
    pub fn unfinished(&self, line: usize, stop: usize) -> Vec<Unfinished> {
        let runs = self.runs_at(line, stop);
        runs.filter_map(|run| self.unfinished_run(run)).collect()
    }

    /// Whether any run so far has ended early or failed.
    pub fn has_unfinished(&self) -> bool {
        (0..self.run_count()).any(|run| self.unfinished_run(run).is_some())
    }

    /// The warning for a point: "ended early at 3.7 s", or "1 of 2 runs failed".
    pub fn warning_at(&self, line: usize, stop: usize) -> Option<String> {
        let runs = self.unfinished(line, stop);
        let seeds = self.plan.seeds;
        match runs.len() as u64 {
            0 => None,
            count if count == seeds => Some(describe_ending(&runs)),
            count => Some(format!(
                "{count} of {seeds} runs {}",
                describe_ending(&runs)
            )),
        }
    }

    /// The warning for the whole sweep, with its effect on the lines, in sentences.
    pub fn warning(&self) -> Option<String> {
        let all = 0..self.run_count();
        let (numbers, runs): (Vec<_>, Vec<_>) = all
            .filter_map(|run| Some((run, self.unfinished_run(run)?)))
            .unzip();
        let first = *numbers.first()?;
        let cause = runs[0].cause.trim_end_matches('.');
        let counted = |run: &&usize| self.sample(**run, self.metric_of(**run)).is_some();
        let effect = match numbers.iter().filter(counted).count() {
            0 => "Such runs are left out of the results",
            count if count == runs.len() => "This metric reflects that, so such runs still count",
            _ => "Such runs count only where the metric reflects that",
        };
        Some(format!(
            "{} of {} runs {}. {effect}. With {}: {cause}.",
            runs.len(),
            self.run_count(),
            describe_ending(&runs),
            self.run_name(first),
        ))
    }

    /// Shades each row of neighbouring stops at which a run gave no complete result.
    pub(crate) fn with_unfinished(&self, mut chart: Chart) -> Chart {
        let stops = self.stops();
        let lines = self.plan.lines.len();
        let at = |stop| (0..lines).flat_map(move |line| self.unfinished(line, stop));
        let by_stop: Vec<(usize, Vec<_>)> = (0..stops.len())
            .map(|stop| (stop, at(stop).collect()))
            .collect();
        let margin = if self.has_categories() { 0.5 } else { 0.0 };
        let edge = |stop: usize, neighbour: Option<usize>, outwards: f64| {
            let neighbour = neighbour.and_then(|index| stops.get(index));
            let x = stops[stop].x;
            neighbour.map_or(x + outwards, |other| other.x.midpoint(x))
        };
        for row in by_stop.split(|(_, runs)| runs.is_empty()) {
            let (Some((first, _)), Some((last, _))) = (row.first(), row.last()) else {
                continue;
            };
            let runs: Vec<_> = row.iter().flat_map(|(_, runs)| runs).cloned().collect();
            let label = match row.len() * lines * self.plan.seeds as usize {
                1 => format!("The run {}", describe_ending(&runs)),
                all if all == runs.len() => format!("Runs {}", describe_ending(&runs)),
                all => format!("{} of {all} runs {}", runs.len(), describe_ending(&runs)),
            };
            let from = edge(*first, first.checked_sub(1), -margin);
            let to = edge(*last, Some(last + 1), margin);
            chart = chart.shade(Stretch::new(from, to, &label, Tone::Bad));
        }
        chart
    }
}
