//! Panels, dialogs and the editor's place.

use faultline_page::intent::Intent;
use faultline_page::panel::{Panel, Tab as Inside};
use faultline_page::state::Modal;
use faultline_page::{Effect, Message};

use crate::support::{BULLY, QUESTION, SHARDING, Tab};

fn open_panel(tab: &Tab) -> Option<Panel> {
    tab.state.panels().open()
}

#[test]
fn one_panel_is_open_at_a_time_and_a_pinned_one_comes_back() {
    let log = Some(Panel::Inspect(Inside::Log));
    let mut tab = Tab::open(SHARDING);
    assert_eq!(open_panel(tab.press("1 2")), Some(Panel::Settings));
    assert_eq!(open_panel(tab.press("2")), None);
    assert_eq!(open_panel(&tab.visit(BULLY)), None);

    tab.press("1").send(Message::PinPanel(true)).press("l");
    assert_eq!(open_panel(&tab.visit(BULLY)), log);
    // A goal closes the pinned panel, and reopens it afterwards.
    let mut tab = tab.visit("#/09-bully?step=pings");
    assert_eq!(open_panel(tab.press("2")), None);
    assert_eq!(open_panel(tab.go_on()), log);
    tab.send(Message::PinPanel(false));
    assert_eq!(open_panel(&tab.visit(BULLY)), None);
}

#[test]
fn reading_a_text_leaves_the_pinned_panel_pinned() {
    let log = Some(Panel::Inspect(Inside::Log));
    for text in [Panel::Why, Panel::Words] {
        let mut tab = Tab::open(SHARDING);
        tab.press("l").send(Message::PinPanel(true));
        assert_eq!(open_panel(tab.send(Message::TogglePanel(text))), Some(text));
        assert_eq!(open_panel(&tab.visit(BULLY)), log);
        assert_eq!(open_panel(tab.press("Escape")), log);
        assert_eq!(open_panel(&tab.visit(BULLY)), log);

        // The box can also be ticked while the text covers the tool.
        tab.send(Message::PinPanel(false));
        tab.send(Message::TogglePanel(text))
            .send(Message::PinPanel(true));
        assert_eq!(open_panel(&tab.visit(BULLY)), log);
    }
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut tab = Tab::present(QUESTION);
    tab.press("a m").click("1");
    let is_open = |tab: &Tab| {
        let state = &tab.state;
        let has_popover = state.selection().popover().is_some();
        [
            has_popover,
            open_panel(tab).is_some(),
            state.is_voting(),
            state.is_presenting(),
        ]
    };
    tab.environment.is_menu_open = true;
    assert_eq!(is_open(tab.press("Escape")), [true; 4]);
    assert!(tab.effects.contains(&Effect::CloseMenu));
    tab.environment.is_menu_open = false;
    for closed in 0..4 {
        assert_eq!(
            is_open(tab.press("Escape")),
            [0, 1, 2, 3].map(|layer| layer > closed)
        );
    }
}

#[test]
fn a_search_for_faults_reopens_its_panel_when_it_ends() {
    let mut tab = Tab::open(BULLY);
    tab.press("1").send(Intent::Exploring(true)).press("1");
    assert!(tab.state.panels().is_exploring() && open_panel(&tab).is_none());
    assert_eq!(
        open_panel(tab.send(Intent::Exploring(false))),
        Some(Panel::Faults)
    );
}

#[test]
fn what_if_pauses_the_run_and_gives_the_address_back() {
    let mut tab = Tab::just_opened("#/gossip");
    assert!(tab.is_playing());
    assert!(
        !tab.send(Message::ShowModal(Some(Modal::WhatIf)))
            .is_playing()
    );
    tab.send(Message::ShowModal(None));
    assert!(tab.effects.contains(&Effect::RestoreAddress));

    let tab = Tab::just_opened("#/gossip?sweep=3.eJyr");
    assert!(tab.state.panels().modal() == Some(Modal::WhatIf) && !tab.is_playing());
}

#[test]
fn a_steps_chart_gives_way_to_the_run() {
    let mut tab = Tab::open("#/05-sharding?step=balance-curve");
    assert!(tab.state.shows_sweep());
    assert!(!tab.press("2").state.shows_sweep());
    assert!(tab.press("2").state.shows_sweep());
    assert!(!tab.go_on().state.shows_sweep());
}
