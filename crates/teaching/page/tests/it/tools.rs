//! The tools behind *Explore this run*.

use faultline_page::Message;
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::ViewChoice;
use faultline_view::arrangement::Shown;

use crate::support::{BULLY, SHARDING, Tab};

#[test]
fn a_lesson_hides_its_tools_until_asked_and_then_remembers() {
    let mut tab = Tab::open(SHARDING);
    assert!(!tab.state.shows_tools() && !tab.state.shows_view_switch());
    tab.send(Message::ToggleTools);
    assert!(tab.state.shows_tools() && tab.state.shows_view_switch());
    assert!(tab.visit(BULLY).state.shows_tools());
    tab.send(Message::ToggleTools);
    assert!(!tab.visit(BULLY).state.shows_tools());
}

#[test]
fn a_playground_always_shows_its_tools() {
    let tab = Tab::just_opened("#/gossip");
    assert!(tab.state.shows_tools() && !tab.state.can_hide_tools());
}

#[test]
fn a_shortcut_shows_the_tools_for_as_long_as_its_panel_is_open() {
    let mut tab = Tab::open(SHARDING);
    assert!(tab.press("2").state.shows_tools());
    assert!(!tab.press("2").state.shows_tools());
    assert!(!tab.press("w").state.shows_tools());
}

#[test]
fn hiding_the_tools_puts_a_pinned_panel_away() {
    let mut tab = Tab::open(SHARDING);
    tab.press("2").send(Message::PinPanel(true));
    assert!(tab.visit(BULLY).state.shows_tools());
    assert_eq!(tab.send(Message::ToggleTools).state.panels().open(), None);
    assert!(!tab.visit(BULLY).state.shows_tools());
}

#[test]
fn a_reader_who_leaves_the_steps_picture_gets_a_way_back() {
    let mut tab = Tab::open(SHARDING);
    assert!(tab.press("u").state.shows_view_switch());
    tab.send(Message::ChooseView(ViewChoice::Show(Shown::Result)));
    assert!(!tab.state.shows_view_switch());
}

#[test]
fn a_lesson_that_opens_on_its_results_shows_them_from_the_first_frame() {
    let state = &Tab::just_opened(SHARDING).state;
    assert!(state.is_leading_in());
    assert_eq!(state.stage_view().shown(state.playback()), Shown::Result);
}
