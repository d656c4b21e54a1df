//! The studio's markup. Everything below this module loads on demand.

mod board;
mod brief;
mod charts;
mod designs;
mod drills;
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

use faultline_page::share::image::Subject;
use faultline_session::Session;
use faultline_view::theme::Theme;
use futures_util::future::join;
use web_sys::File;
use yew::html::Scope;

use super::LessonPage;
use super::goal::Loading;
use super::view::LoadedActivity;
use crate::app::dom;
use crate::app::handover::Handover;
use crate::content::{LoadFailed, load_style};
use crate::lazy::lazy;

pub const ADDRESS: &str = "#/studio";

/// Creates the studio around a session, and opens a design's file in it if one is given.
pub(super) type Start = fn(&Session, &Scope<LessonPage>, Option<File>) -> LoadedActivity;
type Export = fn(&Subject, &Session, &Theme) -> String;

lazy! { studio_page:
    fn starter() -> Result<(Start, Export), LoadFailed> {
        Ok((load::start, Subject::design_svg))
    }
}

lazy! { studio_brief:
    fn brief_loader() -> Result<fn(String) -> Loading, LoadFailed> {
        Ok(|slug| Box::pin(brief::load(slug)))
    }
}

/// Loads the studio's code and style sheets.
pub(super) async fn load() -> Result<Start, LoadFailed> {
    let (start, styles) = join(starter(), load_styles()).await;
    styles?;
    Ok(start?.0)
}

/// Loads the code that exports a design as a picture, which *Share* needs only for designs.
///
/// # Errors
/// It did not load.
pub async fn exporter() -> Result<Export, LoadFailed> {
    Ok(starter().await?.1)
}

async fn load_styles() -> Result<(), LoadFailed> {
    let (style, follow) = join(
        load_style("studio/style.css"),
        load_style("studio/follow.css"),
    )
    .await;
    style.and(follow)
}

/// Loads the activity that plays the design briefs of the lesson with this slug.
pub(super) async fn load_briefs(slug: String) -> Result<LoadedActivity, LoadFailed> {
    brief_loader().await?(slug).await
}

/// Goes to the studio, and opens a design's file there.
pub fn open_file(file: File, handover: &Handover) {
    handover.design_file.set(Some(file));
    dom::go(ADDRESS);
}

/// The names and titles of `systems`, with the studio first.
pub fn with_studio_first(systems: &[(String, String)]) -> impl Iterator<Item = (&str, &str)> {
    let others = systems.iter().filter(|(name, _)| name != "studio");
    std::iter::once(("studio", "Studio: design your own"))
        .chain(others.map(|(name, title)| (name.as_str(), title.as_str())))
}
