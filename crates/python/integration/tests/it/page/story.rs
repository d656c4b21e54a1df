//! A story's steps whose runs have a program.

use std::sync::LazyLock;

use faultline_compiler::Selection;
use faultline_experiments::story_paper;
use faultline_experiments::story_results::{StoryResults, recordings_of};
use faultline_lesson::{Lesson, plain};
use faultline_page::Effect;
use faultline_saved_work::edits::Edits;

use crate::engine::record;
use crate::support::{COURSE, FILES, Tab, assert_says, copy_of};

/// The ready-made story's comparison of SWIM, and two moments of its lesson, between other steps.
static STORY: LazyLock<Edits> = LazyLock::new(|| {
    let selection = Selection::new(FILES.clone(), Default::default());
    let (_, mut story) = selection.stories(&COURSE).pop().unwrap();
    story
        .steps
        .retain(|step| ["quorum", "swim"].contains(&step.system()));
    let mut lesson = Tab::open("#/61-swim");
    for _ in 0..2 {
        story.append(lesson.state.capture().step.unwrap(), 1);
        lesson.go_on();
    }
    story
});

thread_local! {
    static RESULTS: StoryResults = results();
}

fn results() -> StoryResults {
    let story = lesson();
    let requests = (0..story.steps.len()).flat_map(|step| recordings_of(&story, step));
    let recordings = requests.map(|request| (request.clone(), record(&request)));
    StoryResults {
        recordings: recordings.collect(),
        ..StoryResults::default()
    }
}

fn lesson() -> Lesson {
    copy_of(&STORY).lesson
}

/// A step's words and its moment.
type Shown = (String, (u64, u64));

/// Presents every step and goes back again. Returns what each showed, and whether any waited.
fn present(is_recorded_ahead: bool) -> (Vec<Shown>, bool) {
    let mut tab = Tab::present(&STORY.to_address().unwrap().to_string());
    if is_recorded_ahead {
        tab.environment.recorded_ahead =
            Some(|request| RESULTS.with(|all| all.recording(request).cloned()));
    }
    let mut shown = Vec::new();
    let count = lesson().steps.len();
    for (key, last) in [("PageDown", count), ("PageUp", 1)] {
        while tab.step() != last {
            tab.press(key).rest();
            shown.push((tab.state.cue(true).now.say, tab.moment()));
            assert!(shown.len() < count * 4);
        }
    }
    let waits = |effect: &Effect| matches!(effect, Effect::Record | Effect::RecordEarlierRun);
    (shown, tab.effects.iter().any(waits))
}

#[test]
fn no_step_waits_for_a_run_that_was_recorded_ahead() {
    let (shown, has_waited) = present(false);
    assert!(has_waited);
    assert_eq!(present(true), (shown, false));
}

#[test]
fn paper_has_the_pictures_and_the_pages_sentence() {
    let (story, results) = (lesson(), results());
    let pointer = "Look at step";
    assert!(story_paper::worksheet(&story, &StoryResults::default(), None).contains(pointer));
    assert!(!story_paper::worksheet(&story, &results, None).contains(pointer));

    let answer = story.steps.iter().position(|step| step.id == "swim");
    let answer = answer.unwrap() + 1;
    let address = STORY.to_address().unwrap();
    let tab = Tab::open(&format!("{address}&step={}", story.steps[answer].id));
    let sentence = tab.state.scene_report().unwrap().sentence.unwrap();
    let key = story_paper::with_sentences(&story, &results);
    assert_says(plain(&key.steps[answer].say), &sentence.to_string());
}
