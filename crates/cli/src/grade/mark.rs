//! Turning a grade into points and a line of feedback for the student.

use serde::Serialize;

use super::owner::Owner;
use super::{Grade, found};
use crate::failure::one_line;

/// The student, points and feedback for one row of the results.
#[derive(Default, Serialize)]
pub struct Mark {
    #[serde(flatten)]
    pub owner: Owner,
    /// The points earned, or `None` if the hand-in must be marked by hand.
    pub points: Option<f64>,
    pub max_points: f64,
    /// One line for the student.
    pub feedback: String,
    /// Whether the text output includes this mark. A learner who tests one file does not need it.
    #[serde(skip)]
    pub is_shown: bool,
}

impl Mark {
    pub fn new(grade: &Grade, owner: Owner, max_points: f64, is_shown: bool) -> Self {
        let rounded = |share: f64| {
            if share < 1.0 {
                (share * max_points * 100.0).round() / 100.0
            } else {
                max_points
            }
        };
        Self {
            owner,
            points: grade.share.map(rounded),
            max_points,
            feedback: one_line(&feedback(grade)),
            is_shown,
        }
    }
}

/// The feedback for a grade. It never begins with a student's text, which a spreadsheet could take
/// for a formula.
fn feedback(grade: &Grade) -> String {
    let mut sentences = Vec::new();
    if grade.share.is_none() {
        sentences.push("Not marked automatically.".to_owned());
    }
    sentences.push(match (&grade.error, &grade.solved) {
        (Some(error), _) if grade.is_unusable => format!("The hand-in is {error}."),
        (Some(error), _) => format!("No results: {error}."),
        (_, Some(solved)) => solved.clone(),
        _ => format!("Runs passed: {} of {}.", grade.runs_passed, grade.runs),
    });
    sentences.extend(grade.notes.iter().cloned());
    if let Some((row, failure)) = grade.worst() {
        let expected = failure.expected.trim_end_matches('.');
        let found = found(failure);
        sentences.push(format!(
            "Expected ({}): {expected}. Found: {found}",
            row.name
        ));
        let link = failure.link.iter().filter(|link| !link.starts_with('#'));
        sentences.extend(link.map(|link| format!("Replay: {link}")));
    }
    sentences.join(" ")
}

/// Joins the first few items of what may be a long list, and counts the rest.
pub fn abbreviated_list(items: impl IntoIterator<Item = String>) -> String {
    let mut items = items.into_iter();
    let first = items.by_ref().take(8).collect::<Vec<_>>().join("; ");
    match items.count() {
        0 => first,
        more => format!("{first}; and {more} more"),
    }
}
