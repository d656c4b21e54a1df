//! The studio's markup. Everything below this module loads on demand.

mod board;
mod charts;
mod designs;
mod follow;
mod inspector;
mod load;
mod palette;
mod screen;
mod search;
mod sender;
mod setting;
mod side;
mod text;
mod top;
mod undo_keys;

use std::cell::Cell;

use faultline_session::Session;
use futures_util::future::join3;
use web_sys::File;
use yew::html::Scope;

use super::LessonPage;
use super::view::LoadedActivity;
use crate::app::dom;
use crate::content::{Unloaded, load_style};
use crate::lazy::lazy;

pub const ADDRESS: &str = "#/studio";

type Start = fn(&Session, &Scope<LessonPage>) -> LoadedActivity;

thread_local! {
    static START: Cell<Option<Start>> = const { Cell::new(None) };
    /// A design's file that was dropped on the page, until the studio has opened.
    static DROPPED: Cell<Option<File>> = const { Cell::new(None) };
}

lazy! { studio_page:
    fn starter() -> Result<Start, Unloaded> {
        Ok(load::start)
    }
}

/// Loads the studio's code and style sheets.
pub(super) async fn load() -> Result<(), Unloaded> {
    let (start, style, follow) = join3(
        starter(),
        load_style("studio/style.css"),
        load_style("studio/follow.css"),
    )
    .await;
    START.set(Some(start?));
    style.and(follow)
}

/// The studio around a session, provided that it has been loaded.
pub(super) fn start(session: &Session, page: &Scope<LessonPage>) -> Option<LoadedActivity> {
    START.get().map(|start| start(session, page))
}

/// Goes to the studio, and opens a design's file there.
pub fn open_file(file: File) {
    DROPPED.set(Some(file));
    dom::go(ADDRESS);
}

/// The names and titles of systems, with the studio at their head.
pub fn before(systems: &[(String, String)]) -> impl Iterator<Item = (&str, &str)> {
    let others = systems.iter().filter(|(name, _)| name != "studio");
    std::iter::once(("studio", "Studio: design your own"))
        .chain(others.map(|(name, title)| (name.as_str(), title.as_str())))
}
