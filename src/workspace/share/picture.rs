//! The picture on the stage as a file.

use faultline_page::share::image::Subject;
use faultline_session::Session;
use faultline_view::display::Size;
use faultline_view::theme::Theme;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlCanvasElement};
use yew::Callback;

use crate::app::dom;
use crate::lesson_page::studio;
use crate::sweep::StagedChart;
use crate::workspace::canvas::Canvas;
use crate::workspace::download::{self, File};
use crate::workspace::intent::Workspace;

/// Wide enough for a stage with its read-outs beside it, as a slide or a document shows it. The
/// command line's pictures are as large.
const SIZE: Size = Size {
    width: 1100.0,
    height: 720.0,
    scale: 1.0,
};
/// PNG pixels per picture unit.
const DENSITY: f64 = 2.0;

/// Saves an SVG; false where the browser cannot.
pub fn svg(session: &Session, subject: &Subject, theme: &Theme, name: &str) -> bool {
    let mut file = File::new();
    *file.text() = subject.svg(session, SIZE, theme);
    file.save(name, "image/svg+xml")
}

/// Saves a design with its settings and results, once the code for that has loaded.
pub async fn design(
    workspace: Workspace,
    subject: Subject,
    name: String,
) -> Result<String, String> {
    let Ok(export) = studio::exporter().await else {
        return Err("The picture could not be made. Check your connection and try again.".into());
    };
    let mut file = File::new();
    *file.text() = workspace
        .player
        .read(|session| export(&subject, session, workspace.theme));
    super::saved(file.save(&name, "image/svg+xml"), name)
}

/// Saves the sweep's chart that is on the stage; false where the browser cannot.
pub fn chart(chart: &StagedChart, name: &str) -> bool {
    chart.svg().is_some_and(|svg| {
        let mut file = File::new();
        *file.text() = svg;
        file.save(name, "image/svg+xml")
    })
}

/// Begins to save a PNG, and says when it is done; false where the browser cannot.
pub fn png(
    session: &Session,
    subject: &Subject,
    theme: &Theme,
    name: String,
    on_done: Callback<Result<String, String>>,
) -> bool {
    let Some((element, canvas)) = off_screen(SIZE, DENSITY) else {
        return false;
    };
    canvas.paint_on_paper(&subject.paint(session, SIZE), theme);
    let done = Closure::once_into_js(move |blob: JsValue| {
        let saved = blob
            .dyn_into::<Blob>()
            .is_ok_and(|blob| download::save(&name, &blob));
        on_done.emit(super::saved(saved, name));
    });
    element.to_blob(done.unchecked_ref()).is_ok()
}

/// A canvas that is not on the page, and whose pixels are quick to read.
pub fn off_screen(size: Size, density: f64) -> Option<(HtmlCanvasElement, Canvas)> {
    let element = dom::document().create_element("canvas").ok()?;
    let element: HtmlCanvasElement = element.dyn_into().ok()?;
    // Only the first request for a context can set its options.
    let options = js_sys::Object::new();
    js_sys::Reflect::set(&options, &"willReadFrequently".into(), &JsValue::TRUE).ok()?;
    element
        .get_context_with_context_options("2d", &options)
        .ok()?;
    let mut canvas = Canvas::new(element.clone())?;
    canvas.resize(f64::from(size.width), f64::from(size.height), density);
    Some((element, canvas))
}
