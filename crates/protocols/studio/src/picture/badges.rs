//! Draws a badge on the bar of each faulty instance on a part's card.

use faultline_view::Tone;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::Badge;

use super::Painter;
use super::cards::fault_badge;
use super::layout::Card;
use crate::status::Role;

/// A faulty instance's bar, and the badge that it would have by itself.
struct Mark {
    bar: Rect,
    at: Point,
    badge: (Badge, Tone),
}

impl Painter<'_, '_> {
    /// Marks the bars of faulty instances, and returns the rectangles that the badges occupy.
    ///
    /// Where badges would overlap, their bars share one and are filled in to show which they are.
    pub(super) fn bar_badges(&mut self, part: usize, card: &Card) -> Vec<Rect> {
        let radius = card.segment(0).height * 0.95;
        let badge_bounds = |at: Point| Rect::around(at, radius, radius);
        let marks = self.marks(part, card, radius);
        let mut occupied = Vec::new();
        for group in
            marks.chunk_by(|left, right| badge_bounds(left.at).overlaps(&badge_bounds(right.at)))
        {
            let (first, last) = (&group[0], &group[group.len() - 1]);
            if group.len() > 1 {
                for mark in group {
                    self.pen.bar(mark.bar, 1.0, mark.badge.1);
                }
            }
            let crashed = group.iter().find(|mark| mark.badge.0 == Badge::Cross);
            let at = first.at.moved((last.at.x - first.at.x) / 2.0, 0.0);
            self.badge(at, radius, crashed.unwrap_or(first).badge);
            occupied.push(badge_bounds(at));
        }
        occupied
    }

    /// The marks of a part's faulty instances, from left to right.
    fn marks(&self, part: usize, card: &Card, radius: f32) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (index, machine) in self.moment.machines(part).iter().enumerate() {
            let is_cut_off = self.moment.is_cut_off(machine.node);
            if let Some(badge) = fault_badge(machine)
                .or(is_cut_off.then_some((Badge::Minus, Tone::Bad)))
                .filter(|_| card.stack().0 > 0 && machine.role != Role::Spare)
            {
                let bar = card.segment(index);
                let mut at = bar.at(0.5, 0.7);
                // Keep the badge clear of the zone's letter, which is just before the first bar of
                // a group.
                at.x = at.x.max(card.segment(index % card.groups()).x + radius);
                marks.push(Mark { bar, at, badge });
            }
        }
        marks.sort_by(|mark, other| mark.at.x.total_cmp(&other.at.x));
        marks
    }
}
