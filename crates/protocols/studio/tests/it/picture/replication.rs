//! The links between a database's machines.

use faultline_studio::picture::Layout;
use faultline_view::Tone;
use faultline_view::display::{Geometry, Point, Size};

use super::{paint, play, variant};

#[test]
fn every_replica_has_a_link_that_crosses_no_machine_whichever_row_it_is_in() {
    let canvas = Size::new(1_400.0, 700.0);
    for replicas in 1..=5 {
        let design = variant("starter", &format!("A.replicas={replicas}"));
        let layout = Layout::new(&design, canvas);
        let part = design.find("A").unwrap();
        let machines = layout.machines(part);
        let nearest = |point: Point| {
            let distance = |index: &usize| machines[*index].center().distance(point);
            (0..machines.len())
                .min_by(|a, b| distance(a).total_cmp(&distance(b)))
                .unwrap()
        };
        let list = paint(&play(&design, "", "1s"), canvas, &[]);
        let mut linked = Vec::new();
        for shape in list.shapes() {
            let (Geometry::Polyline { points, .. }, Some(stroke)) = (shape.geometry, shape.stroke)
            else {
                continue;
            };
            let points = list.points(points);
            if stroke.paint.tone == Tone::Series(0) && points[0].x > layout.part(part).x {
                linked.push((nearest(points[0]), nearest(points[points.len() - 1])));
                for pair in points.windows(2) {
                    let line = (pair[0], pair[1]);
                    assert!(!machines.iter().any(|rect| rect.is_crossed_by(line)));
                }
            }
        }
        let expected: Vec<_> = (1..=replicas).map(|replica| (0, replica)).collect();
        assert_eq!(linked, expected);
    }
}
