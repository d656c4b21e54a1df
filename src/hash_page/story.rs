//! The playground as a story's step, which has the learner's own keys only if they ask.

use std::rc::Rc;

use faultline_experiments::story_results::HashStep;
use faultline_hashes::{Keys, Linked, Playground, Setup};
use faultline_lesson::hash_batch::HashedBatch;
use faultline_saved_work::edits::Entry;
use faultline_systems::text::counted;
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{button_of, el};
use crate::app::handover::Handover;
use crate::editor;
use crate::workspace::code::errand::Errands;

/// Computes a step's results, and lets the page draw between the pieces of work.
pub async fn finish(address: String) -> Option<(HashStep, Rc<Playground>)> {
    let setup = Linked::from_address(&address)?.ok()?.setup;
    let mut playground = Playground::new(setup, Vec::new());
    let mut engine = Errands::<Result<HashedBatch, String>>::default();
    while let Some(batch) = playground.next_batch() {
        playground.receive(&engine.ask("batch", &batch).await?.ok()?);
    }
    while playground.work() {
        dom::yield_to_browser().await;
    }
    let step = HashStep {
        address,
        drawing: playground.drawing()?,
        sentence: playground.sentence().unwrap_or_default().to_string(),
    };
    Some((step, Rc::new(playground)))
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub setup: Setup,
    pub handover: Rc<Handover>,
}

#[component]
pub fn AddToStory(props: &Props) -> Html {
    let setup = &props.setup;
    let wants_keys = use_state(|| None);
    if let (Keys::Own(keys), None) = (&setup.keys, *wants_keys) {
        let keys = counted(keys.len() as u64, "key", "keys");
        let fits = setup.to_address(true).is_ok();
        let about = if fits {
            format!("You are hashing your own {keys}. Anyone with the story could read them.")
        } else {
            format!("A story cannot hold your {keys}.")
        };
        let choice = |id, class, label, choice| {
            let wants_keys = wants_keys.setter();
            let choose = Callback::from(move |_| wants_keys.set(Some(choice)));
            button_of(class, label).id(id).on_click(choose)
        };
        let buttons = el("p")
            .class("row")
            .child(choice(
                "story-without-keys",
                "btn primary",
                "Add with numbered keys",
                false,
            ))
            .child_some(fits.then(|| choice("story-with-keys", "btn", "Add with my keys", true)));
        let question = el("div").class("hash-form").child(el("p").text(about));
        return question.child(buttons).into();
    }
    let Ok(address) = setup.to_address(*wants_keys == Some(true)) else {
        return el("p")
            .text("The programs are too long for a story.")
            .into();
    };
    let heading = format!("Two hash functions: {}", setup.tab.title().to_lowercase());
    let capture = Callback::from(move |()| Some(Entry::of_hashes(&heading, address.clone())));
    editor::add_to_story(capture, Rc::clone(&props.handover))
}
