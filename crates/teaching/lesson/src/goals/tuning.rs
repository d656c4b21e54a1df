//! *Tune it*: the learner chooses settings, which must meet the checklist in several runs.

use std::cmp::{Ordering, Reverse};
use std::rc::Rc;

use faultline_run::{Panes, Run, TimedCommand};
use faultline_sim::Time;
use faultline_systems::Values;
use faultline_systems::commands::FaultVerb;
use serde::{Deserialize, Serialize};

use crate::goals::Goal;
use crate::goals::board::{Board, Chart, Dial, Mark, Offer, Subject, Verdict};
use crate::goals::checklist::{Checklist, Outcome};
use crate::goals::expr::{Expr, Function};
use crate::goals::game::{Game, GoalSession, go_to};
use crate::goals::replay::{Replay, moves_in};
use crate::theory::prediction;

/// The terms of a *Tune it* goal, in which the learner's settings are tested on several runs.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Terms {
    /// The one to three parameters that the learner chooses.
    pub settings: Vec<Setting>,
    /// The runs on which the settings are tested. The first is the starting run.
    pub trials: Vec<Trial>,
    /// The conditions that every trial must meet.
    pub checklist: Checklist,
    /// The goal's `chart`, which needs there to be only one setting.
    pub plot: Option<Plot>,
}

/// A parameter that the learner chooses from a list of values.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Setting {
    /// The system's name for the parameter.
    pub param: String,
    /// The name that the learner sees.
    pub label: String,
    /// Each value with its label.
    pub values: Vec<(String, String)>,
}

/// How one of the runs differs from the starting run.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Trial {
    /// The scenario's name, such as "node 2 crashes"; empty for the starting run with any seed.
    pub scenario: String,
    /// The seed, which replaces the starting run's.
    pub seed: u64,
    /// Parameters that override the starting run's, as names and values.
    pub params: Vec<(String, String)>,
    /// Commands that are added to its timeline.
    pub commands: Vec<TimedCommand>,
}

/// A chart of an expression's worst result for each value that the learner has tried.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Plot {
    /// The expression that is measured in each trial.
    pub value: Expr,
    /// The name of the measured quantity.
    pub label: String,
    /// The bound given as `at_most` or `at_least`.
    pub target: f64,
    /// Whether the target is `at_most`, so that the highest result is the worst.
    pub is_ceiling: bool,
}

impl Trial {
    /// How harsh the trial is. A crash counts for more than any number of other changes.
    fn severity(&self) -> (usize, usize) {
        let crashes = self
            .commands
            .iter()
            .map(|command| command.words())
            // Without a node, `fail` is the circuit breaker's own command.
            .filter(|words| words.is(FaultVerb::Crash) && !words.rest().is_empty());
        (crashes.count(), self.commands.len() + self.params.len())
    }
}

impl Plot {
    /// The metric that it plots, unless its value is any other expression.
    fn metric(&self) -> Option<String> {
        match &self.value {
            Expr::Call(Function::Metric, path) => match &path[..] {
                [Expr::Literal(name)] => Some(name.name()),
                _ => None,
            },
            _ => None,
        }
    }
}

impl Setting {
    /// The index of the value that a session's run has.
    fn chosen(&self, session: &dyn GoalSession) -> Result<usize, String> {
        let current = session.lab(0).values().get(&self.param);
        let index = self.values.iter().position(|(value, _)| {
            let values = Values::parse(
                session.system().params,
                &[(self.param.clone(), value.clone())],
            );
            values.is_ok_and(|values| values.get(&self.param) == current)
        });
        index.ok_or_else(|| format!("its {} is not one of the goal's values", self.param))
    }

    /// The command, `param=value`, that chooses the value at this index.
    pub fn command(&self, index: usize) -> String {
        format!("{}={}", self.param, self.values[index].0)
    }
}

pub(crate) struct Tuning {
    goal: Rc<Goal>,
    terms: Terms,
    /// The index of each setting's value.
    chosen: Vec<usize>,
    /// The results so far of testing the chosen settings; none before the test.
    results: Option<Vec<TrialResult>>,
    points: Vec<Option<(f64, bool)>>,
    theory: Vec<Option<f64>>,
}

struct TrialResult {
    outcome: Outcome,
    end: Time,
    reason: String,
    plotted: Option<f64>,
    flaw: Option<String>,
    /// See [`Checklist::margins`].
    margins: Vec<f64>,
}

impl Tuning {
    /// Reads the settings from a session, whose run must be one of the trials.
    pub fn new(goal: Rc<Goal>, terms: Terms, session: &dyn GoalSession) -> Result<Self, String> {
        let points = vec![None; terms.settings[0].values.len()];
        let mut tuning = Self {
            goal,
            terms,
            chosen: Vec::new(),
            results: None,
            points,
            theory: Vec::new(),
        };
        tuning.read_settings(session)?;
        let values = tuning.terms.settings[0].values.iter();
        tuning.theory = values
            .map(|(value, _)| tuning.predict(session, value))
            .collect();
        Ok(tuning)
    }

