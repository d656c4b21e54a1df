//! Draws many clients, each with its own breaker, and the queue of their requests at the server.

use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::live::NEVER;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Pen};
use faultline_view::{NodeKind, Tone, Topology};

use super::machine::Machine;
use super::{REQUEST, decorate_server, paint_switch, tone, unlabelled};
use crate::breaker::circuit_breaker::State;
use crate::breaker::process::SERVER;
use crate::breaker::{Breaker, breaker, server};

/// In a longer queue, a dot stands for several requests.
const DOTS_MAX: usize = 200;
/// With more clients than this, only the links that are cut are drawn.
const LINKED_CLIENTS: usize = 24;

pub(super) struct Crowd {
    /// Each client's breaker; none without one, or while the client is down.
    states: Vec<Option<State>>,
    /// For each queued request from the front, whether its client still waits for it.
    queue: Vec<bool>,
    capacity: usize,
    is_server_healthy: bool,
    has_errors: bool,
    has_stopped: bool,
}

impl Crowd {
    pub fn of(run: &Scene<Breaker>) -> Self {
        let state = |id| Some(breaker(run, id).filter(|_| !run.is_down(id))?.state());
        let queue = server(run).awaited(run).filter(|_| !run.is_down(SERVER));
        Self {
            states: run.ids().skip(1).map(state).collect(),
            queue: queue.collect(),
            capacity: run.config().queue as usize,
            has_stopped: run.config().pause == NEVER,
            has_errors: run.config().error_rate_percent > 0.0,
            is_server_healthy: run.is_up(SERVER) && !server(run).failing,
        }
    }

    fn timed_out(&self) -> usize {
        self.queue.iter().filter(|awaited| !**awaited).count()
    }

