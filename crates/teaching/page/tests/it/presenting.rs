//! Presenter mode, the remote control, votes and the speaker view.

use faultline_experiments::questions;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::ViewChoice;
use faultline_page::{Effect, Message};
use faultline_view::arrangement::Shown;

use crate::support::{QUESTION, ROUTING, SHARDING, STALE_READ, Tab, assert_says};

#[test]
fn two_keys_lead_through_the_lesson() {
    let mut tab = Tab::present(SHARDING);
    for effect in [Effect::EnterFullScreen, Effect::Present(true)] {
        assert!(tab.effects.contains(&effect), "{effect:?}");
    }
    // A second press skips to the end of what is playing.
    assert_eq!(tab.press("PageDown PageDown").rest().step(), 2);
    assert_eq!(tab.press("PageUp").rest().step(), 1);
}

#[test]
fn leaving_full_screen_ends_presenter_mode_unless_there_is_a_speaker_view() {
    for has_speaker in [true, false] {
        let mut tab = Tab::present(SHARDING);
        tab.environment.screens.has_speaker = has_speaker;
        tab.send(Message::FullScreenChanged);
        assert_eq!(tab.state.is_presenting(), has_speaker);
    }
}

#[test]
fn hands_are_counted_and_typed_and_survive_a_reload_and_undo() {
    let mut tab = Tab::present("#/17-agreement");
    tab.go_on().press("a 1 2 2 2 3 4");
    assert_eq!(tab.votes(), [1, 3, 1]);
    tab.send(Press::Hands(1, 120)).send(Press::Hand(2, -1));
    assert_eq!(tab.press("z").votes(), [1, 120, 0]);
    assert_eq!(tab.step(), 2);
    assert_eq!(tab.button(), "Close the vote");
    assert_eq!(tab.reload().votes(), [1, 120, 0]);
}

#[test]
fn a_votes_result_has_only_its_question_and_a_goal_waits_for_it() {
    let mut tab = Tab::present("#/37-old-answer?step=faster");
    tab.press("a 1 Shift+Enter").send(Message::SkipAhead).rest();
    assert!(tab.state.walkthrough().shows_bars(tab.session()));
    let question =
        "If no node crashes and no message is lost, can a follower read break linearizability?";
    assert_eq!(tab.text(), question);
    assert_eq!(tab.heading(), "The result of the vote");
    assert!(!tab.state.activity().has_stage());
    tab.press("PageDown").rest();
    assert!(tab.state.activity().has_stage());
    assert!(tab.state.walkthrough().shown_vote(tab.session()).is_none());
}

#[test]
fn a_room_votes_on_a_goals_decision_and_the_top_answer_is_played() {
    let mut tab = Tab::present(ROUTING);
    tab.press("a 1 2 2 Shift+A");
    assert_eq!(tab.button(), "Play the room’s choice");
    assert_says(tab.press("PageDown").rest().verdict(), "Right.");
    assert!(!tab.state.is_voting());

    let mut tab = Tab::open(STALE_READ);
    assert_says(tab.press("a").refusal(), "press F to present first");
}

#[test]
fn the_speaker_drives_and_alone_knows_the_answer() {
    let mut tab = Tab::open(QUESTION);
    assert!(tab.press("r").effects.contains(&Effect::OpenSpeakerView));
    assert!(tab.send(Message::SpeakerConnected).state.is_presenting());
    let notes = tab.state.cue(false).now;
    assert_eq!(notes.options[notes.answer], "Three");
    assert_eq!(tab.preface(), "");

    tab.effects.clear();
    for _ in 0..2 {
        tab.send(Message::SpeakerPress(Press::Advance));
    }
    assert_says(tab.rest().preface(), "The answer was “Three”.");
    assert!(tab.effects.contains(&Effect::UpdateSpeakerView));
    assert_says(tab.state.cue(false).place, "Step 3 of");

    tab.send(Message::SpeakerPress(Press::Toggle(0)));
    assert_says(
        tab.state.cue(false).status.unwrap(),
        "You have changed the run",
    );
}

#[test]
fn a_playground_shows_both_pictures_in_smaller_type_only_once_that_is_chosen() {
    let mut tab = Tab::paused("#/rate-limit");
    tab.press("f");
    let shown = |tab: &Tab| tab.state.stage_view().shown(tab.state.playback());
    let resized = |can_shrink| Message::Resized {
        has_room: false,
        can_shrink,
    };
    assert_ne!(shown(tab.send(resized(true))), Shown::Both);
    tab.send(Message::ChooseView(ViewChoice::Show(Shown::Both)));
    assert_eq!(shown(&tab), Shown::Both);

    let question = &questions("rate-limit")[0];
    assert_eq!(
        shown(tab.send(Intent::Ask(question)).wait(1_000)),
        Shown::Both
    );
    assert_ne!(shown(tab.send(resized(false))), Shown::Both);
}
