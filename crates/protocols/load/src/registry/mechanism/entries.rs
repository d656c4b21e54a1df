//! Draws the registry's table, in which each entry counts down to its expiry unless a heartbeat
//! renews it.

use faultline_runtime::Scene;
use faultline_sim::{NodeId, Span};
use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::LISTED;
use crate::registry::console::port;
use crate::registry::process::{REGISTRY, name};
use crate::registry::{Registry, entries};

/// An entry is overdue after this many heartbeat periods of silence.
const OVERDUE_PERIODS: f64 = 1.25;
/// The text alternative names this many entries.
const DESCRIBED_ENTRIES_MAX: usize = 8;

struct Row {
    node: NodeId,
    runs: bool,
    /// The time until its entry expires; none if it has no entry.
    left: Option<Span>,
    is_overdue: bool,
}

pub(super) struct Entries {
    rows: Vec<Row>,
    ttl: Span,
    is_down: bool,
}

impl Entries {
    pub fn of(run: &Scene<Registry>) -> Self {
        let settings = run.config();
        let now = run.clock_of(REGISTRY);
        let overdue = settings.heartbeat_every.scaled(OVERDUE_PERIODS);
        let row = |node| {
            let seen = entries(run).get(&node);
            Row {
                node,
                runs: run.is_up(node),
                left: seen.map(|seen| (*seen + settings.ttl).since(now)),
                is_overdue: seen.is_some_and(|seen| now.since(*seen) > overdue),
            }
        };
        Self {
            rows: settings.services().map(row).collect(),
            ttl: settings.ttl,
            is_down: run.is_down(REGISTRY),
        }
    }

    pub fn len(&self) -> usize {
        self.rows.len()
    }

    pub fn caption(&self, has_heartbeats: bool) -> String {
        if self.is_down {
            return "The registry has crashed, and its table is lost.".into();
        }
        let cases = [
            (false, true, "is silent, but listed as alive."),
            (
                true,
                false,
                "is running, but the registry does not list it.",
            ),
            (false, false, "sends no heartbeats, so it is not listed."),
        ];
        let found = cases.into_iter().find_map(|(runs, listed, predicate)| {
            let mut rows = self.rows.iter();
            let row = rows.find(|row| (row.runs, row.left.is_some()) == (runs, listed))?;
            Some(format!("Node {} {predicate}", row.node.0))
        });
        found.unwrap_or_else(|| {
            if has_heartbeats {
                format!(
                    "Each heartbeat renews an entry for {} s.",
                    self.ttl.as_secs_f64()
                )
            } else {
                "The registry lists the address of every node.".into()
            }
        })
    }

    pub fn describe(&self) -> Vec<String> {
        let listed = self
            .rows
            .iter()
            .filter_map(|row| Some((row.node, row.left?)));
        let count = format!(
            "The registry lists {} of {} nodes.",
            listed.clone().count(),
            self.len()
        );
        let entries = listed.take(DESCRIBED_ENTRIES_MAX).map(|(node, left)| {
            format!("The entry of {} expires in {}.", name(node), seconds(left))
        });
        [self.caption(true), count]
            .into_iter()
            .chain(entries)
            .collect()
    }

    /// The rectangle of each entry; none if there are too many for rows.
    fn row_rects(&self, body: Rect, unit: f32) -> Option<Vec<Rect>> {
        let pitch = (body.height / self.len() as f32).min(2.8 * unit);
        let rect = |index: usize| {
            let row = Rect::new(body.x, body.y + index as f32 * pitch, body.width, pitch);
            row.inset(0.0, pitch * 0.06)
        };
        (pitch >= 1.35 * unit).then(|| (0..self.len()).map(rect).collect())
    }

    /// The points on the table's edge that are level with its rows.
    pub fn ports(&self, table: Rect, unit: f32) -> Option<Vec<Point>> {
        let rects = self.row_rects(header_and_body(table, unit).1, unit)?;
        let port = |rect: &Rect| Point::new(table.x, rect.center().y);
        Some(rects.iter().map(port).collect())
    }

