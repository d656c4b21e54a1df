//! Draws the workers' activities, the databases' connections, and the links that are in use.

use faultline_runtime::text::{grouped, pluralise};
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Diagram, Pen};
use faultline_view::{Label, NodeStatus, Tone, Topology};

use super::super::activity::Activity;
use super::super::process::QUEUE_MAX;
use super::layout::{SiteLayout, Tier};
use super::{Database, Site, Worker};
use crate::caption::{Caption, label_once};

impl Diagram for Site {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        // The full caption counts the requests in progress, which include the queued ones. So use
        // the short caption while the lesson hides the queues.
        let Caption { short, tone, .. } = &self.caption;
        if pen.shows("queues") || *tone == Tone::Bad || self.rate.is_none() {
            self.caption.paint(pen)
        } else {
            Caption::new(format!("Requests: {short}"), short.clone(), *tone).paint(pen)
        }
        if self.is_smallest() {
            // Three machines would look tiny on a large canvas, so enlarge them to fill it.
            let across = if SiteLayout::is_stacked(self, pen.area, pen) {
                20.0
            } else {
                43.0
            };
            let fitted_unit = (pen.area.width / across).min(pen.area.height / 13.5);
            pen.unit = pen.unit.max(fitted_unit.min(pen.unit * 1.9));
        }
        let is_stacked = SiteLayout::is_stacked(self, pen.area, pen);
        // If there are few machines, trim the spare height so that they stay close to their
        // headings.
        let rows = self
            .workers
            .len()
            .max(self.databases.len())
            .max(self.balancers.len() * 3)
            .max(if is_stacked { 3 } else { 1 });
        let spare = pen.area.height - pen.unit * (2.4 + 5.5 * rows as f32);
        let area = pen.area.inset(0.0, (spare / 2.0).max(0.0));
        let (head, mut area) = area.split_top(pen.unit * 1.4);
        let mut topology = cluster.clone();
        let mut site_layout = SiteLayout::new(self, &mut topology, (area, is_stacked), pen);
        if site_layout.workers.is_grid || !site_layout.workers.is_named {
            let legend;
            (area, legend) = area.split_bottom(pen.unit * 1.4);
            site_layout = SiteLayout::new(self, &mut topology, (area, is_stacked), pen);
            paint_legend(legend, pen);
        }
        self.hide_custom_parts(&mut topology, &mut site_layout, pen);
        self.paint_trunks(&site_layout, pen);
        self.paint_traffic(&topology, &site_layout, pen);
        site_layout.layout.paint(&topology, pen);
        for (worker, rects) in self.workers.iter().zip(&site_layout.worker_rects) {
            if pen.shows("queues") {
                let waiting = cluster.nodes[worker.node].queue.unwrap_or(0);
                paint_queue(worker, rects.1, waiting, pen);
            }
            if cluster.nodes[worker.node].status == NodeStatus::Up
                && site_layout.workers.is_named
                && !site_layout.workers.is_grid
            {
                paint_activity(worker, rects.0, pen);
            }
        }
        if pen.shows("connections") {
            for (database, pool) in self.databases.iter().zip(&site_layout.pools) {
                if cluster.nodes[database.node].status != NodeStatus::Down {
                    self.paint_pool(database, *pool, pen);
                }
            }
        }
        self.paint_headings(&site_layout, (head, is_stacked), pen);
    }

    fn describe(&self) -> Vec<String> {
        self.sentences()
    }

    fn parts(&self) -> &'static [&'static str] {
        &["queues", "connections"]
    }
}

impl Site {
    /// Whether it has just one worker and one database.
    pub(super) fn is_smallest(&self) -> bool {
        self.workers.len() == 1 && self.databases.len() == 1 && self.balancers.is_empty()
    }

