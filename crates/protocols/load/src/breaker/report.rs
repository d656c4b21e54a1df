//! A run's result as typed measurements. Internal: it may change in any release.

use faultline_runtime::{Lab, Scene};
use faultline_sim::Span;

use super::process::SERVER;
use super::{Breaker, Role, failed_attempts, ok_percent};

/// The quantity that a run's headline shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The attempts of a lone client that failed after being sent.
    Failures,
    /// The share of a crowd's requests that failed.
    FailureRate,
    /// A crowd's successes in the last second. A share over the whole run would hide the recovery.
    Recovery,
}

/// The measurements of a run at its cursor.
#[derive(Clone, Debug)]
pub struct Report {
    pub measure: Measure,
    pub has_breaker: bool,
    /// The server's error rate outside an outage.
    pub error_percent: f64,
    /// Attempts that were sent, and those of them that failed.
    pub sent: u64,
    pub failed: u64,
    /// The time spent waiting for attempts that timed out; none if none did.
    pub waited: Option<Span>,
    /// Attempts that failed fast, and those of them at a time when the server was up.
    pub rejected: u64,
    pub rejected_while_up: u64,
    pub opened: u64,
    pub opened_while_up: u64,
    pub has_recovered: bool,
    /// The share of finished requests that failed.
    pub failed_percent: f64,
    /// The requests that succeeded in the last whole second, and the attempts that were sent.
    pub last_second: [u64; 2],
}

impl Report {
    pub fn of(lab: &Lab) -> Self {
        Self::of_scene(lab.scene())
    }

    pub(super) fn of_scene(run: &Scene<Breaker>) -> Self {
        let system = &run.system;
        let now = run.now();
        let mut roles = system.roles.of(SERVER, now);
        let measure = if system.has_one_client {
            Measure::Failures
        } else if roles.any(|(role, ..)| role != Role::Works) {
            Measure::Recovery
        } else {
            Measure::FailureRate
        };
        let timeouts = run.counter("timeouts");
        Self {
            measure,
            has_breaker: run.config().breaker,
            error_percent: run.config().error_rate_percent,
            sent: run.counter("attempts"),
            failed: failed_attempts(run),
            waited: (timeouts > 0).then(|| run.config().timeout * timeouts),
            rejected: run.counter("spared"),
            rejected_while_up: system.rejected_while_up,
            opened: run.counter("opened"),
            opened_while_up: system.opened_while_up,
            has_recovered: system.recovered_at.is_some(),
            failed_percent: 100.0 - ok_percent(run),
            last_second: [0, 1].map(|counter| system.calls.mean(counter, 1, now) as u64),
        }
    }
}
