//! The preview: the real lesson page in a frame, or a card for the texts that have no stage.

use faultline_page::preview::{Aspect, PreviewRequest, Unmarked};
use faultline_saved_work::edits::{Capture, Editor, Field, Place, StoryName};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Reflect;
use wasm_bindgen::JsCast as _;
use web_sys::{EventTarget, HtmlElement};
use yew::html::Scope;
use yew::prelude::*;

use super::frame::{CAPTURE, REPORT, REQUEST, Report};
use super::screen::{Msg, Open, Screen};
use crate::app::el::{El, button_of, el};
use crate::app::{dom, prose};

/// The preview is updated only after a pause this long in the typing, so that it never delays a
/// keystroke.
const PAUSE_MS: u32 = 60;

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Device {
    #[default]
    Laptop,
    Phone,
    Projector,
}

impl Device {
    /// The size of the device's viewport, given the space available. A laptop's is kept narrow, so
    /// that it stays readable when scaled down.
    fn viewport(self, (width, height): (f64, f64)) -> (f64, f64) {
        match self {
            Self::Laptop => {
                let scale = (width / 900.0).min(1.0);
                (width / scale, (height / scale).min(width / scale * 0.9))
            }
            Self::Phone => (390.0, 750.0),
            Self::Projector => (1_280.0, 720.0),
        }
    }
}

/// The editor's side of the frame.
#[derive(Default)]
pub struct Preview {
    pub device: Device,
    /// The state that the frame should show. `None` if the copy is too large for a link, which
    /// leaves the frame out of date.
    request: Option<PreviewRequest>,
    /// The request that was last sent to the frame.
    sent: Option<PreviewRequest>,
    unmarked: Vec<Unmarked>,
    /// The page's sentence on the open step's result.
    pub sentence: Option<String>,
    /// Whether the instructor has changed the run in it.
    pub is_changed: bool,
    frame: NodeRef,
    listeners: Vec<EventListener>,
    pause: Option<Timeout>,
}

impl Preview {
    /// The initial preview. On a phone it shows the phone's page, since the others would be too
    /// small.
    pub fn for_this_window() -> Self {
        let mut preview = Self::default();
        if dom::matches("(max-width: 719px)") {
            preview.device = Device::Phone;
        }
        preview
    }

    /// Chooses what the preview shows for the open form and the field that has the focus, if any.
    pub fn show(&mut self, editor: &Editor, field: Option<Field>) {
        let step = match editor.selected() {
            Place::Challenge(id) if editor.edited().lesson.goal(id).is_some() => id,
            _ => &editor.previewed_step().id,
        };
        if self
            .request
            .as_ref()
            .is_some_and(|request| request.step != *step)
        {
            self.unmarked.clear();
            self.sentence = None;
            self.is_changed = false;
        }
        self.request = editor
            .edits()
            .to_own_address()
            .map(|address| PreviewRequest {
                file: StoryName::in_address(&address).map(|_| editor.edits().to_text()),
                address: address.to_string(),
                step: step.clone(),
                aspect: match (field, editor.selected()) {
                    (Some(Field::Why), _) => Aspect::Why,
                    (Some(Field::Feedback), Place::Step(_)) => Aspect::Feedback,
                    _ => Aspect::Step,
                },
                is_projected: self.device == Device::Projector,
            });
    }

    /// The open step's bold phrases that match nothing on the stage.
    pub fn unmarked(&self) -> &[Unmarked] {
        &self.unmarked
    }

    /// Reads the frame's report, and returns the step that the instructor has moved to in it.
    pub fn take_report(&mut self) -> Option<String> {
        let json = self.frame.cast::<HtmlElement>()?.get_attribute(REPORT)?;
        let report: Report = serde_json::from_str(&json).ok()?;
        if self.request.as_ref() != Some(&report.wanted) {
            return None;
        }
        let shows_open_step = report.moved_to.is_none() && report.wanted.aspect != Aspect::Feedback;
        self.unmarked = if shows_open_step {
            report.unmarked
        } else {
            Vec::new()
        };
        self.sentence = report.sentence.filter(|_| shows_open_step);
        self.is_changed = report.is_changed;
        report.moved_to
    }

    /// Captures the frame's stage; `None` while it is loading.
    pub fn capture(&self) -> Option<Capture> {
        let frame = self.frame.cast::<HtmlElement>()?;
        frame.remove_attribute(CAPTURE).ok()?;
        dispatch(&frame, CAPTURE)?;
        serde_json::from_str(&frame.get_attribute(CAPTURE)?).ok()
    }

