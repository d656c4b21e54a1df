//! The diagram of the stampede: requests that miss the cache either queue at the database, or wait
//! for one shared query.

mod cache;
mod database;

use faultline_runtime::text::grouped;
use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Diagram, Mechanism, Pen};
use faultline_view::plural::noun_for;
use faultline_view::{NodeKind, NodeStatus, Tone, Topology, TopologyLink, TopologyNode};

use super::process::{APP, CLIENTS, DATABASE, Message, Protection, Source, Traffic};
use super::{Stampede, nodes};
use cache::Cache;
use database::Database;

pub(super) const QUERY: Tone = Tone::Series(0);
const FRESH: Tone = Tone::Series(1);
const STALE: Tone = Tone::Series(2);
pub(super) const SHARED: Tone = Tone::Series(3);
/// All clients are one node, which is drawn as up to this many laptops.
const LAPTOPS_MAX: u32 = 5;
/// Playback slows down for each query while no more than this many are in flight.
const FOLLOWED_QUERIES: usize = 5;

pub(super) fn cluster(run: &Scene<Stampede>) -> Topology {
    let node = |id: NodeId| TopologyNode {
        kind: match id {
            CLIENTS => NodeKind::Client,
            APP => NodeKind::Box,
            _ => NodeKind::Storage,
        },
        ..TopologyNode::default()
    };
    ClusterView::of(run)
        .nodes(|id| Some(node(id)))
        .messages(style)
        .links(|from, _| from == APP)
        .build()
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    match flight.message {
        Message::Get(_) => MessageStyle::request("GET").tone(Tone::Muted),
        Message::Query { .. } => MessageStyle::request("Query").tone(QUERY),
        Message::Row { .. } => MessageStyle::reply("Result").tone(QUERY),
        Message::Value { from, .. } => match from {
            Source::Cache => MessageStyle::reply("Hit").tone(FRESH),
            Source::Stale => MessageStyle::reply("Stale").tone(STALE),
            Source::Query => MessageStyle::reply("Value").tone(QUERY),
            Source::Flight => MessageStyle::reply("Shared").tone(SHARED),
        },
    }
}

pub(super) fn interest(run: &Scene<Stampede>, message: &Message) -> Interest {
    let settings = run.config();
    let app = nodes(run).1;
    let is_herd = settings.asks == Traffic::Once;
    let has_few_queries =
        || settings.key_count == 1 && app.queries().nth(FOLLOWED_QUERIES).is_none();
    let is_notable = match message {
        Message::Get(_) => is_herd,
        Message::Value { .. } => is_herd && has_few_queries(),
        Message::Query { .. } => is_herd || has_few_queries(),
        Message::Row { .. } => has_few_queries(),
    };
    if is_notable {
        Interest::Notable
    } else {
        Interest::Routine
    }
}

pub(super) fn diagram(run: &Scene<Stampede>) -> Mechanism {
    let cache = Cache::of(run);
    let database = Database::of(run);
    let waiting = if run.is_down(CLIENTS) {
        0
    } else {
        nodes(run).0.calls.open()
    };
    let at_database = database.running + database.queued;
    let is_idle = at_database == 0 && run.counts().in_flight == 0;
    let protection = run.config().protection;
    let caption = match run.config().key_count {
        _ if run.is_down(APP) => "The app has crashed, and its cache is lost.",
        _ if run.is_down(DATABASE) => "The database has crashed, and its queries are lost.",
        _ if waiting > 0 && is_idle => "Clients are waiting for a query that was lost.",
        2.. if database.queued > 0 => "Every connection is busy, so further queries queue.",
        2.. if protection == Protection::Early => {
            "Each key may be queried again before it expires."
        }
        2.. => "Each key is queried again when it expires.",
        _ if cache.fresh > 0 && at_database > 0 => {
            "The key is fresh, but queries for it still run."
        }
        _ if cache.fresh > 0 && cache.hits == 0 => {
            "A fresh value is now cached for later requests."
        }
        _ if cache.fresh > 0 => "The key is fresh, so requests hit the cache.",
        _ if at_database > 1 && (cache.serves_stale || cache.sharing > 0) => {
            "Several queries for the key run, despite the lock."
        }
        _ if cache.serves_stale && at_database > 0 => {
            "One query runs, while all clients get the stale value."
        }
        _ if cache.sharing > 0 => "One query runs, and the other requests wait for it.",
        _ if at_database > 1 => "Every cache miss sends the same query.",
        _ => "The cache has no fresh value for the key.",
    };
    Mechanism::new(StampedeDiagram {
        caption,
        clients: run.config().clients,
        waiting,
        cache,
        database,
    })
}

