//! The instructor's edited copy of a lesson that is currently open. Its goals, questions and tests
//! are used in place of the original lesson's.

use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::Arc;

use faultline_lesson::outline::Outline;
use faultline_session::sharing::Address;

use super::{LoadFailed, Loaded, OpenError};
use crate::app::dom;
use crate::lazy::lazy;

/// The open copy's data, as the rest of the page uses it.
pub struct OpenCopy {
    /// The encoded edits, as they appear in the copy's address.
    pub code: String,
    /// Files of the folder `course`, by name.
    pub files: Vec<(String, Vec<u8>)>,
    /// The course's outline, with this copy in place of its lesson.
    pub outline: Arc<Outline>,
    /// Set if it is a story whose steps have scenes.
    pub story: Option<&'static crate::lesson_page::story::StoryParts>,
}

thread_local! {
    /// The copy that was opened last. It is global because it overlays the course's files for every
    /// download, and because the preview frame's listener, which belongs to no component, replaces
    /// it.
    static OPEN: RefCell<Option<Rc<OpenCopy>>> = const { RefCell::new(None) };
}

/// Notes that a copy has been opened.
pub fn note(copy: OpenCopy) {
    OPEN.set(Some(Rc::new(copy)));
}

/// The copy that was opened last, provided that the current address still contains its encoded
/// edits.
pub fn current() -> Option<Rc<OpenCopy>> {
    let copy = OPEN.with_borrow(Clone::clone)?;
    dom::fragment().contains(&copy.code).then_some(copy)
}

/// The copy's version of a file, if it has one.
pub fn file(name: &str) -> Option<Vec<u8>> {
    let copy = current()?;
    let (_, bytes) = copy.files.iter().find(|(file_name, _)| file_name == name)?;
    Some(bytes.clone())
}

/// Adds the open copy's encoded edits to the address of a step or run, so that the link opens the
/// copy and not the original lesson.
pub fn within(address: String) -> String {
    match current() {
        Some(copy) => format!("{address}&story={}", copy.code),
        None => address,
    }
}

type Opening = Pin<Box<dyn Future<Output = Result<Loaded, OpenError>>>>;

lazy! { lesson_copy:
    fn opener() -> Result<fn(Address) -> Opening, LoadFailed> {
        Ok(|address| Box::pin(crate::editor::linked::open(address)))
    }
}

/// Loads the lesson with the address's edits applied.
pub(super) async fn load(address: &Address) -> Result<Loaded, OpenError> {
    opener().await?(address.clone()).await
}
