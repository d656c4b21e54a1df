//! The page's side of a live lab, in which students work through a lesson at their own pace while
//! the instructor follows their progress. `static/live/lab/page.js` sends its queries as events,
//! and the code that answers them loads at the first query.

mod answers;

use gloo_events::EventListener;
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::app::dom;
use crate::content::LoadFailed;
use crate::lazy::lazy;

lazy! { live_lab:
    fn load() -> Result<fn(Event), LoadFailed> {
        Ok(|question| spawn_local(answers::reply(question)))
    }
}

/// Answers the lab's queries until the listener is dropped.
pub fn listen() -> EventListener {
    EventListener::new(&dom::window(), "lab-question", |question| {
        let question = question.clone();
        spawn_local(async move {
            if let Ok(reply) = load().await {
                reply(question);
            }
        });
    })
}
