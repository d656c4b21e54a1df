//! Mounting a component, finding its elements and waiting for it.

use std::cell::{Cell, RefCell};
use std::sync::Once;

use faultline::app::dom;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlCanvasElement, HtmlElement};
use yew::{BaseComponent, Renderer};

/// The timeouts for waits before and after a first failure. The second is shorter, so that a broken
/// page is reported before the runner gives up on the whole program.
const TIMEOUT_MS: f64 = 60_000.0;
const TIMEOUT_AFTER_FAILURE_MS: f64 = 5_000.0;

/// How many unchanged frames count as settled. A resize takes one frame to be observed, and another
/// to be painted.
const QUIET_FRAMES: u32 = 2;

#[wasm_bindgen(module = "/tests/components/support/browser.js")]
extern "C" {
    #[wasm_bindgen(js_name = changeCount)]
    fn change_count() -> f64;

    #[wasm_bindgen(js_name = nextFrame)]
    fn next_frame() -> Promise;

    /// The calls on a canvas's context since it was last cleared, as JSON.
    #[wasm_bindgen(js_name = callsOn)]
    pub(super) fn calls_on(canvas: &HtmlCanvasElement) -> String;

    #[wasm_bindgen(js_name = pixelsOf)]
    pub(super) fn pixels_of(canvas: &HtmlCanvasElement) -> Vec<u8>;

    /// Answers every later fetch of a path.
    pub(super) fn serve(path: &str, bytes: &[u8]);

    #[wasm_bindgen(js_name = linkStyle)]
    pub(super) fn link_style(id: &str, href: &str) -> Promise;

    /// Types over an editable element, and presses Enter.
    #[wasm_bindgen(js_name = enterText)]
    pub(super) fn enter_text(element: &HtmlElement, text: &str);

    #[wasm_bindgen(js_name = changeValue)]
    pub(super) fn change_value(field: &HtmlElement, value: &str);
}

thread_local! {
    static UNMOUNT: RefCell<Option<Box<dyn FnOnce()>>> = const { RefCell::new(None) };
    static CURRENT_TIMEOUT_MS: Cell<f64> = const { Cell::new(TIMEOUT_MS) };
}

/// Unmounts the previous test's component. A test cannot do that itself, because a panic in
/// WebAssembly runs no destructors.
pub(super) fn unmount() {
    if let Some(unmount) = UNMOUNT.take() {
        unmount();
    }
}

/// Mounts a component in the place of the one before.
pub fn mount<C: BaseComponent>(props: C::Properties) {
    // Yew would replace the hook through which the runner reports a failure.
    static KEEP_HOOK: Once = Once::new();
    KEEP_HOOK.call_once(|| yew::set_custom_panic_hook(std::panic::take_hook()));

    unmount();
    let root = dom::document().create_element("div").unwrap();
    root.set_id("app");
    // Mount above the runner's growing log, since a stage that is off screen is not painted.
    let body = dom::document().body().unwrap();
    body.prepend_with_node_1(&root).unwrap();
    dom::window().scroll_to_with_x_and_y(0.0, 0.0);
    let app = Renderer::<C>::with_root_and_props(root.clone(), props).render();
    UNMOUNT.set(Some(Box::new(move || {
        app.destroy();
        root.remove();
    })));
}

pub(super) fn find(selector: &str) -> Option<HtmlElement> {
    let found = dom::document().query_selector(selector).unwrap();
    found.map(JsCast::unchecked_into)
}

pub(super) fn find_all(selector: &str) -> Vec<HtmlElement> {
    let found = dom::document().query_selector_all(selector).unwrap();
    (0..found.length())
        .filter_map(|index| found.item(index))
        .map(JsCast::unchecked_into)
        .collect()
}

/// The text of an element; empty if it is not there.
pub fn text(selector: &str) -> String {
    let text = find(selector).and_then(|element| element.text_content());
    with_plain_spaces(&text.unwrap_or_default())
}

/// Replaces the non-breaking spaces with which the page keeps numbers and their units together.
pub(super) fn with_plain_spaces(text: &str) -> String {
    text.replace('\u{a0}', " ")
}

/// Polls after every frame until a condition holds. `what` completes "waiting for".
pub async fn until(what: &str, mut holds: impl FnMut() -> bool) {
    let deadline = dom::clock_ms() + CURRENT_TIMEOUT_MS.get();
    while !holds() {
        if dom::clock_ms() > deadline {
            CURRENT_TIMEOUT_MS.set(TIMEOUT_AFTER_FAILURE_MS);
            panic!(
                "gave up waiting for {what}; the page says: {}",
                text("#app")
            );
        }
        JsFuture::from(next_frame()).await.unwrap();
    }
}

pub async fn wait_for(selector: &str) -> HtmlElement {
    until(selector, || find(selector).is_some()).await;
    find(selector).unwrap()
}

pub async fn click(selector: &str) {
    wait_for(selector).await.click();
}

/// Clicks the element that has exactly these words, of those that a selector finds.
pub(super) async fn click_on(selector: &str, label: &str) {
    let has_label =
        |element: &HtmlElement| with_plain_spaces(&element.text_content().unwrap()) == label;
    let found = || find_all(selector).into_iter().find(has_label);
    until(&format!("the button {label:?}"), || found().is_some()).await;
    found().unwrap().click();
}

/// Waits until nothing is loading, and neither the document nor any canvas changes any more.
pub(super) async fn until_idle() {
    let mut last = None;
    let mut quiet = 0;
    until("the page to come to rest", || {
        let now = Some(change_count());
        let is_quiet = std::mem::replace(&mut last, now) == now && find("[aria-busy]").is_none();
        quiet = if is_quiet { quiet + 1 } else { 0 };
        quiet >= QUIET_FRAMES
    })
    .await;
}
