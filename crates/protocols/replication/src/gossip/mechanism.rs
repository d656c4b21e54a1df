//! Draws how an update spreads: which node informs which, and the infection tree that results. A
//! large cluster is drawn as a field of dots, called a *crowd* here.

mod branches;
mod cluster;
mod field;
mod growth;

use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_runtime::text::{grouped, listed, pluralise};
use faultline_sim::{NodeId, Span, Time};
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{Diagram, Mechanism, Pen};
use faultline_view::{Tone, Topology};

use super::progress::Progress;
use super::settings::Mode;
use super::tree::Tree;
use super::{Census, Gossip};
pub(super) use cluster::{cluster, interest};

/// The colour of the nodes that have the update, and of the messages that bring it to a new node.
pub(super) const UPDATE_TONE: Tone = Tone::Series(0);
/// The colour of nodes that still pass a rumour on.
const SPREADING_TONE: Tone = Tone::Series(2);
/// The colour of nodes that had the update and replaced it with an older version.
const OVERWRITTEN_TONE: Tone = Tone::Series(3);
/// The colour of nodes in a crowd that got the update through anti-entropy.
const REPAIRED_TONE: Tone = Tone::Ink;
/// Up to this many nodes are drawn on a ring. A larger cluster is drawn as a crowd of dots.
const RING_MAX_NODES: u32 = 16;
/// The least width and height, in units, at which the growth chart fits beside a crowd of dots.
const GROWTH_CHART_MIN_SIZE: (f32, f32) = (58.0, 17.0);

/// The colours of nodes with and without the update. A crowd is pale, so that arrows and messages
/// stand out against it.
const fn node_tones(nodes: u32) -> (Tone, Tone) {
    match nodes {
        ..=RING_MAX_NODES => (UPDATE_TONE, Tone::Muted),
        _ => (Tone::Area(4), Tone::Area(6)),
    }
}

struct Spread {
    tree: Rc<Tree>,
    census: Census,
    progress: Progress,
    /// The current round, or the one in which the last node was informed.
    round: u64,
    /// The time from the update until now, or until the last node was informed.
    elapsed: Span,
    now: Time,
    period: Span,
    /// The length of the infection tree's time axis, in rounds.
    rounds: u32,
    /// The mode and the fan-out.
    rule: String,
    is_push: bool,
    is_rumour: bool,
    can_overwrite: bool,
    repaired: Vec<NodeId>,
}

/// The nodes that got the update through anti-entropy, to be drawn in their own colour. Only found
/// for a crowd in push mode, where they are the nodes that were informed by any message but a push.
fn repaired(run: &Scene<Gossip>) -> Vec<NodeId> {
    if !matches!(run.config().mode, Mode::Push) || run.node_count() <= RING_MAX_NODES {
        return Vec::new();
    }
    let is_repaired = |id: &NodeId| {
        let node = run.node(*id);
        run.is_up(*id)
            && node.learned_from.is_some()
            && !node.was_pushed
            && run.system.is_informed(node)
    };
    let infections = run.system.tree.infections.iter().skip(1);
    infections
        .map(|infection| infection.node)
        .filter(is_repaired)
        .collect()
}

pub(super) fn diagram(run: &Scene<Gossip>) -> Mechanism {
    let system = &run.system;
    let settings = run.config();
    let census = system.census(run);
    let progress = system.progress(run, census);
    let spread = system.spread.span(run.now()).unwrap_or_default();
    let elapsed = match (progress, system.last_update) {
        (_, None) => spread,
        // A node that was down may have caught up long after all the others.
        (Progress::Complete, Some(last_update)) => {
            let last = system.tree.infections.last();
            last.map_or(spread, |last| spread.max(last.at.since(last_update.at)))
        }
        (_, Some(last_update)) => run.now().since(last_update.at),
    };
    let mode = match settings.mode {
        Mode::Push => "push",
        Mode::Pull => "pull",
        Mode::PushPull => "push-pull",
    };
    Mechanism::new(Spread {
        tree: Rc::clone(&system.tree),
        census,
        progress,
        round: (elapsed.as_nanos().div_ceil(settings.period.as_nanos())).max(1),
        elapsed,
        now: run.now(),
        period: settings.period,
        rounds: branches::rounds(run),
        rule: format!("{mode}, fanout {}", settings.fanout.min(settings.nodes - 1)),
        is_push: matches!(settings.mode, Mode::Push),
        is_rumour: settings.is_rumour(),
        can_overwrite: settings.can_forget(),
        repaired: repaired(run),
    })
}

