//! Puts an experiment's figures into words: what the reader changed, and what followed.

use std::fmt;

use faultline_sim::Time;
use faultline_systems::PropertyState;
use faultline_systems::text::{capitalised, listed};

use crate::measured::Measured;
use crate::template::{Claim, Side, Template};
use crate::topics::{Finding, Rank};
use crate::words::{moment, quoted};

/// Clauses are left out once the result would have more characters than this, which is about four
/// lines on a phone.
const RESULT_CHARS_MAX: usize = 180;

/// The sentence that describes an experiment. It reads `lead`, `change` and then `result`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sentence {
    /// Such as "With"; empty if nothing was changed.
    pub lead: String,
    /// Such as "a fanout of 2", which the page highlights.
    pub change: String,
    /// Everything after that, starting with its punctuation.
    pub result: String,
    /// The first invariant that the run violates.
    pub violation: Option<Violation>,
    /// The figures behind `result`.
    pub claims: Vec<Claim>,
}

/// A property that a run does not keep.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The property, such as "There is at most one leader per term".
    pub text: &'static str,
    /// When it stops holding.
    pub at: Time,
    /// The index of the pane in which it does so first.
    pub pane: usize,
    /// The titles of all the panes that violate it; none if the sentence describes only one pane.
    pub titles: Vec<String>,
    /// Whether the earlier run violates it at the same moment, so that the change is not to blame.
    pub is_as_before: bool,
}

impl Violation {
    /// The part of the violation's description that precedes its time.
    pub fn claim(&self) -> String {
        let places = listed(self.titles.iter().map(|title| quoted(title)), "and");
        let places = match self.titles.len() {
            0 => String::new(),
            1 => format!(" in {places}"),
            _ => format!(" in {places}, first"),
        };
        format!("{} is violated{places} at", quoted(self.text))
    }

    /// Its time, to a tenth of a second.
    pub fn moment(&self) -> String {
        moment(self.at)
    }

    /// The part of its description that follows its time.
    pub fn ending(&self) -> &'static str {
        if self.is_as_before {
            ", as before. "
        } else {
            ". "
        }
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(violation) = &self.violation {
            let [claim, moment] = [violation.claim(), violation.moment()];
            write!(out, "{claim} {moment}{}", violation.ending())?;
        }
        let space = if self.lead.is_empty() { "" } else { " " };
        write!(out, "{}{space}{}{}", self.lead, self.change, self.result)
    }
}

/// A finding in words.
struct Clause {
    rank: Rank,
    text: String,
    claims: Vec<Claim>,
}

impl Clause {
    /// Whether it compares figures, and finds each one unchanged.
    fn is_as_before(&self) -> bool {
        let mut earlier = self
            .claims
            .iter()
            .filter(|claim| claim.side == Side::Before)
            .peekable();
        let is_repeated = |old: &Claim| {
            let mut later = self.claims.iter().filter(|claim| claim.side == Side::After);
            later.any(|new| (&new.figure.name, &new.words) == (&old.figure.name, &old.words))
        };
        earlier.peek().is_some() && earlier.all(|old| !old.words.is_empty() && is_repeated(old))
    }
}

