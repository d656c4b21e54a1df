//! The verdict on an answer to a practice problem, and the reasons for it.

use std::fmt;

use super::{Credit, Practice};

/// The words that follow once the run has shown the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Feedback<'a> {
    /// None if the presenter had the answer shown.
    pub is_right: Option<bool>,
    /// Such as "Not quite: 7 pass."
    pub verdict: String,
    /// The feedback on the common mistake that leads to the learner's answer, if there is one.
    pub mistake: Option<&'a str>,
    /// The worked solution, split into the text before its highlighted phrase, that phrase, and the
    /// rest.
    pub working: [&'a str; 3],
    /// A sentence on the learner's progress.
    pub progress: Option<&'static str>,
}

impl Practice {
    /// The feedback, once the run has played.
    pub fn feedback(&self) -> Option<Feedback<'_>> {
        let answer = self.answer.as_ref().filter(|_| self.has_verdict)?;
        let problem = self.problem();
        let is_right = (answer.credit != Credit::Revealed).then_some(answer.is_right);
        let opening = match is_right {
            Some(true) => "Right",
            Some(false) => "Not quite",
            None => "Answer",
        };
        let highlighted = problem.highlight.as_deref().and_then(|highlight| {
            let (before, after) = problem.working.split_once(highlight)?;
            Some([before, highlight, after])
        });
        Some(Feedback {
            is_right,
            verdict: format!("{opening}: {}", problem.result),
            mistake: (problem.mistake(&answer.value)).map(|mistake| mistake.feedback.as_str()),
            working: highlighted.unwrap_or([&problem.working, "", ""]),
            progress: match answer.credit {
                Credit::Repeat => Some("You have answered this one before, so it does not count."),
                Credit::StillUnsolved if answer.is_right => {
                    Some("Get the next one of this kind right to solve it.")
                }
                Credit::SolvesKind => Some("That is two in a row, so you have solved this kind."),
                _ => None,
            },
        })
    }
}

/// The whole feedback as one text, for a screen reader.
impl fmt::Display for Feedback<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let working = self.working.concat();
        let parts = [
            Some(&*self.verdict),
            self.mistake,
            Some(&*working),
            self.progress,
        ];
        f.write_str(&Vec::from_iter(parts.into_iter().flatten()).join(" "))
    }
}
