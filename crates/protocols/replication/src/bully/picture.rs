//! What there is to see: who led when and who heard nothing, the nodes, and the log.

use faultline_runtime::Scene;
use faultline_runtime::panels::{expected, seconds, series, steps, table};
use faultline_runtime::text::listed;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::process::id;
use super::{Bully, Role, leaders, mechanism};

/// Nodes' colours, without the palette's grey.
const COLOURS: u32 = 7;
/// Lines of the log that are shown, the latest.
const LOG_ROWS: usize = 8;
/// The picture shows at least so much time.
const SHOWN_MIN: Time = Time::from_secs(4);

pub(super) fn view(run: &Scene<Bully>) -> View {
    let (now, system) = (run.now(), &run.system);
    let limit = vec![(0.0, 1.0), (now.as_secs_f64(), 1.0)];
    let lines = vec![
        steps("leaders", Tone::Accent, system.leaders.line(now)),
        expected("at most one", limit),
    ];
    let row = |(at, node, line): &(Time, NodeId, Label)| {
        let at = format!("{:.2}", at.as_secs_f64());
        [at.into(), run.name(*node), line.clone()]
    };
    let columns = [("time (s)", true), ("node", false), ("line", false)];
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let log = run.log().skip(earlier).map(row);
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![
            who_leads(run),
            Panel::Series(series("Leaders", "leaders", lines)),
            table("What the nodes say", columns, log),
        ],
        ..View::default()
    }
}

/// All that take themselves for the leader, and who follows each.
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

/// For how long too many led, or nobody, whichever was longer.
fn headline(run: &Scene<Bully>) -> Block {
    let (several, nobody) = (&run.system.several, &run.system.leaderless);
    let (several, nobody) = (several.total(run.now()), nobody.longest(run.now()));
    match several > nobody {
        true => figure(seconds(several)).and("two lead\nat once"),
        false => figure(seconds(nobody)).and("nobody\nleads"),
    }
}

/// A lane for each node, the highest on top, and how many led beneath.
fn stage(run: &Scene<Bully>) -> Picture {
    let end = run.now().max(SHOWN_MIN).as_secs_f64();
    let count = track(
        0.0,
        end,
        counts(run).map(|(from, to, count)| (from, to, how_many(count))),
    );
    let lane = |node: NodeId| {
        let roles = run.system.roles.of(node, run.now());
        let spans =
            roles.map(|(role, from, to)| (from.as_secs_f64(), to.as_secs_f64(), shown(node, role)));
        let spans = track(0.0, end, spans.collect::<Vec<_>>());
        let name = text(run.name(node)).strong();
        let name = either([name.clone().size(TextSize::Huge), name]);
        [
            name.node(run.name(node)),
            spans.named(lane_of(node)).high(1.0),
        ]
    };
    let nodes = (0..run.node_count()).rev().map(NodeId);
    let counted = [text(""), count.named("count")];
    let label = [text(""), text("how many lead").quiet().optional()];
    let mut picture = Picture::new(grid(nodes.map(lane).chain([label, counted])).gap(0.6));
    let highest = lane_of(NodeId(run.node_count() - 1));
    for (from, to, _) in counts(run).filter(|(.., count)| *count != 1) {
        let lanes = [highest.clone(), "count".to_owned()];
        picture = picture.band(band(lanes, space().soft()).span(from, to));
    }
    picture
}

fn lane_of(node: NodeId) -> String {
    format!("lane {}", id(node))
}

/// How many led, from when until when in seconds.
fn counts(run: &Scene<Bully>) -> impl Iterator<Item = (f64, f64, u32)> {
    let line = run.system.leaders.line(run.now());
    let pairs: Vec<_> = line
        .windows(2)
        .map(|pair| (pair[0].0, pair[1].0, pair[0].1 as u32))
        .collect();
    pairs.into_iter().filter(|(from, to, _)| from < to)
}

fn how_many(leaders: u32) -> Block {
    let count = text(leaders.to_string()).strong().size(TextSize::Huge);
    match leaders {
        1 => count.quiet(),
        _ => count,
    }
    .centred()
}

/// Every node has a colour, and who follows it wears it: two camps show as two colours.
pub(super) fn colour(leader: NodeId) -> Tone {
    Tone::Series((leader.0 % COLOURS) as u8)
}

fn shown(node: NodeId, role: Role) -> Block {
    match role {
        Role::Leads => text("★ leads")
            .strong()
            .size(TextSize::Large)
            .filled(colour(node)),
        Role::Follows(leader) => {
            text(format!("follows {}", id(leader))).underlined(colour(leader), Line::Thick)
        }
        Role::Silence => text("silence")
            .strong()
            .centred()
            .underlined(Tone::Muted, Line::Dotted),
        Role::Paused => text("frozen").strong().underlined(Tone::Bad, Line::Dotted),
        Role::Down => text("dead")
            .strong()
            .tone(Tone::Bad)
            .underlined(Tone::Bad, Line::Dotted),
    }
}
