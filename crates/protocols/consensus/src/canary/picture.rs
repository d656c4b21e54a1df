//! The results: the new model's share over time, who was in doubt when, and the error rate.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_runtime::text::listed;
use faultline_sim::Time;
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::picture::*;
use faultline_view::{Tone, View};

use super::log::ProposalReason;
use super::mechanism::{self, NEW_MODEL_TONE, PROTOCOL_TONE};
use super::{COORDINATOR, Canary, Phase, blocked, newest};
use crate::past::lane;

/// The least and the most time that the charts show, in seconds.
const CHART_SPAN_SECS: std::ops::RangeInclusive<f64> = 15.0..=60.0;

pub(super) fn view(run: &Scene<Canary>) -> View {
    View {
        headline: headline(run),
        legend: text(
            "Nodes vote on each change to v2's traffic. In doubt: voted Yes, no result yet.",
        ),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        ..View::default()
    }
}

/// Since when the longest-blocked participant has been waiting for the decision.
fn blocked_since(run: &Scene<Canary>) -> Option<Time> {
    let phases = run.system.phases.current();
    let since = blocked(run).map(|id| phases[id.index()].1);
    since.min()
}

/// How long participants have been blocked, or else the new model's share.
fn headline(run: &Scene<Canary>) -> Block {
    if let Some(since) = blocked_since(run) {
        let names = listed(blocked(run).map(|id| run.name(id)), "and");
        let caption = format!("blocked: {names} can\nneither commit nor abort");
        return figure(seconds(run.now().since(since)))
            .tone(Tone::Bad)
            .and(caption);
    }
    let shares = run.running().map(|id| run.node(id).routing.percent);
    let mut shares: Vec<u32> = shares.collect();
    shares.sort_unstable();
    shares.dedup();
    match (&*shares, run.system.agreement.is_decision_broken) {
        ([min, .., max], true) => figure(format!("{min}% or {max}%"))
            .tone(Tone::Bad)
            .and("of traffic goes to v2:\nthe nodes disagree"),
        _ => {
            let routing = newest(run);
            let share = figure(format!("{}%", routing.percent));
            match routing.why {
                ProposalReason::RollBack => share
                    .and("of traffic goes to the new\nmodel, v2: ")
                    .and("rolled back")
                    .strong(),
                ProposalReason::Step | ProposalReason::Asked => {
                    share.and("of traffic goes to\nthe new model, v2")
                }
            }
        }
    }
}

fn stage(run: &Scene<Canary>) -> Picture {
    let system = &run.system;
    let now = run.now();
    let share = run
        .time_chart(
            Axis::new("Traffic sent to v2", "%").including(50.0),
            CHART_SPAN_SECS,
        )
        .line(
            Line::new("", NEW_MODEL_TONE, system.share.line(now))
                .steps()
                .area(),
        );
    let share = with_decisions(run, share);
    let with_phases = run.ids().fold(share.clone(), |chart, id| {
        let label = if run.is_up(id) && !run.node(id).health.is_good(run.config()) {
            format!("{}, unhealthy", run.name(id))
        } else {
            run.title(id)
        };
        chart.lane(&label, lane(&system.phases, id, now, lane_style))
    });
    let errors = run
        .time_chart(
            Axis::new("Error rate of the worst node", "%"),
            CHART_SPAN_SECS,
        )
        .unlabelled_shades()
        .line(Line::new("", Tone::Bad, system.errors.line(now)).steps())
        .limit("Limit", run.config().error_rate_max_percent);
    let both = column([
        chart(with_phases).high(2.0),
        chart(errors).high(1.0).optional(),
    ]);
    Picture::new(either([both.gap(0.3), chart(share)]))
}

/// Notes what each vote proposed and how it ended, at the time of the decision.
fn with_decisions(run: &Scene<Canary>, mut chart: Chart) -> Chart {
    let mut was_collecting = false;
    for (phase, at, _) in run.system.phases.of(COORDINATOR, run.now()) {
        let (percent, result, tone) = match phase {
            Phase::Serves(percent) if was_collecting => (percent, "agreed", NEW_MODEL_TONE),
            Phase::Aborted(percent) if was_collecting => (percent, "aborted", Tone::Muted),
            _ => {
                was_collecting |= phase == Phase::CollectsVotes;
                continue;
            }
        };
        was_collecting = false;
        let point = (at.as_secs_f64(), percent.into());
        chart = chart.note(point, &format!("{percent}% {result}"), tone);
    }
    chart
}

fn lane_style(phase: Phase) -> (String, Tone) {
    match phase {
        Phase::Down => ("Down".into(), Tone::Bad),
        Phase::Serves(percent) => (format!("{percent}%"), Tone::Hair),
        Phase::Aborted(percent) => (format!("{percent}% aborted"), Tone::Muted),
        Phase::Refused(percent) => (format!("No to {percent}%"), Tone::Series(3)),
        Phase::CollectsVotes => ("Collecting votes".into(), PROTOCOL_TONE),
        Phase::InDoubt => ("In doubt".into(), Tone::Series(2)),
    }
}
