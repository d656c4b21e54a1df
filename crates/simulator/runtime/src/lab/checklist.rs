//! A run's properties as a checklist, in which only those that were exercised are ticked.

use faultline_sim::Time;

use super::{Lab, PropertyReport, PropertyState};

/// A property's status as shown to a reader.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Standing {
    /// An invariant that nothing has exercised.
    Untested,
    /// An invariant that has been exercised, and not violated.
    HoldsSoFar,
    /// An "eventually" property that is neither met nor overdue, or a "sometimes" property that has
    /// not been seen yet.
    Pending,
    /// An "eventually" property that has been met since this time.
    HoldsSince(Time),
    /// A "sometimes" property that was first seen at this time.
    Seen(Time),
    /// An invariant that was violated at this time.
    Violated(Time),
    /// An "eventually" property that has been overdue since this time.
    Overdue(Time),
}

impl Standing {
    /// A tick, a cross or an ellipsis.
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Untested | Self::Pending => "…",
            Self::HoldsSoFar | Self::HoldsSince(_) | Self::Seen(_) => "✓",
            Self::Violated(_) | Self::Overdue(_) => "✕",
        }
    }

    /// The standing in words, such as "true since". Show its [moment](Self::moment), if it has one,
    /// after these words.
    pub const fn words(self) -> &'static str {
        match self {
            Self::Untested => "not tested yet",
            Self::HoldsSoFar => "holds so far",
            Self::Pending => "not yet",
            Self::HoldsSince(_) => "true since",
            Self::Seen(_) => "first seen at",
            Self::Violated(_) => "violated at",
            Self::Overdue(_) => "overdue since",
        }
    }

    /// When it was decided.
    pub const fn moment(self) -> Option<Time> {
        match self {
            Self::Untested | Self::HoldsSoFar | Self::Pending => None,
            Self::HoldsSince(at) | Self::Seen(at) | Self::Violated(at) | Self::Overdue(at) => {
                Some(at)
            }
        }
    }
}

/// A property with its standing.
#[derive(Clone, Debug, PartialEq)]
pub struct ChecklistItem {
    /// The property, with the state that checks and files report.
    pub report: PropertyReport,
    /// The state that a reader is shown.
    pub standing: Standing,
}

impl Lab {
    /// The properties at the cursor, each with the standing to show to a reader.
    ///
    /// Invariants count as exercised once a message has been delivered. If any "eventually"
    /// property counts the work that the system has done, some of that work must also have been
    /// done.
    pub fn checklist(&self) -> Vec<ChecklistItem> {
        let work_done = self.running().work_done();
        let is_idle = work_done.contains(&Some(false)) && !work_done.contains(&Some(true));
        let is_exercised = self.kernel().counts().delivered > 0 && !is_idle;
        let item = |(report, has_done_work): (PropertyReport, Option<bool>)| {
            let standing = match (report.kind, report.state) {
                ("always", PropertyState::Violated { at }) => Standing::Violated(at),
                ("always", _) if is_exercised => Standing::HoldsSoFar,
                ("always", _) => Standing::Untested,
                (_, PropertyState::Violated { at }) => Standing::Overdue(at),
                (_, PropertyState::Open) => Standing::Pending,
                _ if has_done_work == Some(false) => Standing::Pending,
                ("sometimes", PropertyState::Held { at }) => Standing::Seen(at),
                (_, PropertyState::Held { at }) => Standing::HoldsSince(at),
            };
            ChecklistItem { report, standing }
        };
        let reports = self.properties().into_iter();
        reports.zip(work_done).map(item).collect()
    }
}
