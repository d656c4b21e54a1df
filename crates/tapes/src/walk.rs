//! Takes a lesson's steps as the page does, so that it makes the same requests.

use faultline_course::{Course, Lesson, Session, Step};

use crate::Result;
use crate::shelf::Shelf;

/// Records the opening, every step's moment and what its button leads to. Where the learner writes
/// a program, that is the one in the editor and then the solution.
pub fn lesson(lesson: &Lesson, shelf: &Shelf) -> Result<()> {
    let has_code = |step: &Step| !step.action.code.is_empty();
    if lesson.opening.code.is_empty() && !lesson.steps.iter().any(has_code) {
        return Ok(());
    }
    let course = Course::of(lesson.clone());
    let mut session = Session::open(&course, lesson.opening.clone())?;
    play(&mut session, shelf)?;
    let count = lesson.steps.len();
    let first_task = lesson.steps.iter().position(|step| step.by_code);
    // First as a reader who skips ahead and writes nothing, then as one who solves each task.
    for (first, solves) in [(0, false), (first_task.unwrap_or(count), true)] {
        for (index, step) in lesson.steps.iter().enumerate().skip(first) {
            session.go_to_step(index)?;
            play(&mut session, shelf)?;
            session.take_step()?;
            play(&mut session, shelf)?;
            if solves && step.by_code {
                session.run_step(lesson.solution(Some(step)))?;
                play(&mut session, shelf)?;
            }
        }
    }
    Ok(())
}

fn play(session: &mut Session, shelf: &Shelf) -> Result<()> {
    if let Some(request) = session.wanted_recording() {
        session.play(shelf.get(&request)?)?;
    }
    Ok(())
}
