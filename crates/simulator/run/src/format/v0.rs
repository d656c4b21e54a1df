//! Runs as release 4f50318 stored them, under the version numbers 1 and 2. Frozen.
//!
//! Such a run holds only its differences from a lesson of that time. Its links were encoded by
//! hand, in what happens to be postcard's wire format.

mod course;

use serde::{Deserialize, Serialize};

use super::bounded::list;
use super::v1::Params;
use crate::link::{LinkError, check_name, check_params, from_bytes};
use crate::run::{self, Pane, Panes, TimedCommand, with_overrides};

pub use course::{STEPS, let_phase_override_defaults};

/// Finds the opening run of an author's own lesson by its slug.
pub type Openings<'a> = &'a dyn Fn(&str) -> Option<run::Run>;

/// A run. In a link, `C` is `Option<Params>` for version 1 and [`Fork`] for version 2.
#[derive(Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Run<C = Option<Fork>> {
    /// A lesson's slug or a system's name.
    pub of: String,
    /// The seed.
    pub seed: u64,
    /// The parameters that differ from the lesson's.
    pub params: Params,
    /// The learner's program.
    pub code: String,
    /// All commands, including the lesson's own.
    pub commands: Commands,
    /// The cursor, in nanoseconds.
    pub at: u64,
    /// How many events into that instant the cursor is; 0 for all.
    pub steps: u64,
    /// A second run to compare with, which replaces the lesson's panes.
    pub compare: C,
    /// The id of the lesson's step.
    pub step: String,
}

/// Commands with their times in nanoseconds.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Commands(#[serde(deserialize_with = "list::<_, _, 2000>")] pub Vec<(u64, String)>);

/// The second run of a comparison.
#[derive(Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Fork {
    /// The lesson's pane that both runs start from; may be empty.
    pub pane: String,
    /// Both runs share the commands before this time, in nanoseconds.
    pub from: u64,
    /// Its overrides of the first run's parameters.
    pub params: Params,
    /// All its commands from `from` on.
    pub commands: Commands,
}

impl Fork {
    /// A second run that differs only in its parameters.
    pub fn of_params(params: Params, commands: &Commands) -> Self {
        Self {
            params,
            commands: commands.clone(),
            ..Self::default()
        }
    }

    /// Merges both runs' commands into one timeline, keeping the order within each run.
    fn merge(&self, first: Vec<TimedCommand>) -> Vec<TimedCommand> {
        let mut second = self.commands.sorted(Panes::Only(1));
        let mut merged = Vec::new();
        for mut command in first {
            let is_twin =
                |other: &TimedCommand| other.at == command.at && other.text == command.text;
            if let Some(twin) = second.iter().position(is_twin) {
                merged.extend(second.drain(..=twin).take(twin));
            } else if command.at >= self.from {
                command.panes = Panes::Only(0);
            }
            merged.push(command);
        }
        merged.extend(second);
        merged.sort_by_key(|command| command.at);
        merged
    }

    /// The two panes of the comparison, given those of the lesson.
    fn panes(&self, lesson: &[Pane]) -> Result<Vec<Pane>, LinkError> {
        check_name("compared pane", &self.pane, true)?;
        check_params("compared parameter", &self.params.0)?;
        let shared = match lesson.iter().find(|pane| pane.id == self.pane) {
            Some(pane) => &pane.set[..],
            None if self.pane.is_empty() => &[],
            None => {
                return Err(LinkError::Limit {
                    what: format!("compared pane {:?}", self.pane),
                    problem: "is not in its lesson".to_owned(),
                });
            }
        };
        let pane = |id: &str, title: &str, set| Pane {
            id: id.to_owned(),
            title: title.to_owned(),
            set,
            ..Pane::default()
        };
        Ok(vec![
            pane("a", "As it was", shared.to_vec()),
            pane("b", "Changed", with_overrides(shared, &self.params.0)),
        ])
    }
}

impl Commands {
    fn sorted(&self, panes: Panes) -> Vec<TimedCommand> {
        let command = |(at, text)| TimedCommand { at, text, panes };
        let mut commands: Vec<_> = self.0.iter().cloned().map(command).collect();
        commands.sort_by_key(|command| command.at);
        commands
    }
}

impl<C> Run<C> {
    fn forked(self, fork: fn(C, &Commands) -> Option<Fork>) -> Run {
        Run {
            compare: fork(self.compare, &self.commands),
            of: self.of,
            seed: self.seed,
            params: self.params,
            code: self.code,
            commands: self.commands,
            at: self.at,
            steps: self.steps,
            step: self.step,
        }
    }
}

impl Run {
    /// Reads the unpacked bytes of a link.
    ///
    /// # Errors
    /// The bytes have another layout.
    pub fn from_bytes(version: u64, bytes: &[u8]) -> Result<Self, LinkError> {
        Ok(match version {
            1 => from_bytes::<Run<Option<Params>>>(bytes)?
                .forked(|params, commands| Some(Fork::of_params(params?, commands))),
            _ => from_bytes::<Run<Fork>>(bytes)?.forked(|fork, _| Some(fork)),
        })
    }

    /// Whether it names a lesson. Their slugs begin with a digit, and no system's name does.
    pub(crate) fn is_of_lesson(&self) -> bool {
        self.of.starts_with(|c: char| c.is_ascii_digit())
    }

    /// The self-contained run that this one meant.
    ///
    /// # Errors
    /// Its lesson or pane is unknown, or it breaks a limit.
    pub fn upgrade(self, openings: Openings) -> Result<run::Run, LinkError> {
        check_name("lesson", &self.of, false)?;
        check_params("parameter", &self.params.0)?;
        let base = if self.is_of_lesson() {
            course::opening(&self.of).or_else(|| openings(&self.of))
        } else {
            Some(run::Run::of_system(&self.of, self.seed))
        };
        let base = base.ok_or_else(|| LinkError::Limit {
            what: format!("lesson {:?}", self.of),
            problem: "is not in this course, and a run saved by release 0.0.1 needs its lesson"
                .to_owned(),
        })?;
        let mut run = run::Run {
            seed: self.seed,
            params: with_overrides(&base.params, &self.params.0),
            code: self.code,
            commands: self.commands.sorted(Panes::All),
            at: self.at,
            steps: self.steps,
            step: course::step(&self.of, &self.step).map_or(self.step, str::to_owned),
            ..base
        };
        if let Some(fork) = self.compare {
            run.panes = fork.panes(&run.panes)?;
            run.commands = fork.merge(run.commands);
        }
        let_phase_override_defaults(&mut run);
        run.check_limits()?;
        Ok(run)
    }
}
