//! The diagram as blocks and links, for a result picture that arranges it among others.

use super::{Arrow, Lane, LaneDiagram, Moment};
use crate::picture::{Block, Line, Link, TextSize, either, grid, link, text, track};

/// The fraction of its journey at which a lost message ends.
const LOST_AT_FRACTION: f32 = 0.5;

impl LaneDiagram<Block> {
    /// The lanes between two times in seconds, and the links to add to their picture. Messages are
    /// drawn at their progress at `now`.
    #[must_use]
    pub fn blocks(&self, (from, to): (f64, f64), now: f64) -> (Block, Vec<Link>) {
        let row = |(index, lane): (usize, &Lane)| {
            let lane_events = self.events.iter().filter(|event| event.lane == index);
            let spans = lane_events.map(|event| {
                (
                    event.at,
                    event.until.unwrap_or(event.at),
                    event.mark.clone(),
                )
            });
            let name = text(&*lane.name).strong();
            let name = either([name.clone().size(TextSize::Large), name]);
            let track = track(from, to, spans).named(track_name(index));
            [name.node(&*lane.name), track.high(1.0)]
        };
        let lanes = grid(self.lanes.iter().enumerate().map(row));
        let visible = self.arrows.iter().filter(|arrow| arrow.from.1 >= from);
        let links = visible.map(|arrow| link_of(arrow, now));
        (lanes.gap(0.6).high(1.0), links.collect())
    }
}

fn track_name(lane: usize) -> String {
    format!("lane {lane}")
}

fn link_of(arrow: &Arrow, now: f64) -> Link {
    let end = |(lane, at): Moment| (track_name(lane), at);
    let line = link(end(arrow.from), end(arrow.to));
    let line = line.tone(arrow.tone).line(Line::Thick);
    let (sent, arrives) = (arrow.from.1, arrow.to.1);
    let progress = ((now - sent) / (arrives - sent).max(1e-9)) as f32;
    match (arrow.is_lost, progress) {
        (true, LOST_AT_FRACTION..) => line.lost(LOST_AT_FRACTION),
        (_, ..1.0) => line.message(&*arrow.id, progress),
        _ => line,
    }
}
