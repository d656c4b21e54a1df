//! Measures both runs of an experiment, once, over the same period.

use faultline_sim::Time;
use faultline_systems::{Lab, PropertyState};

use crate::cause::Cause;
use crate::template::{Claim, Reference, Side, Template, TemplateError};
use crate::topics::{self, Runs, Topic};
use crate::{Figure, Figures, Outcome, Question, StepWording, has_same_panes};

/// An experiment: a run, an earlier run, and the period that ends where both do.
#[derive(Clone, Copy)]
pub struct Comparison<'a> {
    /// The run on the stage.
    pub after: &'a Outcome,
    /// The run before the reader's change.
    pub before: Option<&'a Outcome>,
    /// The question that led from one to the other.
    pub question: Option<&'a Question>,
    /// What to say, if a step's slider is all that has changed the run.
    pub step: Option<&'a StepWording>,
    /// The names of the panes, if there are several.
    pub titles: &'a [String],
}

/// An experiment with its figures, before anything is drawn or worded.
pub(crate) struct Measured<'a> {
    /// It has an earlier run only if that has the same panes, and differs or is a step's own.
    pub comparison: Comparison<'a>,
    pub topic: &'static dyn Topic,
    pub cause: Option<Cause>,
    /// Each pane's figures.
    pub after: Vec<Figures>,
    /// Those of the earlier run; empty if there is none.
    pub before: Vec<Figures>,
}

impl<'a> Measured<'a> {
    pub fn of(comparison: Comparison<'a>) -> Self {
        let after = comparison.after;
        let before = comparison
            .before
            .filter(|run| has_same_panes(run.run(), after.run()));
        let cause = before.and_then(|before| Cause::between(before, after));
        // A step's sentence can quote the lesson's run even as the slider passes through it.
        let before = before.filter(|_| cause.is_some() || comparison.step.is_some());
        let since = cause.as_ref().map_or(Time::ZERO, Cause::time);
        let measure = |outcome: &Outcome| -> Vec<Figures> {
            let labs = outcome.labs().iter();
            labs.map(|lab| Figures::of(lab, since)).collect()
        };
        let mut measured = Self {
            comparison: Comparison {
                before,
                ..comparison
            },
            topic: topics::of(&after.run().system),
            cause,
            after: measure(after),
            before: before.map(measure).unwrap_or_default(),
        };
        if comparison.step.is_some() {
            measured.add_step_figures();
        }
        measured
    }

    pub fn runs(&self, pane: usize) -> Runs<'_> {
        Runs {
            now: &self.after[pane],
            before: self.before.get(pane),
            cause: self.cause.as_ref(),
        }
    }

    /// Fills in a template, whose placeholders are about `pane` unless they name another.
    pub fn fill(
        &self,
        template: &Template,
        pane: usize,
        claims: &mut Vec<Claim>,
    ) -> Result<String, TemplateError> {
        let lookup = |side, reference: &Reference| {
            let mut panes = self.comparison.after.run().panes.iter();
            let pane = match reference.pane.as_str() {
                "" => pane,
                id => panes.position(|pane| pane.id == id)?,
            };
            let run = match side {
                Side::Before => &self.before,
                Side::After => &self.after,
            };
            Some((pane, run.get(pane)?.get(&reference.name)?))
        };
        template.fill(&lookup, claims)
    }

    /// Whether the change has left every figure of every pane as it was, and the same properties
    /// violated.
    pub fn is_idle(&self) -> bool {
        let mut pairs = self.before.iter().zip(&self.after);
        let is_outcome = |figure: &&Figure| self.topic.is_outcome(&figure.name);
        let is_same = |(old, new): (&Figures, &Figures)| {
            let earlier = old.measured().filter(is_outcome);
            earlier.eq(new.measured().filter(is_outcome))
        };
        let Comparison { after, before, .. } = self.comparison;
        let has_same_violations = |before| violated(before) == violated(after);
        self.cause.is_some() && pairs.all(is_same) && before.is_none_or(has_same_violations)
    }

    /// The topic's reason why the one setting that was changed has made no difference to some
    /// panes. It must hold in each of them, and some reason must have held before the change too.
    pub fn why_idle(&self, panes: &[usize]) -> Option<&'static str> {
        let spec = self.cause.as_ref()?.only_setting()?;
        let reason_in = |figures| self.topic.why_idle(spec.name, figures);
        let reason = reason_in(&self.after[panes[0]])?;
        let holds = |&pane: &usize| {
            reason_in(&self.after[pane]) == Some(reason) && reason_in(&self.before[pane]).is_some()
        };
        panes.iter().all(holds).then_some(reason)
    }

    /// The setting before the change, such as "with a fanout of 1", if the panes shared it.
    pub fn circumstance(&self, panes: &[usize]) -> String {
        let Some((cause, before)) = self.cause.as_ref().zip(self.comparison.before) else {
            return String::new();
        };
        let earlier = |pane: usize| before.labs()[pane].values().get(cause.only_setting()?.name);
        if panes.iter().all(|pane| earlier(*pane) == earlier(panes[0])) {
            cause.circumstance(self.topic)
        } else {
            String::new()
        }
    }

    /// The panes whose settings or commands differ from those before, or else all of them.
    pub fn affected_panes(&self) -> Vec<usize> {
        let Comparison { after, before, .. } = self.comparison;
        let all: Vec<usize> = (0..after.labs().len()).collect();
        let Some(before) = before.filter(|before| before.run().seed == after.run().seed) else {
            return all;
        };
        let differs = |pane: &usize| {
            let commands = |lab: &Lab| -> Vec<_> {
                let placed = lab.commands().into_iter();
                placed.map(|command| (command.at, command.text)).collect()
            };
            let old = &before.labs()[*pane];
            let new = &after.labs()[*pane];
            old.values() != new.values() || commands(old) != commands(new)
        };
        let affected: Vec<usize> = all.iter().copied().filter(differs).collect();
        if affected.is_empty() { all } else { affected }
    }
}

/// The properties that each pane of a run violates.
fn violated(outcome: &Outcome) -> Vec<Vec<&'static str>> {
    let in_pane = |lab: &Lab| {
        let mut reports = lab.properties();
        reports.retain(|report| matches!(report.state, PropertyState::Violated { .. }));
        reports.iter().map(|report| report.name).collect()
    };
    outcome.labs().iter().map(in_pane).collect()
}
