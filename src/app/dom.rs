//! Thin wrappers around browser APIs.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Document, FocusOptions, HtmlElement, ScrollBehavior, ScrollIntoViewOptions,
    ScrollLogicalPosition, Window,
};

/// The window. A page always has one; without it nothing here could have started.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// The document.
pub fn document() -> Document {
    window().document().expect("the window has a document")
}

/// The document's outermost element.
pub fn root() -> Option<HtmlElement> {
    document().document_element()?.dyn_into().ok()
}

/// Reads a text that `faultline site` has put in an attribute of the root element, such as
/// `data-title`, or else returns the default.
pub fn course_text(attribute: &str, default: &str) -> String {
    let root = document().document_element();
    let text = root.and_then(|root| root.get_attribute(attribute));
    text.unwrap_or_else(|| default.to_owned())
}

/// The course's title.
pub fn site_name() -> String {
    course_text("data-title", "Faultline")
}

/// Names a page of the site in the browser's tab and history.
pub fn set_title(page: &str) {
    document().set_title(&format!("{page} \u{b7} {}", site_name()));
}

/// Replaces index.html's loading message, and announces the new text as an alert.
pub fn show_startup_error(message: &str) {
    if let Some(progress) = document().get_element_by_id("progress") {
        let _ = progress.set_attribute("role", "alert");
        progress.set_text_content(Some(message));
    }
}

/// Whether the reader asked for less motion.
pub fn reduced_motion() -> bool {
    matches("(prefers-reduced-motion: reduce)")
}

/// Whether a media query holds now.
pub fn matches(query: &str) -> bool {
    window()
        .match_media(query)
        .ok()
        .flatten()
        .is_some_and(|list| list.matches())
}

/// Notifies the page's scripts by dispatching an event on the window.
pub fn announce(event_name: &str) {
    // A sweep's worker has no window.
    if let (Some(window), Ok(event)) = (web_sys::window(), web_sys::Event::new(event_name)) {
        let _ = window.dispatch_event(&event);
    }
}

/// Wall-clock time in milliseconds since the Unix epoch. Unlike [`clock_ms`], it can go back.
pub fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// Milliseconds on a clock that never goes back.
pub fn clock_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

#[wasm_bindgen]
extern "C" {
    type MessageChannel;
    type MessagePort;

    #[wasm_bindgen(constructor)]
    fn new() -> MessageChannel;
    #[wasm_bindgen(method, getter)]
    fn port1(this: &MessageChannel) -> MessagePort;
    #[wasm_bindgen(method, getter)]
    fn port2(this: &MessageChannel) -> MessagePort;
    #[wasm_bindgen(method, setter)]
    fn set_onmessage(this: &MessagePort, listener: &Function);
    #[wasm_bindgen(method, js_name = postMessage)]
    fn post_message(this: &MessagePort, message: u8);
    #[wasm_bindgen(method)]
    fn close(this: &MessagePort);
}

/// Yields so that the browser can paint and handle input. This waits for a `MessageChannel`
/// message, because browsers delay chained timers by 4 ms each.
pub async fn yield_to_browser() {
    let channel = MessageChannel::new();
    let receiver = channel.port1();
    let sender = channel.port2();
    let received = Promise::new(&mut |resolve, _| receiver.set_onmessage(&resolve));
    sender.post_message(0);
    let _ = JsFuture::from(received).await;
    receiver.close();
}

/// Suspends a page update until a 0 ms timer fires, as Yew does when an update takes long.
pub async fn defer_update() {
    let timer = Promise::new(&mut |resolve, _| {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, 0);
    });
    let _ = JsFuture::from(timer).await;
}

/// The part of the address after `#`, without it.
pub fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    hash.strip_prefix('#').unwrap_or(&hash).to_owned()
}

/// The page's address without its fragment.
pub fn base_address() -> String {
    let address = window().location().href().unwrap_or_default();
    match address.split_once('#') {
        Some((before, _)) => before.to_owned(),
        None => address,
    }
}

/// Rewrites the fragment (with its `#`) in the address bar, without adding to the history or
/// navigating.
pub fn replace_fragment(fragment: &str) {
    if let Ok(history) = window().history() {
        // Browsers refuse when called too often; the next call then catches up.
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(fragment));
    }
}

