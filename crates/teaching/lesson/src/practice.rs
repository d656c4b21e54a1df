//! Kinds of practice problem, as `faultline-compiler` makes them from `practice.toml`.

use faultline_view::arrangement::Shown;
use serde::{Deserialize, Serialize};

use crate::Lesson;
use crate::goals::draw::{Draw, Repeated};
use crate::goals::expr::{Expr, Template};

/// A lesson that has practice problems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Topic {
    /// The lesson's slug.
    pub lesson: String,
    /// The lesson's title.
    pub title: String,
    /// The name of the lesson's system.
    pub system: String,
    /// At least one.
    pub kinds: Vec<Kind>,
}

impl Topic {
    /// A compiled lesson's practice problems, if it has any.
    pub fn of(lesson: &Lesson) -> Option<Self> {
        let mut kinds = lesson.practice.to_vec();
        for kind in &mut kinds {
            // Drop the link to the step that explains this kind, if an instructor's edits have
            // skipped that step.
            kind.step.take_if(|id| lesson.step(id).is_none());
        }
        (!kinds.is_empty()).then(|| Self {
            lesson: lesson.slug.clone(),
            title: lesson.title.clone(),
            system: lesson.opening.system.clone(),
            kinds,
        })
    }

    /// The kind with an id.
    pub fn kind(&self, id: &str) -> Option<&Kind> {
        self.kinds.iter().find(|kind| kind.id == id)
    }
}

/// A family of problems that differ in their numbers.
///
/// Apart from `observed` and `answer`, its expressions see the run only up to the question.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Kind {
    /// Its name in addresses and saved progress.
    pub id: String,
    /// The heading of its problems.
    pub title: String,
    /// The step of the lesson that explains it.
    pub step: Option<String>,
    /// The numbers, and the run that they describe.
    pub draw: Draw,
    /// Named expressions that read what happened by chance in the run. They are evaluated at
    /// `until`.
    pub observed: Vec<(String, Expr)>,
    /// Conditions on the run. Conditions on the numbers alone are in `draw`, where they are quicker
    /// to check.
    pub conditions: Vec<Expr>,
    /// When the question is asked, in seconds.
    pub at: Expr,
    /// When the run ends, in seconds.
    pub until: Expr,
    /// For how many seconds time runs after the question, if not to the end.
    pub show: Option<Expr>,
    /// The view, the hidden parts and the speed.
    pub stage: Stage,
    /// The question, with every fact that is needed to answer it.
    pub ask: Template,
    /// Empty if the answer is a number.
    pub choices: Vec<Repeated<ChoiceTemplate>>,
    /// The unit of a numeric answer; may be empty.
    pub unit: String,
    /// The answer, as the run gives it.
    pub answer: Expr,
    /// The answer, as the textbook gives it.
    pub rule: Expr,
    /// The answer in words.
    pub result: Template,
    /// The working.
    pub because: Template,
    /// The words of the working that matter most.
    pub highlight: Option<Template>,
    /// The usual wrong answers, each with its feedback.
    pub mistakes: Vec<(Expr, Template)>,
}

/// How a problem's run is shown.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Stage {
    /// The view during the question.
    pub view: Shown,
    /// The view once it is answered.
    pub view_after: Shown,
    /// Parts of the mechanism that would give the answer away.
    pub hide: Vec<String>,
    /// Parts that would only distract, and so stay hidden afterwards.
    pub omit: Vec<String>,
    /// Virtual seconds per real second; by default, the answer takes a few seconds to play.
    pub speed: Option<f64>,
}

/// A choice whose words depend on the draw.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ChoiceTemplate {
    /// The answer that it stands for.
    pub value: Template,
    /// The words on its button.
    pub label: Template,
    /// The node that can be clicked instead.
    pub node: Option<Template>,
}
