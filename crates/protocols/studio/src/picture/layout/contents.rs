//! The contents that each part's card must have room for.

use crate::design::{Design, Kind};
use crate::picture::{title, workers};

/// The contents of one card. Widths are for text of size 1.
pub(super) struct Contents {
    pub kind: Kind,
    pub machines: usize,
    /// How many zones its machines are spread over; 0 in a design without zones.
    pub zones: usize,
    pub title: f32,
    pub wrapped_title: f32,
    /// For a service that holds its workers during calls, the width of the longest name among the
    /// parts that they wait for.
    pub awaited: Option<f32>,
    /// Whether this is the service that shows every worker: of those that hold their workers, the
    /// one that makes the most calls.
    pub is_hub: bool,
    pub autoscales: bool,
    /// Whether it is a service that another calls, which only its name distinguishes from its
    /// neighbours.
    pub is_dependency: bool,
}

impl Contents {
    pub fn all(design: &Design) -> Vec<Self> {
        let parts = 0..design.parts.len();
        let holders = parts
            .clone()
            .filter(|part| workers::are_held(design, *part));
        let hub = holders
            .rev()
            .max_by_key(|part| design.outgoing(*part).count());
        parts
            .map(|part| Self::of(design, part, hub == Some(part)))
            .collect()
    }

    fn of(design: &Design, index: usize, is_hub: bool) -> Self {
        let part = &design.parts[index];
        let title_text = title::of(part, part.machines());
        let [first, second] = title::halves(&title_text).map(title::width);
        let names = design
            .outgoing(index)
            .map(|call| title::width(&workers::awaited(design, call)));
        Self {
            kind: part.kind,
            machines: part.machines() as usize,
            zones: match design.zone_of(index, 0) {
                None => 0,
                zone if zone == design.zone_of(index, 1) => 1,
                _ => design.zones().min(part.machines()) as usize,
            },
            title: title::width(&title_text),
            wrapped_title: first.max(second),
            awaited: workers::are_held(design, index).then(|| names.fold(0.0, f32::max)),
            is_hub,
            autoscales: part.autoscales(),
            is_dependency: part.kind == Kind::Service
                && design.caller(index, Kind::Service).is_some(),
        }
    }
}
