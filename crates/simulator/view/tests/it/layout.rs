//! At every size from a phone to a 4K screen, nothing leaves the canvas, no label covers another,
//! and no text is too small to read.

use crate::common::check::{SIZES, stray_shape, text_defects};
use faultline_view::display::{DisplayList, Geometry, Point, Rect, Size};
use faultline_view::{Panel, paint};

use crate::common;

fn for_each_painting(mut check: impl FnMut(&str, Size, &DisplayList)) {
    let mut list = DisplayList::new();
    for (name, panel) in common::gallery() {
        for (width, height) in SIZES {
            for scale in [1.0, 1.5] {
                let size = Size {
                    width,
                    height,
                    scale,
                };
                paint::paint(&panel, size, &mut list);
                assert!(!list.shapes().is_empty(), "{name} at {size:?} is empty");
                check(name, size, &list);
            }
        }
    }
}

#[test]
fn texts_are_inside_apart_and_readable() {
    let mut defects = Vec::new();
    for_each_painting(|name, size, list| {
        for defect in text_defects(list, size) {
            defects.push(format!("{name} at {size:?}: {defect}"));
        }
    });
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}

#[test]
fn long_texts_are_inside_and_apart() {
    let mut list = DisplayList::new();
    let mut defects = Vec::new();
    for text in [
        "warehouse-eu-west-1",
        "倉庫 東京第一データセンター",
        "a b",
        "W",
    ] {
        for (name, mut panel) in common::gallery() {
            common::relabel(&mut panel, &text.repeat(1 + text.len() % 3).into());
            for (width, height) in SIZES {
                let size = Size::new(width, height);
                paint::paint(&panel, size, &mut list);
                for defect in text_defects(&list, size) {
                    defects.push(format!("{name} at {width} x {height}: {defect}"));
                }
            }
        }
    }
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}

#[test]
fn canary_the_text_check_finds_each_fault() {
    let mut list = DisplayList::new();
    for (content, x) in [("first", 10.0), ("second", 20.0), ("outside", 290.0)] {
        let content = list.add_str(content);
        let text = faultline_view::display::Text {
            content,
            at: Point::new(x, 20.0),
            anchor: Default::default(),
            size: 9.0,
            weight: Default::default(),
            family: Default::default(),
            halo: false,
            on: None,
        };
        list.text_span(text, faultline_view::Tone::Ink.into());
    }
    let defects = text_defects(&list, Size::new(300.0, 220.0));
    assert_eq!(defects.len(), 5, "{defects:?}");
}

#[test]
fn shapes_stay_on_the_canvas() {
    for_each_painting(|name, size, list| {
        let stray = stray_shape(list, size);
        assert!(stray.is_none(), "{name} at {size:?}: {stray:?}");
    });
}

/// The drawing reaches at least two opposite sides of its pane.
#[test]
fn pictures_fill_their_pane() {
    for_each_painting(|name, size, list| {
        if size.scale != 1.0 || name == "topology-two" || name.starts_with("table") {
            return;
        }
        let mut reach = (f32::MAX, f32::MAX, 0.0f32, 0.0f32);
        let mut include = |rect: Rect| {
            reach.0 = reach.0.min(rect.x);
            reach.1 = reach.1.min(rect.y);
            reach.2 = reach.2.max(rect.right());
            reach.3 = reach.3.max(rect.bottom());
        };
        for shape in list.shapes() {
            match &shape.geometry {
                Geometry::Circles { centers, radius } => {
                    for center in list.points(*centers) {
                        include(Rect::new(
                            center.x - radius,
                            center.y - radius,
                            2.0 * radius,
                            2.0 * radius,
                        ));
                    }
                }
                Geometry::Segments { points } | Geometry::Polyline { points, .. } => {
                    for point in list.points(*points) {
                        include(Rect::new(point.x, point.y, 0.0, 0.0));
                    }
                }
                Geometry::Rect { rect, .. } => include(*rect),
                Geometry::Sectors { center, outer, .. } => include(Rect::new(
                    center.x - outer,
                    center.y - outer,
                    2.0 * outer,
                    2.0 * outer,
                )),
                Geometry::Arrows { .. } => {}
                Geometry::Text(text) => include(list.text_bounds(text)),
            }
        }
        let across = (reach.2 - reach.0) / size.width;
        let down = (reach.3 - reach.1) / size.height;
        assert!(
            across.max(down) > 0.75 && across.min(down) > 0.28,
            "{name} at {size:?} takes {across} by {down}"
        );
    });
}

#[test]
fn invalid_data_is_painted_without_panicking() {
    use faultline_view::*;
    let mut list = DisplayList::new();
    let empty = [
        Panel::Topology(Topology::default()),
        Panel::Bars(Bars::default()),
        Panel::Table(Table::default()),
        Panel::Series(Series::default()),
    ];
    let mut invalid = empty.to_vec();
    let mut topology = common::topology(3, 4);
    topology.messages[0].to = 99;
    topology.messages[1].progress = f32::NAN;
    topology.links[0].a = 99;
    topology.nodes[0].place = Some((f32::INFINITY, -3.0));
    topology.sides = vec![0, 9];
    topology.losses.push(TopologyLoss {
        from: 0,
        to: 99,
        way: f32::NAN,
        age: f32::INFINITY,
        ..TopologyLoss::default()
    });
    invalid.push(Panel::Topology(topology));
    let mut bars = common::bars(3);
    bars.bars[0].value = f64::NAN;
    bars.bars[1].value = -5.0;
    bars.bars[2].expected = Some(f64::INFINITY);
    invalid.push(Panel::Bars(bars));
    let mut series = common::series();
    series.lines[0].points[3] = (f64::NAN, f64::INFINITY);
    series.lines[1].points.clear();
    series.marks[0].x = f64::NEG_INFINITY;
    invalid.push(Panel::Series(series));
    let mut table = common::table(2);
    table.rows[0].truncate(1);
    table.rows[1].push("one too many".into());
    invalid.push(Panel::Table(table));
    for panel in &invalid {
        for (width, height) in [(0.0, 0.0), (1.0, 1.0), (20.0, 9.0), (300.0, 220.0)] {
            paint::paint(panel, Size::new(width, height), &mut list);
            paint::paint_untitled(panel, Size::new(width, height), &mut list);
            let _ = sentences::panel(panel);
        }
    }
}

#[test]
fn a_target_is_found_where_it_is_painted() {
    use faultline_view::display::TargetKind;
    let mut list = DisplayList::new();
    let panel = Panel::Topology(common::topology(5, 7));
    paint::paint(&panel, Size::new(720.0, 560.0), &mut list);
    // Five nodes, seven messages, and a cut link with the button that heals it.
    assert_eq!(list.targets().len(), 14);
    let node = list
        .find(TargetKind::Node, "C")
        .expect("node C is a target");
    assert_eq!(list.str(node.label), "Node C, crashed, 266 keys");
    let center = node.bounds.rect().center();
    let hit = list.hit(center, 0.0).expect("its middle hits it");
    assert_eq!(list.str(hit.id), "C");
    assert!(list.hit(Point::new(-50.0, -50.0), 10.0).is_none());
}
