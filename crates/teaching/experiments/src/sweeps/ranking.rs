//! Ranking a learner's program against the built-in algorithms, on the same arrivals.
//!
//! If one choice of a parameter needs a program (`policy=custom`), the program is ranked against
//! the parameter's other choices: the same run is repeated with each of them, up to the same
//! moment. A single run may be lucky, so a caller that has the engine can also rank them over many
//! seeds.

use faultline_run::outcome::{Number, SeedResult};
use faultline_run::{RecordingPane, RecordingRequest, RunError};
use faultline_session::Session;
use faultline_session::samples::seek_all;
use faultline_sim::Time;
use faultline_systems::{Lab, ParamKind, SystemInfo, Values};

use crate::sweeps::metrics;

/// A choice with its score.
#[derive(Clone, Debug, PartialEq)]
pub struct Ranked {
    /// The choice, e.g. "round-robin".
    pub value: &'static str,
    /// Its label, e.g. "Round-robin".
    pub label: &'static str,
    /// The metric it is ranked by; none if the run has no such number.
    pub score: Option<Number>,
}

/// A ranking in progress, on a single seed.
pub struct Ranking {
    metric: &'static str,
    until: Time,
    waiting: Vec<(&'static str, &'static str, Lab)>,
    ranked: Vec<Ranked>,
}

/// The parameter one of whose choices asks for a program.
fn parameter(info: &SystemInfo, values: &Values) -> Option<&'static str> {
    let needs = info.code.as_ref()?.needs;
    needs(values)?;
    let mut params = info.params.iter();
    let found = params.find(|param| {
        let ParamKind::Choice { default, .. } = param.kind else {
            return false;
        };
        let mut others = values.differences();
        others.retain(|(name, _)| name != param.name);
        others.push((param.name.to_owned(), default.to_owned()));
        Values::parse(info.params, &others).is_ok_and(|values| needs(&values).is_none())
    });
    found.map(|param| param.name)
}

/// A choice: its value, its label, and the run's parameters with it.
type Choice = (&'static str, &'static str, Values);

/// The metric by which a pane's program is ranked, and all the choices, including the program. None
/// if there is nothing to rank.
fn choices(
    session: &Session,
    pane: usize,
) -> Result<Option<(&'static str, Vec<Choice>)>, RunError> {
    let info = session.system();
    let values = session.lab(pane).values();
    let metric = info.code.as_ref().and_then(|code| code.rank_by);
    let (Some(metric), Some(name)) = (metric, parameter(info, values)) else {
        return Ok(None);
    };
    let options = info.params.iter().find_map(|param| match param.kind {
        ParamKind::Choice { options, .. } if param.name == name => Some(options),
        _ => None,
    });
    let mut choices = Vec::new();
    for (value, label) in options.unwrap_or_default() {
        let mut params = values.differences();
        params.retain(|(other, _)| other != name);
        params.push((name.to_owned(), (*value).to_owned()));
        choices.push((*value, *label, Values::parse(info.params, &params)?));
    }
    Ok(Some((metric, choices)))
}

fn sort(ranked: &mut [Ranked]) {
    let order = |choice: &Ranked| choice.score.map_or(f64::INFINITY, Number::value);
    ranked.sort_by(|left, right| order(left).total_cmp(&order(right)));
}

/// A ranking over many seeds.
pub struct SeedRanking {
    metric: &'static str,
    choices: Vec<(&'static str, &'static str)>,
    /// The run for the engine: each choice is a pane.
    pub recording: RecordingRequest,
}

impl SeedRanking {
    /// Prepares a ranking of a pane's whole run; none if there is nothing to rank.
    ///
    /// # Errors
    /// Only the errors that opening the session would already have returned.
    pub fn new(session: &Session, pane: usize) -> Result<Option<Self>, RunError> {
        let recording = session.recording_of_seeds(session.end());
        let (Some(mut recording), Some((metric, choices))) = (recording, choices(session, pane)?)
        else {
            return Ok(None);
        };
        let learners_pane = recording.panes.get(pane).cloned().unwrap_or_default();
        let pane_for = |(.., values): &Choice| RecordingPane {
            params: values.differences(),
            commands: learners_pane.commands.clone(),
        };
        recording.panes = choices.iter().map(pane_for).collect();
        let choices = choices.into_iter().map(|(value, label, _)| (value, label));
        Ok(Some(Self {
            metric,
            choices: choices.collect(),
            recording,
        }))
    }

    /// The choices by their mean scores, the best first.
    pub fn ranked(&self, outcomes: &[SeedResult]) -> Vec<Ranked> {
        let ranked = |(pane, (value, label)): (usize, &(&'static str, &'static str))| {
            let metrics = metrics(outcomes, pane);
            let found = metrics.iter().find(|metric| metric.name == self.metric);
            Ranked {
                value,
                label,
                score: found.map(|metric| Number::Float(metric.summary.mean)),
            }
        };
        let mut ranked: Vec<_> = self.choices.iter().enumerate().map(ranked).collect();
        sort(&mut ranked);
        ranked
    }

    /// The metric that they are ranked by.
    pub fn metric(&self) -> &'static str {
        self.metric
    }
}

impl Ranking {
    /// Starts ranking a pane's run, up to the end of the timeline; none if there is nothing to
    /// rank.
    ///
    /// # Errors
    /// A command that is refused under another choice.
    pub fn new(session: &Session, pane: usize) -> Result<Option<Self>, RunError> {
        let Some((metric, choices)) = choices(session, pane)? else {
            return Ok(None);
        };
        let mut waiting = Vec::new();
        for (value, label, values) in choices {
            waiting.push((value, label, session.like(pane, &values)?));
        }
        waiting.reverse();
        Ok(Some(Self {
            metric,
            until: session.end(),
            waiting,
            ranked: Vec::new(),
        }))
    }

    /// Advances by about `max_events` events; true once every run has finished.
    pub fn step(&mut self, max_events: u64) -> bool {
        let mut left = max_events.max(1);
        while let Some((value, label, lab)) = self.waiting.pop() {
            let mut labs = vec![lab];
            let is_finished = seek_all(&mut labs, self.until, &mut left);
            let Some(lab) = labs.pop() else {
                return true;
            };
            if !is_finished {
                self.waiting.push((value, label, lab));
                return false;
            }
            let metrics = lab.metrics();
            let found = metrics.iter().find(|(name, _)| &**name == self.metric);
            self.ranked.push(Ranked {
                value,
                label,
                score: found.and_then(|(_, value)| Number::of(value)),
            });
        }
        sort(&mut self.ranked);
        true
    }

    /// The finished choices. Once all have finished, the best is first.
    pub fn ranked(&self) -> &[Ranked] {
        &self.ranked
    }

    /// How many there are in all.
    pub fn count(&self) -> usize {
        self.waiting.len() + self.ranked.len()
    }

    /// The metric that they are ranked by.
    pub fn metric(&self) -> &'static str {
        self.metric
    }
}