    /// Brings the frame up to date, after the editor has been drawn.
    pub fn attach(&mut self, link: &Scope<Screen>, theme: &str) {
        let (Some(frame), Some(request)) = (self.frame.cast::<HtmlElement>(), &self.request) else {
            return;
        };
        self.fit(&frame);
        if self.sent.as_ref() == Some(request) {
            return;
        }
        let json = serde_json::to_string(request).unwrap_or_default();
        if self.sent.replace(request.clone()).is_some() {
            self.pause = Some(Timeout::new(PAUSE_MS, move || {
                let _ = frame.set_attribute(REQUEST, &json);
                dispatch(&frame, REQUEST);
            }));
            return;
        }
        // Browsers refuse to load a page's own URL in a frame, even with another fragment.
        let site = dom::base_address();
        let (page, _) = site.split_once('?').unwrap_or((&site, ""));
        let source = format!("{page}?preview{}&step={}", request.address, request.step);
        // `data-replay` gives the frame separate storage, so that it leaves the instructor's
        // progress alone.
        for (name, value) in [("data-replay", theme), (REQUEST, &json), ("src", &source)] {
            let _ = frame.set_attribute(name, value);
        }
        let listen = |target: &EventTarget, name| {
            let link = link.clone();
            EventListener::new(target, name, move |_| link.send_message(Msg::Previewed))
        };
        self.listeners = vec![listen(&frame, REPORT), listen(&dom::window(), "resize")];
    }

    /// Gives the frame the device's size, and scales it down to the available space.
    fn fit(&self, frame: &HtmlElement) {
        let Some(space) = frame.parent_element() else {
            return;
        };
        let space = (
            f64::from(space.client_width()),
            f64::from(space.client_height()),
        );
        if space.0 < 1.0 || space.1 < 1.0 {
            return;
        }
        let (width, height) = self.device.viewport(space);
        let scale = (space.0 / width).min(space.1 / height).min(1.0);
        let left = (space.0 - width * scale) / 2.0;
        let style =
            format!("width:{width:.0}px;height:{height:.0}px;left:{left:.0}px;scale:{scale:.4}");
        let _ = frame.set_attribute("style", &style);
    }
}

/// Dispatches an event on a frame's window.
fn dispatch(frame: &HtmlElement, name: &str) -> Option<bool> {
    let window = Reflect::get(frame, &"contentWindow".into())
        .ok()
        .filter(|window| window.is_object())?;
    window
        .unchecked_into::<EventTarget>()
        .dispatch_event(&Event::new(name).ok()?)
        .ok()
}

impl Open {
    /// Whether the open form is previewed by the frame.
    pub(super) fn shows_stage(&self) -> bool {
        let editor = self.editor();
        editor.edits().story.is_some()
            || matches!(editor.selected(), Place::Step(_) | Place::Challenge(_))
    }

    pub(super) fn preview(&self, link: &Scope<Screen>) -> El {
        let devices = [
            (Device::Laptop, "Laptop"),
            (Device::Phone, "Phone"),
            (Device::Projector, "Projector"),
        ];
        let choice = |(device, name)| {
            button_of("", name)
                .state("aria-pressed", device == self.preview.device)
                .on_click(link.callback(move |_| Msg::Device(device)))
        };
        let outdated = self.preview.request.is_none().then(|| {
            let message =
                "The preview is out of date, because the changes are too long for a link.";
            el("p").class("problem").text(message)
        });
        let frame = el("iframe")
            .id("preview")
            .set("title", "Preview")
            .set("allow", "fullscreen 'none'")
            .node(&self.preview.frame);
        let container = el("div")
            .class_if("room-for-preview", !self.shows_stage(), "covered")
            .child(frame)
            .child_some((!self.shows_stage()).then(|| self.card()));
        el("section")
            .class("previewing")
            .set("aria-label", "Preview")
            .child(
                el("div")
                    .class_if("switch", !self.shows_stage(), "covered")
                    .children(devices.map(choice)),
            )
            .child_some(outdated)
            .child(container)
    }

    fn card(&self) -> El {
        let editor = self.editor();
        let lesson = &self.editor().edited().lesson;
        let card = el("div")
            .class("prose card")
            .set("tabindex", "0")
            .id("preview-card");
        let card = match editor.selected() {
            Place::About => card
                .child(el("h2").text(lesson.title.clone()))
                .child(el("p").class("muted").text(lesson.subtitle.clone()))
                .child(prose::blocks(&lesson.intro)),
            Place::Question(_) => {
                let (options, answer) = editor.options();
                let option = |(index, text): (usize, String)| {
                    el("li")
                        .class_if("btn", answer == Some(index), "is-right")
                        .text(text)
                };
                let options = options
                    .into_iter()
                    .enumerate()
                    .filter(|(_, text)| !text.is_empty());
                card.child(el("h3").text("Check yourself"))
                    .child(el("p").text(editor.text(Field::Ask)))
                    .child(el("ul").class("choices").children(options.map(option)))
                    .child(el("p").class("muted").text(editor.text(Field::Feedback)))
            }
            _ => card
                .child(el("h3").text("Recap"))
                .child(prose::blocks(&lesson.remember))
                .child(el("h3").text("Further reading"))
                .child(prose::blocks(&lesson.reading)),
        };
        card.child(prose::trusted_html(
            faultline_session::exports::html::definitions(&lesson.terms),
        ))
    }
}
