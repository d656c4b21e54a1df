//! The panic page, which reports the failure, keeps the run's link and offers a fresh start.
//!
//! The WebAssembly program cannot be relied on after a panic, so the page uses only plain elements
//! and functions that the browser itself provides.

use std::cell::Cell;
use std::panic::PanicHookInfo;

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, Window};

thread_local! {
    /// Whether the panic page is shown. It is global because the panic hook must reach it.
    static SHOWN: Cell<bool> = const { Cell::new(false) };
}

/// Installs a panic hook that shows the panic page.
pub fn install() {
    // Yew would otherwise put a hook of its own in this place.
    yew::set_custom_panic_hook(Box::new(|info| {
        web_sys::console::error_1(&JsValue::from_str(&info.to_string()));
        // Events that still reach the broken program may panic again; one page is enough.
        if !SHOWN.with(|shown| shown.replace(true))
            && let Err(error) = show(&reason(info))
        {
            web_sys::console::error_1(&error);
        }
    }));
}

fn reason(info: &PanicHookInfo) -> String {
    let payload = info.payload();
    let message = match (
        payload.downcast_ref::<&str>(),
        payload.downcast_ref::<String>(),
    ) {
        (Some(message), _) => message,
        (None, Some(message)) => message.as_str(),
        (None, None) => "no reason given",
    };
    // Keep only the first line, since browsers append a stack trace. The console has the full text.
    let message = message.lines().next().unwrap_or_default();
    match info.location() {
        Some(location) => format!("{message}\n(at {}:{})", location.file(), location.line()),
        None => message.to_owned(),
    }
}

fn show(reason: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let document = window.document().ok_or("no document")?;
    let body = document.body().ok_or("no body")?;
    let address = window.location().href()?;

    let main = document.create_element("main")?;
    main.set_class_name("sorry");
    main.set_id("panic");
    add(
        &document,
        &main,
        "p",
        "muted",
        "Something broke, and this time not on purpose",
    )?;
    let heading = add(&document, &main, "h1", "", "The lab has stopped")?;
    add(
        &document,
        &main,
        "p",
        "",
        "This is a bug in Faultline, not something you did wrong. Your run is saved in this \
         link.",
    )?;
    let label = add(&document, &main, "label", "with-label", "Link to your run")?;
    let field = add(&document, &label, "input", "field", "")?;
    field.set_attribute("readonly", "")?;
    field.set_attribute("value", &address)?;
    let why = add(&document, &main, "p", "reason", reason)?;
    why.set_attribute("role", "alert")?;

    let row = add(&document, &main, "div", "row", "")?;
    let reopen = add(&document, &row, "button", "btn primary", "Reopen the run")?;
    reopen.set_attribute("type", "button")?;
    reopen.add_event_listener_with_callback("click", &reload(&window)?)?;
    let restart = add(&document, &row, "a", "btn", "Restart the lesson")?;
    let lesson_address = address
        .split_once('?')
        .map_or(address.as_str(), |(lesson, _)| lesson);
    restart.set_attribute("href", lesson_address)?;
    let home = add(&document, &row, "a", "btn quiet", "All lessons")?;
    home.set_attribute("href", "#/")?;
    // Both links change only the fragment, which does not reload the page by itself.
    window.add_event_listener_with_callback("hashchange", &reload(&window)?)?;

    clear(&body);
    body.append_child(&main)?;
    heading.set_attribute("tabindex", "-1")?;
    heading.unchecked_ref::<HtmlElement>().focus()
}

fn add(
    document: &Document,
    parent: &Element,
    tag: &str,
    class: &str,
    text: &str,
) -> Result<Element, JsValue> {
    let element = document.create_element(tag)?;
    element.set_class_name(class);
    if !text.is_empty() {
        element.set_text_content(Some(text));
    }
    parent.append_child(&element)?;
    Ok(element)
}

fn clear(body: &HtmlElement) {
    body.set_text_content(None);
}

/// The browser's own `location.reload`, bound, so that no code of ours runs.
fn reload(window: &Window) -> Result<js_sys::Function, JsValue> {
    let location = window.location();
    let reload = js_sys::Reflect::get(&location, &"reload".into())?;
    Ok(reload.dyn_into::<js_sys::Function>()?.bind0(&location))
}
