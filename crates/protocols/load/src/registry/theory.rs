//! The predicted rate at which a running node's entry expires because its heartbeats are lost.

use super::process::{HttpStatus, Settings};

/// How many times a second a running node is expected to expire while the network loses each
/// message with the probability `loss`.
///
/// An entry expires once `k` heartbeats in a row are lost, where `k` is the number that fall within
/// its TTL. A run of `k` losses takes `(loss^-k - 1) / (1 - loss)` heartbeats on average (Feller,
/// "An introduction to probability theory and its applications", volume 1, XIII.7). Then a
/// heartbeat and its reply must get through before the node finds out, and a registration must get
/// through before it is listed again. A node that never gets a 404 does not return, so in that case
/// the rate applies only to listed nodes.
pub fn expiries_per_s(settings: &Settings, loss: f64) -> f64 {
    if !(0.0..1.0).contains(&loss) {
        return 0.0;
    }
    let period = settings.heartbeat_every.as_secs_f64();
    let from = settings.ttl.as_secs_f64();
    let mut every = settings.prune_every.as_secs_f64();
    // Lookups that reach the registry also remove expired entries, so use the shorter of the
    // intervals between lookups and between prunes.
    let between_lookups = settings.call_every.as_secs_f64() / (1.0 - loss);
    if between_lookups > 0.0 {
        every = every.min(between_lookups);
    }
    // An entry is removed by the first prune or lookup after its TTL, so up to `every` later. How
    // many heartbeats come before that depends on when the node started.
    let to = from + every;
    let mut rate = 0.0;
    let mut beats = (settings.ttl.as_nanos() / settings.heartbeat_every.as_nanos().max(1)) as f64;
    while beats * period < to {
        let within = to.min((beats + 1.0) * period) - from.max(beats * period);
        rate += within / every / cycle_s(settings, beats, loss);
        beats += 1.0;
    }
    rate
}

/// The mean seconds from one registration to the next, or to the only expiry, if losing `beats`
/// heartbeats in a row makes a node expire.
fn cycle_s(settings: &Settings, beats: f64, loss: f64) -> f64 {
    let pass = 1.0 - loss;
    // Compute the power by repeated multiplication, because the library's result differs between
    // platforms.
    let mut chance = 1.0;
    let mut left = beats;
    while left > 0.0 && chance > f64::MIN_POSITIVE {
        chance *= loss;
        left -= 1.0;
    }
    let until_lost = (1.0 / chance - 1.0) / pass;
    if settings.unknown_heartbeat == HttpStatus::Ok {
        // An entry that expires before its first heartbeat still lasts for its TTL.
        if beats == 0.0 {
            return settings.ttl.as_secs_f64();
        }
        return settings.heartbeat_every.as_secs_f64() * until_lost;
    }
    let until_notified = 1.0 / (pass * pass);
    let registering = settings.timeout.as_secs_f64() * loss / pass;
    settings.heartbeat_every.as_secs_f64() * (until_lost + until_notified) + registering
}
