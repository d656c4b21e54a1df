//! Looks for a run in which an idle setting does make a difference. Each candidate is simulated
//! with both of the setting's values, so the advice has been tried before it is given.

use faultline_run::{Panes, Run};
use faultline_session::{Session, fitted_to_cluster, playground};
use faultline_sim::Time;
use faultline_systems::{Lab, ParamKind, ParamSpec, Value};

use crate::cause::setting_phrase;
use crate::measured::Measured;
use crate::topics::Topic;
use crate::{Outcome, Summary};

/// The most events to spend on all the candidates together.
const EVENTS_MAX: u64 = 400_000;
/// A run with more events than this is too costly to start again and again.
const RUN_EVENTS_MAX: u64 = 20_000;

/// A search that proceeds a slice at a time. It is over at once if there is nothing to advise.
#[derive(Default)]
pub struct Advice {
    /// Each has words such as "2 servers", and that change made to both runs. The last comes first.
    candidates: Vec<(String, [Run; 2])>,
    trial: Option<(String, [Outcome; 2])>,
    /// The end of the sentence's period, which is the only one that matters.
    end: Time,
    /// Looking it up in `advance` would put every topic's code into the page's first download.
    topic: Option<&'static dyn Topic>,
    events: u64,
}

impl Advice {
    pub(crate) fn on(measured: &Measured) -> Self {
        let after = measured.comparison.after;
        let idle = measured
            .cause
            .as_ref()
            .and_then(|cause| cause.only_setting());
        let (Some(before), Some(idle), [lab]) = (measured.comparison.before, idle, after.labs())
        else {
            return Self::default();
        };
        // A run with a program would have to be recorded again.
        let is_cheap = after.run().code.is_empty() && lab.events() <= RUN_EVENTS_MAX;
        let is_step = measured.comparison.step.is_some();
        if is_step || !is_cheap || !measured.is_idle() || measured.why_idle(&[0]).is_some() {
            return Self::default();
        }
        let candidate = |(spec, value): (&ParamSpec, Value)| {
            let runs = [before, after].map(|outcome| {
                let mut run = outcome.run().clone();
                run.set(Panes::All, &[(spec.name.to_owned(), value.to_string())]);
                fitted_to_cluster(lab.info(), outcome.run(), run)
            });
            (setting_phrase(measured.topic, spec, value), runs)
        };
        let others = alternatives(lab).into_iter().rev();
        Self {
            candidates: others
                .filter(|(spec, _)| spec.name != idle.name)
                .map(candidate)
                .collect(),
            end: after.end(),
            topic: Some(measured.topic),
            ..Self::default()
        }
    }

    /// Whether nothing is left to try.
    pub fn is_over(&self) -> bool {
        self.trial.is_none() && self.candidates.is_empty()
    }

    /// Processes up to `max_events` more events, and returns the words for a change with which the
    /// setting matters, once it has found one.
    pub fn advance(&mut self, session: &Session, max_events: u64) -> Option<String> {
        let Some((_, outcomes)) = &mut self.trial else {
            let (words, runs) = self.candidates.pop()?;
            let [before, after] = runs.map(|run| {
                let mut outcome = Outcome::of_run(session, &run).ok()?;
                outcome.set_end(self.end);
                Some(outcome)
            });
            self.trial = Some((words, [before?, after?]));
            return None;
        };
        if let Some(outcome) = outcomes.iter_mut().find(|outcome| !outcome.is_complete()) {
            self.events += outcome.advance(max_events.min(RUN_EVENTS_MAX));
            if self.events > EVENTS_MAX {
                *self = Self::default();
            }
            return None;
        }
        let (words, outcomes) = self.trial.take()?;
        let topic = self.topic?;
        let [before, after] = outcomes.map(|outcome| {
            let mut metrics = outcome.labs()[0].metrics();
            metrics.retain(|(name, _)| topic.is_outcome(name));
            metrics
        });
        (before != after).then(|| {
            self.candidates.clear();
            words
        })
    }
}

impl Summary {
    /// Completes "This makes no difference here" with what an [`Advice`] has found.
    pub fn advise(&mut self, change: &str) {
        let result = &mut self.sentence.result;
        result.pop();
        *result += &format!(", but it does with {change}.");
    }
}

/// Single changes that could bring a setting into play, likeliest first: undoing one of the
/// reader's own, having two of something instead of one or none, and choosing another option.
fn alternatives(lab: &Lab) -> Vec<(&'static ParamSpec, Value)> {
    let system = lab.info();
    let opening = system.values(&playground::opening(system).params);
    let mut changes: Vec<_> = opening.iter().flat_map(|values| values.iter()).collect();
    for (spec, value) in lab.values().iter() {
        if let (Value::Int(count @ (0 | 1)), ParamKind::Int { max, .. }) = (value, spec.kind) {
            changes.push((spec, Value::Int(max.min(count + 1))));
        }
    }
    for spec in system.params {
        if let ParamKind::Choice { .. } | ParamKind::Bool { .. } = spec.kind {
            changes.extend(spec.kind.extremes().into_iter().map(|value| (spec, value)));
        }
    }
    // A preset changes several settings at once, and a custom choice needs a program.
    changes.retain(|(spec, value)| {
        let is_plain = spec.presets.is_empty() && *value != Value::Choice("custom");
        is_plain && lab.values().get(spec.name) != Some(*value)
    });
    changes
}
