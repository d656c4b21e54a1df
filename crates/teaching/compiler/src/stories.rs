//! The stories that a site publishes: ours, and those in the course's folder `edits`.

use faultline_lesson::Course;
use faultline_run::{MAX_NAME_BYTES, is_name};
use faultline_saved_work::edits::{Edited, Edits, Original, SUFFIX};

use crate::Selection;

const READY_MADE_NAME: &str = "production";
const READY_MADE: &str = include_str!("stories/production.edits.toml");

/// The name under which a story's file is published, if that can stand in an address.
pub(crate) fn name_of(path: &str) -> Option<&str> {
    let file = path.rsplit('/').next()?;
    let name = file.strip_suffix(SUFFIX).or(file.strip_suffix(".toml"))?;
    ((1..=MAX_NAME_BYTES).contains(&name.len()) && is_name(name)).then_some(name)
}

impl Selection {
    /// A story as it is shown on a site with this course.
    pub fn story(&self, course: &Course, edits: &Edits) -> Edited {
        let slugs = self.known().into_iter().map(str::to_owned).collect();
        let original = Original::of_stories(course.systems(), slugs);
        let original = original.expect("a course has every built-in system");
        original.apply(edits)
    }

    /// The published stories by name. Ours comes last, without the steps of any protocol that the
    /// course lacks, and gives way to one of the same name.
    pub fn stories(&self, course: &Course) -> Vec<(&str, Edits)> {
        let own = self.edits.iter().filter_map(|file| {
            let edits = file
                .edits
                .as_ref()
                .ok()
                .filter(|edits| edits.has_scenes())?;
            Some((name_of(&file.path)?, edits.clone()))
        });
        let mut stories: Vec<_> = own.collect();
        if stories.iter().all(|(name, _)| *name != READY_MADE_NAME) {
            let mut ours = Edits::from_text(READY_MADE).expect("a test reads this story");
            let systems = course.systems();
            (ours.steps).retain(|step| systems.iter().any(|system| system.name == step.system()));
            stories.push((READY_MADE_NAME, ours));
        }
        stories
    }
}
