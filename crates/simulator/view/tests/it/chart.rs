//! Charts place values correctly, and their text is legible at any size.

use faultline_view::chart::{Axis, Bar, Chart, Line, Stretch, number};
use faultline_view::display::{DisplayList, Geometry, Point, Size};
use faultline_view::picture::{self, Picture, Stage};
use faultline_view::theme::Theme;
use faultline_view::{Tone, View, legibility};

const PANE: Size = Size::new(505.0, 300.0);

fn over_time() -> Chart {
    Chart::new(Axis::time(0.0, 20.0), Axis::new("Requests", "per second"))
}

fn wave(until: u32, level: f64) -> Vec<(f64, f64)> {
    (0..=until)
        .map(|at| (f64::from(at), level + f64::from(at * 7 % 5) * 8.0))
        .collect()
}

fn examples() -> [Chart; 5] {
    let states = || {
        vec![
            Stretch::new(0.0, 6.0, "Closed", Tone::Series(0)),
            Stretch::new(6.0, 11.0, "Open", Tone::Series(2)),
            Stretch::new(11.0, 11.1, "Half-open", Tone::Series(3)),
            Stretch::new(11.1, 14.0, "Closed", Tone::Series(0)),
        ]
    };
    let outage = over_time()
        .line(Line::new("Sent", Tone::Series(2), wave(14, 480.0)).area())
        .line(Line::new("Successful", Tone::Series(0), wave(14, 270.0)).steps())
        .level("Capacity", 300.0)
        .shade(Stretch::new(4.0, 9.0, "Server 3 down", Tone::Bad))
        .lane("Breaker", states());
    let points = vec![(1.0, 2.1), (5.0, 1.4), (20.0, 1.25), (200.0, 1.08)];
    let spread = points
        .iter()
        .map(|&(x, y)| (x, y * 0.95, y * 1.1))
        .collect();
    let sweep = Chart::new(
        Axis::new("Virtual nodes", "").logarithmic(),
        Axis::new("Busiest node", "times its share").floating(),
    )
    .line(
        Line::new(
            "Theory",
            Tone::Muted,
            vec![(1.0, 2.0), (10.0, 1.3), (200.0, 1.1)],
        )
        .theory(),
    )
    .line(
        Line::new("Consistent hashing", Tone::Series(0), points)
            .markers()
            .spread(spread),
    )
    .cursor(20.0)
    .note((20.0, 1.25), "1.25", Tone::Series(0));
    let names = ["1", "2", "3"].map(String::from).into();
    let bar = |(index, value)| {
        Bar::category(index, value, Tone::Series(index as u8)).label(&number(value))
    };
    let load = Chart::new(
        Axis::categories("Server", names),
        Axis::new("Busy", "%").including(100.0),
    )
    .bars([31.0, 35.0, 100.0].into_iter().enumerate().map(bar))
    .level("Mean", 55.0);
    let rows = Chart::new(Axis::new("Keys", "").whole(), Axis::new("Keys moved", ""))
        .row("Modulo", Tone::Series(2), 746.0, "746")
        .row("Ring", Tone::Series(0), 246.0, "246")
        .mark(250.0, "Ideal");
    let events = over_time()
        .line(Line::new("Answered", Tone::Series(0), wave(9, 20.0)).scatter())
        .line(Line::new("Timed out", Tone::Bad, vec![(12.0, 90.0), (13.0, 90.0)]).scatter());
    [outage, sweep, load, rows, events]
}

fn texts(list: &DisplayList) -> Vec<&str> {
    let texts = list
        .shapes()
        .iter()
        .filter_map(|shape| match shape.geometry {
            Geometry::Text(text) => Some(list.str(text.content)),
            _ => None,
        });
    texts.collect()
}

/// The vertices of each line in a tone.
fn lines(list: &DisplayList, tone: Tone) -> Vec<&[Point]> {
    let lines = list
        .shapes()
        .iter()
        .filter_map(|shape| match shape.geometry {
            Geometry::Polyline { points, .. } if shape.stroke?.paint.tone == tone => {
                Some(list.points(points))
            }
            _ => None,
        });
    lines.collect()
}

#[test]
fn every_kind_of_chart_is_legible_on_every_screen() {
    let projector = Size {
        scale: 1.7,
        ..Size::new(760.0, 400.0)
    };
    let mut list = DisplayList::new();
    for (index, chart) in examples().iter().enumerate() {
        for size in [
            PANE,
            Size::new(358.0, 150.0),
            Size::new(1_200.0, 400.0),
            projector,
        ] {
            assert!(chart.paint(size, &mut list).is_some());
            assert_eq!(
                legibility::faults(&list, size),
                [""; 0],
                "{index} at {size:?}"
            );
            for line in chart.lines() {
                assert!(texts(&list).contains(&line.label()), "{index} at {size:?}");
            }
        }
    }
}

#[test]
fn a_chart_without_room_is_reported() {
    let size = Size::new(300.0, 40.0);
    let mut list = DisplayList::new();
    assert_eq!(examples()[0].paint(size, &mut list), None);
    assert_eq!(
        legibility::faults(&list, size),
        ["\"Requests\" does not fit"]
    );
}

