//! The scene of a story's step: its own system, run and comparison.

use std::fmt;

use faultline_run::{Run, SavedComparison};
use faultline_sim::Span;
use faultline_systems::SystemInfo;

use crate::Lesson;

/// A step's stage, which owes nothing to the steps before it.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The run's system.
    pub system: SystemRef,
    /// The run, with its cursor.
    pub run: Run,
    /// How long the timeline is.
    pub duration: Span,
    /// The period and the earlier run, if the stage shows the result of the whole run.
    pub result: Option<SavedComparison>,
    /// Whether the sentence on that result follows the step's narration.
    pub says_result: bool,
    /// Parts of the mechanism that its lesson had yet to reveal.
    pub hidden: Vec<String>,
    /// Whether the panes are stacked vertically.
    pub is_stacked: bool,
    /// Set if something else takes the place of the run.
    pub cover: Option<Cover>,
}

/// A stage that is not a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Cover {
    /// The hash playground at this address.
    Hashes(String),
    /// A message that says why there is nothing to show.
    Blank(String),
}

/// A system, compared and printed by its name.
#[derive(Clone, Copy)]
pub struct SystemRef(pub &'static SystemInfo);

impl PartialEq for SystemRef {
    fn eq(&self, other: &Self) -> bool {
        self.0.name == other.0.name
    }
}

impl fmt::Debug for SystemRef {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.0.name)
    }
}

impl Lesson {
    /// The scene of the step at an index. In a story, either every step has one or none does.
    pub fn scene(&self, step: usize) -> Option<&Scene> {
        self.steps.get(step)?.scene.as_deref()
    }

    /// The lesson with the opening, controls and timeline of a step's scene, if it has one.
    #[must_use]
    pub fn at_scene(&self, step: usize) -> Lesson {
        let Some(scene) = self.scene(step) else {
            return self.clone();
        };
        let playground = Lesson::standalone(&scene.run, scene.system.0);
        Lesson {
            opening: self.moment(step),
            duration: scene.duration.to_string(),
            stacked: scene.is_stacked,
            controls: playground.controls,
            speed: playground.speed,
            code: playground.code,
            has_protocol: playground.has_protocol,
            ..self.clone()
        }
    }
}
