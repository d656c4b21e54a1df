//! A run's result as typed measurements. Internal: it may change in any release.

use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Span};

use super::limiter::{Algorithm, Quota};
use super::process::{GOOD, Key};
use super::{RateLimit, client_title, tally};

/// Fewer requests than this after a burst are too few to give a rate.
const SUSTAINED_REQUESTS_MIN: u64 = 3;

/// The outcomes of one user's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    pub sent: u64,
    pub passed: u64,
    pub rejected: u64,
}

/// The measurements of a run at its cursor.
#[derive(Clone, Debug)]
pub struct Report {
    pub algorithm: Algorithm,
    pub quota: Quota,
    pub is_shared: bool,
    pub good: Tally,
    /// The user who tests the limit, such as "greedy user". The next four fields are about it.
    pub user: String,
    pub demanding: Tally,
    /// The most requests that passed within a second, as the chart shows it.
    pub peak: u64,
    /// The requests that passed before the first rejection; none if there was no rejection.
    pub burst: Option<u64>,
    /// Requests per second that passed after that; none if too few did.
    pub sustained: Option<f64>,
    /// The p95 latency of the requests that passed.
    pub latency: Span,
}

impl Report {
    pub fn of(lab: &Lab) -> Self {
        Self::of_scene(lab.scene())
    }

    pub(super) fn of_scene(run: &Scene<RateLimit>) -> Self {
        let settings = run.config();
        let client = demanding_client(run);
        let history = run.system.history(client);
        let tally_of = |client| {
            let [sent, passed, rejected] = tally(run, &run.name(client));
            Tally {
                sent,
                passed,
                rejected,
            }
        };
        let sustained = history.burst.and_then(|burst| {
            let later = history.passed - burst.size;
            let has_rate = later >= SUSTAINED_REQUESTS_MIN && history.last_passed > burst.end;
            has_rate.then(|| later as f64 / history.last_passed.since(burst.end).as_secs_f64())
        });
        Self {
            algorithm: settings.algorithm,
            quota: settings.quota,
            is_shared: settings.key == Key::Address,
            good: tally_of(GOOD),
            user: client_title(client).to_lowercase(),
            demanding: tally_of(client),
            peak: history.rates.peak(1),
            burst: history.burst.map(|burst| burst.size),
            sustained,
            latency: run.system.percentiles().p95,
        }
    }
}

/// The bursty user if there is one, and otherwise the greedy user.
pub(super) fn demanding_client(run: &Scene<RateLimit>) -> NodeId {
    NodeId(run.node_count() - 1)
}
