//! Finds straight lines that separate the sides of a partition.

use crate::display::{Point, Rect};

/// The number of directions in which to try a separating line: the minimum, the maximum and the
/// number per node. It grows with the cluster because only a narrow range of angles passes between
/// two neighbours: one turn divided by the number of nodes on a circle, and less on an ellipse.
const DIRECTIONS: (usize, usize, usize) = (48, 256, 4);
/// How much a vertical line is preferred to a horizontal one with the same gap.
const VERTICAL_BONUS: f32 = 0.6;
/// The maximum number of sides that get their own line.
const LINES_MAX: usize = 4;

/// A straight line that separates one side of a partition from all the others.
pub(super) struct Split {
    /// The line's unit normal.
    across: Point,
    /// Its distance from the origin, along `across`.
    offset: f32,
}

/// The lines between the sides, where straight lines can separate them.
pub(super) fn find(sides: &[u32], places: &[Point], large: bool) -> Vec<Split> {
    let mut found = Vec::new();
    let mut distinct: Vec<u32> = sides.to_vec();
    distinct.sort();
    distinct.dedup();
    // With two sides, one line is enough.
    if distinct.len() == 2 {
        distinct.pop();
    }
    if !large {
        distinct.truncate(1);
    }
    for side in distinct.into_iter().take(LINES_MAX) {
        found.extend(best_split(sides, places, side));
    }
    found
}

/// The line with the widest gap between this side and the others.
fn best_split(sides: &[u32], places: &[Point], side: u32) -> Option<Split> {
    let mut best: Option<(f32, Split)> = None;
    let (min_count, max_count, per_node) = DIRECTIONS;
    let directions = (per_node * places.len()).clamp(min_count, max_count);
    for direction in 0..directions {
        let across = Point::default().at_turn(1.0, direction as f32 / directions as f32);
        let (mut inner, mut outer) = (f32::MIN, f32::MAX);
        for (node_side, place) in sides.iter().zip(places) {
            let distance = along(across, *place);
            if *node_side == side {
                inner = inner.max(distance);
            } else {
                outer = outer.min(distance);
            }
        }
        let gap = outer - inner;
        let upright = across.x * across.x;
        let score = gap * (1.0 + VERTICAL_BONUS * upright * upright);
        // The comparison also rejects a NaN score.
        if score > best.as_ref().map_or(0.0, |(score, _)| *score) && gap < f32::MAX {
            let offset = inner + gap / 2.0;
            best = Some((score, Split { across, offset }));
        }
    }
    best.map(|(_, split)| split)
}

fn along(across: Point, place: Point) -> f32 {
    across.x * place.x + across.y * place.y
}

/// The fraction of the way from `a` to `b` at which the segment crosses the first of `splits` that
/// it meets.
pub(super) fn crossing(splits: &[Split], a: Point, b: Point) -> Option<f32> {
    let cross = |split: &Split| {
        let before = along(split.across, a) - split.offset;
        let after = along(split.across, b) - split.offset;
        (before * after < 0.0).then(|| before / (before - after))
    };
    splits.iter().find_map(cross)
}

impl Split {
    /// The part of the line within a rectangle, its upper end first.
    pub(super) fn within(&self, area: Rect) -> Option<(Point, Point)> {
        let origin = Point::new(self.across.x * self.offset, self.across.y * self.offset);
        let direction = Point::new(-self.across.y, self.across.x);
        let (mut from, mut to) = (f32::MIN, f32::MAX);
        for (start, step, low, high) in [
            (origin.x, direction.x, area.x, area.right()),
            (origin.y, direction.y, area.y, area.bottom()),
        ] {
            if step.abs() < 1e-4 {
                if start < low || start > high {
                    return None;
                }
                continue;
            }
            let (first, second) = ((low - start) / step, (high - start) / step);
            from = from.max(first.min(second));
            to = to.min(first.max(second));
        }
        let at = |t: f32| origin.moved(direction.x * t, direction.y * t);
        let (first, second) = (at(from), at(to));
        let ends = if first.y <= second.y {
            (first, second)
        } else {
            (second, first)
        };
        (from < to).then_some(ends)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Places on a circle.
    fn circle(count: usize) -> Vec<Point> {
        let turn = |index| index as f32 / count as f32;
        let place = |index| Point::new(200.0, 150.0).at_turn(100.0, turn(index));
        (0..count).map(place).collect()
    }

    #[test]
    fn a_line_separates_two_adjacent_arcs() {
        for count in 2..=64 {
            let places = circle(count);
            for cut in 1..count {
                let sides: Vec<u32> = (0..count).map(|index| u32::from(index >= cut)).collect();
                let splits = find(&sides, &places, true);
                assert_eq!(splits.len(), 1, "{cut} of {count}");
                for (place, side) in places.iter().zip(&sides) {
                    let beyond = along(splits[0].across, *place) > splits[0].offset;
                    assert_eq!(beyond, *side == 1, "{cut} of {count}");
                }
                let fraction = crossing(&splits, places[0], places[count - 1]);
                let fraction = fraction.expect("the link crosses the line");
                let intersection = places[0].toward(places[count - 1], fraction);
                let off = along(splits[0].across, intersection) - splits[0].offset;
                assert!(
                    off.abs() < 0.01,
                    "a link is cut on the line, not {off} beside it"
                );
            }
        }
    }

    #[test]
    fn sides_that_cannot_be_separated_get_no_line() {
        assert!(find(&[0, 1, 0, 1], &circle(4), true).is_empty());
        assert!(find(&[], &circle(4), true).is_empty());
        assert!(find(&[2, 2, 2], &circle(3), true).is_empty());
        assert_eq!(find(&[0, 1, 2], &circle(3), true).len(), 3);
    }
}
