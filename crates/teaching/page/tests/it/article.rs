//! One goal, played in a frame of its lesson's article.

use faultline_page::Effect;
use faultline_page::goal::GoalMessage;
use faultline_page::keys::Press;
use faultline_saved_work::results::GoalResult;
use faultline_session::sharing::Address;

use crate::support::{Tab, assert_says};

const SLUG: &str = "06-quorums";
const GOAL: &str = "in-both";

fn open_in_article() -> Tab {
    Tab::open(&Address::of_goal_in_article(SLUG, GOAL))
}

/// For each request to close the frame, whether it followed a win.
fn close_requests(tab: &Tab) -> Vec<bool> {
    let outcome = |effect: &Effect| match effect {
        Effect::ReturnToArticle { is_won } => Some(*is_won),
        _ => None,
    };
    tab.effects.iter().filter_map(outcome).collect()
}

#[test]
fn a_win_is_kept_and_leads_back_to_the_article() {
    let mut tab = open_in_article();
    tab.choose("drop Alice.3");
    assert_says(tab.finish_goal(), "Solved in 1 move.");
    assert_eq!(tab.goal().main_button(&tab.state), "Back to the article");
    tab.wait(1_000).send(Press::Onward);
    assert_eq!(close_requests(&tab), [true]);
    assert_eq!(tab.session().step_id(), GOAL);
    let result = tab.device.result(SLUG, GOAL);
    assert!(matches!(result, Some(GoalResult::Solved { .. })));
    let moves_on =
        |effect: &Effect| matches!(effect, Effect::WriteAddress(_) | Effect::SaveBookmark(_));
    assert!(!tab.effects.iter().any(moves_on));
}

#[test]
fn leaving_it_does_not_count_as_skipping_the_goal() {
    let mut tab = open_in_article();
    tab.send(GoalMessage::Skip).press("Escape");
    assert_eq!(close_requests(&tab), [false, false]);
    assert_eq!(tab.device.result(SLUG, GOAL), None);
}

#[test]
fn escape_closes_what_is_open_before_it_closes_the_frame() {
    let mut tab = open_in_article();
    assert!(tab.click("Alice.2").goal().menu().is_some());
    assert_eq!(close_requests(tab.press("Escape")), [false; 0]);
    assert_eq!(close_requests(tab.press("Escape")), [false]);
}

#[test]
fn no_key_leads_to_another_step_or_starts_a_presentation() {
    let mut tab = open_in_article();
    for press in [
        Press::Backward,
        Press::Again,
        Press::Deeper,
        Press::NextLesson,
        Press::Present,
    ] {
        tab.send(press).rest();
        assert_eq!(tab.goal().goal().id, GOAL, "{press:?}");
        assert!(!tab.state.is_presenting(), "{press:?}");
    }
    let navigates = |effect: &Effect| matches!(effect, Effect::Navigate(_));
    assert!(!tab.effects.iter().any(navigates));
}
