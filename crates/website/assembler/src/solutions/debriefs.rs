//! Lessons without what follows their design briefs, which shows and describes a winning design.

use faultline_compiler::{Selection, brief_step_of};
use faultline_curriculum::{Block, Course, Inline, Step};
use faultline_run::Action;

use super::Withheld;

const NOTICE: &str = "The debrief describes a solution, so it is not published on this site.";

/// Leaves the starter on the stage after each brief. The steps keep their ids, for saved progress.
pub fn withhold_debriefs(selection: &Selection, course: &mut Course, withheld: &mut Withheld) {
    let notice = || vec![Inline::Text(NOTICE.to_owned())];
    for lesson in &mut course.lessons {
        let Some(brief) = brief_step_of(selection.files(), lesson) else {
            continue;
        };
        for step in &mut lesson.steps[brief + 1..] {
            *step = Step {
                id: step.id.clone(),
                event: "That completes the brief.".to_owned(),
                say: notice(),
                staging: step.staging.clone(),
                ..Step::default()
            };
            step.staging.follow.clear();
        }
        let last = lesson.steps.len() - 1;
        for step in &mut lesson.steps[brief..last] {
            step.checks.clear();
            step.action = Action {
                label: "Continue".to_owned(),
                ..Action::default()
            };
        }
        lesson.remember = vec![Block::Paragraph(notice())];
        lesson.reference = None;
        lesson.failures.clear();
        lesson.notes.clear();
        withheld.notes.push(format!("{}: the debrief", lesson.slug));
    }
}
