//! A modal dialog: the browser keeps the focus inside it and closes it on Escape.
//!
//! No page shows a dialog when it first opens, so this code is loaded on demand.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::el::{button, el};
use super::icon::Icon;

/// A dialog's name, and what is in it.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// Its id.
    pub id: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// Its contents.
    pub content: Html,
    /// Called when the dialog has closed, however it was closed.
    pub on_close: Callback<()>,
}

/// A dialog with a heading and a button that closes it, shown as soon as it is on the page.
#[component]
pub fn Dialog(props: &Props) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| show(&node));
    }
    let Props { id, title, .. } = *props;
    let heading = AttrValue::from(format!("{id}-title"));
    let dialog_node = node.clone();
    let close = button("close", Icon::Cross, "Close")
        .class("btn quiet icon")
        .on_click(Callback::from(move |_| {
            // Use the browser's own `close`, which restores the focus as Escape does.
            if let Some(dialog) = dialog_node.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        }));
    let head = el("div")
        .class("dialog-head")
        .child(el("h2").id(heading.clone()).text(title))
        .child(close);
    el("dialog")
        .node(&node)
        .id(id)
        .set("aria-labelledby", heading)
        .on_close(props.on_close.reform(|_| ()))
        .child(head)
        .child(props.content.clone())
        .into()
}

fn show(node: &NodeRef) {
    if let Some(dialog) = node.cast::<HtmlDialogElement>()
        && !dialog.open()
    {
        let _ = dialog.show_modal();
    }
}
