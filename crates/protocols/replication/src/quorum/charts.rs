//! The results: how reads have ended and, after an outage, when reads and writes were available.

use faultline_runtime::{Scene, panels};
use faultline_sim::Time;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line, Stretch};
use faultline_view::display::Dash;
use faultline_view::picture::{Picture, chart, either};

use super::availability::QuorumStatus;
use super::mechanism::{READ_TONE, UNRELIABLE_TONE};
use super::settings::Scenario;
use super::{Outcome, Quorum};
use crate::low_pane::chart_or_heaps;

const STALE_TONE: Tone = Tone::Series(2);

pub(super) fn results(run: &Scene<Quorum>) -> Picture {
    let availability = &run.system.availability;
    let now = run.now();
    let reads = reads(run);
    if !availability.has_been_unavailable(now) {
        let count = |outcome: Outcome| {
            let last = run.system.reads[outcome as usize].points().last();
            last.map_or(0, |(_, count)| *count as u64)
        };
        let counts = [
            (count(Outcome::Good), "fresh", READ_TONE),
            (count(Outcome::Stale), "stale", STALE_TONE),
            (count(Outcome::Failed), "failed", Tone::Bad),
        ];
        return Picture::new(chart_or_heaps(chart(reads), &counts));
    }
    let with_lanes = reads
        .clone()
        .lane("Reads", lane(availability.of_reads(now)))
        .lane("Writes", lane(availability.of_writes(now)));
    Picture::new(either([with_lanes, reads].map(chart)))
}

fn reads(run: &Scene<Quorum>) -> Chart {
    let seconds = match run.config().scenario {
        Scenario::TwoClients | Scenario::Price => 0.5..=20.0,
        Scenario::Failures => 4.0..=14.0,
        _ => 4.0..=20.0,
    };
    let axis = Axis::new("Reads so far", "").whole().including(4.0);
    let mut chart = run
        .time_chart(axis, seconds)
        .placeholder("No read has finished yet");
    for (outcome, label, tone, dash) in [
        (Outcome::Good, "Fresh", READ_TONE, Dash::default()),
        (Outcome::Stale, "Stale", STALE_TONE, Dash::default()),
        (Outcome::Failed, "Failed", Tone::Bad, Dash::Dotted),
    ] {
        let mut points = run.system.reads[outcome as usize].line(run.now());
        // Plot a line at zero if no read was stale, since that is a result too.
        if points.is_empty() && outcome == Outcome::Stale && run.counter("reads_ok") > 0 {
            points.push((run.now().as_secs_f64(), 0.0));
        }
        if !points.is_empty() {
            points.insert(0, (0.0, 0.0));
        } else if outcome != Outcome::Good {
            continue;
        }
        chart = chart.line(Line::new(label, tone, points).steps().dashed(dash));
    }
    chart
}

fn lane(states: impl Iterator<Item = (QuorumStatus, Time, Time)>) -> Vec<Stretch> {
    let stretch = |(status, from, to): (QuorumStatus, Time, Time)| {
        let (label, tone) = match status {
            QuorumStatus::Available => ("Available", Tone::Ok),
            QuorumStatus::Unreliable => ("May fail", UNRELIABLE_TONE),
            QuorumStatus::Unavailable => ("Unavailable", Tone::Bad),
        };
        panels::stretch(from, to, label, tone)
    };
    states.map(stretch).collect()
}
