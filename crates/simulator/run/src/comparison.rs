//! The comparison that accompanies a run in an address or a run file.
//!
//! Its text is some parameters of an address: `end=30s&question&before=3.…`.

use std::fmt;

use faultline_sim::Time;

use crate::Run;

/// What a result needs besides its run. Only its form is checked here, so whoever shows it must
/// check that it fits the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SavedComparison {
    /// The end of the timeline.
    pub end: Time,
    /// Whether one of the playground's questions led from the earlier run to this one. The two runs
    /// identify it, so questions can be reworded and reordered.
    pub is_question: bool,
    /// Whether a step's slider made the latest change, so that its result belongs to the step's
    /// moment alone.
    pub is_from_slider: bool,
    /// The earlier run. None is stored where that is the first of two panes, or a lesson's own with
    /// the same program.
    pub before: Option<Run>,
}

impl SavedComparison {
    /// Whether a parameter of an address belongs to a comparison.
    pub fn has_part(part: &str) -> bool {
        matches!(part, "question" | "slider")
            || part.starts_with("end=")
            || part.starts_with("before=")
    }

    /// Reads a comparison's text. A damaged part is left out, since the run is still worth seeing.
    pub fn read(text: &str) -> Self {
        let value = |prefix: &str| text.split('&').find_map(|part| part.strip_prefix(prefix));
        let end = value("end=").and_then(|time| time.parse().ok());
        Self {
            end: end.unwrap_or(Time::ZERO),
            is_question: value("question") == Some(""),
            is_from_slider: value("slider") == Some(""),
            before: value("before=").and_then(|code| Run::from_link(code).ok()),
        }
    }
}

/// Writes the text. An earlier run that is too large for a link is left out.
impl fmt::Display for SavedComparison {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "end={}", self.end)?;
        if self.is_question {
            out.write_str("&question")?;
        }
        if self.is_from_slider {
            out.write_str("&slider")?;
        }
        match self.before.as_ref().map(Run::to_link) {
            Some(Ok(code)) => write!(out, "&before={code}"),
            _ => Ok(()),
        }
    }
}
