//! Going through a lesson's steps.

use std::rc::Rc;

use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::narration::MainButton;
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::Modal;
use faultline_page::{Control, Effect, Message, Notice};
use faultline_run::Run;
use faultline_session::sharing::{Address, Story, StoryStep};
use faultline_view::display::{DisplayList, Size, TargetKind};
use faultline_view::mechanism;

use crate::support::{BULLY, COURSE, QUESTION, SHARDING, Tab, assert_says, opening};

#[test]
fn a_wrong_answer_goes_on_as_well_and_is_corrected() {
    let mut tab = Tab::open("#/05-sharding?step=modulo-cost");
    assert_eq!(tab.metric("modulo", "keys_moved"), "0");
    tab.go_on();
    assert_eq!(tab.metric("modulo", "keys_moved"), "746");

    tab.press("Enter");
    assert_eq!(tab.announcement(), "Choose an answer first.");
    assert_eq!(tab.focus(), Some(Control::Answers));
    tab.send(Message::Answer(0));
    assert_says(tab.heading(), "to find the answer");
    assert_eq!(tab.button(), "Skip ahead");
    tab.send(Message::SkipAhead).rest();
    assert_says(tab.preface(), "Not quite: the answer was “80%”.");
    assert_says(tab.preface(), "one key in five");
    assert_says(tab.announcement(), "The answer was 80%.");
    assert!(tab.metric("modulo", "moved_percent").starts_with('8'));
}

#[test]
fn a_double_click_takes_one_step_and_a_late_skip_takes_none() {
    let mut tab = Tab::open("#/05-sharding?step=four");
    tab.go_on().press("PageUp").rest();
    let before = tab.step();
    assert_eq!(tab.button(), "See it again");
    tab.press("Enter Enter").rest();
    assert_eq!(tab.step(), before + 1);

    let mut tab = Tab::open("#/05-sharding?step=modulo-cost");
    let before = tab.moment();
    tab.send(Message::SkipAhead).rest();
    assert_eq!(tab.moment(), before);
}

#[test]
fn progress_and_answers_are_kept_until_the_lesson_is_restarted() {
    let mut tab = Tab::open(QUESTION);
    tab.go_on();
    assert!(
        tab.device
            .progress
            .borrow()
            .of("17-agreement")
            .is_done("written")
    );

    let mut tab = tab.visit(QUESTION);
    assert_eq!(tab.button(), "See it again");
    tab.send(Press::Again).rest().go_on();
    assert!(matches!(tab.narration().button, MainButton::Answers(_)));
}

#[test]
fn a_lesson_plays_into_its_first_step_and_leaves_the_address_alone() {
    let mut tab = Tab::just_opened(BULLY);
    assert!(tab.is_playing() && tab.state.is_leading_in());
    assert_eq!(tab.heading(), tab.state.lesson().subtitle);
    tab.wait(300);
    assert!(
        !tab.effects
            .iter()
            .any(|effect| matches!(effect, Effect::StartTimer(..)))
    );
    tab.rest();
    assert_eq!((tab.time().as_str(), tab.step()), ("11.0 s", 1));
    assert_ne!(tab.heading(), tab.state.lesson().subtitle);

    let mut skipped = Tab::just_opened(BULLY);
    skipped.press("Escape").rest();
    assert_eq!(skipped.moment(), tab.moment());
}

#[test]
fn a_lesson_opens_paused_with_reduced_motion_or_at_a_named_step() {
    let device = Rc::default();
    assert!(!Tab::start(opening(BULLY, &device), device, true).is_playing());
    assert!(!Tab::just_opened("#/09-bully?step=silence").is_playing());

    let tab = Tab::open("#/09-bully?step=nowhere");
    assert_eq!((tab.notices(), tab.step()), (vec![Notice::UnknownStep], 1));
}

#[test]
fn the_list_of_steps_gives_no_answer_away() {
    let mut tab = Tab::open(SHARDING);
    let title = |tab: &Tab| tab.state.step_list().entries.swap_remove(11).title;
    assert_eq!(title(&tab), "After the question in step 11");

    tab.send(Message::ShowModal(Some(Modal::Steps)));
    tab.send(Intent::Step(10)).rest();
    assert_eq!((tab.step(), tab.state.panels().modal()), (11, None));
    tab.go_on().send(Intent::Step(0)).rest();
    assert_eq!(title(&tab), tab.state.lesson().steps[11].event);
}

#[test]
fn a_story_keeps_no_progress_and_ends_by_starting_again() {
    let opening = &COURSE.lesson("09-bully").unwrap().opening;
    let step = |at_ms: u64, say: &str| StoryStep {
        say: say.to_owned(),
        moment: Run {
            at: at_ms * 1_000_000,
            ..opening.clone()
        },
        ..StoryStep::default()
    };
    let story = Story {
        title: "A quiet day".to_owned(),
        steps: vec![step(1_000, "All is calm."), step(2_000, "It has lasted.")],
    };
    let address = Address::of_story("09-bully", &story, false).unwrap();
    let mut tab = Tab::open(&address.to_string());
    assert_eq!(tab.text(), "All is calm.");
    tab.go_on();
    assert_eq!(tab.narration().button, MainButton::StartAgain);
    assert_says(&tab.address, "&story=");
    tab.press("Enter");
    assert_eq!(tab.announcement(), "That was the last step.");
    assert_eq!(tab.device.progress.borrow().lessons().count(), 0);
}

#[test]
fn a_question_offers_no_repair_unless_the_fault_is_the_readers_own() {
    let offers_heal = |tab: &Tab| {
        let playback = tab.state.playback();
        let mut list = DisplayList::new();
        let size = Size::new(358.0, 340.0);
        mechanism::paint(&tab.session().view(1), size, playback.focus(), &mut list);
        [TargetKind::Action, TargetKind::Cut].map(|kind| list.find(kind, "heal").is_some())
    };
    let mut tab = Tab::open(BULLY);
    assert_eq!(offers_heal(tab.rest()), [false; 2]);
    assert_eq!(offers_heal(tab.choose("partition 1").rest()), [true; 2]);
}

#[test]
fn no_step_leads_forward_with_a_button_that_seems_to_go_back() {
    for lesson in &COURSE.lessons {
        for step in &lesson.steps {
            let label = &step.action.label;
            let starts = ["Go back", "Start again", "Replay from"];
            let is_backward = starts.iter().any(|start| label.starts_with(start));
            assert!(!is_backward, "{}: {label}", lesson.slug);
        }
    }
}
