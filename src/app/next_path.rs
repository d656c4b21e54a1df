//! The link to the next path, offered at the end of a path's last lesson and on the home page.

use std::rc::Rc;

use faultline_curriculum::Lesson;
use faultline_curriculum::roadmap::Path;
use yew::Callback;

use super::el::{El, el};
use super::journey::{ChosenPath, Journey, resume};

/// A link to a path's next lesson, which also puts the learner on that path.
pub(crate) fn link(
    journey: &Journey,
    chosen_path: &Rc<ChosenPath>,
    (path, lesson): (&'static Path, &Lesson),
) -> El {
    let chosen_path = Rc::clone(chosen_path);
    el("a")
        .set("href", resume(journey, lesson))
        .on_click(Callback::from(move |_| chosen_path.choose(&path.id)))
        .text(format!("Next path: {}", path.title))
}
