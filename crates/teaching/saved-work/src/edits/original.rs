//! The lesson that edits are applied to, and its texts as an instructor sees them.

use std::collections::BTreeMap;

use faultline_lesson::glossary::LINK_PREFIX;
use faultline_lesson::goals::Goal;
use faultline_lesson::outline::GoalOutline;
use faultline_lesson::question::Question;
use faultline_lesson::{Block, Inline, Lesson, plain};
use faultline_run::Run;
use faultline_sim::Fingerprint;
use faultline_systems::SystemInfo;
use faultline_systems::text::capitalised;

use crate::edits::field::{Field, Place};
use crate::edits::labels::{Label, Rewording};
use crate::edits::markdown;
use crate::edits::scene::{IDLE_SYSTEM, STORY};

/// A lesson as it was before any edits.
#[derive(Clone)]
pub struct Original {
    pub(crate) lesson: Lesson,
    pub(crate) system: &'static SystemInfo,
    /// The systems that a story's scenes may show.
    pub(crate) systems: Vec<&'static SystemInfo>,
    /// The lessons that a text may link to.
    pub(crate) slugs: Vec<String>,
    /// The link to each of the lesson's terms, by the words that name it, in lower case.
    terms: BTreeMap<String, String>,
}

impl Original {
    /// A lesson with its system, in a course that has lessons with these slugs.
    pub fn new(lesson: Lesson, system: &'static SystemInfo, mut slugs: Vec<String>) -> Self {
        let term_links = lesson.terms.iter();
        let term_links = term_links.map(|term| {
            (
                term.name.to_lowercase(),
                format!("{LINK_PREFIX}{}", term.id()),
            )
        });
        let mut terms: BTreeMap<_, _> = term_links.collect();
        lesson.clone().edit_text(&mut |text| {
            for inline in text {
                match inline {
                    Inline::Link { to, text } if to.starts_with(LINK_PREFIX) => {
                        terms.insert(plain(text).to_lowercase(), to.clone());
                    }
                    Inline::Link { to, .. } => slugs.push(to.clone()),
                    _ => {}
                }
            }
        });
        Self {
            lesson,
            system,
            systems: Vec::new(),
            slugs,
            terms,
        }
    }

    /// The empty lesson to which a story is applied, given those of [its
    /// systems](crate::edits::Edits::systems) that exist. None if the one that every story needs is
    /// missing.
    pub fn of_stories(systems: Vec<&'static SystemInfo>, slugs: Vec<String>) -> Option<Self> {
        let idle = *systems.iter().find(|system| system.name == IDLE_SYSTEM)?;
        let run = Run {
            lesson: STORY.to_owned(),
            ..Run::of_system(idle.name, 1)
        };
        let lesson = Lesson::standalone(&run, idle);
        Some(Self {
            systems,
            ..Self::new(lesson, idle, slugs).for_story()
        })
    }

