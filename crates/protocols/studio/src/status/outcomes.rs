//! The outcomes of the clients' requests, and the headline figure that follows from them.

use std::iter::Sum;

use faultline_sim::Span;

use crate::explain::words::availability;
use crate::message::RequestId;

/// The requests of the whole run so far, apart from open ones that have only just been made.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Outcomes {
    /// Those that succeeded by their deadline.
    pub on_time: u64,
    /// Those that succeeded after it.
    pub late: u64,
    /// Those that failed, or whose clients crashed.
    pub failed: u64,
    /// Those that are still unanswered after their deadline, or after a second if that is sooner.
    pub waiting: u64,
    /// How many of the waiting ones could still meet their deadline.
    pub undecided: u64,
    /// About how many more a closed loop's users would have made, had they not been kept waiting.
    pub unsent: f64,
    /// The oldest of the waiting requests, and how long it has waited.
    pub longest_wait: Option<(Span, RequestId)>,
}

impl Outcomes {
    /// `count` as a share of all requests, including the unsent ones, or `None` if none has been
    /// sent.
    pub fn share(&self, count: u64) -> Option<f64> {
        let sent = self.on_time + self.late + self.failed + self.waiting;
        (sent > 0).then(|| count as f64 / (sent as f64 + self.unsent))
    }

    /// The share that were on time: "28.5%", or "≥ 28.5%" while some are undecided.
    pub fn headline(&self) -> String {
        match self.share(self.on_time).map(availability) {
            None => "–".to_owned(),
            Some(share) if self.undecided > 0 => format!("≥\u{a0}{share}"),
            Some(share) => share,
        }
    }

    /// The share that were late, which is never rounded down to nothing.
    pub fn late_figure(&self) -> String {
        match self.share(self.late).unwrap_or(0.0) {
            share if share > 0.0 && share < 0.001 => "<\u{a0}0.1%".to_owned(),
            share => availability(share),
        }
    }
}

impl Sum for Outcomes {
    fn sum<I: Iterator<Item = Self>>(groups: I) -> Self {
        groups.fold(Self::default(), |sum, group| Self {
            on_time: sum.on_time + group.on_time,
            late: sum.late + group.late,
            failed: sum.failed + group.failed,
            waiting: sum.waiting + group.waiting,
            undecided: sum.undecided + group.undecided,
            unsent: sum.unsent + group.unsent,
            longest_wait: sum.longest_wait.max(group.longest_wait),
        })
    }
}