    pub fn caption(&self, machine: Option<&Machine>) -> &'static str {
        let is_shedding = machine.is_some_and(|machine| machine.count(State::Open) > 0);
        match (self.is_server_healthy, is_shedding) {
            (true, _) if self.queue.first() == Some(&false) => {
                "The server is up, but serves timed-out requests."
            }
            _ if self.has_stopped => "The clients have stopped making requests.",
            (true, true) if self.has_errors => "The server returns errors, and breakers are open.",
            (true, false) if self.has_errors => "The server is up, but returns errors.",
            (true, true) => "The server is up, but open breakers reject requests.",
            (true, false) => "The server is up and serves requests in order.",
            (false, true) => "Open breakers keep requests off the failed server.",
            (false, false) => "Clients keep sending requests to the failed server.",
        }
    }

    pub fn describe(&self) -> String {
        let length = self.queue.len();
        let capacity = self.capacity;
        let timed_out = self.timed_out();
        format!("The queue holds {length} of {capacity} requests; {timed_out} have timed out.")
    }

    pub fn paint(&self, cluster: &Topology, area: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let count = self.states.len();
        let body = area.split_top(1.5 * unit).1;
        let (body, legend) = body.split_bottom(1.9 * unit);
        let (block, _) = body.split_left(body.width * 0.32);
        let pitch = |rows: usize| {
            let across = block.width / count.div_ceil(rows) as f32;
            across.min(block.height * 1.2 / rows as f32)
        };
        // Prefer a layout in which every column is full, even if the clients then have to be
        // slightly smaller.
        let score = |rows: &usize| {
            let bonus = if count.is_multiple_of(*rows) {
                1.15
            } else {
                1.0
            };
            (pitch(*rows).min(3.2 * unit) * bonus) as u32
        };
        let rows = (count.min(3)..=count).max_by_key(score).unwrap_or(1);
        let pitch = pitch(rows).min(3.2 * unit);
        let middle = body.center().y;
        let client = |index: usize| {
            let down = (index % rows) as f32 - (rows - 1) as f32 / 2.0;
            let across = (index / rows) as f32 + 0.5;
            Point::new(block.x + across * pitch, middle + down * pitch / 1.2)
        };
        let server = Point::new(body.right() - 2.3 * unit, middle);
        let places: Vec<Point> = [server].into_iter().chain((0..count).map(client)).collect();

        let mut topology = unlabelled(cluster);
        topology
            .links
            .retain(|link| link.cut || count <= LINKED_CLIENTS);
        if !topology.links.is_empty() {
            // One line between the partition's sides would cross the queue, so mark each cut link
            // separately instead.
            topology.sides.clear();
        }
        let radius = pitch * 0.41;
        let has_screens = pitch > 1.45 * unit;
        topology.nodes[0].queue = None;
        for node in &mut topology.nodes[1..] {
            node.timer = None;
            node.kind = if has_screens {
                node.kind
            } else {
                NodeKind::Server
            };
        }
        let size = if has_screens { radius } else { pitch * 0.3 };
        let top = middle - rows as f32 * pitch / 2.4;
        let below_name = body.split_top(top - body.y).1;
        let mut layout = ClusterLayout::at(&topology, pen, below_name, &places, size);
        // Messages keep a legible size, however small the clients are.
        layout.radius = 0.9 * unit;
        let (left, right) = (body.at(0.56, 0.0).x, server.x - 2.6 * unit);
        let height = body.height.min(9.0 * unit) - 0.6 * unit;
        let tray = Rect::new(left, middle - height / 2.0, right - left, height);
        layout.spots[0].half = (1.9 * unit, 1.9 * unit);
        layout.spots[0].tray = Some(tray);
        // Move the crosses of lost messages clear of the clients, which are drawn over the links
        // and would hide them.
        for loss in &mut topology.losses {
            if let Some((from, to)) = layout.route(loss.from, loss.to) {
                let clear = block.right() + 0.8 * unit;
                if loss.way < 1.0 && from.toward(to, loss.way).x < clear {
                    loss.way = ((clear - from.x) / (to.x - from.x)).clamp(0.0, 1.0);
                }
            }
        }
        self.paint_queue(tray, pen);
        layout.paint(&topology, pen);
        decorate_server(cluster, &layout, pen);
        for (state, place) in self.states.iter().zip(&places[1..]) {
            pen.reserve(Rect::around(*place, pitch / 2.0, pitch / 2.4));
            if let Some(state) = state.filter(|_| has_screens) {
                let contact = |side: f32| place.moved(side * radius * 0.42, radius * 0.02);
                let stroke = Stroke::new(tone(state), radius * 0.11);
                paint_switch((contact(-1.0), contact(1.0)), state, stroke, pen);
            }
        }

        let name = pen.body(Tone::Ink).bold();

        pen.text(
            &format!("{count} clients"),
            Point::new(body.x, top - 0.85 * unit),
            name,
        );
        let above = tray.y - 0.9 * unit;
        pen.text(
            "Server",
            Point::new(server.x, above.max(middle - 2.9 * unit)),
            name.centered(),
        );
        let [length, capacity] = [self.queue.len(), self.capacity].map(|n| grouped(n as u64));
        let fill = format!("{length} of {capacity}");
        let wordings = [
            &*format!("Queue: {fill}"),
            &format!("Queue: {length}"),
            "Queue",
        ];
        pen.text_within(&wordings, Point::new(tray.x, above), name, tray.width);
        self.paint_legend(
            Point::new(legend.right(), tray.bottom() + 1.1 * unit),
            legend,
            body,
            pen,
        );
    }

    /// Draws the queue's slots, which fill column by column from the server's end.
    fn paint_queue(&self, tray: Rect, pen: &mut Pen) {
        let corners = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)].map(|(x, y)| tray.at(x, y));
        let edge = Stroke::new(Tone::Muted, 1.3).faded(0.7);
        pen.list.polyline(corners, false, None, Some(edge));
        pen.reserve(tray);
        let stride = self.capacity.div_ceil(DOTS_MAX);
        let slots = self.capacity.div_ceil(stride);
        let inner = tray.inset(3.0, 3.0);
        let rows = ((slots as f32 * inner.height / inner.width).sqrt().round() as usize).max(1);
        let across = inner.width / slots.div_ceil(rows) as f32;
        let down = inner.height / rows as f32;
        let slot = |index: usize| {
            let (column, row) = ((index / rows) as f32 + 0.5, (index % rows) as f32 + 0.5);
            Point::new(inner.right() - column * across, inner.y + row * down)
        };
        let radius = (across.min(down) * 0.4).min(0.5 * pen.unit);
        let empty = (self.queue.len().div_ceil(stride)..slots).map(slot);
        pen.list.circles(empty, 1.2, Some(Tone::Hair.into()), None);
        for awaited in [true, false] {
            let dots = self.queue.iter().step_by(stride).enumerate();
            let dots = dots.filter(|(_, is_awaited)| **is_awaited == awaited);
            paint_requests(
                dots.map(|(index, _)| slot(index)).collect(),
                radius,
                awaited,
                pen,
            );
        }
    }

    /// Explains the queue's dots, in a row that ends at a point.
    fn paint_legend(&self, end: Point, row: Rect, body: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let style = pen.small(Tone::Muted);
        // Put the legend below the tray only on a wide canvas. On a narrow one it would overlap the
        // clients there.
        let is_wide = body.width > 44.0 * unit;
        let y = if is_wide { end.y } else { row.center().y };
        let mut x = if is_wide {
            body.at(0.56, 0.0).x
        } else {
            end.x - 19.0 * unit
        };
        let timed_out = self.timed_out();
        for (awaited, count, label) in [
            (true, self.queue.len() - timed_out, "still wanted"),
            (false, timed_out, "timed out"),
        ] {
            paint_requests(
                vec![Point::new(x + 0.4 * unit, y)],
                0.36 * unit,
                awaited,
                pen,
            );
            let label = format!("{} {label}", grouped(count as u64));
            pen.text(&label, Point::new(x + 1.1 * unit, y), style);
            x += 8.5 * unit;
        }
    }
}

/// Draws queued requests: solid while their clients wait for them, hollow once they have timed out.
fn paint_requests(centers: Vec<Point>, radius: f32, awaited: bool, pen: &mut Pen) {
    let edge = Stroke::new(Tone::Bad, radius * 0.5);
    if awaited {
        pen.list
            .circles(centers, radius, Some(REQUEST.into()), None)
    } else {
        pen.list.circles(centers, radius * 0.8, None, Some(edge))
    }
}
