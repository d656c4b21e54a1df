//! The fixed window: time is cut into windows from the clock's zero on, and no more than the
//! capacity pass in each (the pattern "Rate limiter 1" of INCR in the Redis documentation).
//!
//! The flaw: twice the capacity can pass around a boundary, half of it before and half after.

use super::{Decision, Limit, TOKEN};

#[derive(Clone, Debug, Default)]
pub(super) struct FixedWindow {
    /// Which window, from 0.
    window: u128,
    /// What passed in it, in ticks.
    count: u128,
}

impl Limit for FixedWindow {
    fn admit(&mut self, full: u128, now: u128) -> Decision<u128> {
        (self.count, self.window) = (self.level(full, now), now / full);
        if self.count < full {
            self.count += TOKEN;
            return Decision::Pass { wait: 0 };
        }
        let retry_after = (self.window + 1) * full - now;
        Decision::Refuse { retry_after }
    }

    fn level(&self, full: u128, at: u128) -> u128 {
        if at / full == self.window {
            self.count
        } else {
            0
        }
    }

    fn bends(&self, full: u128) -> Vec<u128> {
        vec![(self.window + 1) * full]
    }
}
