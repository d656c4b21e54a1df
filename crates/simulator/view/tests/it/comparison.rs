//! Tests comparing a run with an earlier one, drawn in grey, and fading a chart after the cursor.

use faultline_view::chart::{Axis, Bar, Chart, Line};
use faultline_view::comparison::{Headline, add_before, set_present};
use faultline_view::display::{DisplayList, Geometry, Size};
use faultline_view::picture::{self, Picture, Stage, figure};
use faultline_view::{Tone, View, legibility};

const PANE: Size = Size::new(380.0, 440.0);

fn view_of(chart: Chart) -> View {
    View {
        stage: Picture::new(picture::chart(chart)),
        ..View::default()
    }
}

/// Lines that rise from zero to their values.
fn rising(title: &str, lines: &[(&str, f64)]) -> Chart {
    let chart = Chart::new(Axis::time(0.0, 10.0), Axis::new(title, ""));
    lines.iter().fold(chart, |chart, (label, value)| {
        let points = vec![(0.0, 0.0), (10.0, *value)];
        chart.line(Line::new(label, Tone::Series(0), points))
    })
}

fn compared(now: Chart, before: Chart) -> View {
    let mut view = view_of(now);
    add_before(&mut view, &view_of(before), "");
    view
}

fn labels(view: &View) -> Vec<&str> {
    let lines = view.stage.charts()[0].lines();
    lines.iter().map(Line::label).collect()
}

fn painted(view: &View) -> DisplayList {
    let mut list = DisplayList::new();
    Stage::new([(view, PANE)], &[]).paint([&mut list]);
    assert_eq!(legibility::faults(&list, PANE), Vec::<String>::new());
    list
}

#[test]
fn only_the_lines_that_changed_are_repeated_in_grey() {
    let now = rising("Requests", &[("Sent", 9.0), ("Served", 5.0)]);
    let before = rising("Requests", &[("Sent", 9.0), ("Served", 2.0)]);
    let view = compared(now.clone(), before);
    assert_eq!(labels(&view), ["Served before", "Sent", "Served"]);
    let another_quantity = rising("Latency", &[("Served", 2.0)]);
    assert_eq!(compared(now.clone(), another_quantity), view_of(now));
}

#[test]
fn grey_lines_with_long_names_share_one_label() {
    let lines = |value| [("Oldest in flight", value), ("p95", value / 2.0)];
    let [now, before] = [5.0, 8.0].map(|value| rising("Wait", &lines(value)));
    let view = compared(now, before);
    assert_eq!(labels(&view), ["Before", "", "Oldest in flight", "p95"]);
}

#[test]
fn a_chart_of_dots_repeats_all_but_its_failures() {
    let [now, before] = [1.0, 500.0].map(|value| {
        let dot = |label, tone| Line::new(label, tone, vec![(5.0, value)]).scatter();
        let chart = rising("Latency", &[]).line(dot("OK", Tone::Ok));
        chart.line(dot("Failed", Tone::Bad))
    });
    let view = compared(now, before);
    assert_eq!(labels(&view), ["Before", "OK", "Failed"]);
    let list = painted(&view);
    let mut shapes = list.shapes().iter();
    assert!(shapes.any(|shape| {
        let is_dot = matches!(shape.geometry, Geometry::Circles { .. });
        is_dot && shape.fill.is_some_and(|fill| fill.opacity < 1.0)
    }));
}

#[test]
fn a_lone_line_gets_a_name_and_the_axis_covers_both_runs() {
    let [now, before] = [5.0, 800.0].map(|value| rising("Queue", &[("", value)]));
    let view = compared(now, before);
    assert_eq!(labels(&view), ["Before", "This run"]);
    assert!(painted(&view).texts().contains(&"800"));
}

