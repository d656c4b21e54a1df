//! The sliders of the steps whose runs have a program.

#[path = "../../../../../teaching/page/tests/it/step_sliders/stops.rs"]
mod stops;

use faultline_assembler::walk::runs_of;

use crate::support::{COURSE, Tab};

#[test]
fn every_stop_of_a_slider_with_a_program_agrees_with_the_trace_and_the_stage() {
    let sliders = faultline_testing::sample(4, stops::sliders(true)).into_iter();
    let faults = sliders.flat_map(|(address, slider)| stops::faults_at_stops(&address, &slider));
    let faults: Vec<_> = faults.collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn the_sliders_of_the_swim_lesson_ask_only_for_runs_that_have_tapes() {
    let taped = runs_of(COURSE.lesson("61-swim").unwrap()).unwrap();
    let mut sliders = stops::sliders(true);
    sliders.retain(|(address, _)| address.starts_with("#/61-swim"));
    assert_eq!(sliders.len(), 4);
    for (address, _) in sliders {
        let mut tab = Tab::paused(&address);
        let control = tab.state.step_control().unwrap();
        let others = control.track.stops().iter();
        for stop in others.filter(|stop| **stop != control.original) {
            tab.send(control.slide(*stop));
            let request = tab.session().wanted_recording().unwrap();
            let has_tape = taped.iter().any(|run| run.request == request);
            assert!(has_tape, "{address} at {stop}");
        }
    }
}
