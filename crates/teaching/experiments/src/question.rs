//! The "What happens if" questions that a playground answers with one click.

use faultline_run::{Panes, Run, TimedCommand};
use faultline_session::{Session, playground};
use faultline_sim::Time;
use faultline_systems::SystemInfo;

use crate::topics::questions;

/// A change to the playground's opening run.
#[derive(Debug, PartialEq)]
pub struct Question {
    /// A clause such as "there are 1,000 nodes". It must fit both the question, "What happens if
    /// …?", and the start of the answer, "If …, ".
    pub condition: &'static str,
    /// Turns the opening run into the one that the answer is compared with.
    pub(crate) baseline: Changes,
    /// Turns the baseline run into the one that answers the question.
    pub(crate) change: Changes,
}

/// Parameters to set, and commands to add. Each command is preceded by its time in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Changes {
    pub params: &'static [(&'static str, &'static str)],
    pub commands: &'static [(u64, &'static str)],
}

impl Changes {
    pub const NONE: Self = Self::params(&[]);

    pub const fn params(params: &'static [(&'static str, &'static str)]) -> Self {
        Self {
            params,
            commands: &[],
        }
    }

    pub const fn commands(commands: &'static [(u64, &'static str)]) -> Self {
        Self {
            params: &[],
            commands,
        }
    }

    pub fn applied_to(&self, mut run: Run) -> Run {
        for (name, value) in self.params {
            run.set(Panes::All, &[((*name).to_owned(), (*value).to_owned())]);
        }
        for (millis, text) in self.commands {
            let at = Time::from_millis(*millis).as_nanos();
            run.place(TimedCommand::new(at, *text));
        }
        run
    }
}

impl Question {
    /// The heading above its answer.
    pub fn title(&self) -> String {
        format!("What happens if {}?", self.condition)
    }

    /// The run before the change, and the run after it.
    pub fn runs(&self, system: &'static SystemInfo) -> [Run; 2] {
        let fitted = |changes: &Changes, from: &Run| {
            // Set the parameters first. If they resize the cluster, adapt the existing commands to
            // its new nodes, and only then add the new commands.
            let resized = Changes::params(changes.params).applied_to(from.clone());
            let resized = faultline_session::fitted_to_cluster(system, from, resized);
            Changes::commands(changes.commands).applied_to(resized)
        };
        let before = fitted(&self.baseline, &playground::opening(system));
        let after = fitted(&self.change, &before);
        [before, after]
    }
}

/// The type of [`find_question`], which a page loads on demand.
pub type FindQuestion = fn(&Session, &[Run; 2]) -> Option<&'static Question>;

/// The question that leads from the first of two runs of a session's system to the second.
pub fn find_question(session: &Session, runs: &[Run; 2]) -> Option<&'static Question> {
    if runs.iter().any(|run| !run.code.is_empty()) {
        return None;
    }
    let normal = |run: &Run| session.normalised_experiment(run);
    let given = [normal(&runs[0])?, normal(&runs[1])?];
    let system = session.system();
    questions(system.name).iter().find(|question| {
        let own = question.runs(system);
        let mut pairs = own.iter().zip(&given).rev();
        pairs.all(|(own, given)| normal(own).as_ref() == Some(given))
    })
}
