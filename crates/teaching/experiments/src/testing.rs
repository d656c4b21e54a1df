//! Test helpers that run a first experiment as the playground would, on many seeds.

use faultline_lesson::Course;
use faultline_run::Run;
use faultline_session::Session;
use faultline_systems::Lab;
use faultline_view::View;
use faultline_view::comparison::Headline;

use crate::question::Changes;
use crate::{Comparison, Outcome, Question, summarise};

/// An effect has to show on the playground's own seed, and on this share of the others.
const SEED_SHARE_MIN: f64 = 0.8;

/// Two whole runs, and what the page shows of them.
pub struct Trial {
    before: Outcome,
    after: Outcome,
    /// The sentence beneath the stage.
    pub sentence: String,
    /// The results, with the earlier run in grey.
    pub view: View,
}

impl Trial {
    /// Makes a change to the opening run of a system's playground, after any `baseline` changes.
    pub fn new(system: &str, baseline: Changes, change: Changes, seed: Option<u64>) -> Self {
        let system = faultline_systems::find(system).unwrap();
        let question = Question {
            condition: "",
            baseline,
            change,
        };
        let [before, after] = question.runs(system).map(|run| {
            let seed = seed.unwrap_or(run.seed);
            outcome(Run { seed, ..run })
        });
        let (summary, _) = summarise(Comparison {
            after: &after,
            before: Some(&before),
            question: None,
            step: None,
            titles: &[],
        });
        let view = summary.results(0, &View::default(), summary.end.as_secs_f64());
        Self {
            before,
            after,
            sentence: summary.sentence.to_string().replace('\u{a0}', " "),
            view,
        }
    }

    pub fn before(&self) -> &Lab {
        &self.before.labs()[0]
    }

    pub fn after(&self) -> &Lab {
        &self.after.labs()[0]
    }

    /// The headline's large figure and its words, including the earlier run's value.
    pub fn headline(&self) -> String {
        let headline = Headline::of(&self.view).unwrap();
        format!("{} {}", headline.figure, headline.words).replace('\u{a0}', " ")
    }
}

/// A run at the end of its timeline.
pub fn outcome(run: Run) -> Outcome {
    let mut outcome = Outcome::of(&Session::open(&Course::default(), run).unwrap());
    while !outcome.is_complete() {
        outcome.advance(u64::MAX);
    }
    outcome
}

/// Fails unless a change `shows` its effect in the playground as it opens, and on most other seeds.
/// Returns the playground's own trial.
#[track_caller]
pub fn on_most_seeds(
    system: &str,
    baseline: Changes,
    change: Changes,
    shows: impl Fn(&Trial) -> bool,
) -> Trial {
    let default_trial = Trial::new(system, baseline, change, None);
    println!("{}\n  {}", default_trial.sentence, default_trial.headline());
    assert!(
        shows(&default_trial),
        "not on its own seed: {}",
        default_trial.sentence
    );
    let seeds: Vec<u64> = faultline_testing::seeds(10, 100).collect();
    let trials = seeds
        .iter()
        .map(|seed| (seed, Trial::new(system, baseline, change, Some(*seed))));
    let misses: Vec<_> = trials
        .filter(|(_, trial)| !shows(trial))
        .map(|(seed, trial)| (seed, trial.sentence))
        .collect();
    let share = 1.0 - misses.len() as f64 / seeds.len() as f64;
    assert!(share >= SEED_SHARE_MIN, "not on these seeds: {misses:#?}");
    default_trial
}
