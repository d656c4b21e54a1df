//! Composed pictures have no overlaps or stray shapes, from a phone to a projector, and their text
//! alternatives match what they show.

use crate::common::check::{stray_shape, text_defects, texts};
use crate::common::sketches;
use faultline_view::display::{DisplayList, Geometry, Size, TargetKind};
use faultline_view::picture::*;
use faultline_view::{Panel, Tone, View, legibility, paint, sentences};

/// A phone, a tablet, a laptop, a projector and a 4K screen.
const SIZES: [(f32, f32, f32); 5] = [
    (358.0, 560.0, 1.0),
    (700.0, 900.0, 1.0),
    (1_352.0, 600.0, 1.0),
    (1_352.0, 760.0, 1.6),
    (3_840.0, 1_900.0, 1.0),
];

fn painted(picture: Picture, size: Size) -> DisplayList {
    let mut list = DisplayList::new();
    paint::paint(&Panel::from(picture), size, &mut list);
    list
}

#[test]
fn nothing_overlaps_or_leaves_the_canvas() {
    let mut defects = Vec::new();
    for (width, height, scale) in SIZES {
        let size = Size {
            width,
            height,
            scale,
        };
        for (name, picture) in sketches::all() {
            let list = painted(picture, size);
            let found = text_defects(&list, size).into_iter();
            defects.extend(found.map(|defect| format!("{name} at {width} x {height}: {defect}")));
            if let Some(shape) = stray_shape(&list, size) {
                defects.push(format!(
                    "{name} at {width} x {height}: {shape:?} is outside"
                ));
            }
        }
    }
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}

/// Heaps are proportional to their counts, even in boxes of different widths.
#[test]
fn every_dot_is_drawn_at_the_same_size() {
    let heap = |count: u32| dots([group(count, Tone::Series(0))]).boxed();
    let heaps = row([heap(7), heap(300).wide(2.0), heap(1_000)]);
    for (width, height) in [(320.0, 300.0), (1_300.0, 500.0)] {
        let list = painted(Picture::new(heaps.clone()), Size::new(width, height));
        let circles = list
            .shapes()
            .iter()
            .filter_map(|shape| match shape.geometry {
                Geometry::Circles { centers, radius } => Some((list.points(centers).len(), radius)),
                _ => None,
            });
        let (counts, sizes): (Vec<usize>, Vec<f32>) = circles.unzip();
        assert_eq!(counts, [7, 300, 1_000]);
        assert!(
            sizes.iter().all(|size| *size == sizes[0] && *size > 1.0),
            "{sizes:?}"
        );
    }
}

#[test]
fn dots_smaller_than_a_pixel_become_bars_on_one_scale() {
    let heap = |count: u32| dots([group(count, Tone::Bad)]);
    let size = Size::new(200.0, 60.0);
    let list = painted(Picture::new(row([heap(5_000), heap(20_000)])), size);
    let bars = list
        .shapes()
        .iter()
        .filter_map(|shape| match shape.geometry {
            Geometry::Rect { rect, .. } => Some(rect.height),
            _ => None,
        });
    let heights: Vec<f32> = bars.collect();
    assert_eq!(heights.len(), 2);
    assert!(
        (size.height / 2.0..size.height).contains(&heights[1]),
        "{heights:?}"
    );
    assert!((heights[1] / heights[0] - 4.0).abs() < 0.01, "{heights:?}");
    assert!(legibility::faults(&list, size).is_empty());
}

#[test]
fn a_low_heap_has_one_row_for_each_group() {
    let heap = dots([group(2, Tone::Bad), group(3, Tone::Ink)]);
    let list = painted(Picture::new(heap), Size::new(300.0, 30.0));
    let rows = list
        .shapes()
        .iter()
        .filter_map(|shape| match shape.geometry {
            Geometry::Circles { centers, .. } => Some(list.points(centers).len()),
            _ => None,
        });
    assert_eq!(rows.collect::<Vec<_>>(), [2, 3]);
}

#[test]
fn dots_that_cannot_be_drawn_are_illegible() {
    let size = Size::new(200.0, 60.0);
    let list = painted(Picture::new(queue(900, [group(900, Tone::Bad)])), size);
    let defects = legibility::faults(&list, size);
    assert_eq!(defects, ["\"900 dots\" does not fit"]);
}

