//! A stroke across the stage, which partitions the network where it crosses links.

use faultline_view::display::{DisplayList, Point};

use super::overlay::is_node;

/// Among more nodes than this, any stroke with nodes on both sides crosses a link.
const DENSE_NODES: usize = 64;

/// A line drawn across a pane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    /// Where it began.
    pub from: Point,
    /// Where it is now.
    pub to: Point,
}

impl Line {
    /// Whether a point is on its left, seen along it.
    pub fn is_left(&self, at: Point) -> bool {
        let Self { from, to } = self;
        (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x)
    }

    /// Whether it is too short to say where it goes.
    pub fn is_short(&self) -> bool {
        self.from.distance(self.to) < 12.0
    }
}

/// Whether a point is on a node. A stroke that starts there is taken as an attempt to drag the
/// node, so it does not partition the network.
pub fn is_on_node(list: &DisplayList, at: Point) -> bool {
    let mut nodes = list.targets().iter().filter(|target| is_node(target));
    nodes.any(|node| node.bounds.distance(at) <= 0.0)
}

/// Whether a stroke crosses the link between two of these nodes, rather than only pointing between
/// them.
pub fn separates(stroke: &Line, nodes: &[Point]) -> bool {
    let side = |left: bool| {
        nodes
            .iter()
            .filter(move |place| stroke.is_left(**place) == left)
    };
    let crosses = |from: Point, to: Point| {
        let link = Line { from, to };
        nodes.len() > DENSE_NODES || link.is_left(stroke.from) != link.is_left(stroke.to)
    };
    side(true).any(|from| side(false).any(|to| crosses(*from, *to)))
}

#[cfg(test)]
mod tests {
    use faultline_view::display::{Bounds, TargetKind};

    use super::*;

    #[test]
    fn only_a_node_keeps_a_stroke_from_starting() {
        let mut list = DisplayList::new();
        for (kind, x) in [(TargetKind::Node, 50.0), (TargetKind::Message, 150.0)] {
            let center = Point::new(x, 50.0);
            let radius = 20.0;
            list.add_target(kind, Bounds::Circle { center, radius }, "1", |_| {});
        }
        let is_on = |x| is_on_node(&list, Point::new(x, 50.0));
        assert_eq!([69.0, 72.0, 150.0].map(is_on), [true, false, false]);
    }

    #[test]
    fn a_line_has_two_sides() {
        let up = Line {
            from: Point::new(10.0, 100.0),
            to: Point::new(10.0, 0.0),
        };
        assert!(up.is_left(Point::new(0.0, 50.0)));
        assert!(!up.is_left(Point::new(20.0, 500.0)));
        let short = Line {
            to: Point::new(10.0, 95.0),
            ..up
        };
        assert!(short.is_short() && !up.is_short());
    }

    #[test]
    fn only_a_stroke_that_crosses_a_link_cuts_it() {
        let nodes = [Point::new(0.0, 100.0), Point::new(200.0, 100.0)];
        let down = |x, from, to| Line {
            from: Point::new(x, from),
            to: Point::new(x, to),
        };
        assert!(separates(&down(100.0, 50.0, 150.0), &nodes));
        assert!(
            !separates(&down(100.0, 0.0, 60.0), &nodes),
            "it stops short"
        );
        assert!(
            !separates(&down(300.0, 50.0, 150.0), &nodes),
            "it passes by"
        );
    }
}