    /// The theoretical prediction for one value of the goal's only setting, provided that all
    /// trials have the same prediction.
    fn predict(&self, session: &dyn GoalSession, value: &str) -> Option<f64> {
        let metric = self.terms.plot.as_ref()?.metric()?;
        let setting = [(self.terms.settings[0].param.clone(), value.to_owned())];
        let mut predictions = (0..self.terms.trials.len()).map(|trial| {
            let mut run = self.run(trial);
            run.set(Panes::All, &setting);
            run.at = self.goal.until.as_nanos();
            prediction(session.system(), &run, &metric)
        });
        let first = predictions.next()??;
        predictions
            .all(|other| other == Some(first))
            .then_some(first.value)
    }

    fn read_settings(&mut self, session: &dyn GoalSession) -> Result<(), String> {
        let settings = self.terms.settings.iter();
        self.chosen = settings
            .map(|setting| setting.chosen(session))
            .collect::<Result<_, _>>()?;
        if (0..self.terms.trials.len()).any(|trial| self.check_run(session, trial).is_ok()) {
            Ok(())
        } else {
            self.check_run(session, 0)
        }
    }

    fn check_run(&self, session: &dyn GoalSession, trial: usize) -> Result<(), String> {
        match moves_in(session, &self.run(trial))?.first() {
            Some(stray) => Err(format!("this goal does not allow \"{}\"", stray.text)),
            None => Ok(()),
        }
    }

    /// A trial's run with the chosen settings.
    fn run(&self, trial: usize) -> Run {
        let trial = &self.terms.trials[trial];
        let mut run = Run {
            seed: trial.seed,
            ..self.goal.start.clone()
        };
        run.set(Panes::All, &trial.params);
        for (setting, index) in self.terms.settings.iter().zip(&self.chosen) {
            run.set(
                Panes::All,
                &[(setting.param.clone(), setting.values[*index].0.clone())],
            );
        }
        for command in &trial.commands {
            run.place(command.clone());
        }
        run
    }

    fn test(&self, session: &dyn GoalSession, trial: usize) -> Result<TrialResult, String> {
        self.check_run(session, trial)?;
        let scenario = self.terms.trials[trial].scenario.as_str();
        let mut replay = Replay::new(session, &self.run(trial))?;
        let outcome =
            self.terms
                .checklist
                .judge(&mut replay, self.goal.until, scenario, &mut |_, _| Ok(()))?;
        let scope = replay.scope().with("scenario", scenario);
        Ok(TrialResult {
            end: replay.lab.now(),
            reason: self.goal.explain(outcome.is_won(), &scope),
            plotted: self
                .terms
                .plot
                .as_ref()
                .and_then(|plot| scope.value(&plot.value).number()),
            flaw: replay.memory.flaw(),
            margins: self.terms.checklist.margins(&scope),
            outcome,
        })
    }

    /// The trial with the worst plotted result, among these.
    fn worst(&self, results: &[TrialResult], among: impl Iterator<Item = usize>) -> Option<usize> {
        let is_ceiling = self.terms.plot.as_ref().is_some_and(|plot| plot.is_ceiling);
        let badness = |trial: usize| {
            results[trial]
                .plotted
                .map(|value| if is_ceiling { value } else { -value })
        };
        among.reduce(|worst, trial| {
            if badness(trial) > badness(worst) {
                trial
            } else {
                worst
            }
        })
    }

    /// The trial to show after a test: one that failed if any did, or else the most severe. If the
    /// goal has a chart, the worst plotted result decides first. Ties between equally severe trials
    /// go to the one that met the checklist's limits most narrowly.
    fn trial_to_replay(&self, results: &[TrialResult]) -> usize {
        let failed = (0..results.len()).filter(|trial| !results[*trial].outcome.is_won());
        let mut hardest_first: Vec<_> = (0..results.len()).collect();
        let ease = |trial: usize| {
            (
                Reverse(self.terms.trials[trial].severity()),
                &results[trial].margins,
            )
        };
        hardest_first.sort_by(|a, b| ease(*a).partial_cmp(&ease(*b)).unwrap_or(Ordering::Equal));
        self.worst(results, failed)
            .or_else(|| self.worst(results, hardest_first.into_iter()))
            .unwrap_or(0)
    }

    /// Says which trial is being replayed.
    fn caption(&self, results: &[TrialResult], trial: usize, is_won: bool) -> String {
        let total = results.len();
        let is_closest = results
            .iter()
            .any(|other| other.margins > results[trial].margins);
        match (is_won, self.terms.trials[trial].scenario.as_str()) {
            (false, "") if results.iter().all(|result| !result.outcome.is_won()) => {
                "This run failed.".to_owned()
            }
            (false, "") => format!("Tested on {total} runs. This one failed."),
            (false, scenario) => format!("This run failed: {scenario}."),
            (true, "") if is_closest || self.terms.plot.is_some() => {
                "This is the run that came closest to failing.".to_owned()
            }
            (true, "") => format!("Tested on {total} similar runs. This is the first."),
            (true, scenario) => format!("This is the hardest run: {scenario}."),
        }
    }

