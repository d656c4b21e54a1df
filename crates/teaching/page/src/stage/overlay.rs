//! The overlay on a pane's picture: the selection, the hover mark, and the line that is to
//! partition the network.

use faultline_view::Tone;
use faultline_view::display::{
    Bounds, Dash, DisplayList, Geometry, Point, Shape, Stroke, Target, TargetKind,
};

use super::cut::Line;

/// The gap between a mark and its target, in pixels.
const GAP: f32 = 4.0;
/// How far a partition line is extended at each end, as a multiple of its length.
const LINE_EXTENSION: f32 = 40.0;

/// Marks what is selected.
pub fn select(list: &mut DisplayList, kind: TargetKind, id: &str) {
    // Draw a dark outline under the yellow one, which alone is too faint on a white background.
    mark(list, kind, id, Stroke::new(Tone::Ink, 6.5));
    mark(list, kind, id, Stroke::new(Tone::Mark, 4.5));
}

/// Marks what a goal lets the learner act on.
pub fn invite(list: &mut DisplayList, kind: TargetKind, id: &str) {
    let Some(bounds) = list.find(kind, id).map(|target| target.bounds) else {
        return;
    };
    match bounds {
        // Keep the ring tight, because a message's label is close to it.
        Bounds::Circle { center, radius } if kind == TargetKind::Message => {
            let ring = Stroke::new(Tone::Mark, GAP * 1.2);
            list.circles([center], radius + GAP * 0.6, None, Some(ring));
        }
        // Place the ring so that it does not cover the node's timer or badges.
        Bounds::Circle { center, radius } => {
            let (offset, width) = if has_timer(list, center, radius) {
                (GAP * 2.2, GAP * 1.4)
            } else {
                // With no timer, keep the ring tight, or it would touch the labels.
                (GAP * 0.6, GAP * 1.2)
            };
            let ring = Stroke::new(Tone::Mark, width);
            list.circles([center], radius + offset, None, Some(ring));
            list.sink_last(bounds.rect());
        }
        _ => {
            outline(list, &bounds, Stroke::new(Tone::Mark, GAP * 1.4));
            list.sink_last(bounds.rect());
        }
    }
}

/// Whether a timer's track, or some such circle, closely surrounds a node.
fn has_timer(list: &DisplayList, center: Point, node_radius: f32) -> bool {
    list.shapes().iter().any(|shape| match shape.geometry {
        Geometry::Circles { centers, radius } if shape.fill.is_none() => {
            (1.0..GAP * 3.0).contains(&(radius - node_radius))
                && list
                    .points(centers)
                    .iter()
                    .any(|at| at.distance(center) < 1.0)
        }
        _ => false,
    })
}

/// Marks what is pointed at.
pub fn hover(list: &mut DisplayList, kind: TargetKind, id: &str) {
    // A partition is healed as a whole, so hovering over a cut marks the button that heals it.
    let kind = if kind == TargetKind::Cut {
        TargetKind::Action
    } else {
        kind
    };
    mark(list, kind, id, Stroke::new(Tone::Ink, 1.5));
}

/// Shows on which side of a line every node is.
pub fn divide(list: &mut DisplayList, line: &Line) {
    let nodes: Vec<Target> = list.targets().iter().copied().filter(is_node).collect();
    for target in nodes {
        let stroke = if line.is_left(center(&target.bounds)) {
            Stroke::new(Tone::Accent, 3.0)
        } else {
            Stroke::new(Tone::Ink, 2.0).dashed(Dash::Dashed)
        };
        outline(list, &target.bounds, stroke);
    }
    let Line { from, to } = *line;
    let (dx, dy) = (
        (to.x - from.x) * LINE_EXTENSION,
        (to.y - from.y) * LINE_EXTENSION,
    );
    let ends = (from.moved(-dx, -dy), to.moved(dx, dy));
    list.segments([ends], Stroke::new(Tone::Bad, 1.5).dashed(Dash::Dashed));
    list.segments([(from, to)], Stroke::new(Tone::Bad, 3.0));
}

/// Whether a target stands for a node: in some pictures it is the container of what a node holds.
pub fn is_node(target: &Target) -> bool {
    matches!(target.kind, TargetKind::Node | TargetKind::Bin)
}

/// The middle of a target.
pub fn center(bounds: &Bounds) -> Point {
    bounds.rect().center()
}

fn mark(list: &mut DisplayList, kind: TargetKind, id: &str, stroke: Stroke) {
    if let Some(bounds) = list.find(kind, id).map(|target| target.bounds) {
        outline(list, &bounds, stroke);
    }
}

fn outline(list: &mut DisplayList, bounds: &Bounds, stroke: Stroke) {
    match *bounds {
        Bounds::Circle { center, radius } => {
            list.circles([center], radius + GAP, None, Some(stroke));
        }
        Bounds::Rect(rect) => list.push(Shape {
            geometry: Geometry::Rect {
                rect: rect.inset(-GAP, -GAP),
                radius: 5.0,
            },
            fill: None,
            stroke: Some(stroke),
        }),
        Bounds::Line { from, to } => list.segments([(from, to)], stroke),
    }
}
