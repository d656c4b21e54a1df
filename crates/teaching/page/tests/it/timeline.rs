//! The stage follows the timeline: its events, and what is changed on it or in the diagram.

use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;
use faultline_sim::{Span, Time};
use faultline_systems::{MessageEdit, PlacedCommand, Window, message_command, space_time};
use faultline_view::Selection;
use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::Stage;

use crate::support::{SHARDING, Tab, assert_says};

/// The run at its cursor, and the results of its two panes as they are painted.
fn snapshot(tab: &Tab) -> ((u64, u64), [DisplayList; 2]) {
    let views = [0, 1].map(|pane| tab.state.playback().view(pane));
    let panes = views.iter().map(|view| (&**view, Size::new(600.0, 380.0)));
    let mut lists = [DisplayList::new(), DisplayList::new()];
    Stage::new(panes, &[]).paint(&mut lists);
    (tab.moment(), lists)
}

#[test]
fn the_picture_changes_with_the_events_and_back() {
    let mut tab = Tab::open(SHARDING);
    // Seek to a time when keys are moving, so that each event changes the picture.
    tab.seek(1_060);
    let mut step = |key| snapshot(tab.press(key).rest());
    let forward: Vec<_> = (0..11).map(|_| step("ArrowRight")).collect();
    assert!(forward.iter().any(|(_, lists)| *lists != forward[0].1));
    for passed in forward.iter().rev().skip(1) {
        assert!(step("ArrowLeft") == *passed, "at {:?}", passed.0);
    }
}

#[test]
fn a_moved_command_is_another_run_until_that_is_undone() {
    let mut tab = Tab::open(SHARDING);
    let before = snapshot(&tab);
    for _ in 0..2 {
        let PlacedCommand { id, at, text, .. } = tab.session().commands().pop().unwrap();
        let at = at.as_nanos() - 100_000_000;
        tab.send(Intent::Edit { id, at, text }).rest();
        assert_ne!(tab.moment(), before.0);
    }
    assert!(snapshot(tab.press("z z").rest()) == before);
}

#[test]
fn a_change_to_a_message_leaves_the_cursor_alone_and_can_be_undone() {
    let mut tab = Tab::open(SHARDING);
    let before = snapshot(tab.seek(900));
    let window = Window {
        from: Time::ZERO,
        to: tab.session().now(),
        lanes: 8,
        messages: 100,
        selected: Selection::None,
    };
    let message = space_time(tab.session().lab(1), &window).messages[0].clone();
    let sent = message.sent_ns;
    let arrives = message.arrives_ns.unwrap();
    let later = Time::from_nanos(arrives) + Span::from_millis(25);
    for (edit, verb) in [
        (MessageEdit::ArriveAt(later), "delay"),
        (MessageEdit::DropAt(Time::from_nanos(sent)), "drop"),
        (MessageEdit::Duplicate, "duplicate"),
    ] {
        let (at, text) = message_command(&message, edit).unwrap();
        let at = Some(at.as_nanos());
        tab.send(Intent::Place { at, text }).rest();
        assert_says(tab.commands(), &format!("{verb} {}", message.id));
        let (now, fingerprint) = tab.moment();
        let (then, unchanged) = before.0;
        assert!(now == then && fingerprint != unchanged, "{verb}");
        assert!(snapshot(tab.press("z").rest()) == before, "{verb}");
    }
}
