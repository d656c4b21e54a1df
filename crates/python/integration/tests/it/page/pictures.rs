//! Checks that a picture keeps the labels that its lesson step relies on, even where space is
//! short.

use faultline_page::playback::HasPlayback as _;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism;

use crate::support::Tab;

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