    /// Takes out of the cluster the names, queues and links that this diagram draws in its own way.
    fn hide_custom_parts(&self, topology: &mut Topology, site_layout: &mut SiteLayout, pen: &Pen) {
        label_once(topology);
        let mut in_grid = vec![false; topology.nodes.len()];
        for worker in &self.workers {
            let node = &mut topology.nodes[worker.node];
            node.queue = None;
            node.tone = worker.activity.tone();
            node.filled = worker.activity != Activity::Idle;
            if !node.filled {
                node.tone = Tone::Muted;
            }
            if !site_layout.workers.is_named {
                node.label = Label::default();
            }
            if !pen.shows("queues") {
                site_layout.layout.spots[worker.node].tray = None;
            }
            in_grid[worker.node] = site_layout.workers.is_grid;
        }
        for database in &self.databases {
            let node = &mut topology.nodes[database.node];

            node.queue = None;
            node.filled = database.connections.iter().any(Option::is_some);
            node.tone = if node.filled {
                Activity::Saving.tone()
            } else {
                Tone::Ink
            };
            if !site_layout.databases.is_named {
                node.label = Label::default();
            }
            if !pen.shows("connections") {
                site_layout.layout.spots[database.node].tray = None;
            }
            in_grid[database.node] = site_layout.databases.is_grid;
        }
        for node in self
            .balancers
            .iter()
            .filter(|_| !site_layout.balancers.is_named)
        {
            topology.nodes[*node].label = Label::default();
        }
        let is_drawn = |node: u32| !in_grid[node as usize];
        topology
            .links
            .retain(|link| link.cut || is_drawn(link.a) && is_drawn(link.b));
    }

    /// Draws one wide link in place of all the links into a grid of machines.
    fn paint_trunks(&self, site_layout: &SiteLayout, pen: &mut Pen) {
        let stroke = Stroke::new(Tone::Muted, pen.unit * 0.3).faded(0.25);
        let side = |tier: &Tier, across: f32| tier.rect.at(across, 0.5);
        let workers = &site_layout.workers;
        let databases = &site_layout.databases;
        if workers.is_grid {
            pen.panel(workers.rect.inset(-2.0, -1.0));
            let sources = if self.balancers.is_empty() {
                &[0][..]
            } else {
                &self.balancers
            };
            for node in sources {
                let from = site_layout.layout.spots[*node].rect().at(1.0, 0.5);
                pen.line(from, side(workers, 0.0), stroke);
            }
        }
        if databases.is_grid {
            pen.panel(databases.rect.inset(-2.0, -1.0));
            pen.line(side(workers, 1.0), side(databases, 0.0), stroke);
        } else if workers.is_grid {
            for database in &self.databases {
                let spot = &site_layout.layout.spots[database.node];
                let to = spot.tray.unwrap_or(spot.rect()).at(0.0, 0.5);
                pen.line(side(workers, 1.0), to, stroke);
            }
        }
    }

    /// Lights the links that a request has just crossed or on which a save is outstanding.
    fn paint_traffic(&self, topology: &Topology, site_layout: &SiteLayout, pen: &mut Pen) {
        let unit = pen.unit;
        let mut highlight = |from: usize, to: usize, stroke: Stroke| {
            let ends = (from.min(to) as u32, from.max(to) as u32);
            if topology
                .links
                .iter()
                .any(|link| (link.a, link.b) == ends && !link.cut)
            {
                pen.list
                    .segments(site_layout.layout.route(from as u32, to as u32), stroke);
            }
        };
        let request = |glow: f32| Stroke::new(Tone::Ink, unit * 0.16).faded(glow);
        if let Some(entry) = self.entry {
            let mut brightest = 0.0;
            for worker in self.workers.iter().filter(|worker| worker.glow > 0.0) {
                highlight(entry, worker.node, request(worker.glow));
                brightest = worker.glow.max(brightest);
            }
            if brightest > 0.0 {
                highlight(0, entry, request(brightest));
            }
        }
        for (balancer, worker) in &self.unhealthy {
            highlight(
                *balancer,
                *worker,
                Stroke::new(Tone::Bad, unit * 0.13).dashed(Dash::Dotted),
            );
        }
        for database in &self.databases {
            let waits = Stroke::new(Activity::Waiting.tone(), unit * 0.13).dashed(Dash::Dashed);
            for worker in &database.waiting {
                highlight(*worker, database.node, waits);
            }
            for (worker, _) in database.connections.iter().flatten() {
                highlight(
                    *worker,
                    database.node,
                    Stroke::new(Activity::Saving.tone(), unit * 0.2),
                );
            }
        }
        if pen.shows("connections") {
            for database in &self.databases {
                if let Some(tray) = site_layout.layout.spots[database.node].tray {
                    paint_saves(tray, database.waiting.len(), pen);
                }
            }
        }
    }

