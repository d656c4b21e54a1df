//! Writes one sentence on what a change did to a run, and what it cost.

use std::fmt;

use faultline_sim::Time;
use faultline_systems::text::{capitalised, counted, grouped};
use faultline_systems::{Lab, PropertyState};
use faultline_view::comparison::Headline;

use crate::cause::Cause;
use crate::topics::{self, Finding};
use crate::words::{instead_of, moment};
use crate::{Outcome, Question};

/// The complete outcomes that a sentence is about.
#[derive(Clone, Copy)]
pub struct Comparison<'a> {
    /// The run on the stage.
    pub after: &'a Outcome,
    /// The run before the reader's change, with the same panes.
    pub before: Option<&'a Outcome>,
    /// The question that led from one to the other.
    pub question: Option<&'a Question>,
    /// The names of the panes, if there are several.
    pub titles: &'a [String],
}

/// The sentence that describes an experiment. It reads `lead`, `change` and then `result`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sentence {
    /// Such as "With"; empty if nothing was changed.
    pub lead: &'static str,
    /// Such as "a fanout of 2", which the page highlights.
    pub change: String,
    /// Everything after that, starting with its punctuation.
    pub result: String,
    /// The first invariant that the run violates.
    pub violation: Option<Violation>,
    /// The setting before the change, such as "with a fanout of 1". The headline shows it after the
    /// earlier run's figure, if it fits. It may be empty.
    pub circumstance: String,
}

/// A property that a run does not keep.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The property, such as "There is at most one leader per term".
    pub text: &'static str,
    /// When it stops holding.
    pub at: Time,
    /// The index of the pane.
    pub pane: usize,
    /// The pane's title; empty if the sentence describes only that pane.
    pub title: String,
}

impl Violation {
    /// The part of the violation's description that precedes its time.
    pub fn claim(&self) -> String {
        let pane_phrase = if self.title.is_empty() {
            String::new()
        } else {
            format!(" in \u{201c}{}\u{201d}", self.title)
        };
        format!("\u{201c}{}\u{201d} is violated{pane_phrase} at", self.text)
    }

    /// Its time, to a tenth of a second.
    pub fn moment(&self) -> String {
        moment(self.at)
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(violation) = &self.violation {
            write!(out, "{} {}. ", violation.claim(), violation.moment())?;
        }
        if !self.lead.is_empty() {
            write!(out, "{} {}", self.lead, self.change)?;
        }
        out.write_str(&self.result)
    }
}

/// Describes a run's result, and how it differs from that of the run before.
pub fn explain(comparison: Comparison) -> Sentence {
    explain_panes(comparison, &affected_panes(comparison))
}

/// Like [`explain`], for some of the panes.
pub(crate) fn explain_panes(comparison: Comparison, described: &[usize]) -> Sentence {
    let Comparison { after, titles, .. } = comparison;
    let topic = topics::of(&after.run().system);
    let cause = comparison
        .before
        .and_then(|before| Cause::between(before, after));
    let before = comparison.before.filter(|_| cause.is_some());
    let (lead, change) = match (comparison.question, &cause) {
        (Some(question), _) => ("If", question.condition.to_owned()),
        (None, Some(cause)) => cause.lead(topic),
        (None, None) => Default::default(),
    };
    let finding = |pane: usize| {
        let lab = &after.labs()[pane];
        let earlier = before.map(|run| &run.labs()[pane]);
        match topic {
            Some(topic) => topic.finding(lab, earlier),
            None => from_headline(lab, earlier),
        }
    };
    let clauses = if let [only] = *described {
        let Finding { effect, detail } = finding(only);
        format!("{effect}. {detail}")
    } else {
        let clause = |(index, pane): (usize, &usize)| {
            let start = if index == 0 { "in" } else { "In" };
            let title = &titles[*pane];
            let effect = finding(*pane).effect;
            format!("{start} \u{201c}{title}\u{201d}, {effect}. ")
        };
        described.iter().enumerate().map(clause).collect()
    };
    let result = if lead.is_empty() {
        capitalised(&clauses)
    } else {
        format!(", {clauses}")
    };
    Sentence {
        lead,
        change,
        result: result.trim_end().to_owned(),
        violation: first_violation(after, described, titles),
        circumstance: cause.map_or_else(String::new, |cause| cause.circumstance(topic)),
    }
}

/// The panes whose settings or commands differ from those before, or else all of them.
pub(crate) fn affected_panes(comparison: Comparison) -> Vec<usize> {
    let Comparison { after, before, .. } = comparison;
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

/// The violation to report. A safety violation takes precedence over a missed deadline, even an
/// earlier one.
fn first_violation(outcome: &Outcome, panes: &[usize], titles: &[String]) -> Option<Violation> {
    let mut violations = Vec::new();
    for &pane in panes {
        for report in outcome.labs()[pane].properties() {
            if let PropertyState::Violated { at } = report.state {
                violations.push((report.kind != "always", at, pane, report.text));
            }
        }
    }
    let (_, at, pane, text) = violations.into_iter().min()?;
    let title = titles.get(pane).filter(|_| panes.len() > 1);
    Some(Violation {
        text,
        at,
        pane,
        title: title.cloned().unwrap_or_default(),
    })
}

/// The finding of a system that has no topic of its own: its headline, and its cost in messages.
fn from_headline(after: &Lab, before: Option<&Lab>) -> Finding {
    let end = moment(after.now());
    let sent = |lab: &Lab| lab.kernel().counts().sent;
    let messages = counted(sent(after), "message", "messages")
        + &instead_of(&grouped(sent(after)), before.map(sent).map(grouped));
    let Some(now) = Headline::of(&after.view()) else {
        return Finding {
            effect: format!("the first {end} take {messages}"),
            detail: String::new(),
        };
    };
    let contrast = match before.and_then(|lab| Headline::of(&lab.view())) {
        Some(earlier) if !now.is_comparable(&earlier) => format!(" (before: {})", earlier.brief()),
        earlier => instead_of(&now.figure, earlier.map(|earlier| earlier.figure)),
    };
    let detail = if before.is_some_and(|before| before.metrics() == after.metrics()) {
        "No metric has changed either. Try a larger change, or add a fault for it to act on.".into()
    } else {
        format!("That takes {messages}.")
    };
    Finding {
        // Introduce the headline with a colon, which is grammatical whether it is a phrase or a
        // whole clause.
        effect: format!("the result after {end} is: {}{contrast}", now.brief()),
        detail,
    }
}
