//! The question on the screen, wherever in the lesson it comes from.

use faultline_lesson::sentences::plain_question;

use super::Setting;
use crate::LessonState;

/// A question that can be put to the room.
#[derive(Clone, Debug)]
pub(crate) struct Subject {
    /// Identifies it among all the questions of the course.
    pub key: String,
    pub question: String,
    pub options: Vec<String>,
    /// The indexes of the right options, of which a decision can have several.
    pub right: Vec<usize>,
    pub source: Source,
    pub moment: Moment,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Source {
    /// The step at an index.
    Prediction(usize),
    Decision {
        /// The move for each option, while the decision is due.
        commands: Vec<String>,
        chosen: Option<usize>,
        /// Whether the chosen option decides what happens next in the run. If not, the decision is
        /// a quiz on what the algorithm does.
        is_steered: bool,
    },
    Setting(Setting),
    Closing,
    /// The presenter's own question.
    Own,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Moment {
    /// The question is waiting for its answer.
    Due,
    /// The presenter has changed the run, and will come back to it.
    SetAside,
    /// The run is playing to show the answer.
    Playing,
    Answered,
}

impl Subject {
    pub(super) fn of(page: &LessonState) -> Option<Self> {
        if page.shows_ending() {
            Self::closing(page)
        } else if page.activity.has_stage() {
            page.activity.questions().first().cloned()
        } else {
            Self::prediction(page)
        }
    }

    fn closing(page: &LessonState) -> Option<Self> {
        let questions = page.closing_questions();
        let question = page.ending.remaining(questions).first()?;
        Some(Self {
            key: format!("{}/questions/{}", page.lesson().slug, question.id),
            question: question.ask.clone(),
            options: question.options.clone(),
            right: vec![question.answer],
            source: Source::Closing,
            moment: match page.ending.open_question(questions.len()) {
                Some(_) => Moment::Due,
                None => Moment::Answered,
            },
        })
    }

    fn prediction(page: &LessonState) -> Option<Self> {
        let walkthrough = &page.walkthrough;
        let session = page.session();
        let index = walkthrough.narrated_step(session);
        let step = page.lesson().steps.get(index)?;
        step.right()?;
        let moment = if walkthrough.shows_bars(session) {
            Moment::Answered
        } else if walkthrough.is_playing() {
            walkthrough.is_voting(session).then_some(Moment::Playing)?
        } else if page.is_off_script() {
            Moment::SetAside
        } else {
            Moment::Due
        };
        Some(Self {
            key: format!("{}/{}", page.lesson().slug, step.id),
            question: plain_question(&step.say),
            options: step.options.clone(),
            right: vec![step.answer],
            source: Source::Prediction(index),
            moment,
        })
    }

    /// Whether the run follows the choice. Other decisions are quizzes on what the algorithm does.
    pub(super) fn is_steered(&self) -> bool {
        match self.source {
            Source::Decision { is_steered, .. } => is_steered,
            Source::Setting(_) => true,
            _ => false,
        }
    }

    /// Whether the question has no right answer, so that a discussion and a second vote would be
    /// pointless.
    pub(super) fn takes_one_vote(&self) -> bool {
        self.right.is_empty() && matches!(self.source, Source::Setting(_) | Source::Own)
    }

    /// The goal's move for each option; none if the options are not moves.
    pub(super) fn commands(&self) -> &[String] {
        match &self.source {
            Source::Decision { commands, .. } | Source::Setting(Setting { commands, .. }) => {
                commands
            }
            _ => &[],
        }
    }

    /// The option that was given as a decision's answer, or that a setting has.
    pub(super) fn chosen(&self) -> Option<usize> {
        match self.source {
            Source::Decision { chosen, .. } => chosen,
            Source::Setting(Setting { current, .. }) => Some(current),
            _ => None,
        }
    }
}