    /// Draws each connection as a bar that fills while it saves, labelled with the worker that
    /// holds it.
    fn paint_pool(&self, database: &Database, pool: Rect, pen: &mut Pen) {
        let height = pool.height / database.connections.len() as f32;
        for (index, connection) in database.connections.iter().enumerate() {
            let slot = Rect::new(pool.x, pool.y + index as f32 * height, pool.width, height);
            let slot = slot.inset(0.0, height * 0.06);
            let tone = connection.map_or(Tone::Muted, |_| Activity::Saving.tone());
            let edge = Stroke::new(tone, 1.0).faded(connection.map_or(0.5, |_| 1.0));
            pen.list
                .rect(slot, 2.0, Some(Tone::Paper.into()), Some(edge));
            if let Some((_, progress)) = connection {
                let done = slot.split_left(slot.width * progress).0;
                pen.list.rect(done, 2.0, Some(Paint::new(tone, 0.3)), None);
            }
            let style = pen
                .small(connection.map_or(Tone::Muted, |_| Tone::Ink))
                .centered();
            if slot.height >= style.size {
                let holder = connection.map_or("free", |(worker, _)| self.name_of_worker(worker));
                pen.text_within(&[holder, ""], slot.center(), style, slot.width - 1.0);
            }
            pen.reserve(slot);
        }
    }

    fn paint_headings(
        &self,
        site_layout: &SiteLayout,
        (row, is_stacked): (Rect, bool),
        pen: &mut Pen,
    ) {
        let y = row.center().y - 1.0;
        let gap = pen.unit * 0.6;
        let plain = pen.small(Tone::Muted);
        let strong = pen.small(Tone::Ink).bold();
        let workers = site_layout.workers.rect;
        let databases = site_layout.databases.rect;
        let left = site_layout.layout.spots[0].rect().x;
        if let Some(rate) = self.rate {
            let rate = grouped(rate as u64);
            let wordings = [&*format!("{rate} requests/s"), &format!("{rate}/s")];
            let end = if is_stacked { row.right() } else { workers.x };
            pen.text_within(&wordings, Point::new(left, y), strong, end - left - gap);
        }
        let y = if is_stacked { workers.y } else { y };
        let count = pluralise(self.workers.len(), "worker");
        let start = pen
            .opaque_text(&count, Point::new(workers.right(), y), strong.right())
            .x;
        if pen.shows("queues") {
            let wordings = [&*format!("Queue of up to {QUEUE_MAX}"), "Queue"];
            pen.text_within(
                &wordings,
                Point::new(workers.x, y),
                plain,
                start - workers.x - gap,
            );
        }
        // When stacked, the label goes beneath the database, clear of its link.
        let y = if is_stacked {
            databases.bottom() + gap
        } else {
            y
        };
        let count = pluralise(self.databases.len(), "database");
        let half = strong.width(&count) / 2.0;
        let middle = match self.databases.first() {
            Some(first) if !site_layout.databases.is_grid => {
                site_layout.layout.spots[first.node].center.x
            }
            _ => databases.center().x,
        };
        let at = Point::new(middle.min(databases.right() - half), y);
        let end = pen.opaque_text(&count, at, strong.centered()).right();
        if pen.shows("connections") && end + gap <= databases.right() {
            let at = Point::new(databases.right(), y);
            let available_width = databases.right() - end - gap;
            pen.text_within(&["Connections", ""], at, plain.right(), available_width);
        }
    }
}