impl Diagram for Spread {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        let unit = pen.unit;
        let mut area = pen.area;
        let is_tree_hidden = !pen.shows("tree");
        // If nodes can stop spreading or overwrite the update, their colours say more than the
        // growth chart does, so the chart is left out.
        let may_show_growth = is_tree_hidden
            && cluster.nodes.len() > RING_MAX_NODES as usize
            && self.darkens_fresh_nodes();
        let growth_fits = area.width >= GROWTH_CHART_MIN_SIZE.0 * unit
            && area.height >= GROWTH_CHART_MIN_SIZE.1 * unit;
        if may_show_growth && growth_fits && pen.shows("growth") {
            return self.paint_beside_growth(cluster, pen);
        }
        // Replace the crowd with the growth chart only in push mode. The other modes are compared
        // with push on charts of their own.
        if may_show_growth && self.is_push && pen.shows("curve") {
            let (heading, columns) = area.split_top(2.8 * unit);
            pen.reserve(heading);
            let is_sampled = false;
            self.heading(is_sampled, heading, pen);
            growth::paint(self, columns, pen);
            return;
        }
        if is_tree_hidden {
            area = area.inset((area.width - 52.0 * unit).max(0.0) / 2.0, 0.0);
        }
        let is_upright = area.width < 1.3 * area.height;
        let has_legend_row = is_upright || area.height >= 19.0 * unit;
        let mut legend = area;
        if has_legend_row {
            (area, legend) = area.split_bottom(1.6 * unit);
        }
        let (mut heading, field, beside) = if is_upright {
            let (heading, rest) = area.split_top(2.8 * unit);
            (heading, rest, None)
        } else {
            let aspect = if area.width > 60.0 * unit && !is_tree_hidden {
                1.5
            } else {
                1.15
            };
            let width = if !is_tree_hidden || !has_legend_row {
                (area.height * aspect).min(area.width * 0.51)
            } else {
                (area.height * 1.5).min(area.width * 0.62)
            };
            let (field, rest) = area.split_left(width);
            let (heading, mut tree) = rest.split_left(1.2 * unit).1.split_top(3.3 * unit);
            if !has_legend_row {
                (tree, legend) = tree.split_bottom(1.4 * unit);
            }
            (heading, field, Some(tree))
        };
        if is_tree_hidden && !is_upright {
            heading.y = field.center().y - heading.height / 2.0;
        }
        pen.reserve(heading);
        self.heading(field::strides(cluster) != [1, 1], heading, pen);
        let tree = beside.filter(|area| pen.shows("tree") && area.height > 7.0 * unit);
        // Highlight the longest chain of infections only in a crowd. In a small cluster every chain
        // is easy to follow.
        let has_chain = tree.is_some() && cluster.nodes.len() > RING_MAX_NODES as usize;
        if let Some(area) = tree {
            branches::paint(self, has_chain, area, pen);
        }
        self.legend(cluster, has_chain, legend, pen);
        field::paint(self, cluster, has_chain, field, pen);
    }

    fn describe(&self) -> Vec<String> {
        let round = self.round;
        let count = self.count();
        let mut sentences = vec![match self.progress {
            Progress::NoUpdate => return vec!["No node has been updated yet.".to_owned()],
            Progress::Spreading => format!("In round {round}, {count} nodes have the update."),
            Progress::Complete => format!("The update reached every live node in round {round}."),
            Progress::DiedOut => format!("The rumour has died out: {count} nodes have it."),
            Progress::Lost => "No live node has the update any more.".to_owned(),
        }];
        let name = |index: usize| self.tree.infections[index].node.0 + 1;
        let mut chain: Vec<u32> = self.tree.longest_chain().map(name).collect();
        chain.reverse();
        if chain.len() > 1 {
            let hops = self.hops();
            let chain = listed(chain, "and");
            sentences.push(format!(
                "The longest chain has {hops}, through nodes {chain}."
            ));
        }
        for infection in self.tree.infections.iter().rev().take(3) {
            if let Some(parent) = self.tree.parent(infection) {
                let (child, parent) = (infection.node.0 + 1, parent.node.0 + 1);
                sentences.push(format!("Node {child} first heard it from node {parent}."));
            }
        }
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        // Until a lesson reveals "tree", "growth" adds the growth chart beside a crowd of dots
        // where there is room, and "curve" draws the chart instead of the crowd where there is not.
        &["growth", "curve", "tree"]
    }
}