#[test]
fn a_shrinking_picture_drops_optional_blocks_and_takes_smaller_alternatives() {
    let picture = || {
        let explained = text("The machine that leads has a star").optional();
        let name = either([
            text("The first of all machines"),
            text("The first"),
            text("1"),
        ]);
        Picture::new(column([row([name, text("leads")]), explained]))
    };
    let words = |width: f32, height: f32| {
        let texts = texts(&painted(picture(), Size::new(width, height)));
        texts
            .into_iter()
            .map(|(words, ..)| words)
            .collect::<Vec<_>>()
    };
    let all = [
        "The first of all machines",
        "leads",
        "The machine that leads has a star",
    ];
    assert_eq!(words(600.0, 100.0), all);
    assert_eq!(words(600.0, 30.0), all[..2]);
    assert_eq!(words(120.0, 30.0), ["The first", "leads"]);
    assert_eq!(words(80.0, 30.0), ["1", "leads"]);
}

#[test]
fn nodes_messages_and_named_dots_can_be_reached() {
    let node = |name: &str| text(name).round().boxed().node(name).wide(0.0);
    let keys = dots([group(9, Tone::Ink).hollow().label("stayed").named("key_7")]);
    let picture = Picture::new(row([node("A"), keys, node("B")]))
        .link(link("A", "B").label("Vote").message("A.3", 0.5));
    let list = painted(picture, Size::new(400.0, 300.0));
    for (kind, id, label) in [
        (TargetKind::Node, "A", "Node A"),
        (TargetKind::Message, "A.3", "Vote from A to B"),
        (TargetKind::Key, "key_7", "key_7"),
    ] {
        let target = list.find(kind, id).unwrap_or_else(|| panic!("no {id}"));
        assert_eq!(list.str(target.label), label);
    }
}

#[test]
fn links_leave_all_text_legible() {
    let lane = |name: &str| {
        let spans = [
            (0.2, 0.2, text("on the lane")),
            (0.6, 1.0, text("down").centred().hatched(Tone::Bad)),
        ];
        track(0.0, 1.0, spans).named(name).high(1.0)
    };
    let mut picture = Picture::new(column([lane("A"), lane("B")]));
    for name in ["A", "B"] {
        picture = picture.link(link((name, 0.0), (name, 1.0)));
    }
    for (at, label) in [
        (0.4, "a long request"),
        (0.42, "a retry"),
        (0.44, "another"),
    ] {
        picture = picture.link(link(("A", at), ("B", at + 0.05)).label(label));
    }
    let size = Size::new(358.0, 160.0);
    assert_eq!(legibility::faults(&painted(picture, size), size), [""; 0]);
}

#[test]
fn pictures_are_described_in_reading_order() {
    let view = View {
        headline: figure("3.6 s").and("nobody\nleads"),
        stage: Picture::new(column([
            row([
                text("A").strong().and(" 82 keys"),
                dots([
                    group(82, Tone::Ink).label("stayed"),
                    group(0, Tone::Ok).label("came"),
                ]),
            ]),
            text("★").says(""),
        ])),
        ..View::default()
    };
    let words = ["3.6 s nobody leads.", "A 82 keys.", "82 stayed."];
    assert_eq!(sentences::view(&view), words);
}

#[test]
fn invalid_pictures_are_painted_without_panicking() {
    let invalid = [
        Picture::default(),
        Picture::new(row([])),
        Picture::new(either([])),
        Picture::new(column([dots([]), queue(0, []), figure(""), text("")])),
        Picture::new(track(3.0, 3.0, [(f64::NAN, f64::INFINITY, text("never"))])),
        Picture::new(places([(f32::NAN, 7.0, text("nowhere"))])),
        Picture::new(text("A").named("A"))
            .link(link("A", "B"))
            .link(link("A", ("A", f64::NAN)).lost(f32::NAN))
            .band(band(["A", "C"], space().soft()).span(2.0, 1.0)),
        Picture::new(text("nothing to see").points_to("nobody")),
    ];
    for picture in invalid {
        for (width, height) in [(0.0, 0.0), (5.0, 400.0), (400.0, 5.0), (400.0, 300.0)] {
            let size = Size::new(width, height);
            let list = painted(picture.clone(), size);
            assert!(
                stray_shape(&list, size).is_none(),
                "{picture:?} at {size:?}"
            );
        }
        let _ = sentences::panel(&Panel::from(picture));
    }
}

#[test]
fn either_skips_a_block_below_its_minimum_height() {
    for (height, expected) in [(100.0, "low"), (400.0, "tall")] {
        let choice = either([with_least_height(text("tall"), 10.0), text("low")]);
        let list = painted(Picture::new(choice), Size::new(358.0, height));
        assert_eq!(list.texts(), [expected]);
    }
}
