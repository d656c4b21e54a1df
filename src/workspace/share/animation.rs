//! Saving a step as a GIF. This part, with its encoder, loads when the first one is asked for.

use std::cell::Cell;
use std::rc::Rc;

use faultline_page::share::animation::{Animation, SIZE};
use faultline_page::share::encoder::Encoder;
use faultline_page::share::image::Subject;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, BlobPropertyBag};
use yew::prelude::*;

use super::{picture, progress_bar, saved};
use crate::app::dom;
use crate::app::part::{Lazy, Part};
use crate::content::LoadFailed;
use crate::lazy::lazy;
use crate::workspace::download;
use crate::workspace::intent::Workspace;

/// The file's size in pixels.
const WIDTH: u16 = 1280;
const HEIGHT: u16 = 720;

// `web_sys` is built without `ImageData`.
#[wasm_bindgen]
extern "C" {
    type ReadableContext;
    type ImageData;

    #[wasm_bindgen(method, catch, js_name = getImageData)]
    fn image_data(
        this: &ReadableContext,
        x: u16,
        y: u16,
        width: u16,
        height: u16,
    ) -> Result<ImageData, JsValue>;

    #[wasm_bindgen(method, getter)]
    fn data(this: &ImageData) -> Vec<u8>;
}

/// An animation that is to be saved.
#[derive(Clone, PartialEq, Properties)]
pub struct Request {
    pub workspace: Workspace,
    pub subject: Subject,
    pub name: String,
    pub on_done: Callback<Result<String, String>>,
}

/// A component that creates the GIF and shows a progress bar. Unmounting it cancels the work.
pub fn content(request: Request) -> Html {
    let content = Callback::from(move |part: &'static Animator| (part.0)(request.clone()));
    html! { <Part<Animator> {content} /> }
}

struct Animator(fn(Request) -> Html);

static ANIMATOR: Animator = Animator(recorder);

lazy! { animation:
    fn load_animator() -> Result<&'static Animator, LoadFailed> {
        Ok(&ANIMATOR)
    }
}

impl Lazy for Animator {
    async fn load() -> Result<&'static Self, LoadFailed> {
        load_animator().await
    }
}

fn recorder(request: Request) -> Html {
    html! { <Recorder ..request /> }
}

#[component]
fn Recorder(request: &Request) -> Html {
    let progress = use_state_eq(|| 0.0);
    let request = request.clone();
    let report = progress.setter();
    use_effect_with((), move |()| {
        let is_mounted = Rc::new(Cell::new(true));
        let is_still_mounted = Rc::clone(&is_mounted);
        spawn_local(async move {
            let outcome = save(&request, &report, &is_still_mounted).await;
            if is_still_mounted.get() {
                request.on_done.emit(outcome);
            }
        });
        move || is_mounted.set(false)
    });
    progress_bar(*progress).into()
}

async fn save(
    request: &Request,
    report: &UseStateSetter<f64>,
    is_mounted: &Cell<bool>,
) -> Result<String, String> {
    let Request {
        workspace,
        subject,
        name,
        ..
    } = request;
    let animation = workspace
        .player
        .read(|session| Animation::new(session, subject.clone()))?;
    let file = record(animation, workspace, report, is_mounted).await;
    let file = file.ok_or("Your browser could not create the animation.")?;
    saved(download::save(name, &file), name.clone())
}

/// Records the animation. Each frame is painted and encoded in separate tasks, so that the page
/// stays responsive.
async fn record(
    mut animation: Animation,
    workspace: &Workspace,
    report: &UseStateSetter<f64>,
    is_mounted: &Cell<bool>,
) -> Option<Blob> {
    let (element, canvas) = picture::off_screen(SIZE, f64::from(WIDTH) / f64::from(SIZE.width))?;
    let context: ReadableContext = element.get_context("2d").ok()??.unchecked_into();
    let mut encoder = Encoder::new(WIDTH, HEIGHT).ok()?;
    while !animation.is_over() {
        if let Some(frame) = animation.advance() {
            canvas.paint_on_paper(&frame.picture, workspace.theme);
            let pixels = context.image_data(0, 0, WIDTH, HEIGHT).ok()?.data();
            dom::yield_to_browser().await;
            encoder.add(pixels, frame.duration_ms).ok()?;
            report.set(animation.progress());
        }
        dom::yield_to_browser().await;
        if !is_mounted.get() {
            return None;
        }
    }
    let bytes = Uint8Array::from(&encoder.finish().ok()?[..]);
    let options = BlobPropertyBag::new();
    options.set_type("image/gif");
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&bytes), &options).ok()
}
