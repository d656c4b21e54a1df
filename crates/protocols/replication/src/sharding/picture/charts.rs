//! The results as charts, which fit any number of nodes and keys, and can show an earlier run.

use faultline_runtime::text::grouped;
use faultline_sim::Status;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Bar, Chart};
use faultline_view::picture::{Block, Picture, chart, column, either, figure, with_least_height};

use super::super::hashing::Strategy;
use super::super::placement::{EQUAL_WEIGHTS, StoreId};
use super::super::totals::{Move, Totals};
use super::{MOVED_TONE, STAYED_TONE, ViewData, max_over_mean, tone};

const LOAD_TITLE: &str = "Keys on each node";
/// Piles lower than this, in multiples of the font size, drop their heading to make room.
const HEADING_MIN_HEIGHT: f32 = 9.0;
/// The most characters that the nodes' names and counts may take beneath a phone's bars.
const COUNTS_CHARS_MAX: usize = 30;

impl ViewData<'_> {
    /// The headline and the picture of the totals: what each strategy moves, above the load.
    pub(super) fn totals(&self) -> (Block, Picture) {
        let totals = Totals::of(self.run);
        let mean = self.mean_load();
        let axis = Axis::new(LOAD_TITLE, "× average");
        let loads = self.with_counts(|nodes| {
            let bars = self.bars(|node| (self.load(node) as f64 / mean, tone(node)));
            let plot = Chart::new(nodes, axis.clone()).bars(bars);
            plot.level(self.mean_label(), 1.0)
        });
        let headline = self.totals_headline(&totals);
        let Some(last_move) = &totals.last_move else {
            return (headline, Picture::new(loads));
        };
        let moves = chart(moves_by_strategy(self.keys.strategy, last_move));
        let charts = column([moves.high(0.1), loads.high(1.0)]).gap(0.5);
        (headline, Picture::new(charts))
    }

    /// The keys that cannot be read or, if there are none, the share that the last change moves.
    fn totals_headline(&self, totals: &Totals) -> Block {
        let harm = |count: u64, words: &str| {
            let all = grouped(self.keys.count().into());
            let count = figure(grouped(count)).tone(Tone::Bad);
            count.and(format!("of {all} keys\n{words}"))
        };
        let last_move = match (totals.lost, totals.unreachable, &totals.last_move) {
            (0, 0, Some(last_move)) => last_move,
            (0, 0, None) => return self.headline(),
            (0, unreachable, _) => return harm(unreachable, "cannot be reached"),
            (lost, ..) => return harm(lost, "lost"),
        };
        let noun = match totals.replication {
            1 => "keys",
            _ => "copies",
        };
        let share = figure(format!("{:.1}%", last_move.percent))
            .tone(MOVED_TONE)
            .and(format!("of the {noun} move\n"));
        if totals.awaited > 0 {
            let awaited = format!("{} still to arrive", grouped(totals.awaited));
            return share.and(awaited).tone(Tone::Bad);
        }
        let baseline = if totals.is_weighted {
            "the average"
        } else {
            "its fair share"
        };
        let is_uneven = self.run.system.imbalance().is_some();
        share
            .and(format!(
                "fullest node: {:.2} × {baseline}",
                max_over_mean(self.run)
            ))
            .tone(if is_uneven { Tone::Bad } else { Tone::Muted })
    }

    /// Each node's keys against an equal share.
    pub(super) fn loads(&self) -> Block {
        self.with_counts(|nodes| {
            Chart::new(nodes, Axis::new(LOAD_TITLE, "").whole())
                .bars(self.bars(|node| (self.load(node) as f64, tone(node))))
                .level(self.mean_label(), self.mean_load())
        })
    }

    /// Each node's keys as a stacked bar, with those that moved there on top.
    pub(super) fn piles(&self) -> Block {
        let loads = self.shown_nodes.iter().map(|node| self.load(*node));
        let max_load = loads.max().unwrap_or(0).max(1) as f64;
        let stayed = |(index, node): (usize, &StoreId)| {
            Bar::category(index, self.stayed(*node) as f64, STAYED_TONE)
        };
        let plot = |heading| {
            let keys = Axis::new(heading, "").whole().between(0.0, max_load);
            let plot = Chart::new(self.node_axis(""), keys)
                .bars(self.bars(|node| (self.load(node) as f64, MOVED_TONE)));
            chart(plot.bars(self.shown_nodes.iter().enumerate().map(stayed)))
        };
        let descriptions = self
            .shown_nodes
            .iter()
            .map(|node| self.describe_keys(*node) + ".");
        either([
            with_least_height(plot(LOAD_TITLE), HEADING_MIN_HEIGHT),
            plot(""),
        ])
        .says(descriptions.collect::<Vec<_>>().join(" "))
    }

    fn mean_load(&self) -> f64 {
        self.nodes.copy_count() as f64 / self.nodes.members.len() as f64
    }

    fn mean_label(&self) -> &'static str {
        if self.nodes.weights == EQUAL_WEIGHTS {
            "Fair share"
        } else {
            "Average"
        }
    }

    /// A bar for each node, with the height and colour that it has while the node is up.
    fn bars(&self, bar_of: impl Fn(StoreId) -> (f64, Tone)) -> Vec<Bar> {
        let bar = |(index, node): (usize, &StoreId)| {
            let (height, healthy) = bar_of(*node);
            let (tone, label) = match self.run.status(node.node()) {
                Some(Status::Up) => (healthy, ""),
                Some(Status::Paused) => (Tone::Muted, "paused"),
                Some(Status::Down) | None => (Tone::Bad, "down"),
            };
            Bar::category(index, height, tone).label(label)
        };
        self.shown_nodes.iter().enumerate().map(bar).collect()
    }

    fn node_axis(&self, label: &str) -> Axis {
        Axis::categories(
            label,
            self.shown_nodes.iter().map(StoreId::to_string).collect(),
        )
    }

    /// A chart with a bar for each node. The key counts go beneath the bars if they fit, because
    /// above evenly loaded bars the fair share's line would run through them.
    fn with_counts(&self, plot: impl Fn(Axis) -> Chart) -> Block {
        let name = |node: &StoreId| format!("{node}: {}", grouped(self.load(*node)));
        let names: Vec<String> = self.shown_nodes.iter().map(name).collect();
        let widest = names.iter().map(String::len).max().unwrap_or(0);
        let plain = plot(self.node_axis("Node"));
        if widest * names.len() > COUNTS_CHARS_MAX {
            return chart(plain);
        }
        chart(plot(Axis::categories("Node", names))).says(plain.describe().join(" "))
    }
}

/// The share that the change moves, beside the shares that other strategies would move.
fn moves_by_strategy(strategy: Option<Strategy>, last_move: &Move) -> Chart {
    let others = last_move.alternatives.iter();
    let mut rows: Vec<_> = others
        .map(|other| (Some(other.strategy), other.percent, Tone::Ink))
        .collect();
    // The ring stays above modulo hashing, whichever is in use.
    let position = match strategy {
        Some(Strategy::Modulo) => rows.len(),
        _ => 0,
    };
    rows.insert(position, (strategy, last_move.percent, MOVED_TONE));
    let mut plot = Chart::new(
        Axis::new("", "%").between(0.0, 100.0),
        Axis::new("Share that each strategy moves", ""),
    );
    for (strategy, percent, tone) in rows {
        let label = match strategy {
            Some(Strategy::Ring) => "Hash ring",
            Some(Strategy::Modulo) => "Modulo",
            Some(Strategy::Rendezvous) => "Rendezvous",
            Some(Strategy::Jump) => "Jump hash",
            None => "Your router",
        };
        plot = plot.row(label, tone, percent, &format!("{percent:.1}%"));
    }
    plot
}
