//! Chooses the lesson or the path to suggest when a learner finishes one.

use faultline_curriculum::Lesson;
use faultline_curriculum::outline::Outline;
use faultline_curriculum::roadmap::Path;

use super::Journey;

impl Journey<'_> {
    /// The next unfinished lesson of a path after this one, or else the first that was left out.
    pub fn unfinished_after(&self, path: &Path, lesson: &Lesson) -> Option<&'static Lesson> {
        let lessons = self.lessons(Some(path));
        let index = lessons.iter().position(|other| other.slug == lesson.slug)?;
        let others = lessons[index + 1..].iter().chain(&lessons[..index]);
        others.copied().find(|other| !self.is_finished(other))
    }

    /// Once the learner's path is finished, another to take, with its next lesson. A path whose
    /// next lesson is optional is chosen last, because such lessons may need programming, which not
    /// everybody can do. Otherwise, one whose next lesson is in the same track is preferred.
    pub fn next_path(&self, outline: &Outline) -> Option<(&'static Path, &'static Lesson)> {
        let finished = self.path().filter(|path| self.has_finished(path))?;
        let track = &self.course.lesson(finished.lessons.last()?)?.track;
        let paths = self.roadmap.paths.iter();
        paths
            .filter(|path| !self.has_finished(path))
            .filter_map(|path| Some((path, self.next_on(path)?)))
            .min_by_key(|(_, lesson)| (outline.is_optional(&lesson.slug), lesson.track != *track))
    }

    /// Whether every lesson of a path is finished.
    pub fn has_finished(&self, path: &Path) -> bool {
        let lessons = self.lessons(Some(path));
        lessons.iter().all(|lesson| self.is_finished(lesson))
    }
}