/// Draws the saves that wait for a connection: a dot for each, or their number if the dots do not
/// fit.
fn paint_saves(tray: Rect, waiting: usize, pen: &mut Pen) {
    let tone = Activity::Waiting.tone();
    let style = pen.small(tone).bold().centered();
    let dots = (waiting as f32 + 0.3) * tray.height * 0.7;
    if dots <= tray.width || style.size > tray.height + 1.0 {
        return pen.queue(tray, waiting as u32, tone);
    }
    let edge = pen.outline(tone);
    pen.list
        .rect(tray, 2.0, Some(Tone::Paper.into()), Some(edge));
    pen.text_within(
        &[&waiting.to_string(), ""],
        tray.center(),
        style,
        tray.width,
    );
    pen.reserve(tray);
}

/// Draws a worker's queue as a tray, with one slot for each request that may wait.
fn paint_queue(worker: &Worker, tray: Rect, waiting: u32, pen: &mut Pen) {
    let (edge, dot) = if worker.has_overflowed {
        (pen.outline(Tone::Bad), Tone::Bad)
    } else {
        (Stroke::new(Tone::Muted, 1.3).faded(0.7), Tone::Ink)
    };
    let corners = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)].map(|(x, y)| tray.at(x, y));
    pen.list
        .polyline(corners, false, Some(Tone::Paper.into()), Some(edge));
    let pitch = (tray.width - 2.0) / QUEUE_MAX as f32;
    let place = |index: u32| {
        tray.at(1.0, 0.5)
            .moved(-1.5 - (index as f32 + 0.5) * pitch, 0.0)
    };
    let radius = (pitch * 0.42).min(tray.height * 0.32);
    pen.list
        .circles((0..waiting).map(place), radius, Some(dot.into()), None);
    let empty = (waiting..QUEUE_MAX as u32).map(place);
    pen.list
        .circles(empty, radius.min(1.5), Some(Tone::Hair.into()), None);
    if worker.has_overflowed {
        let radius = pen.unit * 0.55;
        pen.badge(
            tray.at(0.0, 0.5).moved(-radius, 0.0),
            radius,
            Badge::Cross,
            Tone::Bad,
        );
    }
    pen.reserve(tray);
}

/// Draws a worker's current activity and, if there is room, the user whose request it is handling.
fn paint_activity(worker: &Worker, rect: Rect, pen: &mut Pen) {
    let (tone, opacity) = match worker.activity {
        Activity::Idle => (Tone::Muted, 0.07),
        activity => (activity.tone(), 0.16),
    };
    for background in [Tone::Paper.into(), Paint::new(tone, opacity)] {
        pen.list.rect(rect, 4.0, Some(background), None);
    }
    pen.reserve(rect);
    let word = worker.activity.word();
    let activity_style = pen.small(tone).centered();
    let plain = pen.small(Tone::Ink).centered();
    // The layout depends on the longest name, so that it does not flicker from user to user.
    let longest = plain.width("alexandra");
    let (first, second) = match worker.user {
        Some(_) if rect.height >= pen.unit * 2.1 && longest <= rect.width => {
            let lift = pen.unit * 0.5;
            (
                rect.center().moved(0.0, -lift),
                rect.center().moved(0.0, lift),
            )
        }
        Some(_) if longest * 2.0 <= rect.width => (rect.at(0.24, 0.5), rect.at(0.72, 0.5)),
        _ => return pen.text_within(&[word], rect.center(), activity_style, rect.width),
    };
    pen.text(word, first, activity_style);
    if let Some(user) = worker.user {
        pen.text(&user.to_string(), second, plain);
    }
}

/// Explains the workers' colours where their boxes are too small for words.
fn paint_legend(row: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let mut at = row.at(0.0, 0.6);
    for activity in Activity::ALL {
        let swatch = Rect::around(at.moved(unit * 0.6, 0.0), unit * 0.5, unit * 0.35);
        let fill = Paint::new(activity.tone(), 0.16);
        let edge = pen.outline(activity.tone());
        pen.list.rect(swatch, 4.0, Some(fill), Some(edge));
        let style = pen.small(Tone::Muted);
        at.x = pen
            .text(activity.word(), at.moved(unit * 1.5, 0.0), style)
            .right()
            + unit;
    }
}