    fn report(&self, results: &[TrialResult], board: &mut Board) {
        let total = results.len();
        let trial = self.trial_to_replay(results);
        let failed = results
            .iter()
            .filter(|result| !result.outcome.is_won())
            .count();
        let replayed = &results[trial];
        for (index, line) in board.checklist.iter_mut().enumerate() {
            let mut lines = [replayed]
                .into_iter()
                .chain(results)
                .map(|result| &result.outcome.lines[index]);
            *line = lines
                .find(|line| line.mark != Mark::Met)
                .unwrap_or(&replayed.outcome.lines[index])
                .clone();
        }
        let heading = match failed {
            0 => format!("Solved: {total} of {total} runs passed."),
            // Omit the count when every run failed, because it would seem to contradict a checklist
            // that has some ticks.
            _ if failed == total => "Not yet.".to_owned(),
            _ => format!("Not yet: {failed} of {total} runs failed."),
        };
        board.verdict = Some(Verdict {
            is_won: failed == 0,
            heading,
            reason: replayed.reason.clone(),
        });
        board.caption = Some(self.caption(results, trial, failed == 0));
        board.flaw = results.iter().find_map(|result| result.flaw.clone());
    }
}

impl Game for Tuning {
    /// During a test, each call judges one trial and switches the session to the next, so that the
    /// session records each trial's run before it is judged.
    fn judge(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        let Some(mut results) = self.results.take() else {
            return self.read_settings(session).map(|()| None);
        };
        let count = self.terms.trials.len();
        let mut until = None;
        if results.len() < count {
            results.push(self.test(session, results.len())?);
            let next = if results.len() < count {
                results.len()
            } else {
                self.trial_to_replay(&results)
            };
            go_to(session, &self.run(next))?;
        }
        if results.len() == count {
            // Check that the session still holds the replayed trial, since the verdict is invalid
            // once that run changes.
            let trial = self.trial_to_replay(&results);
            self.check_run(session, trial)?;
            let replayed = &results[trial];
            let worst = self
                .worst(&results, 0..count)
                .and_then(|trial| results[trial].plotted);
            self.points[self.chosen[0]] = worst.map(|worst| (worst, replayed.outcome.is_won()));
            until = Some(replayed.end);
        }
        self.results = Some(results);
        Ok(until)
    }

    fn is_busy(&self) -> bool {
        self.results
            .as_ref()
            .is_some_and(|results| results.len() < self.terms.trials.len())
    }

    fn make_move(&mut self, session: &mut dyn GoalSession, command: &str) -> Result<(), String> {
        let found = self
            .terms
            .settings
            .iter()
            .enumerate()
            .find_map(|(setting_index, setting)| {
                Some((
                    setting_index,
                    (0..setting.values.len()).find(|index| setting.command(*index) == command)?,
                ))
            });
        let (setting_index, index) =
            found.ok_or_else(|| format!("this goal does not allow \"{command}\""))?;
        self.chosen[setting_index] = index;
        self.results = None;
        go_to(session, &self.run(0))
    }

    fn continue_attempt(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        go_to(session, &self.run(0))?;
        self.results = Some(Vec::new());
        Ok(None)
    }

    fn is_last_chance(&self, _: &dyn GoalSession) -> bool {
        self.results.is_none()
    }

    fn before_rewind(&mut self) {
        self.results = None;
    }

    fn board(&self, _: &dyn GoalSession) -> Board {
        let dial = |(setting, chosen): (&Setting, &usize)| {
            let stop = |index: usize| Offer {
                subject: Subject::System,
                label: setting.values[index].1.clone(),
                command: setting.command(index),
                detail: String::new(),
                advances: false,
            };
            Dial {
                label: setting.label.clone(),
                stops: (0..setting.values.len()).map(stop).collect(),
                chosen: *chosen,
            }
        };
        let mut board = Board {
            checklist: self.terms.checklist.blank(),
            dials: self
                .terms
                .settings
                .iter()
                .zip(&self.chosen)
                .map(dial)
                .collect(),
            chart: self.terms.plot.as_ref().map(|plot| Chart {
                label: plot.label.clone(),
                target: plot.target,
                is_ceiling: plot.is_ceiling,
                points: self.points.clone(),
                theory: self.theory.clone(),
            }),
            ..Board::default()
        };
        match &self.results {
            None if board.dials.len() == 1 => board.button = Some("Test my setting".to_owned()),
            None => board.button = Some("Test my settings".to_owned()),
            Some(results) if self.is_busy() => {
                let run = results.len() + 1;
                let count = self.terms.trials.len();
                board.caption = Some(format!("Testing run {run} of {count}\u{2026}"));
            }
            Some(results) => self.report(results, &mut board),
        }
        board
    }
}
