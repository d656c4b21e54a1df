//! The tools behind *Explore this run*.

use std::rc::Rc;

use faultline_compiler::screens::{self, SCREENS};
use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::panel::{Panel, leaves_room_for_both};
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::ViewChoice;
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use faultline_view::legibility;

use crate::support::{BULLY, Device, SHARDING, Tab, opening};

#[test]
fn a_lesson_hides_its_tools_until_asked_and_then_remembers() {
    let mut tab = Tab::open(SHARDING);
    assert!(!tab.state.shows_tools() && !tab.state.shows_view_switch());
    tab.send(Message::ToggleTools);
    assert_eq!(tab.state.panels().open(), Some(Panel::Settings));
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
fn a_playground_opens_on_its_settings_where_they_fit_beside_the_stage() {
    let tab = Tab::just_opened("#/gossip");
    assert_eq!(tab.state.panels().open(), Some(Panel::Settings));

    let device = Rc::<Device>::default();
    let mut on_phone = opening("#/gossip", &device);
    on_phone.has_room_for_column = false;
    let mut tab = Tab::start(on_phone, device, true);
    assert_eq!(tab.state.panels().open(), None);
    tab.send(Message::ToggleTools);
    assert_eq!(tab.state.panels().open(), Some(Panel::Settings));
    assert!(!tab.visit(BULLY).state.shows_tools(), "lessons stay calm");
}

#[test]
fn closing_a_text_panel_reopens_the_tool_that_it_replaced() {
    let mut tab = Tab::open(SHARDING);
    assert_eq!(
        tab.press("1 w w").state.panels().open(),
        Some(Panel::Faults)
    );
    assert_eq!(
        tab.press("w Escape").state.panels().open(),
        Some(Panel::Faults)
    );
    assert_eq!(tab.press("1 w w").state.panels().open(), None);
}

#[test]
fn the_settings_stay_from_step_to_step_but_make_room_for_a_chart() {
    let chart = Tab::open("#/05-sharding?step=balance-curve")
        .session()
        .step_index();
    let mut tab = Tab::open(SHARDING);
    tab.send(Message::ToggleTools).go_on();
    assert_eq!(tab.state.panels().open(), Some(Panel::Settings));
    assert!(tab.send(Intent::Step(chart)).rest().state.shows_sweep());
}

#[test]
fn a_goal_withholds_the_tools() {
    let mut tab = Tab::open("#/09-bully?step=pings");
    assert_eq!(tab.send(Message::ToggleTools).state.panels().open(), None);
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

#[test]
fn both_views_are_legible_on_the_narrowest_stage_that_has_them() {
    let mut screen = SCREENS[0];
    let fits = |width: &f32| leaves_room_for_both(Size::new(*width, screen.height));
    screen.widths.0 = (0..u16::MAX).map(f32::from).find(fits).unwrap();
    assert!(screen.widths.0 <= 898.0, "a window of 1280 px has room");
    let mut problems = Vec::new();
    let names = [
        "service",
        "rate-limit",
        "sharding",
        "quorum",
        "gossip",
        "bully",
        "breaker",
        "raft",
    ];
    for name in names {
        let mut tab = Tab::just_opened(&format!("#/{name}"));
        let session = tab.press("k").seek(8_000).session();
        for canvas in screen.paint(session, &screens::views(session), Shown::Both) {
            let found = legibility::faults(&canvas.list, canvas.size);
            problems.extend(found.iter().map(|fault| format!("{name}: {fault}")));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}
