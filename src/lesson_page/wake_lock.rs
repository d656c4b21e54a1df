//! Keeps the screen awake, so that a projector does not sleep during a discussion.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::app::dom;

#[wasm_bindgen]
extern "C" {
    type WakeLockSentinel;

    /// It throws where there are no wake locks, as on a page that is not served securely.
    #[wasm_bindgen(catch, js_namespace = ["navigator", "wakeLock"])]
    fn request(kind: &str) -> Result<Promise, JsValue>;

    #[wasm_bindgen(method)]
    fn release(this: &WakeLockSentinel);
}

struct Lock(WakeLockSentinel);

impl Drop for Lock {
    fn drop(&mut self) {
        self.0.release();
    }
}

/// Holds a wake lock until the listener is dropped, if the browser grants one.
pub fn hold() -> EventListener {
    let slot = Rc::new(RefCell::new(None));
    let renew = move || spawn_local(acquire(Rc::downgrade(&slot)));
    renew();
    // The browser takes the lock away whenever the page is hidden.
    EventListener::new(&dom::document(), "visibilitychange", move |_| renew())
}

async fn acquire(slot: Weak<RefCell<Option<Lock>>>) {
    if let Ok(promise) = request("screen")
        && let Ok(sentinel) = JsFuture::from(promise).await
    {
        // If the lock is no longer wanted by now, dropping `lock` releases it.
        let lock = Lock(sentinel.unchecked_into());
        if let Some(slot) = slot.upgrade() {
            slot.replace(Some(lock));
        }
    }
}
