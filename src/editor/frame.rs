//! The lesson page's side of the editor's preview frame.
//!
//! The editor and the framed page communicate through attributes of the `iframe`, each of which
//! holds only the latest state. Nothing can therefore arrive late or out of order.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_page::copy::LessonCopy;
use faultline_page::preview::{PreviewRequest, Unmarked};
use faultline_saved_work::edits::Edits;
use faultline_session::sharing::Address;
use gloo_events::EventListener;
use serde::{Deserialize, Serialize};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, Event};

use super::linked;
use super::source::Source;
use crate::app::dom;
use crate::content::{LessonRef, copy};
use crate::lesson_page::remote;

/// The name of the attribute that holds the editor's [request](PreviewRequest), and of the event that
/// announces a change to it.
pub const REQUEST: &str = "data-preview";
/// The name of the attribute that holds the frame's [`Report`], and of the event that announces a
/// change to it.
pub const REPORT: &str = "data-shown";
/// The name of the event that asks for a capture of the stage, and of the attribute that holds the
/// reply.
pub const CAPTURE: &str = "data-capture";

/// The state of the preview frame.
#[derive(Clone, Deserialize, PartialEq, Serialize)]
pub struct Report {
    /// The latest request that the frame has shown.
    pub wanted: PreviewRequest,
    /// The step that the instructor has since moved to within the frame.
    pub moved_to: Option<String>,
    /// Whether the instructor has changed its run.
    pub is_changed: bool,
    /// The step's bold phrases that match nothing on the stage.
    pub unmarked: Vec<Unmarked>,
    /// The page's sentence on the result of a story's step.
    pub sentence: Option<String>,
}

#[derive(Default)]
struct Preview {
    is_listening: bool,
    open: Option<(Rc<Source>, LessonCopy)>,
    /// The request being shown, and the id of the step that the page was at after applying it.
    shown: Option<(PreviewRequest, String)>,
    /// The request for which the page was last reopened.
    opened_for: Option<PreviewRequest>,
}

thread_local! {
    /// Global, because the listeners for the editor's events belong to no component and outlive
    /// each lesson that they open.
    static PREVIEW: RefCell<Preview> = RefCell::default();
}

pub(super) fn element() -> Option<Element> {
    dom::window()
        .frame_element()
        .ok()?
        .filter(|frame| frame.has_attribute(REQUEST))
}

/// Follows the editor from now on, if this page is its preview.
pub fn listen() {
    let was_listening =
        PREVIEW.with_borrow_mut(|preview| std::mem::replace(&mut preview.is_listening, true));
    if was_listening || element().is_none() {
        return;
    }
    for name in [REQUEST, "lesson-changed"] {
        // Handle the event in a microtask, because the lesson page announces a change while it is
        // still rendering.
        EventListener::new(&dom::window(), name, |_| {
            spawn_local(async { _ = handle_request() })
        })
        .forget();
    }
    EventListener::new(&dom::window(), CAPTURE, |_| _ = capture()).forget();
}

/// Notes the copy that is about to be opened.
pub fn note(source: Rc<Source>, copy: LessonCopy) {
    PREVIEW.with_borrow_mut(|preview| {
        preview.open = Some((source, copy));
        preview.shown = None;
    });
}

fn capture() -> Option<()> {
    let json = serde_json::to_string(&remote::read(|state| state.capture())?).ok()?;
    element()?.set_attribute(CAPTURE, &json).ok()
}

/// The editor's latest request, if this page is its preview.
pub(super) fn request() -> Option<PreviewRequest> {
    serde_json::from_str(&element()?.get_attribute(REQUEST)?).ok()
}

fn handle_request() -> Option<()> {
    let frame = element()?;
    let request = request()?;
    match PREVIEW.with_borrow(|preview| preview.shown.clone()) {
        Some((shown_request, step)) if shown_request == request => report(&frame, request, &step),
        _ => update_in_place(&request).or_else(|| reopen(request)),
    }
}

/// Updates the open page without reopening it, if only the wording or the step has changed.
fn update_in_place(request: &PreviewRequest) -> Option<()> {
    let (source, open) = PREVIEW.with_borrow(|preview| preview.open.clone())?;
    let address = Address::parse(&request.address).ok()?;
    let current = copy::current()?;
    let edits = match &request.file {
        Some(file) => Edits::from_draft(file).ok()?,
        None => Edits::in_address(&address).ok()??,
    };
    let code = address.edits()?;
    let new = LessonCopy::new(&source.original, &edits, code);
    let is_step = new.lesson.steps.iter().any(|step| step.id == request.step);
    let can_show = remote::read(|state| {
        let shown_code = state.lesson().story.as_deref().or(state.content().copy());
        shown_code == Some(&current.code) && (is_step || state.session().step_id() == request.step)
    });
    if can_show != Some(true) || !new.differs_only_in_words(&open) {
        return None;
    }
    let LessonRef(lesson) = linked::install(&new, code);
    dom::replace_fragment(&request.address);
    PREVIEW.with_borrow_mut(|preview| {
        preview.open = Some((source, new));
        preview.opened_for = None;
    });
    let request = request.clone();
    remote::act(Box::new(move |state| {
        let effects = state.preview(lesson, &request);
        let step = state.session().step_id().to_owned();
        PREVIEW.with_borrow_mut(|preview| preview.shown = Some((request, step)));
        effects
    }));
    Some(())
}

fn reopen(request: PreviewRequest) -> Option<()> {
    let address = format!("{}&step={}", request.address, request.step);
    let former = PREVIEW.with_borrow_mut(|preview| preview.opened_for.replace(request.clone()));
    let is_opening = dom::fragment() == address[1..] && remote::read(|_| ()).is_none();
    if former != Some(request) && !is_opening {
        // Replace the address, so that the preview adds nothing to the browser's history.
        dom::replace_fragment(&address);
        dom::announce("hashchange");
    }
    Some(())
}

fn report(frame: &Element, request: PreviewRequest, shown_step: &str) -> Option<()> {
    let report = remote::read(|state| {
        let step = state.session().step_id();
        Report {
            wanted: request,
            moved_to: (step != shown_step).then(|| step.to_owned()),
            is_changed: !state.activity().has_stage()
                && state.walkthrough().is_off_script(state.session()),
            unmarked: state.unmarked(),
            sentence: (state.scene_report())
                .filter(|report| report.progress.is_none())
                .and_then(|report| Some(report.sentence?.to_string())),
        }
    })?;
    let json = serde_json::to_string(&report).ok()?;
    if frame.get_attribute(REPORT).as_ref() != Some(&json) {
        frame.set_attribute(REPORT, &json).ok()?;
        frame.dispatch_event(&Event::new(REPORT).ok()?).ok()?;
    }
    Some(())
}
