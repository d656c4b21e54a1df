//! Draws the connections. The width of each line shows its traffic, and coloured stripes along its
//! middle (its cores) show the shares of attempts that fail or are retries.

use faultline_view::Tone;
use faultline_view::display::{Bounds, Dash, Paint, Point, Rect, Stroke, TargetKind};
use faultline_view::mechanism::Badge;

use super::layout::Route;
use super::{Painter, TRAFFIC_TONE, WAITING_TONE, WARNING_TONE, connection_mark, labels, workers};
use crate::design::Kind;
use crate::moment::Moment;

/// A smaller share of errors or retries is not shown.
pub(super) const MIN_VISIBLE_SHARE: f64 = 0.02;

/// The width of a connection's line, in units. The scale is the same for all designs, so that panes
/// can be compared. The square root keeps both 10 and 10,000 requests a second visible.
fn width(rate: f64) -> f32 {
    let root = (rate as f32).sqrt();
    0.08 + 1.7 * root / (root + 60.0)
}

/// The shares of the attempts that failed and that were retries, where they are notable.
pub(super) fn error_and_retry_shares(
    moment: &Moment,
    connection: usize,
) -> [(Option<f64>, Tone, &'static str); 2] {
    let ends = &moment.design.connections[connection];
    let flow = &moment.status.connections[connection];
    // Hide the last second's failures once the callee has recovered, except on the clients'
    // connection, since clients still saw them.
    let is_current = moment.kind(ends.from) == Kind::Clients || !moment.is_recovering(ends.to);
    let notable = |share: f64| (share >= MIN_VISIBLE_SHARE).then_some(share);
    [
        (
            notable(flow.failing()).filter(|_| is_current),
            Tone::Bad,
            "fail",
        ),
        (
            notable(flow.retries / flow.rate.max(1.0)),
            WARNING_TONE,
            "retries",
        ),
    ]
}

impl Painter<'_, '_> {
    /// Draws the lines, and returns the width and the colour with which each of them ends.
    pub(super) fn connections(&mut self) -> Vec<(f32, Paint)> {
        let mut heads = Vec::new();
        let moment = self.moment;
        let unit = self.pen.unit;
        for (index, route) in self.layout.routes.iter().enumerate() {
            let flow = &moment.status.connections[index];
            // Give a minimum width to a connection that holds up its caller's workers: it has
            // little traffic left, but matters most.
            let (tone, width) = if workers::are_blocked_on(moment, index) {
                (WAITING_TONE, width(flow.rate).max(0.35))
            } else {
                (TRAFFIC_TONE, width(flow.rate))
            };
            // Draw thinner lines in a vertical layout, because the curves between rows are tighter
            // than those between columns.
            let width = width * unit * if self.layout.is_vertical() { 0.8 } else { 1.0 };
            if self.pen.is_marked(&connection_mark(&moment.design, index)) {
                self.stroke(route, Stroke::new(Tone::Mark, width + unit * 0.6));
                self.stroke(route, Stroke::new(Tone::Paper, width));
            }
            let mut head = (0.0, Paint::new(Tone::Muted, 0.6));
            if moment.is_dead(index) || labels::is_breaker_open_everywhere(moment, index) {
                self.stroke(
                    route,
                    Stroke::new(Tone::Muted, unit * 0.13)
                        .dashed(Dash::Dashed)
                        .faded(0.75),
                );
            } else if flow.rate == 0.0 && flow.held == 0 {
                self.stroke(route, Stroke::new(Tone::Muted, unit * 0.1).faded(0.5));
            } else if tone == WAITING_TONE {
                head = (width, WAITING_TONE.into());
                self.stroke(route, Stroke::new(WAITING_TONE, width).faded(0.7));
            } else {
                head = (width, Paint::new(tone, 0.7));
                self.stroke(route, Stroke::new(tone, width).faded(0.38));
                let mut cores = error_and_retry_shares(moment, index);
                if cores[0].0 < cores[1].0 {
                    cores.reverse();
                }
                for (share, tone, _) in cores {
                    if let Some(share) = share {
                        if share > 0.5 {
                            head.1 = Paint::new(tone.area(), 0.9);
                        }
                        self.stroke(
                            route,
                            Stroke::new(tone.area(), (width * share as f32).max(1.0)).faded(0.85),
                        );
                    }
                }
            }
            heads.push(head);
            if let Some((_, tone)) = labels::barrier(moment, index) {
                let at = self.beside_button(route, -1.0).0;
                let radius = unit * 0.48;
                let sign = if tone == Tone::Bad {
                    Badge::Minus
                } else {
                    Badge::Pause
                };
                self.badge(at, radius, (sign, tone));
            }
            if moment.cut_on(index).is_some() {
                let (at, heading) = self.beside_button(route, 1.0);
                // Use a shorter zigzag across a steep line, where a long one would reach the cards.
                let forwards = if self.layout.is_vertical() {
                    heading.y
                } else {
                    heading.x
                };
                self.cut(
                    (at, heading),
                    unit * if forwards < 0.9 { 0.75 } else { 1.5 },
                );
            }
        }
        heads
    }

    fn stroke(&mut self, route: &Route, stroke: Stroke) {
        self.pen
            .list
            .polyline(route.points.iter().copied(), false, None, Some(stroke));
    }

    /// Draws a zigzag across a cut link. Clicking the zigzag heals the network.
    pub(super) fn cut(&mut self, (at, heading): (Point, Point), reach: f32) {
        let [from, to] = [-reach, reach].map(|side| at.along(heading.perpendicular(), side));
        // A short zigzag needs finer teeth.
        self.pen.unit *= 0.7;
        self.pen.zigzag(from, to);
        self.pen.unit = self.layout.sizes.unit;
        self.pen.reserve(Rect::around(at, reach, reach));
        let describe = |out: &mut String| out.push_str("Click to heal the network");
        self.pen
            .list
            .add_target(TargetKind::Cut, Bounds::Line { from, to }, "heal", describe);
    }

    /// Draws an arrowhead. An optional call's is hollow, which marks the call even where there is
    /// no room for its tag.
    pub(super) fn arrowhead(&mut self, connection: usize, (width, paint): (f32, Paint)) {
        let route = &self.layout.routes[connection];
        let base = route.points[route.points.len() - 1];
        let side = base.direction_to(route.tip).perpendicular();
        let half = width / 2.0 + self.pen.unit * 0.28;
        let corners = [route.tip, base.along(side, half), base.along(side, -half)];
        let list = &mut self.pen.list;
        let paper = Tone::Paper.into();
        if self.moment.design.link(connection).optional {
            let rim = Stroke {
                paint,
                ..Stroke::new(Tone::Ink, 1.5)
            };
            list.polyline(corners, true, Some(paper), Some(rim));
        } else {
            for fill in [paper, paint] {
                list.polyline(corners, true, Some(fill), None);
            }
        }
        self.pen.reserve(Rect::around(base, half * 0.6, half * 0.6));
    }

    /// A point and a heading on a route, just before (`side` = -1) or after (1) its insert button,
    /// or beneath the button if there is no room.
    fn beside_button(&self, route: &Route, side: f32) -> (Point, Point) {
        let length = route.length();
        let unit = self.pen.unit;
        let length_on_side = length * (0.5 + side * (0.5 - route.plus_share));
        let offset = if length_on_side > 2.0 * unit {
            1.4 * unit / length
        } else {
            0.0
        };
        route.at(route.plus_share + side * offset)
    }
}
