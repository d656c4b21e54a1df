//! Splits work across animation frames, so that the page stays responsive.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use crate::app::dom;

/// Calls back once a frame until there is nothing left to do; dropped, it stops.
pub struct Frames(Rc<Inner>);

struct Inner {
    work: RefCell<Box<dyn FnMut() -> bool>>,
    on_frame: RefCell<Option<Closure<dyn FnMut()>>>,
    request_id: Cell<Option<i32>>,
}

impl Frames {
    /// `work` does a part and says whether there is more. It is called from the first
    /// [`Frames::wake`] on.
    pub fn new(work: impl FnMut() -> bool + 'static) -> Self {
        let inner = Rc::new(Inner {
            work: RefCell::new(Box::new(work)),
            on_frame: RefCell::new(None),
            request_id: Cell::new(None),
        });
        let weak = Rc::downgrade(&inner);
        *inner.on_frame.borrow_mut() = Some(Closure::new(move || run_frame(&weak)));
        Self(inner)
    }

    /// Schedules the work for the next frame.
    pub fn wake(&self) {
        self.0.request_frame();
    }
}

impl Inner {
    fn request_frame(&self) {
        if self.request_id.get().is_some() {
            return;
        }
        if let Some(on_frame) = &*self.on_frame.borrow() {
            let request_id =
                dom::window().request_animation_frame(on_frame.as_ref().unchecked_ref());
            self.request_id.set(request_id.ok());
        }
    }
}

fn run_frame(inner: &Weak<Inner>) {
    if let Some(inner) = inner.upgrade() {
        inner.request_id.set(None);
        if (inner.work.borrow_mut())() {
            inner.request_frame();
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        if let Some(request_id) = self.0.request_id.take() {
            let _ = dom::window().cancel_animation_frame(request_id);
        }
    }
}

/// Calls `step` until the work is done or `budget_ms` has passed. Returns true if it is done.
pub fn within(budget_ms: f64, mut step: impl FnMut() -> bool) -> bool {
    let start_ms = dom::clock_ms();
    loop {
        if step() {
            return true;
        }
        if dom::clock_ms() - start_ms >= budget_ms {
            return false;
        }
    }
}
