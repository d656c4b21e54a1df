//! Runs and stories as release 1386b63 stored them. Frozen: links depend on the order of the
//! fields, and browser storage on their names.

use serde::{Deserialize, Serialize};

use super::bounded::list;
use crate::run;

/// A run.
#[derive(Deserialize, Serialize)]
pub struct Run {
    system: String,
    lesson: String,
    seed: u64,
    params: Params,
    #[serde(deserialize_with = "list::<_, _, 6>")]
    panes: Vec<Pane>,
    code: String,
    #[serde(deserialize_with = "list::<_, _, 2000>")]
    commands: Vec<Command>,
    at: u64,
    steps: u64,
    step: String,
}

/// Parameters: names and values.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Params(#[serde(deserialize_with = "list::<_, _, 128>")] pub Vec<(String, String)>);

#[derive(Deserialize, Serialize)]
struct Pane {
    id: String,
    title: String,
    term: String,
    set: Params,
}

#[derive(Deserialize, Serialize)]
struct Command {
    at: u64,
    text: String,
    panes: Panes,
}

#[derive(Deserialize, Serialize)]
enum Panes {
    All,
    Only(usize),
}

/// A story.
#[derive(Deserialize, Serialize)]
pub struct Story {
    /// Its title.
    pub title: String,
    /// Its steps, in order.
    #[serde(deserialize_with = "list::<_, _, 16>")]
    pub steps: Vec<StoryStep>,
}

/// A step of a story.
#[derive(Deserialize, Serialize)]
pub struct StoryStep {
    /// The narration.
    pub say: String,
    /// The speaker's note.
    pub note: String,
    /// The run on the stage.
    pub moment: Run,
    /// The choices, if the step asks a question.
    #[serde(deserialize_with = "list::<_, _, 8>")]
    pub options: Vec<String>,
    /// The index of the right choice.
    pub answer: usize,
}

impl From<run::Run> for Run {
    fn from(run: run::Run) -> Self {
        let pane = |pane: run::Pane| Pane {
            id: pane.id,
            title: pane.title,
            term: pane.term,
            set: Params(pane.set),
        };
        let command = |command: run::TimedCommand| Command {
            at: command.at,
            text: command.text,
            panes: match command.panes {
                run::Panes::All => Panes::All,
                run::Panes::Only(pane) => Panes::Only(pane),
            },
        };
        Self {
            system: run.system,
            lesson: run.lesson,
            seed: run.seed,
            params: Params(run.params),
            panes: run.panes.into_iter().map(pane).collect(),
            code: run.code,
            commands: run.commands.into_iter().map(command).collect(),
            at: run.at,
            steps: run.steps,
            step: run.step,
        }
    }
}

impl From<Run> for run::Run {
    fn from(stored: Run) -> Self {
        let pane = |pane: Pane| run::Pane {
            id: pane.id,
            title: pane.title,
            term: pane.term,
            set: pane.set.0,
        };
        let command = |command: Command| run::TimedCommand {
            at: command.at,
            text: command.text,
            panes: match command.panes {
                Panes::All => run::Panes::All,
                Panes::Only(pane) => run::Panes::Only(pane),
            },
        };
        Self {
            system: stored.system,
            lesson: stored.lesson,
            seed: stored.seed,
            params: stored.params.0,
            panes: stored.panes.into_iter().map(pane).collect(),
            code: stored.code,
            commands: stored.commands.into_iter().map(command).collect(),
            at: stored.at,
            steps: stored.steps,
            step: stored.step,
        }
    }
}
