//! Draws the database: its queue, and the progress of each connection's query.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::{Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{QUERY, paint_waiting, places};
use crate::stampede::process::DATABASE;
use crate::stampede::{Stampede, at_database, nodes};

/// With more connections than this, dials are drawn for an evenly spaced sample.
const DIALS_MAX: usize = 20;

pub(super) struct Database {
    pub running: usize,
    pub queued: usize,
    pub connections: usize,
    /// The slots that are drawn for the queue: enough for its longest so far, up to a limit.
    slots: usize,
    /// The progress of each sampled connection's query. Empty while the database is down.
    progress: Vec<Option<f32>>,
}

impl Database {
    pub fn of(run: &Scene<Stampede>) -> Self {
        let settings = run.config();
        let station = &nodes(run).2.station;
        let is_down = run.is_down(DATABASE);
        let connections = settings.connections as usize;
        let (running, queued) = if is_down { (0, 0) } else { at_database(run) };
        let sample = (0..settings.connections).step_by(connections.div_ceil(DIALS_MAX));
        let progress = sample.filter(|_| !is_down).map(|connection| {
            let query = station.serving(connection, run.own_time(DATABASE)).next();
            query.map(|(_, progress)| progress as f32)
        });
        let herd = (settings.clients as usize).max(20);
        Self {
            running: running as usize,
            queued: queued as usize,
            connections,
            slots: herd * (run.system.queue_max as usize).div_ceil(herd).clamp(1, 4),
            progress: progress.collect(),
        }
    }

    pub fn describe(&self) -> String {
        let Self {
            running,
            queued,
            connections,
            ..
        } = self;
        format!("The database uses {running} of {connections} connections, with {queued} queued.")
    }

    pub fn paint(&self, tray: Option<Rect>, cylinder: Rect, pen: &mut Pen) {
        if let Some(tray) = tray {
            let corners = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)];
            let edge = Stroke::new(Tone::Muted, 1.3).faded(0.7);
            pen.list
                .polyline(corners.map(|(x, y)| tray.at(x, y)), false, None, Some(edge));
            paint_waiting(tray.inset(3.0, 3.0), self.queued, self.slots, QUERY, pen);
            pen.reserve(tray);
        }
        if !pen.shows("connections") {
            return;
        }
        let corner = cylinder.at(0.08, 0.34);
        let face = Rect::new(
            corner.x,
            corner.y,
            cylinder.width * 0.84,
            cylinder.height * 0.55,
        );
        let (radius, center) = places(face, self.progress.len());
        let radius = radius.min(pen.unit);
        for (index, progress) in self.progress.iter().enumerate() {
            let edge = Stroke::new(progress.map_or(Tone::Hair, |_| QUERY), 1.5);
            pen.list.circles([center(index)], radius, None, Some(edge));
            let done = progress.map(|progress| (0.0, progress));
            pen.list
                .sectors(center(index), 0.0, radius, done, QUERY.into());
        }
    }
}
