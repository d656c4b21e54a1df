//! Presenter mode's keys: a reminder of them, and a remote control that works wherever the focus is.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{button_of, el};
use crate::workspace::keys::Press;

/// The room sees the reminder too, so it goes after this long, or at the next key.
const REMINDER_MS: u32 = 8_000;
const KEYS: &str = "Page ↓ next · Page ↑ back · A vote · G messages · V charts · M metrics · \
    R speaker view · ? help · F exit";
const VOTING: &str = "Press 1 to 4 to add a vote (Shift removes one), or type the totals.";

pub fn content(is_voting: bool, on_press: Callback<Press>) -> Html {
    html! { <RoomKeys {is_voting} {on_press} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    is_voting: bool,
    on_press: Callback<Press>,
}

#[component]
fn RoomKeys(props: &Props) -> Html {
    let is_shown = use_state_eq(|| true);
    let show = is_shown.setter();
    use_effect_with(props.is_voting, move |&is_voting| {
        if is_voting {
            show.set(true);
        }
        let timer = Timeout::new(REMINDER_MS, move || show.set(false));
        || drop(timer)
    });
    let (show, on_press) = (is_shown.setter(), props.on_press.clone());
    use_effect_with((), move |()| {
        // Fields, the log, the charts and the stage would keep these keys for themselves.
        let first = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: false,
        };
        let listener =
            EventListener::new_with_options(&dom::window(), "keydown", first, move |event| {
                show.set(false);
                if let Some(press) = event.dyn_ref().and_then(from_remote) {
                    event.prevent_default();
                    event.stop_propagation();
                    dom::focus("main");
                    on_press.emit(press);
                }
            });
        || drop(listener)
    });
    // Otherwise closing a panel or a vote with Escape would also leave full screen.
    use_effect_with((), |()| {
        dom::hold_escape(true);
        || dom::hold_escape(false)
    });
    let button = |words: &'static str, press: Press| {
        button_of("btn", words).on_click(props.on_press.reform(move |_| press))
    };
    el("div")
        .class_if("reminder", *is_shown, "shown")
        .child(el("p").text(if props.is_voting { VOTING } else { KEYS }))
        .child(button("Help (?)", Press::Help))
        .child(button("Exit (F)", Press::Present))
        .into()
}

fn from_remote(event: &KeyboardEvent) -> Option<Press> {
    let press = match event.key().as_str() {
        "PageDown" => Press::Advance,
        "PageUp" => Press::Backward,
        _ => return None,
    };
    let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key();
    let has_dialog = matches!(dom::document().query_selector("dialog[open]"), Ok(Some(_)));
    (!is_modified && !has_dialog).then_some(press)
}
