//! The view: the headline, who follows whom, and the log.

use faultline_runtime::Scene;
use faultline_runtime::panels::{seconds, table};
use faultline_runtime::text::{counted, listed};
use faultline_sim::{NodeId, Span, Time};
use faultline_view::picture::{Block, either, figure, text};
use faultline_view::{Label, Panel, Tone, View};

use super::log::Line;
use super::process::id;
use super::{Bully, Summary, charts, leaders, mechanism};

/// Nodes' colours from the highest down, without the palette's grey.
const COLOURS: [u8; 7] = [0, 1, 3, 2, 4, 5, 7];
/// How many of the latest log lines are shown.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Bully>) -> View {
    let row = |(at, node, line): &(Time, NodeId, Line)| {
        let at = format!("{:.2}", at.as_secs_f64());
        [at.into(), run.name(*node), line.to_string().into()]
    };
    let columns = [("time (s)", true), ("node", false), ("event", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let log = run.log().skip(earlier).map(row);
    View {
        headline: headline(run),
        legend: text("Silence: the node is running, but hears from no leader."),
        stage: charts::results(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![who_leads(run), table("Node logs", columns, log)],
        ..View::default()
    }
}

/// A table of the nodes that consider themselves the leader, with their followers.
fn who_leads(run: &Scene<Bully>) -> Panel {
    let row = |leader: NodeId| {
        let follows = |node: &NodeId| *node != leader && run.node(*node).leader == Some(leader);
        [
            run.name(leader),
            listed(run.running().filter(follows).map(id), "and").into(),
        ]
    };
    let nobody = leaders(run)
        .next()
        .is_none()
        .then(|| ["nobody", ""].map(Label::from));
    table(
        "Who leads",
        [("Leader", false), ("Followed by", false)],
        leaders(run).map(row).chain(nobody),
    )
}

/// The headline: the time spent with several leaders or with none, whichever is longer. Where there
/// is room, the cost of the latest takeover follows, or else that of all elections.
fn headline(run: &Scene<Bully>) -> Block {
    let summary = Summary::of_scene(run);
    if summary.is_split() {
        let several = figure(seconds(summary.several)).tone(Tone::Bad);
        let brief = several.clone().and("with several\nleaders");
        if leaders(run).count() < 2 {
            return brief;
        }
        return either([several.and("with several\nleaders so far"), brief]);
    }
    let leaderless = if summary.leaderless == Span::ZERO {
        figure("0 s")
    } else {
        figure(seconds(summary.leaderless)).tone(Tone::Bad)
    };
    let brief = leaderless.clone().and("without\na leader");
    let messages = |count| counted(count, "message", "messages");
    let cost = match summary.takeover {
        Some(takeover) if takeover.is_return => return brief,
        Some(takeover) => format!(
            "\n{} to elect node {}",
            messages(takeover.messages),
            takeover.leader
        ),
        None => format!("\n{} in elections", messages(summary.election_messages)),
    };
    either([leaderless.and("without a leader;").and(cost), brief])
}

/// A node's colour, which its followers share, so that a split brain shows as two colours.
pub(super) fn colour(leader: NodeId, nodes: u32) -> Tone {
    Tone::Series(COLOURS[(nodes - 1 - leader.0) as usize % COLOURS.len()])
}
