//! The one sentence that says what matters most at the cursor.
//!
//! Rules are tried in order, causes before their symptoms, and the first that applies speaks. They
//! quote rounded rates from whole seconds, so the sentence can be read during playback. A count is
//! always the total at the cursor, and those that never stop rising are left to the results.

mod data;
mod faults;
mod load;
mod moment;
mod traffic;
pub(crate) mod words;

use std::ops::Range;

use faultline_runtime::Lab;

pub(crate) use moment::{Moment, is_primary};

use crate::Studio;
use crate::follow::{Category, Subject};

/// Beyond this utilisation, queues grow quickly.
pub(crate) const NEAR_LIMIT: f64 = 0.85;

/// A sentence takes no remark that would make it longer than this, in characters.
const ROOM: usize = 220;

const RULES: &[fn(&Moment) -> Option<Explanation>] = &[
    faults::outage,
    data::fresh_loss,
    faults::unconfirmed_writes,
    faults::dead_instance,
    load::overload,
    load::backlog,
    faults::cache_down,
    traffic::many_failures,
    data::loss,
    data::duplicates,
    faults::survived,
    traffic::failures,
    load::moving_keys,
    data::stale_reads,
];

/// A sentence about a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// The sentence, as plain text.
    pub text: String,
    /// The bytes of its key phrase.
    pub highlight: Range<usize>,
    /// The part that it blames, if any.
    pub part: Option<usize>,
    /// A request that shows what it says.
    pub follow: Option<Subject>,
    /// The words on the button that follows that request.
    pub follow_label: &'static str,
    /// How bad the news is.
    pub severity: Severity,
    /// What it is about, which stays the same while only its figures change.
    pub topic: Topic,
}

/// How bad the news is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// Nothing is wrong.
    Fine,
    /// The design is coping, at a price.
    Warning,
    /// Requests are failing or stuck, or data is wrong.
    Problem,
}

/// What a sentence is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// There is nothing to measure.
    Quiet,
    /// Requests succeed.
    Healthy,
    /// A part or a machine cannot answer.
    Outage,
    /// The design carries on despite a fault.
    Survived,
    /// A part has more work than it can do.
    Overload,
    /// Retries keep a part overloaded.
    RetryStorm,
    /// Work arrives faster than it is finished, but none is rejected.
    Backlog,
    /// A rate limiter or a circuit breaker rejects requests.
    Rejection,
    /// Requests time out or fail for another reason.
    Failures,
    /// Keys are moving to a new shard.
    Resharding,
    /// Confirmed writes are gone.
    LostWrites,
    /// Payments were applied twice.
    Duplicates,
    /// Reads returned old values.
    StaleReads,
}

/// Explains a run of the studio at its cursor.
pub fn explain(lab: &Lab) -> Explanation {
    of(&Moment::of(lab.scene::<Studio>()))
}

pub(crate) fn of(moment: &Moment) -> Explanation {
    let found = RULES
        .iter()
        .find_map(|rule| rule(moment))
        .unwrap_or_else(|| load::healthy(moment));
    match found.follow {
        Some(_) => found,
        None if moment.failing() > 0.0 && found.topic != Topic::Healthy => {
            found.following(Subject::FAILED)
        }
        None if moment.status.totals.succeeded > 0 => found.following(Subject::TYPICAL),
        None => found,
    }
}

impl Explanation {
    fn new(topic: Topic, part: impl Into<Option<usize>>, pieces: [&str; 3]) -> Self {
        let severity = match topic {
            Topic::Quiet | Topic::Healthy => Severity::Fine,
            Topic::Survived | Topic::Backlog | Topic::Resharding | Topic::StaleReads => {
                Severity::Warning
            }
            _ => Severity::Problem,
        };
        Self {
            text: pieces.concat(),
            highlight: pieces[0].len()..pieces[0].len() + pieces[1].len(),
            part: part.into(),
            follow: None,
            follow_label: "Follow a request",
            severity,
            topic,
        }
    }

    /// Adds a remark, if a phone has room for it.
    fn remarking(mut self, remark: Option<String>) -> Self {
        let length = self.text.chars().count();
        self.text
            .extend(remark.filter(|remark| length + remark.chars().count() <= ROOM));
        self
    }

    fn following(self, subject: Subject) -> Self {
        let follow_label = match subject {
            Subject::Case(Category::Lost, _) => "Follow this write",
            Subject::Case(Category::Duplicate, _) => "Follow this payment",
            Subject::Case(Category::Stale, _) => "Follow this read",
            Subject::Case(Category::Failed, _) => "Follow a failure",
            _ => self.follow_label,
        };
        Self {
            follow: Some(subject),
            follow_label,
            ..self
        }
    }

    /// The text before the key phrase, the phrase, and the text after it.
    pub fn pieces(&self) -> [&str; 3] {
        let Range { start, end } = self.highlight;
        [
            &self.text[..start],
            &self.text[start..end],
            &self.text[end..],
        ]
    }
}
