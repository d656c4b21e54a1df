//! The link decoders. They load on demand, since most visits begin without a link.

use faultline_course::{Address, Lesson, LinkError, Run, RunError, SavedRun, playground};
use faultline_systems::SystemInfo;

use super::{Unloaded, systems};
use crate::lazy::lazy;

/// What an address holds.
#[derive(Default)]
pub struct Held {
    /// A story, to be shown instead of the lesson.
    pub story: Option<Lesson>,
    pub run: Option<SavedRun>,
    /// The story's runs that have a fingerprint.
    pub expected: Vec<SavedRun>,
}

pub struct Reader {
    pub read: fn(&Address, &Lesson) -> Result<Held, LinkError>,
    pub first_run: fn(&Address) -> Result<Run, RunError>,
    pub playground: fn(&SystemInfo) -> Run,
    pub standalone: fn(&Run, &SystemInfo) -> Lesson,
}

lazy! { link:
    pub fn load() -> Result<Reader, Unloaded> {
        Ok(Reader { read, first_run, playground: playground::opening, standalone: Lesson::standalone })
    }
}

fn read(address: &Address, lesson: &Lesson) -> Result<Held, LinkError> {
    let mut run = address.saved(&|slug| (slug == lesson.slug).then(|| lesson.opening.clone()))?;
    if let Some(saved) = &mut run {
        // A bare system's run names no lesson, and the session finds its frame by that name.
        saved.run.lesson.clone_from(&lesson.slug);
    }
    let steps = address.saved_story()?.unwrap_or_default().steps.into_iter();
    Ok(Held {
        story: address.story(lesson)?,
        run,
        expected: steps
            .filter(|step| step.fingerprint.is_some())
            .map(SavedRun::from)
            .collect(),
    })
}

/// The run in an address, or else the first one of its story.
fn first_run(address: &Address) -> Result<Run, RunError> {
    let run = match (address.run()?, address.saved_story()?, address) {
        (Some(run), ..) => run,
        (None, Some(mut story), Address::Lesson { slug, .. }) => Run {
            lesson: slug.clone(),
            ..story.steps.swap_remove(0).moment
        },
        _ => return Err(LinkError::NoRun.into()),
    };
    // Asking the registry would pull every system into this part.
    let names: Vec<&str> = systems().iter().map(|(name, _)| name.as_str()).collect();
    if names.contains(&run.system.as_str()) {
        return Ok(run);
    }
    Err(RunError::UnknownSystem {
        given: run.system,
        allowed: names.join(", "),
    })
}
