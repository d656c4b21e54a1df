//! A run that stopped doing its work before its time was up.

use std::fmt::{self, Display};

use faultline_sim::Time;
use serde::{Deserialize, Serialize};

use super::Lab;

/// When and why a run ended early. Its metrics then describe only the time before the failure,
/// and look healthy unless this is shown with them.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct EarlyEnd {
    /// When the run ended, which is its real length.
    pub at: Time,
    /// Why, as a clause: "W1's queue overflowed".
    pub cause: String,
    // Metrics are selected before a result is sent to another process, so it need not know these.
    #[serde(skip)]
    spared: &'static [&'static str],
}

impl EarlyEnd {
    /// An early end that invalidates every metric. Use `sparing` to exempt some.
    pub fn new(at: Time, cause: impl Into<String>) -> Self {
        Self {
            at,
            cause: cause.into(),
            spared: &[],
        }
    }

    /// Exempts metrics that already account for the failure, such as a score, from being cut short.
    /// Averaging such a metric over only the complete runs would hide the failure.
    #[must_use]
    pub fn sparing(self, spared: &'static [&'static str]) -> Self {
        Self { spared, ..self }
    }

    /// Whether the early end invalidates this metric, so that its value must not be combined with
    /// those of complete runs.
    pub fn cuts_short(&self, metric: &str) -> bool {
        !self.spared.contains(&metric)
    }
}

/// "ended early at 3.7 s: W1's queue overflowed"
impl Display for EarlyEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.at.as_secs_f64();
        write!(f, "ended early at {seconds:.1} s: {}", self.cause)
    }
}

impl Lab {
    /// When and why the run ended before the cursor, if it did.
    pub fn early_end(&self) -> Option<EarlyEnd> {
        self.running().early_end()
    }
}