impl Spread {
    fn paint_beside_growth(&self, cluster: &Topology, pen: &mut Pen) {
        let unit = pen.unit;
        let (area, legend) = pen.area.split_bottom(1.6 * unit);
        let (field, rest) = area.split_left((area.height * 1.5).min(area.width * 0.46));
        let (heading, columns) = rest.split_left(2.0 * unit).1.split_top(2.8 * unit);
        pen.reserve(heading);
        self.heading(field::strides(cluster) != [1, 1], heading, pen);
        growth::paint(self, columns.split_bottom(0.4 * unit).0, pen);
        let has_chain = false;
        self.legend(cluster, has_chain, legend, pen);
        field::paint(self, cluster, has_chain, field, pen);
    }

    fn count(&self) -> String {
        let Census { informed, live, .. } = self.census;
        format!("{} of {}", grouped(informed.into()), grouped(live.into()))
    }

    /// Whether a crowd of dots highlights the nodes that have just been informed. It does not if
    /// nodes can stop spreading or be overwritten, because the highlight would hide those states'
    /// colours.
    fn darkens_fresh_nodes(&self) -> bool {
        !self.is_rumour && !self.can_overwrite
    }

    fn hops(&self) -> String {
        pluralise(self.tree.depth(), "hop")
    }

    /// The round, and how many nodes have the update.
    fn heading(&self, is_sampled: bool, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let title = match self.progress {
            Progress::NoUpdate => "No update yet".to_owned(),
            _ => format!("Round {}", self.round),
        };
        let at = Point::new(rect.x, rect.y + 0.75 * unit);
        let title = pen.text(&title, at, pen.scaled(1.35, Tone::Ink).bold());
        let converged = format!("converged in {:.1} s", self.elapsed.as_secs_f64());
        let (note, style) = match self.progress {
            Progress::Complete if pen.is_marked("converged") => {
                ("converged", pen.small(UPDATE_TONE).bold())
            }
            Progress::Complete => (&*converged, pen.small(UPDATE_TONE).bold()),
            Progress::DiedOut => ("rumour died out", pen.small(Tone::Bad).bold()),
            Progress::Lost => ("update lost", pen.small(Tone::Bad).bold()),
            _ => (&*self.rule, pen.small(Tone::Muted)),
        };
        let at = Point::new(title.right() + 0.7 * unit, at.y + 0.15 * unit);
        let short = match self.progress {
            Progress::Complete => "converged",
            _ => note,
        };
        pen.text_within(
            &[note, short, ""],
            at,
            style,
            (rect.right() - at.x).max(0.0),
        );
        if is_sampled {
            let note_width = style.width(note);
            let end = Point::new(rect.right(), at.y);
            let style = pen.small(Tone::Muted).right();
            let available_width = (end.x - at.x - note_width - 0.6 * unit).max(0.0);
            pen.text_within(
                &["messages sampled", "sampled", ""],
                end,
                style,
                available_width,
            );
        }

        let at = Point::new(rect.x, rect.y + 2.15 * unit);
        let count = pen.text(&self.count(), at, pen.body(UPDATE_TONE).bold());
        let at = Point::new(count.right() + 0.3 * unit, at.y);
        let wordings = ["nodes have the update", "nodes have it", "nodes"];
        pen.text_within(&wordings, at, pen.body(Tone::Ink), rect.right() - at.x);
    }

