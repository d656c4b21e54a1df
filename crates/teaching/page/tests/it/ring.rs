//! Moving the yellow key round the hash ring.

use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::playback::HasPlayback as _;
use faultline_view::display::Rect;
use faultline_view::mechanism::ring_key::{KeyMove, LOCATE};

use crate::support::{Tab, assert_says};

fn picture(tab: &Tab) -> String {
    let view = tab.state.playback().view(0);
    view.mechanism.describe().join(" ")
}

fn typed(name: &str) -> Intent {
    Intent::MoveKey(0, KeyMove::Named(name.to_owned()))
}

#[test]
fn looking_at_another_key_leaves_the_lesson_where_it_is() {
    let mut tab = Tab::open("#/05-sharding?step=three");
    let page = |tab: &Tab| (tab.text(), tab.button(), tab.commands(), tab.moment());
    let before = page(&tab);
    assert_says(picture(&tab), "key_10 walks clockwise to node A");

    tab.send(Intent::MoveKey(0, KeyMove::To(0.1)));
    assert_says(picture(&tab), "Its owner is node B.");
    tab.send(typed("key_528"));
    assert_eq!(tab.announcement(), "The key key_528 belongs to node C.");
    assert_eq!(page(&tab), before);

    // The next step asks for the owner of its own key, and coming back starts afresh.
    tab.go_on();
    assert!(!picture(&tab).contains("key_528"), "{}", picture(&tab));
    tab.send(Intent::Step(1)).rest();
    assert!(!picture(&tab).contains("key_528"), "{}", picture(&tab));
}

#[test]
fn a_typed_key_stays_until_a_command_picks_another() {
    let mut tab = Tab::paused("#/sharding");
    tab.seek(3_000);
    tab.send(Intent::Prompt(LOCATE.to_owned(), Rect::default()));
    tab.send(typed(&"x".repeat(65)));
    assert_says(tab.refusal(), "too long");
    assert!(tab.state.selection().popover().is_some());

    tab.send(typed("my cat"));
    assert!(tab.state.selection().popover().is_none());
    assert_eq!((tab.refusal(), &*tab.commands()), ("", ""));
    tab.choose("add").seek(5_000);
    assert_says(picture(&tab), "The key my cat walks");

    tab.choose("lookup key_42").seek(5_010);
    assert_says(picture(&tab), "The key key_42 walks");
}

#[test]
fn only_a_key_that_may_leave_the_run_waits_for_the_other_pictures() {
    let waits = |press| Message::Press(press).may_change_run();
    assert!(waits(Press::Onward) && waits(Press::Undo));
    assert!(!waits(Press::Play) && !waits(Press::SlowMotion) && !waits(Press::Theme));
}
