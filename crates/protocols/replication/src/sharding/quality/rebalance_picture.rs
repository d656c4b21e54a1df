//! A hash's ring, beside the load that it gives on that ring and with modulo hashing.

use std::rc::Rc;

use faultline_runtime::text::{grouped, pluralise};
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Diagram, Mechanism, Pen};
use faultline_view::{Tone, Topology};

use super::{Rebalance, Spread};
use crate::sharding::picture::tone;
use crate::sharding::placement::StoreId;

/// A full-length bar stands for at least this multiple of a fair share, so that most hashes are
/// drawn to the same scale.
const MIN_SCALE_IN_FAIR_SHARES: f64 = 2.2;
const CHANCE_BAND_PAINT: Paint = Paint::new(Tone::Muted, 0.22);
const FAIR_SHARE_STROKE: Stroke = Stroke::new(Tone::Ink, 1.2).dashed(Dash::Dashed);

impl Rebalance {
    /// Draws the ring beside both sets of loads.
    pub fn picture(self: &Rc<Self>) -> Mechanism {
        let rebalance = Rc::clone(self);
        Mechanism::new(RingAndLoads { rebalance })
    }
}

struct RingAndLoads {
    rebalance: Rc<Rebalance>,
}

impl Diagram for RingAndLoads {
    fn paint(&self, _: &Topology, pen: &mut Pen) {
        let area = pen.area;
        let unit = pen.unit;
        let (ring, loads) = area.split_left(area.height.min(area.width * 0.5));
        self.paint_ring(ring, pen);
        let loads = loads.split_left(unit).1;
        let loads = loads.inset(0.0, (loads.height - unit * 22.0).max(0.0) / 2.0);
        let (loads, legend) = loads.split_bottom(unit * 1.2);
        let halves: [Rect; 2] = loads.split_top(loads.height / 2.0).into();
        for ((title, spread), half) in self.spreads().into_iter().zip(halves) {
            paint_loads(title, spread, half.split_bottom(unit * 0.3).0, pen);
        }
        let (swatch, caption) = legend.split_left(unit);
        paint_chance(
            swatch.inset(0.0, 2.0),
            [swatch.at(0.5, 0.1), swatch.at(0.5, 0.9)],
            pen,
        );
        let wordings = [
            "fair share, give or take chance",
            "fair share ± chance",
            "fair share",
        ];
        let at = caption.at(0.0, 0.5).moved(unit * 0.3, 0.0);
        pen.text_within(
            &wordings,
            at,
            pen.small(Tone::Muted),
            caption.width - unit * 0.3,
        );
    }

    fn describe(&self) -> Vec<String> {
        let sentence = |(title, spread): (&str, &Spread)| {
            let load = |(node, load): &(String, u32)| format!("{node} {}", grouped((*load).into()));
            let loads: Vec<String> = spread.loads.iter().map(load).collect();
            format!("{title}, the keys on each node are: {}.", loads.join(", "))
        };
        self.spreads().map(sentence).into()
    }
}

