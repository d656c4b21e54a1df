//! A connection pool that is too small.
//!
//! Calls wait for such a pool without using any part's workers, so the parts upstream seem to be
//! short of workers or of prefetch, or just slow. Giving those parts more only lengthens the wait.

use faultline_runtime::Scene;

use super::trace;
use crate::Studio;
use crate::moment::Moment;
use crate::status::ConnectionStatus;

/// A pool is full if this share of its calls have to wait.
const FULL_POOL_WAIT_SHARE: f64 = 0.75;

/// A pool that is the limit, although the parts behind it could take more calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pool {
    /// The part that calls.
    pub from: usize,
    /// The part that is called.
    pub to: usize,
    /// How many calls each of the caller's machines may make at once.
    pub calls: u32,
}

impl Pool {
    /// The pool that holds up the calls on a connection, there or further on.
    pub(super) fn behind(run: &Scene<Studio>, moment: &Moment, connection: usize) -> Option<Self> {
        let flows = &moment.status.connections;
        let callee = moment.ends(connection).1;
        let behind = moment.design.reached_from(callee);
        let queue = moment.queue_before(callee);
        let holds_up = |index: usize| {
            let caller = moment.ends(index).0;
            index == connection
                || behind[caller]
                    && moment.queue_before(caller) == queue
                    && 3 * trace::open(&flows[index]) >= flows[connection].in_flight
        };
        // A full pool makes the pools upstream of it fill too, so blame the one furthest
        // downstream.
        let callers = moment.order.iter().rev();
        let index = callers
            .flat_map(|&part| moment.design.outgoing(part))
            .find(|&index| is_full(&flows[index]) && holds_up(index))?;
        let (from, to) = moment.ends(index);
        let is_limit = !moment.is_unavailable(from)
            && trace::is_healthy(run, moment, index)
            && trace::last_starved(moment, to).is_none();
        is_limit.then(|| Self {
            from,
            to,
            calls: run.config().links[index].settings.max_calls,
        })
    }
}

fn is_full(flow: &ConnectionStatus) -> bool {
    flow.waited > FULL_POOL_WAIT_SHARE * flow.rate || flow.rate == 0.0 && flow.pooled > 0
}
