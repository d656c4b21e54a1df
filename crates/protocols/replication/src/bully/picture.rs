//! What there is to see: who led when and who heard nothing, the nodes, and the log.

use faultline_runtime::Scene;
use faultline_runtime::panels::{expected, seconds, series, steps, table};
use faultline_runtime::text::listed;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::process::id;
use super::{Bully, Role, leaders, mechanism};

/// Nodes' colours from the highest down, without the palette's grey.
const COLOURS: [u8; 7] = [0, 1, 3, 2, 4, 5, 7];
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
    let columns = [("time (s)", true), ("node", false), ("event", false)];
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
            table("Node logs", columns, log),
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
        true => figure(seconds(several)).and("with two\nleaders"),
        false if nobody == Span::ZERO => figure(seconds(nobody)).and("with two\nor no leaders"),
        false => figure(seconds(nobody)).and("without\na leader"),
    }
}

/// A lane for each node, the highest on top. Times without exactly one leader are shaded.
fn stage(run: &Scene<Bully>) -> Picture {
    let (end, nodes) = (run.now().max(SHOWN_MIN).as_secs_f64(), run.node_count());
    let lane = |node: NodeId| {
        let roles = run.system.roles.of(node, run.now());
        let spans = roles.map(|(role, from, to)| {
            (
                from.as_secs_f64(),
                to.as_secs_f64(),
                shown(node, role, nodes),
            )
        });
        let spans = track(0.0, end, spans.collect::<Vec<_>>());
        let name = text(run.name(node)).strong();
        [
            name.node(run.name(node)),
            spans.named(lane_of(node)).high(1.0),
        ]
    };
    let lanes = (0..nodes).rev().map(NodeId).map(lane);
    let mut picture = Picture::new(grid(lanes).gap(0.12));
    for (from, to, _) in counts(run).filter(|(.., count)| *count != 1) {
        let lanes = [nodes - 1, 0].map(NodeId).map(lane_of);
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

/// Every node has a colour, and who follows it wears it: two camps show as two colours.
pub(super) fn colour(leader: NodeId, nodes: u32) -> Tone {
    Tone::Series(COLOURS[(nodes - 1 - leader.0) as usize % COLOURS.len()])
}

/// A stretch of a lane, with the first wording that fits; a brief one has only its colour.
fn shown(node: NodeId, role: Role, nodes: u32) -> Block {
    let wordings = match role {
        Role::Leads => ["★\u{a0}leads".to_owned(), "★".to_owned()],
        Role::Follows(leader) => [
            format!("follows\u{a0}{}", id(leader)),
            id(leader).to_string(),
        ],
        Role::Silence => ["silence", ""].map(str::to_owned),
        Role::Paused => ["paused", "■"].map(str::to_owned),
        Role::Down => ["crashed", "×"].map(str::to_owned),
    };
    let wordings = wordings.map(|words| match role {
        Role::Follows(_) => text(words),
        Role::Down => text(words).strong().tone(Tone::Bad),
        _ => text(words).strong(),
    });
    let wordings = wordings.map(|words| words.size(TextSize::Small).centred().down(Align::End));
    let framed = wordings
        .into_iter()
        .chain([space()])
        .map(|block| match role {
            Role::Leads => block.down(Align::Middle).filled(colour(node, nodes)),
            Role::Follows(leader) => block.underlined(colour(leader, nodes), Line::Thick),
            Role::Silence | Role::Paused => block.underlined(Tone::Muted, Line::Dotted),
            Role::Down => block.underlined(Tone::Bad, Line::Dotted),
        });
    either(framed).high(1.0)
}
