//! *Add to a story*, and the way from a story's step to its playground and back.

use std::rc::Rc;

use faultline_lesson::MAX_TITLE;
use faultline_lesson::parser::prose::MAX_EVENT;
use faultline_page::LessonState;
use faultline_saved_work::Store;
use faultline_saved_work::edits::{Entry, STORY, StepError, StoredStep, saved_stories};
use faultline_systems::text::pluralise;
use yew::prelude::*;

use super::form::typed;
use super::{Request, address_of, go_with};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::handover::Handover;
use crate::app::storage::{Local, PerTab};
use crate::lesson_page::control::select;
use crate::lesson_page::remote;

/// Storage key for the step that this tab has reopened in a playground.
const REOPENED: &str = "faultline.reopened-step";
const HAS_PROGRAM: &str =
    "The step includes the program on the stage, so anyone with the story can read it.";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub capture: Callback<(), Option<Entry>>,
    pub handover: Rc<Handover>,
}

#[derive(Clone)]
enum Status {
    /// The stage may be meant for this reopened step, so nothing has been added yet.
    Asking(StoredStep),
    Added(StoredStep),
    /// Nothing has been added.
    Failed(StepError),
}

fn editor_address(step: &StoredStep) -> String {
    format!("{}={}&step={}", address_of(STORY), step.story, step.step)
}

/// Opens a step in its playground, with a notice that puts it back.
pub(super) fn reopen(step: StoredStep, heading: &str, address: &str, handover: &Rc<Handover>) {
    PerTab.keep(REOPENED, Some(&format!("{} {}", step.story, step.step)));
    let cancel = el("a").class("btn").set("href", editor_address(&step));
    let to_editor = Rc::clone(handover);
    let on_click = Callback::from(move |_| {
        let Some(captured) = remote::read(LessonState::capture).and_then(|stage| stage.step) else {
            return;
        };
        if let Err(why) = put_back(&step, &captured, &to_editor) {
            let _ = dom::window().alert_with_message(&format!("Not saved: {why}."));
        }
    });
    let notice = el("nav")
        .class("notice way-back")
        .set("aria-label", "The story that this run is from")
        .child(el("p").text(format!("You are changing the step “{heading}”.")))
        .child(
            button_of("btn primary", "Put it back")
                .id("put-back")
                .on_click(on_click),
        )
        .child(cancel.text("Cancel"));
    // The hash playground has no such notice, and puts a step back from its dialog.
    if !address.starts_with(faultline_hashes::ADDRESS) {
        handover.way_back.set(notice.into());
    }
    dom::go(address);
}

/// Forgets which step was reopened.
pub(super) fn forget_reopened() {
    PerTab.keep(REOPENED, None);
}

/// The reopened step, if it is of the same system as a captured one.
fn reopened(captured: &Entry) -> Option<StoredStep> {
    let text = PerTab.get(REOPENED)?;
    let (story, step) = text.split_once(' ')?;
    let step = StoredStep {
        story: story.to_owned(),
        step: step.to_owned(),
    };
    let (edits, index) = step.find(&Local).ok()?;
    (edits.steps[index].system() == captured.system()).then_some(step)
}

/// Leaves the change to the editor, where it can be undone.
fn put_back(step: &StoredStep, captured: &Entry, handover: &Handover) -> Result<(), StepError> {
    step.find(&Local)?;
    let request = Request::PutBack(Box::new(captured.clone()));
    go_with(handover, &editor_address(step), request);
    Ok(())
}

fn add(story: Option<&str>, captured: &Entry) -> Status {
    let added = StoredStep::add(&Local, story, captured.clone(), dom::now_ms());
    added.map_or_else(Status::Failed, Status::Added)
}

fn add_to_latest(captured: &Entry) -> Status {
    let stories = saved_stories(&Local);
    add(stories.first().map(|(saved, _)| &*saved.id), captured)
}

#[component]
pub fn AddToStory(props: &Props) -> Html {
    let captured = use_memo((), |()| props.capture.emit(()));
    let status = use_state(|| {
        let captured = Option::as_ref(&captured)?;
        Some(reopened(captured).map_or_else(|| add_to_latest(captured), Status::Asking))
    });
    let failure = use_state(|| None::<StepError>);
    let (Some(captured), Some(current)) = (&*captured, &*status) else {
        return el("p")
            .text("There is nothing on this stage to add.")
            .into();
    };
    let on_outcome = {
        let (status, failure) = (status.setter(), failure.setter());
        Callback::from(move |outcome: Result<Status, StepError>| {
            failure.set(outcome.as_ref().err().copied());
            if let Ok(next) = outcome {
                status.set(Some(next));
            }
        })
    };
    let content = match current {
        Status::Asking(step) => question(step, captured, &props.handover, &on_outcome),
        Status::Added(step) => added(step, &on_outcome),
        Status::Failed(why) => {
            let captured = captured.clone();
            let retry = move |story: Option<String>| Ok(add(story.as_deref(), &captured));
            let text = el("p")
                .set("role", "alert")
                .text(format!("Not added: {why}."));
            vec![text.class("fault"), chooser(None, on_outcome.reform(retry))]
        }
    };
    let failure = failure.map(|why| el("p").class("fault").text(format!("Not saved: {why}.")));
    el("div")
        .class("story-form")
        .children(content)
        .child_some(
            captured
                .has_program()
                .then(|| el("p").class("muted").text(HAS_PROGRAM)),
        )
        .child_some(failure.map(|line| line.set("role", "alert")))
        .into()
}

