//! The sliders of the steps whose runs have a program.

#[path = "../../../../../teaching/page/tests/it/step_sliders/stops.rs"]
mod stops;

#[test]
fn every_stop_of_a_slider_with_a_program_agrees_with_the_trace_and_the_stage() {
    let sliders = stops::sliders(true);
    let count = faultline_testing::seeds(4, sliders.len() as u64).count();
    let sample = sliders.iter().step_by(sliders.len() / count);
    let faults = sample.flat_map(|(address, slider)| stops::faults_at_stops(address, slider));
    let faults: Vec<_> = faults.collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}
