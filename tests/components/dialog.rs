//! A dialog, without the rest of the page.

use std::cell::Cell;
use std::rc::Rc;

use faultline::app::dialog::Dialog;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::support::browser::{click, mount, until, wait_for};

#[derive(PartialEq, Properties)]
struct Props {
    on_close: Callback<()>,
}

#[component]
fn Host(props: &Props) -> Html {
    let content = html! { <p id="content">{ "Three nodes" }</p> };
    html! { <Dialog id="dialog" title="Nodes" {content} on_close={props.on_close.clone()} /> }
}

#[wasm_bindgen_test]
async fn a_dialog_opens_with_its_content_and_says_that_it_has_closed() {
    let closed = Rc::new(Cell::new(false));
    let on_close = {
        let closed = Rc::clone(&closed);
        Callback::from(move |()| closed.set(true))
    };
    mount::<Host>(Props { on_close });
    let dialog: HtmlDialogElement = wait_for("#dialog[open]").await.unchecked_into();
    assert_eq!(dialog.text_content().unwrap(), "NodesThree nodes");

    click("#dialog button").await;
    until("the dialog to say that it has closed", || closed.get()).await;
    assert!(!dialog.open());
}
