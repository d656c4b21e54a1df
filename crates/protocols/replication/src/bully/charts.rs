//! The result charts: the number of leaders over time, above a lane for each node's role.

use std::ops::RangeInclusive;

use faultline_runtime::{Scene, panels};
use faultline_sim::{NodeId, Time};
use faultline_view::Tone;
use faultline_view::chart::{Axis, Chart, Line, Stretch};
use faultline_view::picture::{Picture, chart, either};

use super::process::id;
use super::{Bully, Role};

const CHART_SPAN_SECS: RangeInclusive<f64> = 10.0..=60.0;
/// Each lane is labelled with its node, so one colour and one legend entry serve all leaders.
const LEADER_TONE: Tone = Tone::Series(0);
const SILENCE_TONE: Tone = Tone::Series(2);

pub(super) fn results(run: &Scene<Bully>) -> Picture {
    let axis = Axis::new("Number of leaders", "").whole().including(2.0);
    let line = Line::new("", Tone::Ink, run.system.leaders.line(run.now()));
    let leaders = run.time_chart(axis, CHART_SPAN_SECS).line(line.steps());

    // A smaller pane keeps the lanes of the two highest nodes, and of any other that has led.
    let all: Vec<NodeId> = (0..run.node_count()).rev().map(NodeId).collect();
    let has_led = |node| {
        run.system
            .roles
            .of(node, run.now())
            .any(|(role, ..)| role == Role::Leads)
    };
    let mut contenders = all.clone();
    contenders.retain(|node| all[..2].contains(node) || has_led(*node));
    let smallest = match contenders.len() {
        2 => with_roles(
            run,
            &contenders,
            run.time_chart(Axis::new("Role", ""), CHART_SPAN_SECS),
        ),
        _ => leaders.clone(),
    };
    let charts = [
        with_roles(run, &all, leaders.clone()),
        with_roles(run, &contenders, leaders),
        smallest,
    ];
    Picture::new(either(charts.map(chart)))
}

/// The time at which a node's start-up elections were over. It may drop its leader several times
/// during them, which should not be charted as a fault.
fn settled_at(run: &Scene<Bully>, node: NodeId) -> Time {
    let first_timeout = Time::ZERO + run.config().timeout;
    let early = run
        .system
        .roles
        .of(node, run.now())
        .take_while(|(role, from, to)| {
            matches!(role, Role::Silence | Role::Follows(_))
                && (*from == Time::ZERO || *to < first_timeout.min(run.now()))
        });
    let silences = early.filter(|(role, ..)| *role == Role::Silence);
    silences.last().map_or(Time::ZERO, |(.., to)| to)
}

/// Adds a lane for each of these nodes.
fn with_roles(run: &Scene<Bully>, nodes: &[NodeId], chart: Chart) -> Chart {
    nodes.iter().fold(chart, |chart, &node| {
        let stretch = |(role, from, to): (Role, Time, Time)| {
            let (label, tone) = match role {
                Role::Leads => ("Leads".to_owned(), LEADER_TONE),
                Role::Follows(leader) => (format!("Follows {}", id(leader)), Tone::Hair),
                Role::Silence => ("Silence".to_owned(), SILENCE_TONE),
                Role::Paused => ("Paused".to_owned(), Tone::Muted),
                Role::Down => ("Crashed".to_owned(), Tone::Bad),
            };
            panels::stretch(from, to, &label, tone)
        };
        let settled = settled_at(run, node);
        let start = (settled > Time::ZERO)
            .then(|| Stretch::new(0.0, settled.as_secs_f64(), "Starting up", Tone::Muted));
        let later = run
            .system
            .roles
            .of(node, run.now())
            .filter(|(_, _, to)| *to > settled);
        let roles = start.into_iter().chain(later.map(stretch));
        chart.lane(&format!("Node {}", id(node)), roles.collect())
    })
}