struct StampedeDiagram {
    caption: &'static str,
    clients: u32,
    /// Requests without a response.
    waiting: usize,
    cache: Cache,
    database: Database,
}

impl Diagram for StampedeDiagram {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        // There are few things to draw, so they grow to fill a large canvas.
        let fitted_unit = (pen.area.width / 48.0).min(pen.area.height / 26.0);
        pen.unit = pen.unit.max(fitted_unit.min(24.0));
        let unit = pen.unit;
        let is_narrow = pen.is_narrow();
        let area = pen
            .area
            .inset((pen.area.width - 64.0 * unit).max(0.0) / 2.0, 0.0);
        let (caption, rest) = area.split_top((area.height * 0.1).max(1.8 * unit));
        let style = pen.scaled(if is_narrow { 1.0 } else { 1.2 }, Tone::Ink);
        pen.text_within(&[self.caption], caption.at(0.0, 0.4), style, caption.width);
        let rest = rest.inset(0.0, (rest.height - 23.0 * unit).max(0.0) / 2.0);
        // Each column has its name above it and a figure below it.
        let body = rest.split_top(1.7 * unit).1.split_bottom(3.0 * unit).0;

        let span = |from: f32, to: f32| {
            Rect::new(
                body.at(from, 0.0).x,
                body.y,
                (to - from) * body.width,
                body.height,
            )
        };
        let [clients, app, tray, store] = if is_narrow {
            [(0.0, 0.13), (0.225, 0.545), (0.65, 0.81), (0.82, 1.0)]
        } else {
            [(0.0, 0.1), (0.24, 0.5), (0.63, 0.835), (0.85, 0.995)]
        }
        .map(|(from, to)| span(from, to));
        let within = |rect: Rect, max_height: f32| {
            rect.inset(0.0, (rect.height - max_height).max(0.0) / 2.0)
        };
        let app = within(app, self.cache.height() * unit);
        let tray = within(tray, 11.0 * unit);
        let store = within(store, store.width * 1.35);
        let laptops = match cluster.nodes[CLIENTS.index()].status {
            NodeStatus::Up => self.clients.min(LAPTOPS_MAX),
            _ => 1,
        };
        let pitch = body.height / LAPTOPS_MAX as f32;
        let clients = within(clients, laptops as f32 * pitch);
        let laptop = |index: u32| {
            let down = index as f32 - (laptops - 1) as f32 / 2.0;
            clients.center().moved(0.0, down * pitch)
        };
        let fixed = [laptop(0), app.center(), store.center()].into_iter();
        let places: Vec<Point> = fixed.chain((1..laptops).map(laptop)).collect();
        let topology = fanned_out(cluster, laptops);
        let radius = (pitch * 0.44).min(clients.width * 0.36).max(0.7 * unit);
        let mut layout = ClusterLayout::at(&topology, pen, body, &places, radius);
        layout.spots[APP.index()].fill(app.inset(0.0, 0.2 * unit));
        layout.spots[DATABASE.index()].fill(store);
        let has_queue = pen.shows("queue");
        layout.spots[DATABASE.index()].tray = has_queue.then_some(tray);
        layout.paint(&topology, pen);
        self.cache.paint(app.inset(0.55 * unit, 0.7 * unit), pen);
        self.database.paint(has_queue.then_some(tray), store, pen);

