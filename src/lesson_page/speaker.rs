//! The connection between a projected lesson and its speaker's [`window`].
//!
//! The lesson owns the run. The speaker's window sends its input, and a heartbeat twice a second;
//! the lesson answers each with a [`Cue`](faultline_page::speaker::Cue). So either can be reloaded,
//! or move to another lesson, and they reconnect.

mod question;
pub mod window;

use std::sync::OnceLock;

use faultline_page::LessonState;
use faultline_session::sharing::Address;
use gloo_events::EventListener;
use js_sys::Uint8Array;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Window};
use yew::prelude::*;

use super::tools::{self, Tools};
use crate::app::dom;
use crate::sweep::StagedChart;

/// The speaker's window, once it has sent a message.
#[derive(Default)]
pub struct SpeakerLink(Option<Window>);

impl SpeakerLink {
    pub fn is_open(&self) -> bool {
        self.window().is_some()
    }

    fn window(&self) -> Option<&Window> {
        self.0
            .as_ref()
            .filter(|window| window.closed() == Ok(false))
    }

    /// Opens the window or brings it to the front; false if the browser blocks that.
    pub fn open(&mut self) -> bool {
        if !self.is_open() {
            let address = Address::Speaker.on(&dom::base_address());
            let opened = dom::window().open_with_url_and_target_and_features(
                &address,
                "_blank",
                "popup,width=1180,height=760",
            );
            self.0 = opened.ok().flatten();
        }
        if let Some(window) = &self.0 {
            let _ = window.focus();
        }
        self.0.is_some()
    }

    /// Notes the window that a message came from; returns whether it is the first.
    pub fn connect(&mut self, window: Window) -> bool {
        self.0.replace(window).is_none()
    }

    /// Sends the speaker's window a cue, which holds everything that it displays. If the code for
    /// that has not loaded yet, this starts loading it, and the cue is sent at a later heartbeat.
    pub fn update(&self, state: &LessonState, chart: &StagedChart) {
        static TOOLS: OnceLock<&Tools> = OnceLock::new();
        let Some(window) = self.window() else {
            return;
        };
        match TOOLS.get() {
            Some(tools) => (tools.send_cue)(window, state, chart),
            None => spawn_local(async {
                if let Ok(tools) = tools::load().await {
                    TOOLS.get_or_init(|| tools);
                }
            }),
        }
    }
}

pub(super) fn send_cue(window: &Window, state: &LessonState, chart: &StagedChart) {
    let mut cue = state.cue(dom::is_full_screen());
    if state.shows_sweep() {
        cue.stage = Some(chart.html());
    }
    if let Some(story) = super::story::parts() {
        (story.complete_cue)(state, &mut cue);
    }
    send(window, &cue);
}

/// Sends to another window, if that shows this site.
fn send(to: &Window, message: &impl Serialize) {
    let bytes = postcard::to_vec(message).unwrap_or_default();
    // "/" is the sender's own origin.
    let _ = to.post_message(&Uint8Array::from(&bytes[..]), "/");
}

/// Passes on messages from other windows of this site, until the listener is dropped.
pub fn listen<T: DeserializeOwned + 'static>(notify: Callback<(Window, T)>) -> EventListener {
    let read = |event: &MessageEvent| {
        // Reject the origin "null" even if it matches ours, because pages of any site can have it.
        if event.origin() != dom::window().origin() || event.origin() == "null" {
            return None;
        }
        let bytes = event.data().dyn_into::<Uint8Array>().ok()?.to_vec();
        Some((
            event.source()?.unchecked_into(),
            postcard::from_bytes(&bytes).ok()?,
        ))
    };
    EventListener::new(&dom::window(), "message", move |event| {
        if let Some(received) = event.dyn_ref().and_then(read) {
            notify.emit(received);
        }
    })
}
