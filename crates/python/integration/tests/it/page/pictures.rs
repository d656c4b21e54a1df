//! Checks that a picture keeps the labels that its lesson step relies on, even where space is
//! short.

use faultline_page::playback::HasPlayback as _;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism;

use crate::support::Tab;
use crate::support::legibility::{step_faults, steps_with_sliders};

#[test]
fn every_step_in_python_is_legible_with_its_slider_at_both_ends() {
    let steps = faultline_testing::sample(4, steps_with_sliders(true));
    let faults: Vec<String> = steps.iter().flat_map(|step| step_faults(step)).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn a_phones_low_timeline_names_the_cut_and_both_payments() {
    let tab = Tab::open("#/53-snapshots?step=channels");
    let playback = tab.state.playback();
    let mut list = DisplayList::new();
    mechanism::paint(
        &playback.view(0),
        Size::new(358.0, 340.0),
        playback.focus(),
        &mut list,
    );
    for label in ["cut", "10", "20"] {
        assert!(list.texts().contains(&label), "no {label}");
    }
}