#[test]
fn a_line_is_clipped_to_its_axis_and_broken_at_a_gap() {
    let points = vec![
        (-10.0, 900.0),
        (-5.0, 10.0),
        (5.0, 20.0),
        (8.0, f64::NAN),
        (12.0, 5.0),
        (30.0, 0.0),
    ];
    let chart = over_time().line(Line::new("", Tone::Ok, points).steps());
    let mut list = DisplayList::new();
    let plot = chart.paint(PANE, &mut list).unwrap();
    let expected: [&[(f64, f64)]; 2] = [
        &[(0.0, 10.0), (5.0, 10.0), (5.0, 20.0), (8.0, 20.0)],
        &[(12.0, 5.0), (20.0, 5.0)],
    ];
    let pieces = lines(&list, Tone::Ok);
    assert_eq!(
        pieces.iter().map(|piece| piece.len()).collect::<Vec<_>>(),
        [4, 2]
    );
    for (corner, point) in pieces.concat().into_iter().zip(expected.concat()) {
        assert!(corner.distance(plot.place(point)) < 0.3, "{point:?}");
    }
    assert!(
        (plot.y_of(20.0) - plot.area().y).abs() < 0.01,
        "points outside the axis do not affect the scale"
    );
}

#[test]
fn a_logarithmic_axis_maps_values_to_positions_and_back() {
    let chart = &examples()[1];
    let plot = chart.paint(PANE, &mut DisplayList::new()).unwrap();
    let [one, ten, hundred] = [1.0, 10.0, 100.0].map(|value| plot.x_of(value));
    assert!((hundred - ten - (ten - one)).abs() < 0.01);
    assert!((plot.value_at(ten) - 10.0).abs() < 0.001);
    let (line, point, _) = chart.nearest(&plot, plot.place((11.0, 1.3))).unwrap();
    assert_eq!((line, point), (1, 2), "theory has no run to open");
}

#[test]
fn compared_panes_share_their_scale() {
    let views = [40.0, 900.0].map(|level| {
        let chart = over_time().line(Line::new("Sent", Tone::Ok, wave(20, level)));
        View {
            stage: Picture::new(picture::chart(chart)),
            ..View::default()
        }
    });
    let mut lists = [DisplayList::new(), DisplayList::new()];
    Stage::new(views.iter().map(|view| (view, PANE)), &[]).paint(&mut lists);
    assert!(texts(&lists[0]).contains(&"1,000"));
    assert_eq!(texts(&lists[0]), texts(&lists[1]));
}

#[test]
fn extreme_values_and_markup_still_give_a_valid_picture() {
    let values = [
        0.0,
        -1.0,
        1e-300,
        1e-7,
        3.0,
        3.0 + 1e-14,
        1e300,
        f64::NAN,
        f64::INFINITY,
    ];
    for axis in [
        Axis::new("<b>", ""),
        Axis::new("<b>", "").logarithmic(),
        Axis::new("<b>", "").whole(),
    ] {
        for (a, b) in values.iter().flat_map(|a| values.map(|b| (*a, b))) {
            let line = Line::new("", Tone::Ok, vec![(a, a), (b, b)]).area();
            let chart = Chart::new(axis.clone(), axis.clone()).line(line);
            let mut list = DisplayList::new();
            chart.paint(PANE, &mut list).unwrap();
            let corners = lines(&list, Tone::Ok).concat();
            assert!(
                corners
                    .iter()
                    .all(|at| at.x < PANE.width && at.y < PANE.height),
                "{a} {b}"
            );
            assert!(!chart.svg(PANE, &Theme::DARK).contains("<b>"));
        }
    }
}

#[test]
fn numbers_keep_three_digits() {
    let formatted = [0.012_46, 24.649, 1_204.4, -0.0, 999.7].map(number);
    assert_eq!(formatted, ["0.0125", "24.6", "1,204", "0", "1,000"]);
}

#[test]
fn the_text_alternative_gives_the_values() {
    let expected = [
        "Chart: Busy (%). Horizontal axis: Server.",
        "Bars: 31% at 1, 35% at 2, 100% at 3.",
        "Mean is at 55%.",
    ];
    assert_eq!(examples()[2].describe(), expected);
}

#[test]
fn a_note_is_nearer_to_its_own_point_than_to_another() {
    let values = [50.0, 53.0, 56.0];
    let empty = Chart::new(Axis::time(0.0, 2.0), Axis::new("", "%").including(100.0));
    let chart = values.iter().fold(empty, |chart, value| {
        chart.note((1.0, *value), &number(*value), Tone::Ink)
    });
    let mut list = DisplayList::new();
    let plot = chart.paint(PANE, &mut list).unwrap();
    let mut written = 0;
    for shape in list.shapes() {
        if let Geometry::Text(text) = shape.geometry
            && let Ok(labelled_value) = list.str(text.content).parse::<f64>()
        {
            let distance = |value| (plot.y_of(value) - list.text_bounds(&text).center().y).abs();
            assert!(
                values
                    .iter()
                    .all(|other| distance(labelled_value) <= distance(*other)),
                "{labelled_value}"
            );
            written += 1;
        }
    }
    assert_eq!(written, 3);
}
