//! Whether the run on the stage is still the one that the lesson's text describes.

use faultline_run::Run;
use faultline_run::placing::Placed;
use faultline_sim::{Span, Time};

use crate::Session;

/// How long a lesson plays into its first step by default, in real seconds at its speed.
const LEAD_IN_SECONDS: f64 = 3.0;

/// The two runs that a step describes: before and after its button is pressed. Building this
/// simulates the start of both, so cache it for as long as the step lasts.
#[derive(Clone, Debug, Default)]
pub struct Script {
    step: usize,
    runs: Vec<Run>,
}

/// Keeps only the fields that identify an experiment, ignoring the cursor and the program.
fn experiment(run: Run) -> Run {
    Run {
        seed: run.seed,
        params: run.params,
        panes: run.panes,
        commands: run.commands,
        ..Run::default()
    }
}

impl Session {
    /// Whether the reader has changed the run, so that the current step's text may no longer be
    /// true. Always false for an exercise, whose text holds for any run. `script` is a cache.
    pub fn is_off_script(&self, script: &mut Script) -> bool {
        self.current_step().is_some_and(|step| !step.by_code) && self.is_changed(script)
    }

    /// Whether the run differs from both of the current step's runs: the one before its button is
    /// pressed and the one after.
    pub fn is_changed(&self, script: &mut Script) -> bool {
        let Some(lesson) = self.lesson() else {
            return false;
        };
        if self.has_edited_protocol() {
            return true;
        }
        let index = self.step_index();
        let now = experiment(self.edits());
        if script.step != index || script.runs.is_empty() {
            // A story's button may lead to another scene without playing this one's run on.
            let jumps = (self.current_step())
                .is_some_and(|step| step.scene.is_some() && step.action.play.is_empty());
            let runs = [index, index + usize::from(!jumps)].map(|index| lesson.moment(index));
            // Most lessons already write their runs in normal form, so compare directly first to
            // avoid starting them.
            if runs.iter().any(|run| experiment(run.clone()) == now) {
                return false;
            }
            let runs = runs
                .iter()
                .filter_map(|run| self.normalised_experiment(run));
            *script = Script {
                step: index,
                runs: runs.collect(),
            };
        }
        !script.runs.contains(&now)
    }

    /// Whether a run has this session's seed, parameters, panes and commands.
    pub(crate) fn is_experiment(&self, run: &Run) -> bool {
        // Compare the parameters first: normalising the commands starts the run, which is slow for
        // a large cluster.
        let normal = self.setup.normal_form(run);
        normal.is_ok_and(|normal| normal.params == self.run.params)
            && self.normalised_experiment(run) == Some(experiment(self.edits()))
    }

    /// A run's experiment with its parameters and commands in their normal form.
    pub fn normalised_experiment(&self, run: &Run) -> Option<Run> {
        let (_, placed) = self.setup.build(run, &run.commands, 1).ok()?;
        Some(experiment(Run {
            commands: placed.iter().map(Placed::command).collect(),
            ..self.setup.normal_form(run).ok()?
        }))
    }

    /// The start and end of the period that plays when the lesson opens; none if there is no such
    /// period.
    pub fn lead_in(&self) -> Option<(Time, Time)> {
        let lesson = self.lesson()?;
        let default_length = Span::from_secs(1).scaled(LEAD_IN_SECONDS * lesson.speed);
        let length: Span = lesson.lead_in.parse().unwrap_or(default_length);
        let until = lesson
            .lead_in_until
            .parse()
            .map_or(u64::MAX, Time::as_nanos);
        let to = until.min(lesson.opening.at);
        let from = to.saturating_sub(length.as_nanos());
        (from < to).then_some((Time::from_nanos(from), Time::from_nanos(to)))
    }
}
