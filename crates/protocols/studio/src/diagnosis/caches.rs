//! Caches that are running, but do not answer in time.

use faultline_runtime::Scene;
use faultline_sim::Span;

use super::{MIN_FAILURE_SHARE, Timeouts, Unresponsive, traffic};
use crate::Studio;
use crate::design::Kind;
use crate::moment::Moment;

/// Calls to a cache that time out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CacheTimeouts {
    /// The calls.
    pub calls: Timeouts,
    /// The cache's hit rate, if it had any look-ups.
    pub hit_rate: Option<f64>,
}

/// The connection to a cache on which the largest share of calls time out.
pub(super) fn timeouts(run: &Scene<Studio>, moment: &Moment) -> Option<CacheTimeouts> {
    let share = |connection: usize| moment.status.connections[connection].timing_out();
    let connection = (moment.design.parts_of(Kind::Cache))
        .flat_map(|cache| moment.design.incoming(cache))
        .filter(|&connection| {
            share(connection) >= MIN_FAILURE_SHARE && !has_outage(moment, connection)
        })
        .max_by(|&first, &second| share(first).total_cmp(&share(second)))?;
    let (from, to) = moment.ends(connection);
    Some(CacheTimeouts {
        calls: Timeouts {
            from,
            to,
            share: share(connection),
            timeout: moment.timeouts[connection],
            cause: traffic::hindrance(run, moment, connection),
            pool: None,
            hold: None,
        },
        hit_rate: moment.load(to).hit_rate,
    })
}

/// Whether a cache node is unresponsive, or was so recently that its timeouts still show in the
/// last whole second.
fn has_outage(moment: &Moment, connection: usize) -> bool {
    let cache = moment.ends(connection).1;
    let aftermath = moment.timeouts[connection] + Span::from_secs(2);
    let seconds = aftermath.as_secs_f64().ceil() as u64;
    Unresponsive::of(moment, cache).is_some()
        || (moment.machines(cache).iter())
            .any(|machine| moment.has_recently_returned(machine, seconds))
}
