//! Places the tiers of a data centre from left to right, for any number of machines.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Pen, Side};
use faultline_view::{NodeKind, Topology};

use super::Site;

/// The least height of a row that holds text, in units of the font size.
const ROW_HEIGHT_MIN: f32 = 1.45;

/// The cells of one kind of machine.
pub struct Tier {
    pub rect: Rect,
    pub cells: Vec<Rect>,
    /// Whether there are several columns, which links to individual machines would cross.
    pub is_grid: bool,
    /// The cells have room for names.
    pub is_named: bool,
}

impl Tier {
    /// Uses one column if all machines fit with their names. Otherwise uses several, each at least
    /// `min_width` units wide, or else a grid without names.
    fn new(rect: Rect, count: usize, min_width: f32, unit: f32) -> Self {
        let mut columns = count
            .div_ceil(((rect.height / (ROW_HEIGHT_MIN * unit)) as usize).max(1))
            .max(1);
        let is_named = columns == 1 || rect.width / columns as f32 >= min_width * unit;
        if !is_named {
            let fitted_columns = (count as f32 * rect.width / rect.height / 3.5).sqrt();
            columns = (fitted_columns as usize).max(2);
        }
        let rows = count.div_ceil(columns).max(1);
        let (width, height) = (rect.width / columns as f32, rect.height / rows as f32);
        let cell = |index: usize| {
            let column = (index / rows) as f32;
            let row = (index % rows) as f32;
            let gap = if columns > 1 { width * 0.03 } else { 0.0 };
            Rect::new(
                rect.x + column * width,
                rect.y + row * height,
                width,
                height,
            )
            .inset(gap, 0.0)
        };
        Self {
            rect,
            cells: (0..count).map(cell).collect(),
            is_grid: columns > 1,
            is_named,
        }
    }
}

/// The positions of everything in the data centre's diagram.
pub struct SiteLayout {
    pub layout: ClusterLayout,
    pub balancers: Tier,
    pub workers: Tier,
    pub databases: Tier,
    /// For each worker, the rectangles for its current request and for its queue.
    pub worker_rects: Vec<(Rect, Rect)>,
    /// For each database, the room for its connections.
    pub pools: Vec<Rect>,
}

impl SiteLayout {
    /// Whether the tiers go from top to bottom instead, as the smallest site's do on a phone.
    pub fn is_stacked(site: &Site, area: Rect, pen: &Pen) -> bool {
        site.is_smallest() && area.width < pen.unit * 28.0 && area.height >= area.width * 0.75
    }