    pub fn paint(&self, table: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let (header, body) = header_and_body(table, unit);
        let header = header.inset(0.4 * unit, 0.0);
        pen.text("Registry", header.at(0.0, 0.45), pen.body(Tone::Ink).bold());
        if pen.shows("timers") {
            let long = format!("time left (TTL {} s)", self.ttl.as_secs_f64());
            let style = pen.small(Tone::Muted).right();
            let available_width = header.width - 4.8 * unit;
            pen.text_within(
                &[&long, "time left"],
                header.at(1.0, 0.45),
                style,
                available_width,
            );
        }
        let Some(rects) = self.row_rects(body, unit) else {
            return self.paint_dials(body, pen);
        };
        for (row, rect) in self.rows.iter().zip(rects) {
            self.paint_row(row, rect, pen);
        }
    }

    fn paint_row(&self, row: &Row, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let inner = rect.inset(0.4 * pen.unit, 0.0);
        let (start, end) = (inner.at(0.0, 0.5), inner.at(1.0, 0.5));
        let Some(left) = row.left else {
            let edge = Stroke::new(Tone::Muted, 1.0)
                .dashed(Dash::Dashed)
                .faded(0.5);
            pen.list.rect(rect, 0.35 * unit, None, Some(edge));
            let label = format!("no entry for {}", name(row.node));
            let style = pen.small(Tone::Muted);
            return pen.text_within(&[&label, "no entry"], start, style, inner.width);
        };
        let tone = row.tone();
        let shows_ttl_bar = pen.shows("timers");
        let background = Paint::new(tone, if shows_ttl_bar { 0.04 } else { 0.12 });
        pen.list.rect(rect, 0.35 * unit, Some(background), None);
        if shows_ttl_bar {
            let bar = rect.split_left(rect.width * self.share_left(row)).0;
            let edge = bar.split_bottom(0.2 * unit).1;
            pen.list.rect(bar, 2.0, Some(Paint::new(tone, 0.12)), None);
            pen.list.rect(edge, 1.0, Some(tone.into()), None);
        }
        let style = pen.body(Tone::Ink).bold();
        pen.text(&name(row.node), start, style);
        let address = format!("localhost:{}", port(row.node));
        let (wordings, status_style) = if row.is_overdue {
            (["no heartbeat", "silent", ""], pen.small(Tone::Bad))
        } else {
            ([&*address, &address[9..], ""], pen.small(Tone::Muted))
        };
        pen.text_within(
            &wordings,
            start.moved(4.2 * unit, 0.0),
            status_style,
            (inner.width - 7.6 * unit).max(0.0),
        );
        if pen.shows("ttl") {
            pen.text(&seconds(left), end, style.right());
        }
    }

    /// Draws a dial for each entry, in node order. It is used when there are too many entries for
    /// rows.
    fn paint_dials(&self, body: Rect, pen: &mut Pen) {
        let rows = (self.len() as f32 * body.height / body.width.max(1.0)).sqrt();
        let rows = (rows.ceil() as usize).max(1);
        let columns = self.len().div_ceil(rows) as f32;
        let radius = (body.width / columns).min(body.height / rows as f32) * 0.38;
        for (index, row) in self.rows.iter().enumerate() {
            let (across, down) = ((index / rows) as f32 + 0.5, (index % rows) as f32 + 0.5);
            let center = body.at(across / columns, down / rows as f32);
            pen.timer(center, radius, self.share_left(row), row.tone());
            let number = row.node.0.to_string();
            let style = pen.small(Tone::Ink).centered();
            if radius > 0.85 * pen.unit {
                pen.text_within(&[&number, ""], center, style, radius * 1.6);
            }
        }
    }

    /// The share of its TTL that an entry has left.
    fn share_left(&self, row: &Row) -> f32 {
        let left = row.left.unwrap_or_default().as_secs_f64();
        (left / self.ttl.as_secs_f64()).min(1.0) as f32
    }
}

impl Row {
    fn tone(&self) -> Tone {
        if self.is_overdue { Tone::Bad } else { LISTED }
    }
}

fn header_and_body(table: Rect, unit: f32) -> (Rect, Rect) {
    table.inset(0.4 * unit, 0.4 * unit).split_top(1.9 * unit)
}

fn seconds(span: Span) -> String {
    let seconds = span.as_secs_f64();
    format!("{seconds:.*} s", usize::from(seconds < 99.95))
}
