//! One sentence on what a change did, and what it cost.

use std::fmt;

use faultline_sim::Time;
use faultline_systems::text::{capitalised, in_seconds};
use faultline_systems::{Lab, PropertyState};
use faultline_view::comparison::Headline;

use crate::cause::Cause;
use crate::topics::{self, Finding};
use crate::words::instead_of;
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

/// The words for an experiment. It reads `lead`, `change` and then `result`.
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
    /// For the headline, such as "with a fanout of 1"; may be empty.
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
    /// Its title; empty if it is the only one.
    pub title: String,
}

impl Violation {
    /// The words before its time.
    pub fn claim(&self) -> String {
        let place = if self.title.is_empty() {
            String::new()
        } else {
            format!(" in \u{201c}{}\u{201d}", self.title)
        };
        format!("\u{201c}{}\u{201d} is violated{place} at", self.text)
    }

    /// Its time, to a tenth of a second.
    pub fn moment(&self) -> String {
        let tenths = self.at.as_nanos().div_ceil(100_000_000);
        in_seconds(Time::from_millis(tenths * 100))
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

/// Says what a run came to, and how that differs from the run before it.
pub fn explain(comparison: Comparison) -> Sentence {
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
        let (lab, earlier) = (&after.labs()[pane], before.map(|run| &run.labs()[pane]));
        match topic {
            Some(topic) => topic.finding(lab, earlier),
            None => from_headline(lab, earlier),
        }
    };
    let result = if let [_] = after.labs() {
        let Finding { effect, detail } = finding(0);
        let start = if lead.is_empty() {
            capitalised(&effect)
        } else {
            format!(", {effect}")
        };
        format!("{start}. {detail}")
    } else {
        let clause = |(pane, title)| format!("{title}: {}.", finding(pane).effect);
        let clauses: Vec<String> = titles.iter().enumerate().map(clause).collect();
        let start = if lead.is_empty() { "" } else { ". " };
        format!("{start}{}", clauses.join(" "))
    };
    Sentence {
        lead,
        change,
        result: result.trim_end().to_owned(),
        violation: first_violation(after, titles),
        circumstance: cause.map_or_else(String::new, |cause| cause.circumstance(topic)),
    }
}

/// A broken safety property matters more than a missed deadline, however early that came.
fn first_violation(outcome: &Outcome, titles: &[String]) -> Option<Violation> {
    let mut violations = Vec::new();
    for (pane, lab) in outcome.labs().iter().enumerate() {
        for report in lab.properties() {
            if let PropertyState::Violated { at } = report.state {
                violations.push((report.kind != "always", at, pane, report.text));
            }
        }
    }
    let (_, at, pane, text) = violations.into_iter().min()?;
    Some(Violation {
        text,
        at,
        pane,
        title: titles.get(pane).cloned().unwrap_or_default(),
    })
}

/// The finding of a system that has no topic of its own.
pub(crate) fn from_headline(after: &Lab, before: Option<&Lab>) -> Finding {
    let end = in_seconds(after.now());
    let is_same = before.is_some_and(|before| before.metrics() == after.metrics());
    let effect = match Headline::of(&after.view()) {
        Some(now) => {
            let earlier = before.and_then(|lab| Headline::of(&lab.view()));
            let (own, other) = match earlier {
                Some(then) if !now.is_comparable(&then) => (now.brief(), Some(then.brief())),
                then => (now.figure.clone(), then.map(|then| then.figure)),
            };
            let contrast = instead_of(&own, other);
            format!("the result after {end} is {}{contrast}", now.brief())
        }
        None => {
            let sent = |lab: &Lab| faultline_systems::text::grouped(lab.kernel().counts().sent);
            let contrast = instead_of(&sent(after), before.map(sent));
            format!(
                "the number of messages in {end} is {}{contrast}",
                sent(after)
            )
        }
    };
    let detail = if is_same {
        "No metric has changed either. Try a larger change, or add a fault for it to act on."
    } else {
        ""
    };
    Finding {
        effect,
        detail: detail.to_owned(),
    }
}