impl Measured<'_> {
    /// Describes some of the panes, with the worst news first.
    pub(crate) fn sentence(&self, panes: &[usize]) -> Sentence {
        if let Some(step) = self.comparison.step {
            return self.step_sentence(step, panes);
        }
        let (lead, change) = match (self.comparison.question, &self.cause) {
            (Some(question), _) => ("If", question.condition.to_owned()),
            (None, Some(cause)) => cause.lead(self.topic, &self.comparison.after.labs()[panes[0]]),
            (None, None) => Default::default(),
        };
        let mut clauses = match *panes {
            [only] => self.clauses(only),
            _ => panes.iter().flat_map(|pane| self.titled(*pane)).collect(),
        };
        clauses.sort_by_key(|clause| clause.rank);
        if self.is_idle() || panes.len() == 1 && clauses.iter().all(Clause::is_as_before) {
            // Only the bad news bears repeating. It would seem to be the change's result if it
            // stood alone, so either "no difference" or the main figure follows it.
            let harms = clauses.iter().filter(|clause| clause.rank == Rank::Harm);
            clauses.truncate((harms.count() + usize::from(!self.is_idle())).max(1));
        }
        let mut text = String::new();
        let mut claims = Vec::new();
        for clause in clauses {
            let longer = joined(&text, &clause.text);
            let is_optional = panes.len() == 1 && clause.rank != Rank::Harm && !text.is_empty();
            if is_optional && longer.chars().count() > RESULT_CHARS_MAX {
                break;
            }
            text = longer;
            claims.extend(clause.claims);
        }
        if self.is_idle() {
            text += ". This makes no difference here";
            if let Some(reason) = self.why_idle(panes) {
                let reason = self.clause(panes[0], &Rank::Detail.says(reason));
                text = format!("{text}, because {}", reason.text);
                claims.extend(reason.claims);
            }
        }
        let result = match lead {
            "" => capitalised(&text) + ".",
            _ => format!(", {text}."),
        };
        Sentence {
            lead: lead.to_owned(),
            change,
            result,
            violation: self.violation(panes),
            claims,
        }
    }

    fn clauses(&self, pane: usize) -> Vec<Clause> {
        let mut findings = self.topic.findings(&self.runs(pane));
        findings.sort_by_key(|finding| finding.rank);
        let clauses = findings.iter().map(|finding| self.clause(pane, finding));
        clauses.collect()
    }

    /// A pane's worst or main finding, under the pane's title.
    fn titled(&self, pane: usize) -> Option<Clause> {
        let mut clause = self.clauses(pane).into_iter().next()?;
        let title = quoted(&self.comparison.titles[pane]);
        clause.text = format!("in {title}, {}", clause.text);
        Some(clause)
    }

    fn clause(&self, pane: usize, finding: &Finding) -> Clause {
        let mut claims = Vec::new();
        let text = Template::parse(&finding.template)
            .and_then(|template| self.fill(&template, pane, &mut claims))
            .unwrap_or_else(|error| panic!("{:?}: {error}", finding.template));
        Clause {
            rank: finding.rank,
            text,
            claims,
        }
    }

    /// The violation to report. A safety violation takes precedence over a missed deadline, even an
    /// earlier one.
    fn violation(&self, panes: &[usize]) -> Option<Violation> {
        let violations_in = |outcome: &crate::Outcome| {
            let mut violations = Vec::new();
            for &pane in panes {
                for report in outcome.labs()[pane].properties() {
                    if let PropertyState::Violated { at } = report.state {
                        violations.push((report.kind != "always", at, pane, report.text));
                    }
                }
            }
            violations
        };
        let violations = violations_in(self.comparison.after);
        let first @ (_, at, pane, text) = *violations.iter().min()?;
        let alike = violations
            .iter()
            .filter(|other| other.3 == text && panes.len() > 1);
        let before = self.comparison.before.map(violations_in);
        Some(Violation {
            text,
            at,
            pane,
            titles: alike
                .map(|other| self.comparison.titles[other.2].clone())
                .collect(),
            is_as_before: before.is_some_and(|before| before.contains(&first)),
        })
    }
}

/// Adds a clause as a new sentence, unless it starts with a digit: the previous sentence may end in
/// one, and "3. 47 requests" would read as 3.47.
fn joined(text: &str, clause: &str) -> String {
    let last_sentence = text.rsplit(". ").next().unwrap_or_default();
    if text.is_empty() {
        clause.to_owned()
    } else if !clause.starts_with(|letter: char| letter.is_ascii_digit()) {
        format!("{text}. {}", capitalised(clause))
    } else if last_sentence.contains(", and ") || clause.contains(", and ") {
        format!("{text}; {clause}")
    } else {
        format!("{text}, and {clause}")
    }
}
