//! A step keeps a legible chart on every screen, wherever its slider is.

use faultline_compiler::screens::{self, SLIDER_SCREENS, Screen};
use faultline_session::Session;
use faultline_view::arrangement::Shown;
use faultline_view::legibility;

use crate::support::legibility::{stage_faults, step_faults, steps_with_sliders};
use crate::support::{COURSE, TWO_STORES, Tab};

#[test]
fn every_step_is_legible_with_its_slider_at_both_ends() {
    let steps = steps_with_sliders(false);
    assert!(!steps.is_empty());
    let faults: Vec<String> = steps.iter().flat_map(|step| step_faults(step)).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn no_step_loses_its_chart_on_a_small_phone() {
    let [laptop, _, phone, _] = SLIDER_SCREENS;
    // Without a slider, the stage may be lower still.
    let phone = Screen {
        height: 268.0,
        ..phone
    };
    let mut lost = Vec::new();
    for lesson in &COURSE.lessons {
        let runs = (0..lesson.steps.len()).map(|step| lesson.moment(step));
        for (run, step) in runs.zip(&lesson.steps) {
            // This crate's tests cannot run Python, and the studio has a canvas of its own.
            if !run.code.is_empty() || lesson.has_protocol || run.system == "studio" {
                continue;
            }
            let mut session = Session::open(&COURSE, run).unwrap();
            while !session.settle(u64::MAX).reached {}
            let views = screens::views(&session);
            let charts = |screen: &Screen| {
                let canvases = screen.paint(&session, &views, Shown::Result).into_iter();
                let charts =
                    canvases.filter(|canvas| legibility::missing_chart(&canvas.list).is_none());
                charts.count()
            };
            if charts(&phone) < charts(&laptop) {
                lost.push(format!("{} at {}", lesson.slug, step.id));
            }
        }
    }
    assert!(lost.is_empty(), "{lost:#?}");
}

#[test]
fn a_stage_without_room_for_its_charts_is_noticed() {
    let sliver = Screen {
        height: 70.0,
        ..SLIDER_SCREENS[2]
    };
    let faults = stage_faults(&Tab::paused(TWO_STORES), &[sliver], "").join("\n");
    assert!(faults.contains("the chart is missing"), "{faults}");
}
