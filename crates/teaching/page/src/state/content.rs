//! The lesson that is being shown, which only an editor's preview or a story's next scene changes
//! while the page is open.

use std::rc::Rc;

use faultline_lesson::{Annotations, Lesson, MainPart};

/// Where the page is, which decides what it may do.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Placement {
    /// At an address of its own.
    Page,
    /// In a frame of somebody else's page.
    Embedded,
    /// In a frame of its lesson's article, for one goal.
    Article,
    /// Hosting a [guest](crate::opening::Opening::guest) activity, which has taken the page over.
    Guest,
}

/// A lesson, story or playground, with what belongs to it.
pub struct Content {
    lesson: Rc<Lesson>,
    is_in_course: bool,
    next_lesson: Option<&'static str>,
    placement: Placement,
    is_preview: bool,
}

impl Content {
    pub(crate) fn new(
        lesson: Rc<Lesson>,
        is_in_course: bool,
        next_lesson: Option<&'static str>,
        placement: Placement,
    ) -> Self {
        Self {
            lesson,
            is_in_course,
            next_lesson,
            placement,
            is_preview: false,
        }
    }

    pub(crate) fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }

    pub(crate) fn reword(&mut self, lesson: Rc<Lesson>) {
        self.lesson = lesson;
        self.is_preview = true;
    }

    /// Takes the same story at another scene.
    pub(crate) fn restage(&mut self, lesson: Rc<Lesson>) {
        self.lesson = lesson;
    }

    pub(crate) fn is_preview(&self) -> bool {
        self.is_preview
    }

    pub(crate) fn is_unannounced(&self, step: &str) -> bool {
        self.annotations()
            .is_some_and(|annotations| annotations.is_unannounced(step))
    }

    pub(crate) fn adds_question(&self, step: &str) -> bool {
        self.annotations()
            .is_some_and(|annotations| annotations.adds_question(step))
    }

    /// If the lesson is an edited copy, the code of its link.
    pub fn copy(&self) -> Option<&str> {
        self.annotations()?.copy.as_deref()
    }

    pub(crate) fn is_reworded(&self, step: &str) -> bool {
        self.annotations()
            .is_some_and(|annotations| annotations.rewords(step))
    }

    /// The language of a step's text, if it is not English.
    pub fn lang_of(&self, step: &str) -> Option<&str> {
        self.annotations()?.lang_of(step)
    }

    /// How it differs from its original, if it has been edited.
    pub fn annotations(&self) -> Option<&Annotations> {
        self.lesson.annotations.as_ref()
    }

    /// The lesson, unless it is embedded. An embedded stage has no room for a goal or for the recap
    /// that ends the main part, so it shows one undivided series of steps.
    fn unless_embedded(&self) -> Option<&Lesson> {
        (self.placement != Placement::Embedded).then_some(&*self.lesson)
    }

    /// The ids of the goals that can be played here.
    pub fn goal_ids(&self) -> &[String] {
        self.unless_embedded()
            .map_or(&[], |lesson| &lesson.goal_ids)
    }

    /// If it is played as an incident, the id of the step in which the cause is named.
    pub fn diagnosis(&self) -> Option<&String> {
        self.unless_embedded()?.diagnosis.as_ref()
    }

    pub(crate) fn main_part(&self) -> Option<MainPart> {
        self.unless_embedded()?.main_part
    }

    /// Where it is shown.
    pub fn placement(&self) -> Placement {
        self.placement
    }

    /// Whether it is one goal in an article, from which no step of the lesson can be reached.
    pub fn is_in_article(&self) -> bool {
        self.placement == Placement::Article
    }

    /// Whether it is a story: steps that a user wrote, rather than the course's.
    pub fn is_story(&self) -> bool {
        self.lesson.story.is_some()
    }

    /// Whether it is a system without a lesson or a story.
    pub fn is_playground(&self) -> bool {
        !self.is_in_course && !self.is_story()
    }

    /// Whether it is one of the course's lessons or a copy of one, which keep progress.
    pub fn is_course_lesson(&self) -> bool {
        self.is_in_course && !self.is_story()
    }

    /// Its title.
    pub fn title(&self) -> String {
        if !self.is_playground() {
            self.lesson.title.clone()
        } else if self.lesson.opening.system == "studio" {
            "Studio".to_owned()
        } else {
            format!("Playground: {}", self.lesson.title)
        }
    }

    /// The index of the first step of its "Go deeper" part.
    pub fn deeper_start(&self) -> Option<usize> {
        self.main_part().map(|part| part.steps)
    }

    /// The number of steps shown to a reader at this step. The optional ones count once they begin.
    pub fn step_count(&self, step: usize) -> usize {
        self.deeper_start()
            .filter(|start| step < *start)
            .unwrap_or(self.lesson.steps.len())
    }

    /// Where a step is, such as "Step 2 of 11".
    pub fn place(&self, step: usize) -> String {
        format!("Step {} of {}", step + 1, self.step_count(step))
    }

    /// Whether a step leads to the closing questions and the recap.
    pub(crate) fn ends_at(&self, step: usize) -> bool {
        step + 1 == self.step_count(step)
    }

    /// Whether a step's main button leads anywhere. An embedded lesson has no editor and no recap.
    pub fn can_continue_from(&self, step: usize) -> bool {
        let is_exercise = self.lesson.steps.get(step).is_some_and(|step| step.by_code);
        self.placement != Placement::Embedded
            || self.is_story()
            || !(is_exercise || self.ends_at(step))
    }

    /// The name of the page that follows the last step.
    pub fn ending(&self) -> &'static str {
        if self.lesson.questions.is_empty() {
            "Recap"
        } else {
            "Check yourself"
        }
    }

    /// Whether it has a goal of this id.
    pub fn has_goal(&self, id: &str) -> bool {
        self.goal_ids().iter().any(|goal| goal == id)
    }

    pub(crate) fn is_incident(&self) -> bool {
        self.diagnosis().is_some()
    }

    /// Whether an incident has its diagnosis step. An edited copy may skip that step, and then has
    /// no cause to keep secret.
    pub(crate) fn has_diagnosis_step(&self) -> bool {
        self.diagnosis().is_some_and(|id| self.has_goal(id))
    }

    pub(crate) fn may_have_brief(&self) -> bool {
        self.lesson.opening.system == "studio" && !self.goal_ids().is_empty()
    }

    pub(crate) fn has_sweep(&self, step: &str) -> bool {
        (self.lesson.steps.iter()).any(|known| known.id == step && known.shows_sweep)
    }

    pub(crate) fn next_lesson(&self) -> Option<&'static str> {
        self.next_lesson
    }
}
