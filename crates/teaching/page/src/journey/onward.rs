//! Chooses the lesson or the path to take next, for the home page and the end of a lesson alike.

use faultline_lesson::Lesson;
use faultline_lesson::outline::Outline;
use faultline_lesson::path::Path;

use super::Journey;

/// Where the end of a lesson leads.
#[derive(Clone, Copy, Default)]
pub struct Onward {
    /// The next lesson; none if there is no other to take.
    pub lesson: Option<&'static Lesson>,
    /// The other branch, where the course forks into optional lessons and core ones.
    pub alternative: Option<&'static Lesson>,
}

impl Onward {
    fn to(lesson: Option<&'static Lesson>) -> Self {
        Self {
            lesson,
            alternative: None,
        }
    }
}

impl Journey<'_> {
    /// Where the home page leads: back into a lesson that was left in the middle, or else
    /// [on](Self::after) from the latest one. None once every lesson is finished.
    pub fn next(&self, outline: &Outline) -> Option<&'static Lesson> {
        self.interrupted().or_else(|| match self.just_finished() {
            Some(lesson) => self.after(lesson, outline).lesson,
            None => self.first_left(outline),
        })
    }

    /// Where a learner goes from the end of a lesson: to the next unfinished one on their path or,
    /// if this one is not on it, in the course, and failing that to whatever is left.
    pub fn after(&self, lesson: &Lesson, outline: &Outline) -> Onward {
        let in_course = self.in_course(lesson, outline, |other| !self.is_finished(other));
        let left = || (self.first_left(outline)).filter(|other| other.slug != lesson.slug);
        match self.path_through(lesson) {
            Some(path) => {
                let next = self.unfinished_after(path, lesson).or_else(left);
                Onward::to(next.or(in_course.lesson))
            }
            None if in_course.lesson.is_some() => in_course,
            None => Onward::to(left()),
        }
    }

    /// Where a class goes from the end of a lesson, whatever its presenter has finished.
    pub fn in_order(&self, lesson: &Lesson, outline: &Outline) -> Onward {
        match self.path_through(lesson) {
            Some(_) => Onward::to(self.following(lesson)),
            None => self.in_course(lesson, outline, |_| true),
        }
    }

    /// The lesson of a path to take next. It follows on from the latest lesson if that is on the
    /// path, and is otherwise one that was begun, or else the first that was not.
    pub fn next_on(&self, path: &Path) -> Option<&'static Lesson> {
        let lessons = self.lessons(Some(path)).into_iter();
        let unfinished = lessons.filter(|lesson| !self.is_finished(lesson));
        self.interrupted()
            .filter(|lesson| path.lessons.contains(&lesson.slug))
            .or_else(|| self.unfinished_after(path, self.just_finished()?))
            .or_else(|| unfinished.min_by_key(|lesson| !self.is_begun(lesson)))
    }

    fn just_finished(&self) -> Option<&'static Lesson> {
        self.latest().filter(|lesson| self.is_finished(lesson))
    }

    /// An unfinished lesson of the learner's path, of another path, or else of the course.
    fn first_left(&self, outline: &Outline) -> Option<&'static Lesson> {
        let steps_done = |lesson: &Lesson| {
            if self.is_finished(lesson) {
                lesson.steps.len()
            } else {
                self.steps_done(lesson).0
            }
        };
        self.path()
            .and_then(|path| self.next_on(path))
            .or_else(|| self.next_path(outline).map(|(_, lesson)| lesson))
            .or_else(|| outline.next(self.course, &steps_done))
    }

    /// The next of the course's lessons that `is_due` accepts. An optional one comes first only
    /// after another optional one, and is otherwise the alternative to the next core lesson.
    fn in_course(
        &self,
        lesson: &Lesson,
        outline: &Outline,
        is_due: impl Fn(&Lesson) -> bool,
    ) -> Onward {
        let lessons = self.lessons(None).into_iter();
        let later = lessons
            .skip_while(|other| other.slug != lesson.slug)
            .skip(1);
        let mut later = later.filter(|other| is_due(other)).peekable();
        let optional = later.next_if(|other| outline.is_optional(&other.slug));
        let core = later.find(|other| !outline.is_optional(&other.slug));
        let (lesson, alternative) = match optional {
            Some(_) if outline.is_optional(&lesson.slug) => (optional, core),
            _ => (core, optional),
        };
        Onward {
            lesson,
            alternative,
        }
    }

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
        let paths = self.course.paths.iter();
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
