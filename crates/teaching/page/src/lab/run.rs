//! A student's run on its way to the instructor.
//!
//! An ordinary link contains the run's program. Here the student's page removes the program, and
//! the instructor's page restores it from its own copy of the lesson, so no code is sent or
//! accepted.

use std::fmt;

use faultline_lesson::Lesson;
use faultline_session::sharing::Address;

use super::own_text::anonymise_designs;
use crate::LessonState;

/// A run as it is sent to the instructor: a link with the program removed.
#[derive(Clone, Debug, PartialEq)]
pub struct SentRun {
    /// Its address, from the `#` on.
    pub link: String,
    /// Which of the lesson's own programs it runs, if any.
    pub program: Option<usize>,
}

/// Why a run is not sent, or not opened.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Refusal {
    /// It needs a program that is not the lesson's.
    OwnProgram,
    /// It does not fit in a link.
    TooLarge,
    /// It arrived with a program in it.
    HasCode,
    /// It is not a run that this site can open.
    Unreadable,
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::OwnProgram => {
                "This run needs the program in your editor, and code is never sent."
            }
            Self::TooLarge => "This run is too large to send.",
            Self::HasCode => "This run contains a program, so it was not opened.",
            Self::Unreadable => "This run is damaged, or comes from another version of the course.",
        })
    }
}

impl SentRun {
    /// The run on a student's stage.
    ///
    /// # Errors
    /// It needs the student's program, or is too large.
    pub fn of(page: &LessonState) -> Result<Self, Refusal> {
        let mut saved = page.session().saved();
        let code = std::mem::take(&mut saved.run.code);
        let program = if code.is_empty() || code == page.session().system().source() {
            None
        } else {
            // The instructor has only the published lesson, so refuse a program that comes from a
            // story or an edited copy.
            let index = programs(page.lesson()).position(|program| *program == code);
            Some(
                index
                    .filter(|_| page.content.is_course_lesson() && page.content.copy().is_none())
                    .ok_or(Refusal::OwnProgram)?,
            )
        };
        anonymise_designs(page, &mut saved.run)?;
        let address = Address::of_saved(&saved, false).map_err(|_| Refusal::TooLarge)?;
        Ok(Self {
            link: address.to_string(),
            program,
        })
    }

    /// The slug of the lesson, or the name of the system, that it claims to be from.
    pub fn slug(&self) -> Option<String> {
        match Address::parse(&self.link) {
            Ok(Address::Lesson { slug, .. }) => Some(slug),
            _ => None,
        }
    }

    /// The address at which the instructor replays it, given the course's lesson of that
    /// [slug](Self::slug). It is made afresh from the run, so nothing else in the link survives.
    ///
    /// # Errors
    /// It is damaged, or brings a program.
    pub fn replay(&self, lesson: Option<&Lesson>) -> Result<Address, Refusal> {
        let address = Address::parse(&self.link).map_err(|_| Refusal::Unreadable)?;
        let saved = address.saved(&|_| None).ok().flatten();
        let mut saved = saved.ok_or(Refusal::Unreadable)?;
        if !saved.run.code.is_empty() {
            return Err(Refusal::HasCode);
        }
        if let Some(index) = self.program {
            let program = lesson.and_then(|lesson| programs(lesson).nth(index));
            saved
                .run
                .code
                .clone_from(program.ok_or(Refusal::Unreadable)?);
        }
        Address::of_saved(&saved, false).map_err(|_| Refusal::Unreadable)
    }
}

/// The programs that a lesson runs by itself. Solutions are not among them.
fn programs(lesson: &Lesson) -> impl Iterator<Item = &String> {
    let steps = lesson.steps.iter().filter(|step| !step.by_code);
    let actions = steps.map(|step| &step.action).chain(&lesson.failures);
    std::iter::once(&lesson.opening.code)
        .chain(actions.map(|action| &action.code))
        .chain(lesson.puzzles.iter().map(|puzzle| &puzzle.par.code))
}
