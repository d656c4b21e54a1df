//! Test helpers that read a run's charts and events.

use faultline_runtime::Lab;
use faultline_runtime::testing::replay;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::picture::Stage;

/// The highest and the last value of a line, which must reach the present.
#[track_caller]
pub fn peak_and_last(lab: &Lab, title: &str, label: &str) -> (f64, f64) {
    let view = lab.view();
    let charts = view.stage.charts().into_iter();
    let mut lines = charts
        .filter(|chart| chart.title() == title)
        .flat_map(|chart| chart.lines());
    let points = lines
        .find(|line| line.label() == label)
        .expect(label)
        .points();
    let (end, last) = points[points.len() - 1];
    assert_eq!(end, lab.now().as_secs_f64());
    // A gap in the line has no finite value.
    let values = points.iter().map(|point| point.1);
    let measured = values.filter(|value| value.is_finite());
    (measured.fold(0.0, f64::max), last)
}

/// Expects these sentences among the latest events, in this order.
#[track_caller]
pub fn expect_events(lab: &Lab, expected: &[&str]) {
    let events = lab.latest_events(32);
    let mut remaining = events.iter().rev();
    for sentence in expected {
        let is_found = remaining.any(|(_, event)| event == sentence);
        assert!(is_found, "no {sentence:?} in {events:?}\n{}", replay(lab));
    }
}

/// The text of the results on a phone, whose stage is shared by `panes` runs.
pub fn on_a_phone(lab: &Lab, panes: u8) -> String {
    let size = Size::new(358.0, 330.0 / f32::from(panes));
    let mut list = DisplayList::new();
    Stage::new([(&lab.view(), size)], &[]).paint([&mut list]);
    list.texts().join(" ")
}

/// The mechanism on a phone, without some of its parts.
pub fn mechanism_on_a_phone(lab: &Lab, hidden: &[&str]) -> DisplayList {
    let focus = Focus {
        hidden: hidden.iter().map(|part| (*part).to_owned()).collect(),
        ..Focus::default()
    };
    let mut list = DisplayList::new();
    mechanism::paint(&lab.view(), Size::new(358.0, 340.0), &focus, &mut list);
    list
}