        let Database {
            running,
            queued,
            connections,
            ..
        } = self.database;
        let count = |number: usize| grouped(number as u64);
        let busy = [format!("{running} of {connections}"), count(running)];
        let large = pen.scaled(if is_narrow { 1.0 } else { 1.3 }, Tone::Ink);
        let large = large.bold().centered();
        // A client can have several requests open, so this count may exceed the number of clients.
        let open = format!("{} open", count(self.waiting));
        let does_open_fit = large.width(&open) <= clients.width;
        let requests = noun_for(self.waiting, ("request", "requests"));
        let columns = [
            (clients, "Clients", [open, count(self.waiting)], &*requests),
            (
                app,
                "App with cache",
                [count(self.cache.hits), String::new()],
                "cache hits",
            ),
            (tray, "Queue", [count(queued), String::new()], "queued"),
            (store, "Database", busy, "running"),
        ];
        for (column, name, figure, label) in columns {
            if column == tray && !has_queue {
                continue;
            }
            let x = column.center().x;
            let style = pen.body(Tone::Ink).bold().centered();
            pen.text(name, Point::new(x, column.y - 0.85 * unit), style);
            let at = Point::new(x, column.bottom() + unit);
            pen.text_within(&[&figure[0], &figure[1]], at, large, column.width);
            let small = pen.small(Tone::Muted);
            let mut start = at.moved(-small.width(label) / 2.0, 1.3 * unit);
            // Write "open" before "requests", which alone would read as the total so far. It is a
            // separate text because lessons highlight the noun.
            if column == clients && !does_open_fit {
                let width = small.width("open ");
                start.x = (start.x - width / 2.0).max(1.0);
                pen.text("open", start, small);
                start.x += width;
            }
            pen.text(label, start, small);
        }
    }

    fn describe(&self) -> Vec<String> {
        let waiting = self.waiting;
        let caption = self.caption.to_owned();
        let clients = format!("Requests waiting for a response: {waiting}.");
        vec![
            caption,
            clients,
            self.cache.describe(),
            self.database.describe(),
        ]
    }

    fn parts(&self) -> &'static [&'static str] {
        &["queue", "connections", "lock", "ttl"]
    }
}

/// The cluster without labels, and with the clients' node repeated so that their messages spread.
fn fanned_out(cluster: &Topology, laptops: u32) -> Topology {
    let mut topology = cluster.clone();
    // One line between the partition's sides would cross the queue, so mark each cut link
    // separately instead.
    topology.sides.clear();
    for node in &mut topology.nodes {
        node.label = Default::default();
    }
    let laptop = |index: u32| {
        if index == 0 {
            CLIENTS.0
        } else {
            DATABASE.0 + index
        }
    };
    for a in (1..laptops).map(laptop) {
        topology.nodes.push(topology.nodes[0].clone());

        let link = cluster.links.first();
        topology
            .links
            .extend(link.map(|link| TopologyLink { a, ..*link }));
    }
    for message in &mut topology.messages {
        for end in [&mut message.from, &mut message.to] {
            if *end == CLIENTS.0 {
                *end = laptop(message.number % laptops);
            }
        }
    }
    topology
}

/// The radius and the centres of `slots` places in a rectangle, column by column from the right.
fn places(rect: Rect, slots: usize) -> (f32, impl Fn(usize) -> Point) {
    let rows = (slots as f32 * rect.height / rect.width.max(1.0))
        .sqrt()
        .round();
    let mut rows = (rows as usize).clamp(1, slots.max(1));
    if rows > 2 && !slots.is_multiple_of(rows) && slots.is_multiple_of(rows - 1) {
        rows -= 1;
    }
    let across = rect.width / slots.div_ceil(rows).max(1) as f32;
    let down = rect.height / rows as f32;
    let center = move |index: usize| {
        let (column, row) = ((index / rows) as f32 + 0.5, (index % rows) as f32 + 0.5);
        Point::new(rect.right() - column * across, rect.y + row * down)
    };
    (across.min(down) * 0.4, center)
}

/// Draws one dot for each waiting request, up to the number of slots.
fn paint_waiting(rect: Rect, count: usize, slots: usize, tone: Tone, pen: &mut Pen) {
    let (radius, center) = places(rect, slots);
    let radius = radius.min(0.55 * pen.unit);
    let count = count.min(slots);
    let hair = Some(Tone::Hair.into());
    pen.list
        .circles((count..slots).map(&center), radius.min(1.3), hair, None);
    let (fill, edge) = match tone {
        SHARED => (None, Some(Stroke::new(tone, radius * 0.45))),
        _ => (Some(tone.into()), None),
    };
    pen.list
        .circles((0..count).map(&center), radius * 0.9, fill, edge);
}