impl RingAndLoads {
    fn spreads(&self) -> [(&'static str, &Spread); 2] {
        [
            ("On a ring", &self.rebalance.ring),
            ("With modulo", &self.rebalance.modulo),
        ]
    }

    fn paint_ring(&self, area: Rect, pen: &mut Pen) {
        let ring = &self.rebalance.drawing;
        let center = area.center();
        let rim = area.width / 2.0;
        ring.paint_arcs(center, [rim * 0.88, rim * 0.98, rim], pen);
        let hollow = ring.paint_dots(center, rim * 0.88, pen);
        let (caption, tone) = match ring.crowd() {
            Some(_) => ("○ keys pile up".to_owned(), Tone::Bad),
            None => (
                format!("1 dot = {}", pluralise(ring.keys_per_dot(), "key")),
                Tone::Muted,
            ),
        };
        pen.text_within(
            &[&caption, ""],
            center,
            pen.small(tone).centered(),
            hollow * 1.9,
        );
    }
}

fn paint_loads(title: &str, spread: &Spread, area: Rect, pen: &mut Pen) {
    let (head, bars) = area.split_top(pen.unit * 1.25);
    let style = pen.small(Tone::Ink);
    if bars.height / spread.loads.len() as f32 >= style.size * 1.08 {
        pen.text(title, head.at(0.0, 0.45), style.bold());
        paint_rows(spread, bars, pen);
    } else {
        let [min, max] =
            [spread.emptiest(), spread.fullest()].map(|(_, load)| grouped(load.into()));
        let wordings = [&format!("{title}: {min} to {max}"), title];
        pen.text_within(&wordings, head.at(0.0, 0.45), style.bold(), head.width);
        paint_columns(spread, bars, pen);
    }
}

/// The lowest load that chance explains, the fair share, and the highest load that chance explains,
/// as fractions of a full bar.
fn marks(spread: &Spread) -> [f32; 3] {
    let [min, max] = spread.by_chance.map(|load| load as f32);
    [min, spread.fair as f32, max].map(|load| (load / full_load(spread)).min(1.0))
}

fn paint_rows(spread: &Spread, area: Rect, pen: &mut Pen) {
    let plain = pen.small(Tone::Ink);
    let unusual = pen.small(Tone::Bad).bold();
    let counts = unusual.width(&grouped(full_load(spread) as u64)) + pen.unit * 0.4;
    let bars = area.split_left(pen.unit * 1.2).1.split_right(counts).0;
    let pitch = area.height / spread.loads.len() as f32;
    for (node, (name, load)) in StoreId::all().zip(&spread.loads) {
        let y = area.y + (node.index() as f32 + 0.5) * pitch;
        let width = bars.width * *load as f32 / full_load(spread);
        let bar = Rect::new(bars.x, y - pitch * 0.35, width, pitch * 0.7);
        pen.list
            .rect(bar, 0.0, Some(tone(node).area().into()), None);
        let is_usual = (spread.by_chance[0]..=spread.by_chance[1]).contains(load);
        let style = if is_usual { plain } else { unusual };
        pen.text(name, Point::new(area.x, y), plain);
        pen.text(
            &grouped((*load).into()),
            Point::new(area.right(), y),
            style.right(),
        );
    }
    let [min, fair, max] = marks(spread);
    let band = bars
        .split_left(bars.width * max)
        .0
        .split_left(bars.width * min)
        .1;
    paint_chance(band, [bars.at(fair, 0.0), bars.at(fair, 1.0)], pen);
}

/// Draws the loads as columns, for when there are too many nodes for a row each.
fn paint_columns(spread: &Spread, area: Rect, pen: &mut Pen) {
    let style = pen.small(Tone::Ink).centered();
    let (bars, names) = area.split_bottom(style.size * 1.15);
    let pitch = area.width / spread.loads.len() as f32;
    for (node, (name, load)) in StoreId::all().zip(&spread.loads) {
        let x = area.x + (node.index() as f32 + 0.5) * pitch;
        let height = bars.height * *load as f32 / full_load(spread);
        let bar = Rect::new(
            x - pitch * 0.38,
            bars.bottom() - height,
            pitch * 0.76,
            height,
        );
        pen.list
            .rect(bar, 0.0, Some(tone(node).area().into()), None);
        if pitch >= style.size || name == spread.fullest().0 {
            let x = x.min(area.right() - style.size / 2.0);
            pen.text(name, Point::new(x, names.center().y), style);
        }
    }
    let [min, fair, max] = marks(spread);
    let band = bars
        .split_bottom(bars.height * max)
        .1
        .split_bottom(bars.height * min)
        .0;
    paint_chance(
        band,
        [bars.at(0.0, 1.0 - fair), bars.at(1.0, 1.0 - fair)],
        pen,
    );
}

/// The load that fills a bar.
fn full_load(spread: &Spread) -> f32 {
    f64::from(spread.fullest().1).max(spread.fair * MIN_SCALE_IN_FAIR_SHARES) as f32
}

fn paint_chance(band: Rect, [from, to]: [Point; 2], pen: &mut Pen) {
    pen.list.rect(band, 0.0, Some(CHANCE_BAND_PAINT), None);
    pen.list.segments([(from, to)], FAIR_SHARE_STROKE);
}
