//! The tag on a connection that is optional, or that only some requests use.
//!
//! A label beside a line needs space, and can be mistaken for a neighbouring line's. A tag is drawn
//! on the line itself.

use faultline_view::Tone;
use faultline_view::display::{Rect, Stroke};

use super::Painter;
use super::layout::Route;
use crate::design::settings::{Link, Requests};

/// The key to the tags, for a picture that must stand alone.
pub(super) const KEY: &str = "On a connection, ? and a hollow arrowhead mark an optional call, \
                              and R, W or $ one that only reads, writes or payments make.";
/// How many places along a connection are tried.
const CANDIDATE_POSITIONS: u8 = 24;

/// Such as "R?" for an optional call that is made only for reads.
pub(super) fn tag(link: Link) -> Option<String> {
    let requests = match link.requests {
        Requests::All => "",
        Requests::Reads => "R",
        Requests::Writes => "W",
        Requests::Payments => "$",
    };
    let tag = [requests, if link.optional { "?" } else { "" }].concat();
    (!tag.is_empty()).then_some(tag)
}

impl Painter<'_, '_> {
    pub(super) fn tags(&mut self) {
        let design = &self.moment.design;
        let routes = &self.layout.routes;
        let style = self.small(Tone::Ink);
        for (index, route) in routes.iter().enumerate() {
            let Some(tag) = tag(design.link(index)) else {
                continue;
            };
            let half_height = style.size * 0.6;
            let half_width = half_height.max(style.width(&tag) / 2.0 + style.size * 0.22);
            if let Some(rect) = self.place_on(route, (half_width, half_height)) {
                let rim = Stroke::new(Tone::Muted, 1.0);
                self.pen
                    .list
                    .rect(rect, half_height * 0.5, Some(Tone::Paper.into()), Some(rim));
                self.pen.text(&tag, rect.center(), style.centered());
                self.pen.reserve(rect);
            }
        }
    }

    /// Finds room for a tag on a connection, as near to its arrowhead as possible. It prefers a
    /// place that no other connection crosses, and otherwise one that none crosses in the middle.
    fn place_on(&self, route: &Route, (half_width, half_height): (f32, f32)) -> Option<Rect> {
        let shares = (1..CANDIDATE_POSITIONS)
            .map(|step| 1.0 - f32::from(step) / f32::from(CANDIDATE_POSITIONS));
        let candidates =
            shares.map(|share| Rect::around(route.at(share).0, half_width, half_height));
        let head = Rect::around(route.tip, half_height, half_height);
        let free: Vec<_> = candidates
            .filter(|rect| {
                self.pen.area.contains(rect) && self.pen.is_free(*rect) && !rect.overlaps(&head)
            })
            .collect();
        [0.0, 0.6].into_iter().find_map(|inset| {
            free.iter().copied().find(|rect| {
                let middle = rect.inset(half_width * inset, half_height * inset);
                !self.others(route).any(|other| other.crosses(middle))
            })
        })
    }
}
