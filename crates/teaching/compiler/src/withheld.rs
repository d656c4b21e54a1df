//! The steps and challenges that a site does not publish.
//!
//! Sweeps and articles are read from a lesson's files, so the list of withheld ids is
//! stored as one more file.

use faultline_lesson::Lesson;
use faultline_lesson::parser::Files;

use crate::Selection;

fn path(slug: &str) -> String {
    format!("{slug}/.withheld")
}

/// Leaves out the goal, the sweep, the slider, the captions and the article's text that belong to
/// each of a lesson's ids.
pub fn withhold(selection: &mut Selection, lesson: &mut Lesson, ids: &[String]) {
    selection.files.insert(path(&lesson.slug), ids.join("\n"));
    // An incident cannot be played without the goals of all its steps.
    if (lesson.goals.iter()).any(|goal| !goal.is_challenge() && ids.contains(&goal.id)) {
        lesson.incident = None;
    }
    let mut goals = lesson.goals.to_vec();
    goals.retain(|goal| !ids.contains(&goal.id));
    lesson.set_goals(goals);
    let mut leads_to_withheld = false;
    for step in lesson.steps.iter_mut().rev() {
        let is_withheld = ids.contains(&step.id);
        if is_withheld {
            step.slider = None;
            step.shows_sweep = false;
            step.is_brief = false;
        }
        // A step's captions describe the way to the next step.
        if is_withheld || leads_to_withheld {
            step.captions.clear();
        }
        leads_to_withheld = is_withheld;
    }
}

/// Whether a step or a challenge has been [withheld](withhold).
pub fn is_withheld(files: &Files, slug: &str, id: &str) -> bool {
    let list = files.get(&path(slug));
    list.is_some_and(|list| list.lines().any(|line| line == id))
}
