//! Spreads the cost of a first frame over short tasks.
//!
//! Chromium compiles each WebAssembly function at its first call, on the main thread, so a first
//! frame takes ten times as long as the next. A frame cannot be split, but its parts can be run
//! beforehand, one task at a time, and their results thrown away.

use std::hint::black_box;

use faultline_run::Run;
use faultline_session::Session;
use faultline_systems::SystemInfo;
use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::Stage;
use faultline_view::theme::Theme;
use faultline_view::{mechanism, sentences};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::dom;
use crate::workspace::canvas::Canvas;

/// Time budget for one task. The clock is checked only between batches of events, and on a phone
/// the last batch can take several times the budget. The budget is small so that the task still
/// stays below 50 ms.
const SLICE_MS: f64 = 5.0;
const MAX_BATCH_EVENTS: u64 = 64;

/// Warms up the parsing of a run's parameters. For the studio, this starts the default design and
/// then parses the run's own, and both results are cached.
pub async fn parameters(system: &SystemInfo, run: &Run) {
    dom::yield_to_browser().await;
    black_box(system.default_values());
    dom::yield_to_browser().await;
    if let Ok(values) = system.values(&run.params) {
        black_box(values.differences());
    }
    dom::yield_to_browser().await;
}

/// Computes a run up to its cursor.
pub async fn settle(session: &mut Session) {
    // The first events are the slowest, because each calls a new handler.
    let mut events = 1;
    loop {
        dom::yield_to_browser().await;
        let until = dom::clock_ms() + SLICE_MS;
        while dom::clock_ms() < until {
            if session.settle(events).reached {
                return;
            }
            events = MAX_BATCH_EVENTS.min(events + 1);
        }
    }
}

/// Lays out, paints and describes a run's stage.
pub async fn stage(session: &Session) {
    const ANY_SIZE: Size = Size::new(400.0, 340.0);
    dom::yield_to_browser().await;
    let view = session.view(0);
    let mut list = DisplayList::new();
    dom::yield_to_browser().await;
    mechanism::paint(&view, ANY_SIZE, &session.focus(), &mut list);
    dom::yield_to_browser().await;
    paint_off_screen(&list);
    dom::yield_to_browser().await;
    Stage::new([(&view, ANY_SIZE)], &[]).paint([&mut list]);
    dom::yield_to_browser().await;
    paint_off_screen(&list);
    dom::yield_to_browser().await;
    black_box(sentences::mechanism(&view));
    dom::yield_to_browser().await;
}

/// Paints on a detached canvas, which also makes the browser prepare the fonts.
fn paint_off_screen(list: &DisplayList) {
    let element = dom::document().create_element("canvas").ok();
    if let Some(canvas) = element.and_then(|element| Canvas::new(element.unchecked_into())) {
        canvas.paint(list, &Theme::LIGHT);
    }
}

/// Builds the elements of some markup outside the page. It must not bind the page's `NodeRef`s.
pub async fn markup(children: Html) {
    dom::yield_to_browser().await;
    if let Ok(root) = dom::document().create_element("div") {
        let app =
            yew::Renderer::<OffScreen>::with_root_and_props(root, Props { children }).render();
        dom::yield_to_browser().await;
        app.destroy();
    }
    dom::yield_to_browser().await;
}

#[derive(PartialEq, Properties)]
struct Props {
    children: Html,
}

#[component]
fn OffScreen(props: &Props) -> Html {
    props.children.clone()
}
