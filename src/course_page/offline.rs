//! The footer's button for using the course without a network, and its dialog.

use yew::prelude::*;

use crate::app::dialog::Dialog;
use crate::app::dom;
use crate::app::el::{button_of, el};

const ABOUT: &str = "Lessons that you have opened stay on this device, and work without a network. \
                     Before a journey, you can download all the others too.";

#[component]
pub fn OfflineButton() -> Html {
    let is_open = use_state(|| false);
    let dialog = is_open.then(|| {
        let content: Html = el("div")
            .child(el("p").text(ABOUT))
            .child(el("offline-copy"))
            .into();
        let is_open = is_open.setter();
        let on_close = Callback::from(move |()| is_open.set(false));
        html! { <Dialog id="offline-dialog" title="Use offline" {content} {on_close} /> }
    });
    let open = Callback::from(move |_| {
        // static/page/start.js then loads the script that defines <offline-copy>.
        dom::announce("offline-dialog");
        is_open.set(true);
    });
    let button = button_of("plain", "Use offline").id("use-offline");
    html! { <>{ Html::from(button.on_click(open)) }{ dialog }</> }
}