type OnOutcome = Callback<Result<Status, StepError>>;
/// Saves a text of a step or of its story.
type Setter = fn(&StoredStep, &dyn Store, &str, u64) -> Result<(), StepError>;

fn question(
    step: &StoredStep,
    captured: &Entry,
    handover: &Rc<Handover>,
    on_outcome: &OnOutcome,
) -> Vec<El> {
    let found = step.find(&Local).ok();
    let heading = found
        .as_ref()
        .map(|(edits, index)| edits.steps[*index].heading());
    let back = {
        let (step, captured, handover) = (step.clone(), captured.clone(), Rc::clone(handover));
        on_outcome.reform(move |_| {
            put_back(&step, &captured, &handover).map(|()| Status::Asking(step.clone()))
        })
    };
    let (story, captured) = (step.story.clone(), captured.clone());
    let new = on_outcome.reform(move |_| {
        forget_reopened();
        Ok(add(Some(&story), &captured))
    });
    vec![
        el("p").text(format!(
            "You have reopened the step “{}”.",
            heading.unwrap_or_default()
        )),
        el("p").class("row").children([
            button_of("btn primary", "Put it back")
                .id("story-put-back")
                .on_click(back),
            button_of("btn", "Add a new step")
                .id("story-add-new")
                .on_click(new),
        ]),
    ]
}

fn added(step: &StoredStep, on_outcome: &OnOutcome) -> Vec<El> {
    let (edits, index) = match step.find(&Local) {
        Ok(found) => found,
        Err(why) => return vec![el("p").class("fault").text(format!("Not added: {why}."))],
    };
    let field = |id: &'static str, label: &'static str, text: &str, limit: usize, set: Setter| {
        let step = step.clone();
        let on_input = on_outcome.reform(move |event: InputEvent| {
            set(&step, &Local, &typed(&event), dom::now_ms()).map(|()| Status::Added(step.clone()))
        });
        let input = el("input").class("field").id(id).set("dir", "auto");
        let input = input.set("maxlength", limit.to_string());
        let input = input.set("autocomplete", "off").value(text.to_owned());
        el("label")
            .child(el("b").text(label))
            .child(input.on_input(on_input))
    };
    let moved = step.clone();
    let on_pick = on_outcome.reform(move |story: Option<String>| {
        moved
            .move_to(&Local, story.as_deref(), dom::now_ms())
            .map(Status::Added)
    });
    let title = edits.title().unwrap_or("Untitled story");
    let heading = edits.steps[index].heading();
    let news = format!(
        "Added to “{title}”, which now has {}.",
        pluralise(edits.steps.len(), "step")
    );
    let removed = step.clone();
    // If this fails, the step has gone already.
    let remove = Callback::from(move |_| _ = removed.remove(&Local));
    let done = el("form").set("method", "dialog").class("row").children([
        el("button")
            .class("btn primary")
            .id("story-done")
            .text("Done"),
        el("a")
            .class("btn")
            .id("story-open")
            .set("href", editor_address(step))
            .text("Open the story"),
        el("button")
            .class("btn")
            .id("story-remove")
            .text("Remove the step")
            .on_click(remove),
    ]);
    vec![
        el("p").id("story-added").set("role", "status").text(news),
        field(
            "story-heading",
            "This step’s heading",
            heading,
            MAX_EVENT,
            StoredStep::set_heading,
        ),
        chooser(Some(&step.story), on_pick),
        field(
            "story-title",
            "The story’s title",
            edits.typed_title(),
            MAX_TITLE,
            StoredStep::set_title,
        ),
        done,
    ]
}

/// A list of the saved stories, and a new one.
fn chooser(chosen: Option<&str>, on_pick: Callback<Option<String>>) -> El {
    let stories = saved_stories(&Local);
    let titles = stories
        .iter()
        .map(|(_, edits)| edits.title().unwrap_or("Untitled story"));
    let options = titles
        .chain(["A new story"])
        .map(|title| el("option").text(title.to_owned()));
    let prompt = chosen
        .is_none()
        .then(|| el("option").flag("disabled", true).text("Choose…"));
    let options: Vec<_> = options.chain(prompt).collect();
    let ids: Vec<_> = stories.into_iter().map(|(saved, _)| saved.id).collect();
    let index = ids.iter().position(|id| Some(&**id) == chosen);
    let index = index.unwrap_or(options.len() - 1);
    let on_pick = on_pick.reform(move |index: usize| ids.get(index).cloned());
    el("label").child(el("b").text("Add it to")).child(select(
        el("select").id("story-choice"),
        options,
        index,
        on_pick,
    ))
}
