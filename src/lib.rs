//! Faultline's page: the course, and the workspace around every lesson.
//!
//! Nothing here knows a protocol or a lesson. A lesson is data that the page fetches; a run is a
//! `Session`, which is moved in time, sent commands and asked for its view.

#![cfg(target_arch = "wasm32")]

pub mod app;
mod content;
mod course_page;
mod editor;
mod figures;
mod hash_page;
mod lazy;
mod lesson_page;
mod sweep;
mod workspace;

// For the component tests.
pub use content::load_course;
pub use workspace::canvas::Canvas;

/// The size of the heap at the start. The allocator grows it by only 64 KB at a time, and growing
/// is slow in a program of many parts. Memory that is never touched costs nothing.
const INITIAL_HEAP_BYTES: usize = 32 << 20;

/// Starts the page in the element with the id `app`, or else in the body, as soon as there is
/// something to show. The existing content stays until then.
pub fn start() {
    drop(std::hint::black_box(Vec::<u8>::with_capacity(
        INITIAL_HEAP_BYTES,
    )));
    if web_sys::window().is_none() {
        return wasm_bindgen_futures::spawn_local(sweep::worker::serve());
    }
    // An article needs only the simulator. It skips the panic page, because the article must stay
    // readable after a panic.
    if let Some(article) = figures::Host::find() {
        return wasm_bindgen_futures::spawn_local(article.serve());
    }
    app::panic::install();
    wasm_bindgen_futures::spawn_local(async {
        app::dom::yield_to_browser().await;
        if content::load_course().await.is_err() {
            app::dom::show_startup_error("The lessons did not load. Reload the page to try again.");
            return;
        }
        let props = app::prepare().await;
        let renderer = match app::dom::document().get_element_by_id("app") {
            Some(root) => yew::Renderer::<app::App>::with_root_and_props(root, props),
            None => yew::Renderer::<app::App>::with_props(props),
        };
        app::splash::keep_during(|| drop(renderer.render()));
    });
}
