//! Creates the studio's activity, and connects it to the browser's storage.

use std::rc::Rc;

use faultline_page::studio::Studio;
use faultline_page::studio::library::Storage;
use faultline_saved_work::Store;
use faultline_session::Session;
use web_sys::File;
use yew::html::Scope;

use super::designs;
use super::screen::StudioView;
use super::sender::Sender;
use crate::app::dom;
use crate::app::storage::Local;
use crate::lesson_page::LessonPage;
use crate::lesson_page::view::LoadedActivity;

pub fn start(session: &Session, page: &Scope<LessonPage>, file: Option<File>) -> LoadedActivity {
    if let Some(file) = file {
        designs::open_file(file, Sender(page.clone()));
    }
    LoadedActivity {
        activity: Box::new(Studio::new(session, Rc::new(Local))),
        draw: |page| {
            let studio = page.state.activity().get()?;
            let sender = Sender(page.link.clone());
            Some(
                StudioView {
                    page,
                    studio,
                    sender,
                    pointer: None,
                }
                .screen(),
            )
        },
    }
}

impl Storage for Local {
    fn store(&self) -> &dyn Store {
        self
    }

    fn now_ms(&self) -> u64 {
        dom::now_ms()
    }
}
