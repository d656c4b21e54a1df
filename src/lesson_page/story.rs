//! Stories on the lesson page: the button that adds to one, and the code that shows one.

pub mod ahead;

use faultline_experiments::story_paper;
use faultline_lesson::Lesson;
use faultline_lesson::scene::Cover;
use faultline_page::speaker::Cue;
use faultline_page::state::Modal;
use faultline_page::story::{EnterScene, RecordedAhead, enter_scene};
use faultline_page::{LessonState, Message};
use faultline_saved_work::edits::StoryName;
use faultline_session::reader::handout;
use faultline_session::sharing::Address;
use yew::prelude::*;

use super::view::PageView;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::content::copy;
use crate::hash_page;

/// The words on the button, and the title of its dialog.
pub const ADD: &str = "Add to a story";

/// The entry points of the code that loads with a story's link.
pub struct StoryParts {
    pub enter_scene: EnterScene,
    pub recorded_ahead: RecordedAhead,
    /// Returns whether some steps' results are still to come, and if so calls back when they have.
    pub call_when_ready: fn(Callback<()>) -> bool,
    /// Adds what the state does not know to the speaker's cue.
    pub complete_cue: fn(&LessonState, &mut Cue),
    /// Renders whatever takes the place of the step's run.
    pub cover: fn(&PageView) -> Option<Html>,
    pub worksheet: fn(&LessonState) -> String,
    /// Prepares the story for its answer key.
    pub with_sentences: fn(&Lesson) -> Lesson,
}

/// Only the code that opens a link may name this, or it would join the first download.
pub static PARTS: StoryParts = StoryParts {
    enter_scene,
    recorded_ahead: ahead::recording,
    call_when_ready: ahead::call_when_done,
    complete_cue,
    cover,
    worksheet,
    with_sentences: |story| {
        ahead::with_results(|results| story_paper::with_sentences(story, results))
    },
};

/// The parts, if the address is that of a story whose steps have scenes.
pub fn parts() -> Option<&'static StoryParts> {
    copy::current()?.story
}

fn cover(page: &PageView) -> Option<Html> {
    let scene = page.state.scene()?;
    let content = match scene.cover.as_ref()? {
        Cover::Hashes(address) => {
            let staged = hash_page::Staged {
                address: address.clone().into(),
                finished: ahead::playground(address),
            };
            hash_page::in_story(page.site, staged, scene.says_result)
        }
        Cover::Blank(why) => el("p").class("scene-blank").text(why.clone()).into(),
    };
    let step = page.state.session().step_index() as u64;
    let cover = el("div")
        .class("scene-cover")
        .number_key(step)
        .child(content);
    // Yew honours a key only in a list.
    Some(std::iter::once(Html::from(cover)).collect())
}

fn complete_cue(state: &LessonState, cue: &mut Cue) {
    ahead::with_results(|results| state.add_hashes_to_cue(results, cue));
}

fn worksheet(state: &LessonState) -> String {
    let story = state.lesson();
    let address = Address::lesson(&story.slug).telling(Some(story));
    // Only this browser can open a story that is too long for a link.
    let is_shared = !matches!(StoryName::in_address(&address), Some(StoryName::Saved(_)));
    let link = is_shared.then(|| address.on(&dom::base_address()));
    ahead::with_results(|results| story_paper::worksheet(story, results, link.as_deref()))
        + &handout::printed_questions(story)
}

impl PageView<'_> {
    /// The button that adds the stage to a story.
    pub(super) fn story_button(&self, id: &'static str, class: &'static str) -> El {
        let open = self
            .link
            .callback(|_| Message::ShowModal(Some(Modal::Story)));
        button_of(class, ADD).id(id).on_click(open)
    }
}