    /// The system of this name, if a story's scenes may show it.
    pub fn system_named(&self, name: &str) -> Option<&'static SystemInfo> {
        let mut systems = self.systems.iter().copied();
        systems.find(|system| system.name == name)
    }

    /// The lesson itself.
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The lesson's system.
    pub fn system(&self) -> &'static SystemInfo {
        self.system
    }

    /// The link to the term that some emphasised words name.
    pub(crate) fn term(&self, words: &str) -> Option<&String> {
        let words = words.to_lowercase();
        let singular = || self.terms.get(words.strip_suffix('s')?);
        self.terms.get(&words).or_else(singular)
    }

    pub(crate) fn has(&self, place: &Place) -> bool {
        let lesson = &self.lesson;
        match place {
            Place::About | Place::Recap => true,
            Place::Step(id) => lesson.step(id).is_some(),
            Place::Challenge(id) => lesson.goal(id).is_some_and(Goal::is_challenge),
            Place::Question(id) => self.question(id).is_some(),
        }
    }

    /// A text in the form in which it is edited; empty if the lesson has none there.
    pub(crate) fn text(&self, place: &Place, field: Field) -> String {
        self.text_with(place, field, &markdown::inlines, &markdown::blocks)
    }

    /// The labels at a place, each once.
    pub(crate) fn labels(&self, place: &Place) -> Vec<Label> {
        let lesson = &self.lesson;
        let id = place.id().unwrap_or_default();
        let mut labels: Vec<Label> = Vec::new();
        let mut collect_label = |label: Label| {
            if labels.iter().all(|known| known.words != label.words) {
                labels.push(label);
            }
            None
        };
        let mut visitor = Rewording::with(&mut collect_label);
        if let Some(goal) = lesson.goal(id) {
            visitor.goal(&mut goal.clone());
        }
        if let Some(mut suite) = lesson.suite(id) {
            visitor.suite(&mut suite);
        }
        if let Some(incident) = lesson.incident.as_deref() {
            if incident.diagnosis == id {
                visitor.console(&mut incident.clone());
            }
            if (lesson.steps.last()).is_some_and(|last| last.id == id) {
                visitor.post_mortem(&mut incident.clone());
            }
        }
        labels
    }

    /// A question's options, and the index of the right one.
    pub(crate) fn options(&self, place: &Place) -> (Vec<String>, Option<usize>) {
        let lesson = &self.lesson;
        let found = match place {
            Place::Step(id) => lesson.step(id).map(|step| (&step.options, step.answer)),
            Place::Question(id) => self
                .question(id)
                .map(|question| (&question.options, question.answer)),
            _ => None,
        };
        found.map_or_else(Default::default, |(options, answer)| {
            (options.clone(), (answer < options.len()).then_some(answer))
        })
    }

    /// A hash of the text that students read at a place. It ignores links and the order of options,
    /// which depend on the course. It also ignores labels, which are already keyed by their
    /// original words.
    pub(crate) fn fingerprint(&self, place: &Place) -> String {
        let plain_blocks = |blocks: &[Block]| blocks.iter().map(Block::plain).collect();
        let mut hash = Fingerprint::new();
        let ignored = [Field::Notes, Field::Introduction, Field::Hints];
        for field in place
            .fields()
            .iter()
            .filter(|field| !ignored.contains(field))
        {
            hash.text(&self.text_with(place, *field, &plain, &plain_blocks));
        }
        let (mut options, _) = self.options(place);
        options.sort();
        options.iter().for_each(|option| hash.text(option));
        format!("{:08x}", hash.value() as u32)
    }

    fn question(&self, id: &str) -> Option<&Question> {
        self.lesson
            .questions
            .iter()
            .find(|question| question.id == id)
    }

    fn text_with(
        &self,
        place: &Place,
        field: Field,
        inlines: &dyn Fn(&[Inline]) -> String,
        blocks: &dyn Fn(&[Block]) -> String,
    ) -> String {
        let lesson = &self.lesson;
        let id = place.id().unwrap_or_default();
        let step = lesson.step(id);
        let goal = lesson.goal(id);
        let question = self.question(id);
        let text = match (place, field) {
            (Place::About, Field::Title) => Some(lesson.title.clone()),
            (Place::About, Field::Subtitle) => Some(lesson.subtitle.clone()),
            (Place::About, Field::Introduction) => Some(blocks(&lesson.intro)),
            (Place::About, Field::Notes) => Some(blocks(&lesson.notes)),
            (Place::Recap, Field::Text) => Some(blocks(&lesson.remember)),
            (Place::Recap, Field::Reading) => Some(blocks(&lesson.reading)),
            (Place::Question(_), Field::Ask) => question.map(|question| question.ask.clone()),
            (Place::Question(_), Field::Feedback) => question.map(|question| question.why.clone()),
            (_, Field::Heading) => step.map(|step| step.event.clone()),
            (_, Field::Narration) => step.map(|step| inlines(&step.say)),
            (_, Field::Button) => step.map(|step| step.action.label.clone()),
            (_, Field::Feedback) => step.map(|step| inlines(&step.feedback)),
            (_, Field::Why) => step.map(|step| blocks(&step.why)),
            (_, Field::Title) => goal.map(|goal| goal.title.clone()),
            (_, Field::Task) => goal.and_then(|goal| goal.task.clone()),
            (_, Field::Rules) => goal.map(|goal| goal.rules.join("\n")),
            (_, Field::Hints) => goal.map(|goal| goal.hints.join("\n")),
            _ => None,
        };
        text.unwrap_or_default()
    }
}

/// A goal's entry in a list.
pub fn outline_of(goal: &Goal) -> GoalOutline {
    let heading = goal.title.trim_end_matches('.');
    let task = heading.strip_prefix("Your turn: ");
    let title = task.map_or_else(|| heading.to_owned(), capitalised);
    GoalOutline {
        id: goal.id.clone(),
        title,
        puzzle: goal.puzzle.clone(),
    }
}
