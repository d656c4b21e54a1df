//! The sentence for a step's slider, which answers that step's own question. It is the author's
//! [template](crate::template), or else only the headline's figure.

use faultline_systems::text::capitalised;

use crate::measured::Measured;
use crate::template::{Template, TemplateError};
use crate::topics::headline;
use crate::{Comparison, Sentence};

/// Stands on both sides of the words for the change.
const MARK: &str = "**";

/// What a step's slider is to say.
#[derive(Clone, Debug, PartialEq)]
pub struct StepWording {
    /// The author's sentence; empty if there is none.
    pub says: String,
    /// The index of the pane that a placeholder means unless it names another.
    pub pane: usize,
}

/// Why an author's sentence cannot be shown.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum SaysError {
    /// It is no template, or names a figure that a run lacks.
    #[error(transparent)]
    Template(#[from] TemplateError),
    /// It does not highlight exactly one phrase.
    #[error(
        "it needs one phrase between {MARK} marks, as in \"With {MARK}{{param.nodes}} nodes{MARK}\""
    )]
    Highlight,
}

/// Checks an author's sentence as far as is possible without a run.
///
/// # Errors
/// A malformed placeholder, or marks that do not pair up.
pub fn check_says(says: &str) -> Result<(), SaysError> {
    Template::parse(says)?;
    // Each case of a placeholder may have marks of its own.
    match says.matches(MARK).count() {
        count @ 2.. if count % 2 == 0 => Ok(()),
        _ => Err(SaysError::Highlight),
    }
}

/// The sentence of [`summarise`](crate::summarise), which would show the headline's figure rather
/// than report a mistake.
///
/// # Errors
/// The author's sentence does not fit these runs.
pub fn checked_sentence(comparison: Comparison) -> Result<Sentence, SaysError> {
    let measured = Measured::of(comparison);
    match comparison.step.filter(|step| !step.says.is_empty()) {
        Some(step) => measured.authors_sentence(step),
        None => Ok(measured.sentence(&measured.affected_panes())),
    }
}

impl Measured<'_> {
    /// Adds what only a step's sentence can quote: `property.NAME` and the headline.
    pub(crate) fn add_step_figures(&mut self) {
        let Comparison { after, before, .. } = self.comparison;
        let earlier = before
            .iter()
            .flat_map(|run| run.labs())
            .zip(&mut self.before);
        for (lab, figures) in after.labs().iter().zip(&mut self.after).chain(earlier) {
            for report in lab.properties() {
                figures.add(format!("property.{}", report.name), report.state.name(), "");
            }
            headline::add(lab, figures);
        }
    }

    /// A typed value may lead to a run that the author's sentence does not fit, and the headline's
    /// figure then takes its place.
    pub(crate) fn step_sentence(&self, step: &StepWording, panes: &[usize]) -> Sentence {
        let authors = self.authors_sentence(step);
        authors.unwrap_or_else(|_| self.headline_sentence(panes))
    }

    fn authors_sentence(&self, step: &StepWording) -> Result<Sentence, SaysError> {
        let mut claims = Vec::new();
        let text = self.fill(&Template::parse(&step.says)?, step.pane, &mut claims)?;
        let [lead, change, result] = text.split(MARK).collect::<Vec<_>>()[..] else {
            return Err(SaysError::Highlight);
        };
        let (lead, change) = match lead.trim() {
            "" => (String::new(), capitalised(change)),
            lead => (capitalised(lead), change.to_owned()),
        };
        Ok(Sentence {
            lead,
            change,
            result: result.trim_end().to_owned(),
            claims,
            ..Sentence::default()
        })
    }

    fn headline_sentence(&self, panes: &[usize]) -> Sentence {
        let (lead, change) = match &self.cause {
            Some(cause) => cause.lead(self.topic, &self.comparison.after.labs()[panes[0]]),
            None => ("With", "the lesson\u{2019}s setting".to_owned()),
        };
        let mut claims = Vec::new();
        let clause = |&pane: &usize| {
            let template = Template::parse(&headline::clause(&self.runs(pane))?).ok()?;
            let words = self.fill(&template, pane, &mut claims).ok()?;
            let title = self.comparison.titles.get(pane).filter(|_| panes.len() > 1);
            Some(match title {
                Some(title) => format!("{words} ({title})"),
                None => words,
            })
        };
        let clauses: Vec<String> = panes.iter().filter_map(clause).collect();
        // The colon is grammatical whether a headline is a phrase or a whole clause.
        let result = match clauses[..] {
            [] => ", the run is as the stage shows.".to_owned(),
            _ => format!(": {}.", clauses.join("; ")),
        };
        Sentence {
            lead: lead.to_owned(),
            change,
            result,
            claims,
            ..Sentence::default()
        }
    }
}
