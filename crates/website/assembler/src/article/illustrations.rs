//! The results of [`Article::illustrate`] apart from the text, so that they can be cached.
//!
//! Running the figures takes seconds for each lesson. They stay the same when a sentence is
//! reworded, and when the lesson is put into a course with another title or other lessons.

use faultline_lesson::parser::Files;
use faultline_lesson::{Inline, Lesson, Step};
use serde::{Deserialize, Serialize};

use crate::article::parts::{Part, Still};
use crate::article::{Article, Solutions};

/// The result of illustrating one part.
#[derive(Deserialize, Serialize)]
enum Illustration {
    Goal {
        picture: String,
        checklist: Vec<String>,
        moves: Vec<String>,
        outcome: String,
    },
    RunFigure(Option<Box<Still>>),
    SweepChart(String),
}

impl Illustration {
    fn of(part: &Part) -> Option<Self> {
        match part {
            Part::Task(task) if task.goal.is_some() => Some(Self::Goal {
                picture: task.picture.clone(),
                checklist: task.checklist.clone(),
                moves: task.moves.clone(),
                outcome: task.outcome.clone(),
            }),
            Part::RunFigure(run_figure) => {
                Some(Self::RunFigure(run_figure.still.clone().map(Box::new)))
            }
            Part::SweepChart(sweep) => Some(Self::SweepChart(sweep.html.clone())),
            _ => None,
        }
    }

    /// Adds this illustration to a part; `None` if the part is of another kind.
    fn add_to(self, part: &mut Part) -> Option<()> {
        match (self, part) {
            (
                Self::Goal {
                    picture,
                    checklist,
                    moves,
                    outcome,
                },
                Part::Task(task),
            ) => {
                task.picture = picture;
                task.checklist = checklist;
                task.moves = moves;
                task.outcome = outcome;
            }
            (Self::RunFigure(still), Part::RunFigure(run_figure)) => {
                run_figure.still = still.map(|still| *still)
            }
            (Self::SweepChart(html), Part::SweepChart(sweep)) => sweep.html = html,
            _ => return None,
        }
        Some(())
    }
}

impl Article {
    /// Everything that the article's illustrations depend on, for use in a cache key. It leaves out
    /// Faultline's own code and any withheld programs.
    pub fn illustration_inputs(&self, files: &Files) -> Vec<u8> {
        let folder = format!("{}/", self.lesson.slug);
        let sources = files.iter().filter(|(path, _)| {
            (path.strip_prefix(&folder)).is_some_and(|name| name != "lesson.md")
        });
        let parts = self.parts.iter().filter_map(|part| match part {
            Part::Task(task) => Some(encoded(task.goal.as_ref()?)),
            Part::RunFigure(run_figure) => Some(encoded(&(
                run_figure.step,
                &run_figure.run,
                run_figure.wants_slider,
                run_figure.is_extra,
            ))),
            Part::SweepChart(sweep) => Some(encoded(&(&sweep.plan, &sweep.caption))),
            _ => None,
        });
        encoded(&(
            without_prose(&self.lesson),
            Vec::from_iter(sources),
            Vec::from_iter(parts),
            self.solutions == Solutions::Shown,
        ))
    }

    /// The results of [`Self::illustrate`], encoded for the cache.
    pub fn illustrations(&self) -> Vec<u8> {
        encoded(&Vec::from_iter(
            self.parts.iter().filter_map(Illustration::of),
        ))
    }

    /// This article with the stored illustrations of an article that had the same inputs; `None` if
    /// they are damaged.
    pub fn with_illustrations(&self, stored: &[u8]) -> Option<Self> {
        let stored: Vec<Illustration> = postcard::from_bytes(stored).ok()?;
        let mut article = self.clone();
        let mut stored = stored.into_iter();
        for part in &mut article.parts {
            if Illustration::of(part).is_some() {
                stored.next()?.add_to(part)?;
            }
        }
        Some(article)
    }
}

/// A lesson without its text and its place in a course. The highlighted words are kept, because
/// figures show them.
fn without_prose(lesson: &Lesson) -> Lesson {
    let step = |step: &Step| Step {
        say: step.marks().into_iter().map(Inline::Text).collect(),
        why: Vec::new(),
        feedback: Vec::new(),
        ..step.clone()
    };
    Lesson {
        track: String::new(),
        requires: Vec::new(),
        terms: Vec::new(),
        intro: Vec::new(),
        steps: lesson.steps.iter().map(step).collect(),
        remember: Vec::new(),
        reading: Vec::new(),
        notes: Vec::new(),
        questions: Vec::new(),
        annotations: None,
        ..lesson.clone()
    }
}

fn encoded(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("lessons and figures are plain data")
}