/// Navigates to a fragment (with its `#`), as a link does. If that fragment is already open, its
/// page is reopened.
pub fn go(fragment: &str) {
    if window()
        .location()
        .hash()
        .is_ok_and(|open| open == fragment)
    {
        return announce("hashchange");
    }
    let _ = window().location().set_hash(fragment);
}

/// Moves the focus to the element with this id, if there is one.
pub fn focus(id: &str) {
    if let Some(element) = html_element(id) {
        let _ = element.focus();
    }
}

/// Like [`focus`], but without scrolling.
pub(super) fn focus_in_place(id: &str) {
    if let Some(element) = html_element(id) {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = element.focus_with_options(&options);
    }
}

fn html_element(id: &str) -> Option<HtmlElement> {
    document().get_element_by_id(id)?.dyn_into().ok()
}

/// Asks for the whole screen; where that is refused, the page fills its window.
pub fn enter_full_screen() {
    if let Some(root) = document().document_element() {
        let _ = root.request_fullscreen();
    }
}

/// Leaves full screen.
pub fn leave_full_screen() {
    if is_full_screen() {
        document().exit_fullscreen();
    }
}

/// Whether the page has the whole screen.
pub fn is_full_screen() -> bool {
    document().fullscreen_element().is_some()
}

/// Sets whether Escape goes to the page instead of leaving full screen, where the browser supports
/// that. Holding the key down still leaves full screen.
pub fn hold_escape(holds: bool) {
    let get = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok();
    let keyboard = get(&window().navigator(), "keyboard").unwrap_or_default();
    let method = get(&keyboard, if holds { "lock" } else { "unlock" });
    if let Some(method) = method.and_then(|method| method.dyn_into::<Function>().ok()) {
        let keys = Array::of1(&"Escape".into());
        if let Ok(Ok(request)) = method
            .call1(&keyboard, &keys)
            .map(JsValue::dyn_into::<Promise>)
        {
            // The request may be rejected, and always is inside an iframe. That is harmless, and
            // wrapping the promise in a future keeps it from being reported as unhandled.
            drop(JsFuture::from(request));
        }
    }
}

/// Like [`reveal`], but waits briefly for the pending render.
pub fn reveal_soon(selector: &'static str) {
    gloo_timers::callback::Timeout::new(50, || reveal(selector)).forget();
}

/// Scrolls the first element that a selector finds to the start of its column.
pub fn reveal(selector: &str) {
    if let Ok(Some(element)) = document().query_selector(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Start);
        if !reduced_motion() {
            options.set_behavior(ScrollBehavior::Smooth);
        }
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Waits briefly for the pending render, then scrolls just far enough to show an element.
pub fn show_soon(selector: &'static str) {
    let show = || {
        if let Ok(Some(element)) = document().query_selector(selector) {
            let options = ScrollIntoViewOptions::new();
            options.set_block(ScrollLogicalPosition::Nearest);
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    };
    gloo_timers::callback::Timeout::new(50, show).forget();
}

/// Sets or removes an attribute of the root element.
pub fn flag(name: &str, is_set: bool) {
    if let Some(root) = root() {
        let _ = root.toggle_attribute_with_force(name, is_set);
    }
}

/// Moves the focus to the first match of `to`, if the keyboard focus is within `from`.
pub fn focus_from(from: &str, to: &str) {
    let find = |selector: &str| document().query_selector(selector).ok().flatten();
    if find(&format!("{from}:focus-within :focus-visible")).is_some()
        && let Some(target) = find(to).and_then(|element| element.dyn_into::<HtmlElement>().ok())
    {
        let _ = target.focus();
    }
}

/// Waits briefly for the pending render, then scrolls an element to the top of the window, as far
/// as the page's length allows.
pub fn scroll_soon(selector: &'static str) {
    let scroll = move || {
        if let Ok(Some(element)) = document().query_selector(selector) {
            element.scroll_into_view();
        }
    };
    gloo_timers::callback::Timeout::new(0, scroll).forget();
}