    /// Explains the colours first, then as many of the other signs as the row has room for.
    fn legend(&self, cluster: &Topology, has_chain: bool, row: Rect, pen: &mut Pen) {
        enum LegendSymbol {
            Dot(Tone),
            Hollow,
            Origin,
            Line(Stroke),
            Message(Tone),
            Timer,
        }
        let unit = pen.unit;
        let style = pen.small(Tone::Muted);
        let chain = Stroke::new(Tone::Ink, 1.8);
        let edge = Stroke::new(UPDATE_TONE, 1.8);
        pen.reserve(row);
        let (informed, uninformed) = node_tones(cluster.nodes.len() as u32);
        let has_timers = !cluster.timer_name.is_empty();
        let has_fresh = informed != UPDATE_TONE && self.darkens_fresh_nodes();
        let keys = [
            (true, LegendSymbol::Dot(informed), "informed"),
            (
                !self.repaired.is_empty(),
                LegendSymbol::Dot(REPAIRED_TONE),
                "by anti-entropy",
            ),
            (
                self.is_rumour,
                LegendSymbol::Dot(SPREADING_TONE),
                "spreading",
            ),
            (
                self.can_overwrite,
                LegendSymbol::Dot(OVERWRITTEN_TONE),
                "overwritten",
            ),
            (true, LegendSymbol::Hollow, "not yet"),
            (true, LegendSymbol::Line(edge), "who told whom"),
            (has_fresh, LegendSymbol::Dot(UPDATE_TONE), "just told"),
            (has_chain, LegendSymbol::Line(chain), "longest chain"),
            (!has_timers, LegendSymbol::Origin, "origin"),
            (true, LegendSymbol::Message(UPDATE_TONE), "update"),
            (true, LegendSymbol::Message(uninformed), "nothing new"),
            (has_timers, LegendSymbol::Timer, "next round"),
        ];
        let mut at = Point::new(row.x, row.bottom() - 0.6 * unit);
        for (_, key, label) in keys.into_iter().filter(|(is_shown, ..)| *is_shown) {
            let is_long = matches!(key, LegendSymbol::Line(_) | LegendSymbol::Message(_));
            let width = if is_long { 1.3 * unit } else { 0.8 * unit };
            let start = at.moved(width + 0.3 * unit, 0.0);
            if start.x + style.width(label) > row.right() {
                break;
            }
            let center = at.moved(width - 0.4 * unit, 0.0);
            let radius = 0.34 * unit;
            match key {
                LegendSymbol::Dot(tone) => {
                    pen.list.circles([center], radius, Some(tone.into()), None)
                }
                LegendSymbol::Hollow => {
                    let edge = Some(Stroke::new(uninformed, 1.2));
                    pen.list.circles([center], radius * 0.9, None, edge);
                }
                LegendSymbol::Origin => {
                    pen.list
                        .circles([center], radius * 0.6, Some(informed.into()), None);
                    pen.list.circles([center], radius * 1.1, None, Some(chain));
                }
                LegendSymbol::Line(stroke) => {
                    pen.list.segments([(at, at.moved(width, 0.0))], stroke)
                }
                LegendSymbol::Message(tone) => {
                    let disc = (center, Point::new(1.0, 0.0));
                    pen.message(disc, (0.42 * unit, 0.9 * unit), (tone, false));
                }
                LegendSymbol::Timer => pen.timer(center, radius, 0.7, Tone::Muted),
            }
            at.x = pen.text(label, start, style).right() + 0.8 * unit;
        }
    }
}
