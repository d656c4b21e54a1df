//! The words never run ahead of the picture, and a late press skips none of them.

use std::rc::Rc;

use faultline_lesson::goals::Mark;
use faultline_lesson::plain;
use faultline_page::Message;
use faultline_page::brief::BriefMessage;
use faultline_page::keys::Press;
use faultline_page::narration::MainButton;

use crate::support::{BULLY, SHARDING, Tab, assert_says, opening};

const TIMEOUT: &str = "#/01-nodes?step=after-all";

#[test]
fn an_opening_states_its_result_when_the_picture_shows_it() {
    for (address, result) in [
        ("#/03-balancing", "51"),
        (SHARDING, "74.6%"),
        ("#/06-quorums", "old price"),
        ("#/08-gossip", "100 of 100"),
        (BULLY, "took over"),
    ] {
        let mut tab = Tab::just_opened(address);
        let lesson = tab.state.shared_lesson();
        let set_up = tab.text();
        assert!(!set_up.contains(result), "{set_up}");
        assert_eq!(tab.button(), "Skip ahead");
        tab.wait_until(|tab| tab.text() != set_up);
        assert_eq!(tab.moment().0, lesson.opening.at, "{address}");
        assert_says(tab.announcement(), result);
        assert_eq!(set_up + tab.announcement(), plain(&lesson.steps[0].say));
    }
}

#[test]
fn an_opening_keeps_room_for_both_of_its_headings() {
    let mut tab = Tab::just_opened(BULLY);
    let shown = tab.state.heading();
    let reserved = tab.state.reserved_heading();
    tab.wait_until(|tab| !tab.state.is_leading_in());
    assert_eq!(reserved, Some(tab.state.heading()));
    assert_eq!(tab.state.reserved_heading(), Some(shown));
    assert_eq!(Tab::open(TIMEOUT).state.reserved_heading(), None);
}

#[test]
fn an_opening_without_a_result_holds_nothing_back() {
    let tab = Tab::just_opened("#/01-nodes");
    assert!(tab.is_playing() && tab.state.interim_text().is_none());
    assert_eq!(tab.button(), "Follow the message");
}

#[test]
fn a_paused_opening_keeps_its_result_until_it_is_played_skipped_or_voted_on() {
    for keys in [
        "Space",
        "Enter",
        "Enter Enter",
        "f Space",
        "f PageDown",
        "f a",
    ] {
        let mut tab = Tab::just_opened(BULLY);
        let before = (tab.heading(), tab.text());
        tab.wait(500).press("Space").rest();
        assert_eq!((tab.heading(), tab.text()), before);
        assert_says(tab.press(keys).rest().text(), "Which leader");
        assert_eq!((tab.time().as_str(), tab.step()), ("11.0 s", 1), "{keys}");
    }
}

#[test]
fn the_result_is_there_at_once_with_less_motion_or_after_the_still() {
    for has_read_still in [false, true] {
        let device = Rc::default();
        let mut opening = opening(BULLY, &device);
        opening.has_read_still = has_read_still;
        let tab = Tab::start(opening, device, !has_read_still);
        assert_says(tab.text(), "took over");
        assert_eq!(tab.time(), "11.0 s");
        assert!(matches!(tab.narration().button, MainButton::Answers(_)));
    }
}

#[test]
fn a_playing_step_does_not_describe_the_picture_that_it_has_left() {
    let mut tab = Tab::open("#/16-election?step=signs");
    assert_eq!(
        tab.send(Message::Answer(0)).text(),
        "Which follower will start the election?"
    );
    let mut tab = Tab::open("#/16-election?step=disturbed");
    assert_eq!(tab.press("Enter").text(), "This is a new run.");
}

#[test]
fn a_paused_step_resumes_only_as_far_as_its_explanation() {
    let mut tab = Tab::open("#/09-bully?step=overruled");
    let next = tab.state.lesson().moment(tab.step());
    assert_says(tab.press("Enter").wait(300).press("Space").text(), "paused");
    assert_eq!(tab.press("Space").rest().moment().0, next.at);
    assert_eq!(tab.session().step_id(), next.step);
}

#[test]
fn a_late_press_skips_no_explanation_and_answers_no_question() {
    let mut tab = Tab::open("#/01-nodes?step=stored");
    tab.send(Message::Answer(0))
        .wait_until(|tab| tab.step() == 8);
    assert_eq!(tab.wait(100).send(Press::Onward).rest().step(), 8);
    assert_says(tab.preface(), "Only server 1 was told");
    tab.send(Press::Onward).send(Message::SkipAhead);
    assert_eq!(tab.send(Message::Answer(0)).rest().step(), 9);
    assert_eq!(tab.send(Message::Answer(0)).rest().step(), 10);
}

#[test]
fn settings_are_judged_once_their_run_has_played() {
    let mut tab = Tab::open(TIMEOUT);
    tab.choose("timeout=3s").press("Enter").wait(1_000);
    assert_eq!(tab.button(), "Skip ahead");
    let lines = &tab.goal().board().checklist;
    assert!(lines.iter().all(|line| line.mark == Mark::Open));
    assert_eq!(tab.press("Space").rest().verdict(), "");
    tab.press("Space")
        .wait_until(|tab| !tab.verdict().is_empty());
    assert_eq!(tab.metric("run", "requests_ok"), "2");
    assert_says(tab.announcement(), "responded after 2.4 s");
    assert_says(tab.press("Enter").rest().seek(0).verdict(), "Solved");
    assert!(tab.device.result("01-nodes", "after-all").is_some());
}

#[test]
fn a_tests_replay_can_be_skipped_or_abandoned_and_reduced_motion_omits_it() {
    let mut tab = Tab::open(TIMEOUT);
    tab.choose("timeout=3s").press("Enter").wait(1_000);
    assert_eq!(tab.choose("timeout=2s").rest().button(), "Test my setting");
    assert_says(
        tab.press("Enter").wait(1_000).press("Enter").verdict(),
        "Not yet",
    );
    tab.environment.reduces_motion = true;
    tab.choose("timeout=3s").press("Enter").wait(1_000);
    assert_says(tab.verdict(), "Solved");
    assert_eq!(tab.metric("run", "requests_ok"), "2");
}

#[test]
fn a_design_is_judged_once_its_run_has_played() {
    let has_verdict = |tab: &Tab| tab.active_brief().unwrap().report().is_some();
    let is_replaying = |tab: &Tab| tab.active_brief().unwrap().verdict_at().is_some();
    let mut tab = Tab::open("#/81-launch-day?step=design");
    tab.press("Enter").wait_until(is_replaying);
    assert!(!has_verdict(tab.send(BriefMessage::StopTest).rest()));
    for skips in [false, true] {
        tab.rest().press("Enter").wait_until(is_replaying);
        assert!(tab.is_playing() && !has_verdict(&tab));
        if skips {
            assert!(!tab.press("Enter").is_playing());
        }
        tab.wait_until(has_verdict).press("Enter");
        let failure = tab.active_brief().unwrap().failure().unwrap();
        assert_eq!(tab.session().now(), failure.moment);
    }
}
