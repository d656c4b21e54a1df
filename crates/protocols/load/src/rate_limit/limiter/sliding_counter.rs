//! The sliding counter: the count of the window before, by the share of it that a sliding window
//! would still cover, and the count of this window stand for the requests of the last window's
//! length (Desgats, "How we built rate limiting capable of scaling to millions of domains",
//! Cloudflare 2017). Two numbers are all its memory.
//!
//! A request passes if the estimate with it is not above the capacity. The estimate is exact if
//! the window before had its requests spread evenly, and wrong otherwise, either way.

use super::{Decision, Limit, TOKEN};

#[derive(Clone, Debug, Default)]
pub(super) struct SlidingCounter {
    /// Which window, from 0.
    window: u128,
    /// Requests that passed in the window before, and in this one.
    before: u128,
    count: u128,
}

impl SlidingCounter {
    /// The two counts as they stand in a window.
    fn counts_in(&self, window: u128) -> (u128, u128) {
        match window - self.window {
            0 => (self.before, self.count),
            1 => (self.count, 0),
            _ => (0, 0),
        }
    }
}

/// How long after a window's begin a request passes for the first time, if none passes before it;
/// none if not in this window.
fn opens(full: u128, before: u128, count: u128) -> Option<u128> {
    // before * (full - into) + (count + 1) * full <= capacity * full
    let room = (full / TOKEN).checked_sub(count + 1)? * full;
    if before == 0 {
        return Some(0);
    }
    let into = (before * full).saturating_sub(room).div_ceil(before);
    (into < full).then_some(into)
}

impl Limit for SlidingCounter {
    fn admit(&mut self, full: u128, now: u128) -> Decision<u128> {
        let window = now / full;
        (self.before, self.count) = self.counts_in(window);
        self.window = window;
        let (this, next) = (window * full, (window + 1) * full);
        let opens = match opens(full, self.before, self.count) {
            Some(into) => this + into,
            None => next + opens(full, self.count, 0).unwrap_or(full),
        };
        if opens > now {
            let retry_after = opens - now;
            return Decision::Refuse { retry_after };
        }
        self.count += 1;
        Decision::Pass { wait: 0 }
    }

    fn level(&self, full: u128, at: u128) -> u128 {
        let (before, count) = self.counts_in(at / full);
        before * (full - at % full) / (full / TOKEN) + count * TOKEN
    }

    fn bends(&self, full: u128) -> Vec<u128> {
        vec![(self.window + 1) * full, (self.window + 2) * full]
    }
}
