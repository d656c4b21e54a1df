//! Access to the open lesson from outside its component, for *Share*, the live lab and the editor's
//! preview.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use faultline_page::{Effect, LessonState};
use yew::html::Scope;

use super::{LessonPage, Msg};
use crate::app::dom;

/// A change to the lesson's state for which there is no message. It returns the effects to perform.
pub type Act = Box<dyn FnOnce(&mut LessonState) -> Vec<Effect>>;

/// Read access to a lesson's state that does not keep the state alive.
#[derive(Clone, Default)]
pub struct StateReader(Weak<RefCell<LessonState>>);

impl StateReader {
    pub(super) fn new(state: &Rc<RefCell<LessonState>>) -> Self {
        Self(Rc::downgrade(state))
    }

    /// Reads the state; `None` if it has been dropped or is being changed.
    pub fn read<T>(&self, query: impl FnOnce(&LessonState) -> T) -> Option<T> {
        let state = self.0.upgrade()?;
        let state = state.try_borrow().ok()?;
        Some(query(&state))
    }
}

impl PartialEq for StateReader {
    fn eq(&self, other: &Self) -> bool {
        self.0.ptr_eq(&other.0)
    }
}

thread_local! {
    /// The open lesson. It is global because the listeners that answer the live lab's script and
    /// the editor's window belong to no component.
    static OPEN: RefCell<Option<(StateReader, Scope<LessonPage>)>> = const { RefCell::new(None) };
}

/// Records which lesson is open, if any, and announces that it has been rendered or closed.
pub(super) fn note(open: Option<(&Rc<RefCell<LessonState>>, &Scope<LessonPage>)>) {
    OPEN.set(open.map(|(state, page)| (StateReader::new(state), page.clone())));
    dom::announce("lesson-changed");
}

/// Reads the open lesson's state; `None` if no lesson is open.
pub fn read<T>(query: impl FnOnce(&LessonState) -> T) -> Option<T> {
    let (state, _) = OPEN.with_borrow(Clone::clone)?;
    state.read(query)
}

/// Changes the open lesson's state, and has its page perform the effects.
pub fn act(act: Act) {
    if let Some((_, page)) = OPEN.with_borrow(Clone::clone) {
        page.send_message(Msg::Act(act));
    }
}
