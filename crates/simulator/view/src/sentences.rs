//! Text alternatives of views, for screen readers, live regions and tests.
//!
//! [`view`] gives the summary first, and then the details.

mod panels;
mod picture;
mod spacetime;
mod words;

pub(crate) use picture::{block, link};
pub use spacetime::{
    push_space_time_event, push_space_time_mark, push_space_time_message, space_time,
};

use crate::panel::{Panel, View};

/// Describes a whole view: its title and headline, its stage, each panel's summary, and then each
/// panel's details.
#[must_use]
pub fn view(view: &View) -> Vec<String> {
    let mut out = Vec::new();
    if !view.title.is_empty() {
        let mut title = String::from(&*view.title);
        if !view.term.is_empty() {
            title.push_str(", ");
            title.push_str(&view.term);
        }
        out.push(picture::with_full_stop(title));
    }
    out.extend(headline(view));
    picture::details(&view.stage, &mut out);
    for panel in &view.panels {
        panels::summary(panel, &mut out);
    }
    for panel in &view.panels {
        panels::details(panel, &mut out);
    }
    out
}

/// The mechanism: the cluster, then what the system draws around it.
#[must_use]
pub fn mechanism(view: &View) -> Vec<String> {
    let mut out = vec![panels::cluster(&view.cluster)];
    out.extend(view.mechanism.describe());
    out
}

/// The headline in words, e.g. "74.6% 746 of 1,000 keys moved."; `None` if the view has none.
#[must_use]
pub fn headline(view: &View) -> Option<String> {
    let words = picture::block(&view.headline);
    (!words.is_empty()).then(|| picture::with_full_stop(words))
}

/// Describes one panel: its summary, then its details.
#[must_use]
pub fn panel(panel: &Panel) -> Vec<String> {
    let mut out = Vec::new();
    panels::summary(panel, &mut out);
    panels::details(panel, &mut out);
    out
}