#[test]
fn earlier_bars_are_explained_in_the_key() {
    let [now, before] = [5.0, 8.0].map(|value| {
        let nodes = Axis::categories("Node", vec!["A".into()]);
        Chart::new(nodes, Axis::new("Keys", "")).bars([Bar::category(0, value, Tone::Ink)])
    });
    let has_key = |view: View| painted(&view).texts().contains(&"Before");
    assert!(has_key(compared(now.clone(), before)));
    assert!(!has_key(compared(now.clone(), now)));
}

#[test]
fn a_row_is_compared_only_with_its_counterpart() {
    let rows = |labels: &[&str], value| {
        let empty = Chart::new(Axis::new("Latency", "").including(9.0), Axis::default());
        let add = |chart: Chart, label: &&str| chart.row(label, Tone::Ink, value, "");
        labels.iter().fold(empty, add)
    };
    let is_compared = |now: &[&str], before: &[&str]| {
        let [with, without] = [
            compared(rows(now, 5.0), rows(before, 8.0)),
            view_of(rows(now, 5.0)),
        ];
        painted(&with).shapes().len() > painted(&without).shapes().len()
    };
    assert!(is_compared(&["4 failed"], &["9 failed"]));
    assert!(!is_compared(&["Server 2", "Server 3"], &["Server 1"]));
    assert!(!is_compared(&["Server 1", "Server 1"], &["Server 1"]));
}

#[test]
fn a_limit_returns_to_the_scale_when_an_earlier_run_widens_it() {
    let [now, before] =
        [2.0, 250.0].map(|value| rising("Wait", &[("", value)]).limit("TTL", 300.0));
    assert!(
        painted(&view_of(now.clone()))
            .texts()
            .contains(&"TTL 300 ↑")
    );
    assert!(painted(&compared(now, before)).texts().contains(&"TTL"));
}

#[test]
fn the_headline_shows_the_earlier_figure() {
    let view = |(value, words): (&str, &str)| View {
        headline: figure(value).and(words),
        ..View::default()
    };
    let long = "with a very long description of a setting";
    for (before, circumstance, note) in [
        (("60", "queries"), "with 9 nodes", "was 60 with 9 nodes"),
        (("60", "queries"), long, "was 60 before"),
        (("1", "query"), "with 9 nodes", "also 1 with 9 nodes"),
        (("4", "nodes are listed"), "", "before: 4 nodes are listed"),
    ] {
        let mut now = view(("1", "query"));
        add_before(&mut now, &view(before), circumstance);
        assert_eq!(Headline::of(&now).unwrap().words, format!("query {note}"));
    }
}

#[test]
fn the_earlier_figure_comes_before_any_other_figure() {
    for (words, expected) in [
        ("failed,\n9 rejected", "failed, was 4 before 9 rejected"),
        ("lost,\nof 9 sent", "lost, of 9 sent was 4 before"),
        ("rounds for\n9 nodes", "rounds for 9 nodes was 4 before"),
    ] {
        let [mut now, before] = ["5", "4"].map(|value| View {
            headline: figure(value).and(words),
            ..View::default()
        });
        add_before(&mut now, &before, "");
        assert_eq!(Headline::of(&now).unwrap().words, expected);
    }
}

#[test]
fn a_line_is_paler_after_the_cursor() {
    let opacities = |seconds: f64| -> Vec<f32> {
        let mut view = view_of(rising("Queue", &[("", 5.0)]));
        set_present(&mut view, seconds);
        let list = painted(&view);
        let shapes = list.shapes().iter();
        let lines = shapes.filter(|shape| !matches!(shape.geometry, Geometry::Circles { .. }));
        let paints = lines.filter_map(|shape| Some(shape.stroke?.paint));
        let series_paints = paints.filter(|paint| paint.tone == Tone::Series(0));
        series_paints.map(|paint| paint.opacity).collect()
    };
    assert!(matches!(opacities(4.0)[..], [future, 1.0] if future < 1.0));
    assert_eq!(opacities(10.0), [1.0]);
}
