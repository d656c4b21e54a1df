//! Detects whether the simulated site has collapsed, and when.

use faultline_runtime::{EarlyEnd, Scene};
use faultline_sim::{Span, World};

use super::DataCenter;
use super::process::{Node, USERS};

/// The metrics that stay meaningful when a simulation ends early, because they judge the design or
/// say how it failed. The others cover only the requests before the failure.
const VERDICT_METRICS: &[&str] = &[
    "max_rate",
    "cost_usd",
    "requests_per_dollar",
    "overflowed",
    "runtime_s",
    "score",
];
/// A site has stopped answering once it has been silent for this long, and has ignored this many
/// requests. Either alone happens in a working site, at a very low or a very high rate.
const SILENCE_MIN: Span = Span::from_secs(2);
const UNANSWERED_MIN: u64 = 5;

/// Records the time of the latest response.
pub fn observe(system: &mut DataCenter, world: &World<Node>) {
    let Node::Users(users) = world.node(USERS) else {
        return;
    };
    if std::mem::replace(&mut system.answers_seen, users.answers) < users.answers
        && let Some(attempt) = system.attempts.last_mut()
    {
        attempt.last_answer = (world.now(), attempt.requests(world)[0]);
    }
}

/// When and why the latest simulation ended prematurely, if it did. Besides an overflow, this
/// detects silence: a dead load balancer or worker overflows no queue, and leaves the latencies
/// looking healthy.
pub fn early_end(run: &Scene<DataCenter>) -> Option<EarlyEnd> {
    let attempt = run.system.attempts.last()?;
    let (at, cause) = match (&attempt.overflow, attempt.last_answer) {
        (Some(_), _) => (attempt.ended?, super::failure(run, attempt)?),
        (None, (at, _)) if attempt.ended.unwrap_or(run.now()).since(at) < SILENCE_MIN => {
            return None;
        }
        (None, (at, _)) if attempt.ended.is_none() && !has_traffic(run) => {
            (at, "the users' laptop stopped sending requests".to_owned())
        }
        (None, (at, sent)) if attempt.requests(run)[0] >= sent + UNANSWERED_MIN => {
            (at, "the site stopped answering".to_owned())
        }
        (None, _) => return None,
    };
    Some(EarlyEnd::new(at, cause).sparing(VERDICT_METRICS))
}

fn has_traffic(world: &World<Node>) -> bool {
    world.is_up(USERS) && matches!(world.node(USERS), Node::Users(users) if users.entry().is_some())
}
