//! The charts of a design: utilisation, queues and the search for its capacity.

use faultline_runtime::Scene;
use faultline_sim::NodeId;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line, Stretch, number};

use super::activity::Activity;
use super::process::QUEUE_MAX;
use super::program::Kind;
use super::{Attempt, DataCenter};

/// The least and the most time that the chart of queues shows, in seconds.
const WINDOW_SECONDS: (f64, f64) = (2.0, 45.0);

/// A bar for each machine, or for the `max_bars` busiest, divided by what it spent its time on.
pub fn utilisation(run: &Scene<DataCenter>, attempt: Option<&Attempt>, max_bars: usize) -> Chart {
    let [mut workers, mut databases] = [Kind::Worker, Kind::Database].map(|kind| {
        let busy = |id| {
            (
                id,
                attempt.map_or(0.0, |attempt| attempt.busy_percent(id, run.now())),
            )
        };
        run.system.all(kind).map(busy).collect::<Vec<_>>()
    });
    let total = workers.len() + databases.len();
    keep_busiest(
        &mut databases,
        max_bars
            .saturating_sub(workers.len())
            .max(max_bars / 4)
            .max(1),
    );
    keep_busiest(&mut workers, max_bars - databases.len());
    let machines = [workers, databases].concat();

    let busiest = machines
        .iter()
        .filter(|(_, busy)| *busy > 0.0)
        .max_by(|a, b| a.1.total_cmp(&b.1));
    let caption = busiest.map(|(id, busy)| format!("highest: {}, {busy:.0}%", run.name(*id)));
    let label = match machines.len() {
        count if count < total => format!("Time busy ({count} of {total} machines)"),
        _ => "Share of the time spent busy".into(),
    };
    let empty = Chart::new(
        Axis::new(&label, "%").between(0.0, 100.0),
        Axis::new("Utilisation", &caption.unwrap_or_default()),
    );
    machines
        .iter()
        .fold(empty.placeholder("No work done yet"), |chart, (id, _)| {
            let spent = attempt.map_or([0.0; 3], |attempt| attempt.spent_percent(*id, run.now()));
            let stuck = attempt.map_or(0.0, |attempt| attempt.stuck_percent(*id, run.now()));
            chart.lane(&run.name(*id), stacked(spent, stuck))
        })
}

/// Keeps the `count` busiest machines, in the order in which they were bought.
fn keep_busiest(machines: &mut Vec<(NodeId, f64)>, count: usize) {
    machines.sort_by(|a, b| b.1.total_cmp(&a.1));
    machines.truncate(count);
    machines.sort_by_key(|(id, _)| *id);
}

fn stacked(spent: [f64; 3], stuck: f64) -> Vec<Stretch> {
    let mut busy: f64 = 0.0;
    let styles = Activity::ALL.map(|activity| (activity.word(), activity.tone()));
    let parts = styles
        .into_iter()
        .zip(spent)
        .chain([(("stuck", Tone::Bad), stuck)]);
    let parts = parts.filter_map(|((word, tone), spent)| {
        let from = busy;
        busy = (busy + spent).min(100.0);
        (busy > from).then(|| Stretch::new(from, busy, word, tone))
    });
    parts.collect()
}

/// The chart of queue lengths, which shows how close the latest simulation has come to an overflow.
/// Its time axis stops when the simulation ends.
pub fn queues(run: &Scene<DataCenter>) -> Chart {
    let attempt = run.system.attempts.last();
    let until = attempt
        .and_then(|attempt| attempt.ended)
        .unwrap_or(run.now());
    let end = until.as_secs_f64().max(WINDOW_SECONDS.0);
    let time = Axis::time((end - WINDOW_SECONDS.1).max(0.0), end);
    let lengths = run.system.progress.queues(until);
    run.mark_faults(Chart::new(
        time,
        Axis::new("Longest queue", "requests").whole(),
    ))
    .line(Line::new("", Tone::Series(3), lengths).steps().area())
    .level("Full", QUEUE_MAX as f64)
}

/// The traffic of each trial, and whether the design survived it.
pub fn search(system: &DataCenter) -> Chart {
    let trials = |predicate: fn(&Attempt) -> bool| -> Vec<(f64, f64)> {
        let numbered = (1..).map(f64::from).zip(&system.attempts);
        let chosen = numbered.filter(|(_, attempt)| predicate(attempt));
        chosen
            .map(|(number, attempt)| (number, attempt.rate))
            .collect()
    };
    let last = system.attempts.len().max(6) as f64;
    let numbers = Axis::new("Trial", "").whole().between(0.5, last + 0.5);
    let failed = trials(|attempt| attempt.ended.is_some() && !attempt.survived());
    let chart = Chart::new(numbers, Axis::new("Traffic tried", "requests/s"))
        .line(Line::new("", Tone::Hair, trials(|_| true)))
        .line(Line::new("Kept up", Tone::Ink, trials(Attempt::survived)).scatter())
        .line(Line::new("Failed", Tone::Bad, failed).scatter());
    let best = trials(Attempt::survived)
        .into_iter()
        .max_by(|a, b| a.1.total_cmp(&b.1));
    match best {
        Some(at) => chart.note(at, &number(at.1), Tone::Ink),
        None => chart,
    }
}