    /// Lays out the site. Workers become boxes where circles would be too small for their names.
    pub fn new(
        site: &Site,
        cluster: &mut Topology,
        (area, is_stacked): (Rect, bool),
        pen: &Pen,
    ) -> Self {
        let unit = pen.unit;
        let width = area.width.min(unit * 76.0);
        let bounds = Rect::around(area.center(), width / 2.0, area.height / 2.0);
        // The shares of the width at which the balancers are centred, the workers begin and end,
        // and the databases begin.
        let is_tight = width < unit * 42.0;
        let [middle, from, to, last] = match (is_tight, site.balancers.is_empty()) {
            (true, _) => [0.06, 0.175, 0.66, 0.735],
            (false, true) => [0.05, 0.2, 0.58, 0.7],
            (false, false) => [0.19, 0.29, 0.635, 0.73],
        };
        let strip = |from: f32, to: f32| {
            Rect::new(
                bounds.x + width * from,
                bounds.y,
                width * (to - from),
                bounds.height,
            )
        };
        let radius = (unit * 1.5).min(width * if is_stacked { 0.075 } else { 0.05 });
        let mut users = bounds.at(0.05, 0.5);
        let mut entrance = Rect::around(bounds.at(middle, 0.5), radius * 1.2, bounds.height / 2.0);
        if is_tight {
            users.x = entrance.center().x;
            if !site.balancers.is_empty() {
                users.y = bounds.y + radius * 0.8;
                entrance = entrance.split_top(unit * 4.0).1;
            }
        }
        let mut workers = strip(from, to);
        let mut databases = strip(last, 1.0);
        if is_stacked {
            let band = |rect: Rect, top: f32, share: f32| {
                Rect::new(
                    rect.x,
                    bounds.at(0.0, top).y,
                    rect.width,
                    bounds.height * share,
                )
            };
            users = bounds.at(0.08, 0.0).moved(0.0, radius * 0.85);
            workers = band(strip(0.18, 1.0), 0.27, 0.32);
            databases = band(strip(0.38, 0.96), 0.66, 0.26);
        }
        let workers = Tier::new(workers, site.workers.len(), 5.5, unit);
        let pitch = workers.cells.first().map_or(0.0, |cell| cell.height);
        let is_round = site.workers.len() < 10 && !workers.is_grid && pitch >= unit * 2.3;
        for worker in &site.workers {
            cluster.nodes[worker.node].kind = if is_round {
                NodeKind::Server
            } else {
                NodeKind::Box
            };
        }
        let places = vec![users; cluster.nodes.len()];
        let mut site_layout = Self {
            layout: ClusterLayout::at(cluster, pen, area, &places, unit),
            balancers: Tier::new(entrance, site.balancers.len(), 3.0, unit),
            workers,
            databases: Tier::new(databases, site.databases.len(), 6.5, unit),
            worker_rects: Vec::new(),
            pools: Vec::new(),
        };
        let spots = &mut site_layout.layout.spots;
        spots[0].half = (radius, radius * 0.75);
        for (node, cell) in site.balancers.iter().zip(&site_layout.balancers.cells) {
            let half_height = (radius * 0.72).max(unit * 0.7).min(cell.height * 0.45);
            spots[*node].fill(Rect::around(cell.center(), cell.width * 0.48, half_height));
        }
        for (worker, cell) in site.workers.iter().zip(&site_layout.workers.cells) {
            let half = match (is_round, site_layout.workers.is_named) {
                (true, _) => [(pitch * 0.44).min(unit * 1.7).min(cell.width * 0.095); 2],
                (false, true) => [unit * 1.25, (pitch * 0.45).min(unit)],
                (false, false) => [cell.width * 0.16, pitch * 0.4],
            };
            let (rest, body) = cell.split_right(2.0 * half[0]);
            let shows_activity = !site_layout.workers.is_grid;
            let (tray, activity_rect) =
                rest.split_left(rest.width * if shows_activity { 0.52 } else { 1.0 });
            let tray = tray_in(tray.inset(0.0, pitch * 0.1), unit * 0.68);
            let activity_rect = Rect::around(
                activity_rect.center().moved(-1.0, 0.0),
                activity_rect.width / 2.0 - 1.0,
                half[1].min(unit * 1.2),
            );
            let spot = &mut spots[worker.node];
            spot.fill(Rect::around(body.center(), half[0], half[1]));
            spot.tray = Some(tray);
            spot.side = Side::Left;
            site_layout.worker_rects.push((activity_rect, tray));
        }
        for (database, cell) in site.databases.iter().zip(&site_layout.databases.cells) {
            let half = (cell.width * 0.18).min(unit * 1.9);
            let half = if site_layout.databases.is_named {
                half.max(unit * 1.4)
            } else {
                half
            };
            let (tray, rest) = cell.split_left(cell.width * 0.24);
            let (body, pool) = rest.split_left(2.0 * half);
            let half_height = (half * 1.1).min(cell.height * 0.46);
            let spot = &mut spots[database.node];
            spot.fill(Rect::around(body.center(), half, half_height));
            spot.tray = Some(tray_in(tray.inset(0.0, cell.height * 0.15), unit * 0.55));
            let half_height = (unit * 1.55).min(cell.height * 0.46);
            site_layout.pools.push(Rect::around(
                pool.center().moved(1.5, 0.0),
                pool.width / 2.0 - 1.5,
                half_height,
            ));
        }
        site_layout
    }
}

fn tray_in(bounds: Rect, half_height: f32) -> Rect {
    let half = (bounds.height / 2.0).min(half_height);
    let middle = Point::new(bounds.center().x - 1.5, bounds.center().y);
    Rect::around(middle, bounds.width / 2.0 - 1.5, half)
}
