//! The recap on a projector, a screenful at a time. The style sheet flows it into columns that are
//! as wide as the slide, and each column is a page.

use faultline_page::state::RecapPage;
use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::app::deferred;
use crate::app::el::{El, button_of, el};
use crate::workspace::watch::SizeWatch;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub content: Html,
    pub page: RecapPage,
    pub on_page: Callback<RecapPage>,
}

#[component]
pub fn Pages(props: &Props) -> Html {
    let node = use_node_ref();
    let redraw = use_force_update();
    use_effect_with(node.clone(), move |node| {
        let watch = SizeWatch::new(move || redraw.force_update());
        if let Some((watch, columns)) = watch.as_ref().zip(node.cast::<Element>()) {
            watch.add(&columns);
        }
        || drop(watch)
    });
    let columns = node.clone();
    let page = props.page;
    let on_page = props.on_page.clone();
    use_effect(move || {
        let listener = columns.cast().map(|columns| show(columns, page, on_page));
        || drop(listener)
    });
    el("div")
        .class("recap-pages")
        .node(&node)
        .child(props.content.clone())
        .into()
}

/// Scrolls to a page and counts the pages. The returned listener turns the page when the focus
/// moves to another one.
fn show(columns: Element, page: RecapPage, on_page: Callback<RecapPage>) -> EventListener {
    let width = columns.get_bounding_client_rect().width().max(1.0);
    let count = (f64::from(columns.scroll_width()) / width).round() as usize;
    let last = count.saturating_sub(1);
    let index = page.index.min(last);
    columns.set_scroll_left((index as f64 * width).round() as i32);
    if page != (RecapPage { index, last }) {
        on_page.emit(RecapPage { index, last });
    }
    deferred::listen(&columns.clone(), "focusin", move |event| {
        let Some(target) = event.target_dyn_into::<Element>() else {
            return;
        };
        let left = |element: &Element| element.get_bounding_client_rect().left();
        let offset = left(&target) - left(&columns) + f64::from(columns.scroll_left());
        let index = (offset / width) as usize;
        on_page.emit(RecapPage { index, last });
    })
}

/// A button that shows the page number and turns to the next page, or from the last back to the
/// first.
pub fn page_button(page: RecapPage, on_page: &Callback<RecapPage>) -> Option<El> {
    let count = page.last + 1;
    let next = RecapPage {
        index: (page.index + 1) % count,
        ..page
    };
    (count > 1).then(|| {
        button_of("btn", format!("Page {} of {count}", page.index + 1))
            .id("recap-page")
            .on_click(on_page.reform(move |_| next))
    })
}
