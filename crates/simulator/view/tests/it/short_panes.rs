//! In a short pane, the chart is the last thing to go.

use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::comparison::add_before;
use faultline_view::display::{DisplayList, Geometry, Size};
use faultline_view::legibility::{faults, missing_chart};
use faultline_view::picture::{Picture, Stage, chart, either, figure, text};
use faultline_view::{Tone, View};

fn view(timeouts: f64) -> View {
    let points = vec![(0.0, 0.0), (10.0, timeouts)];
    let line = Line::new("", Tone::Bad, points);
    let plot = Chart::new(Axis::time(0.0, 10.0), Axis::new("Timeouts", "so far")).line(line);
    View {
        title: "Round robin".into(),
        headline: figure(timeouts.to_string()).and("timed out\nof 219 sent"),
        stage: Picture::new(chart(plot)),
        ..View::default()
    }
}

fn phone(height: f32) -> Size {
    Size::new(347.0, height)
}

fn painted(view: &View, height: f32) -> DisplayList {
    let mut list = DisplayList::new();
    Stage::new([(view, phone(height))], &[]).paint([&mut list]);
    list
}

#[test]
fn the_earlier_figure_takes_no_room_from_the_chart() {
    let plain = view(4.0);
    let mut compared = plain.clone();
    add_before(&mut compared, &view(3.0), "");
    let top_of_chart = |list: &DisplayList| {
        let mut shapes = list.shapes().iter();
        let heading = shapes.find_map(|shape| match &shape.geometry {
            Geometry::Text(text) => (list.str(text.content) == "Timeouts").then_some(text.at.y),
            _ => None,
        });
        heading.unwrap()
    };
    let [plain, compared] = [plain, compared].map(|view| painted(&view, 180.0));
    assert!(compared.texts().contains(&"was 3 before"));
    assert_eq!(top_of_chart(&compared), top_of_chart(&plain));
}

#[test]
fn the_headline_shrinks_before_the_chart_is_lost() {
    let mut compared = view(4.0);
    add_before(&mut compared, &view(3.0), "");
    let mut with_fallback = compared.clone();
    with_fallback.stage.root = either([compared.stage.root.clone(), text("4 timed out.")]);
    for view in [compared, with_fallback] {
        for height in (128..300).step_by(4).map(|height| height as f32) {
            let list = painted(&view, height);
            assert_eq!(missing_chart(&list), None, "{height} px");
            assert_eq!(faults(&list, phone(height)), [""; 0], "{height} px");
            assert!(list.texts().contains(&"4"), "{height} px");
        }
    }
}

#[test]
fn a_chart_loses_its_heading_before_its_plot_and_reports_that() {
    let untitled = View {
        stage: view(4.0).stage,
        ..View::default()
    };
    let list = painted(&untitled, 66.0);
    assert_eq!(missing_chart(&list), None);
    assert_eq!(list.omitted(), ["the heading or key of Timeouts"]);
}

#[test]
fn a_chart_that_is_lost_or_replaced_by_text_is_found() {
    let mut view = view(4.0);
    assert!(missing_chart(&painted(&view, 50.0)).is_some());
    view.stage.root = either([view.stage.root.clone(), text("4 timed out.")]);
    let list = painted(&view, 90.0);
    assert_eq!(faults(&list, phone(90.0)), [""; 0]);
    assert!(missing_chart(&list).is_some());
}
