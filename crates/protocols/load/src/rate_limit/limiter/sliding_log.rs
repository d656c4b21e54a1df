//! The sliding log: the time of every request that passed is kept for a window's length, and a
//! request passes if fewer than the capacity are kept (Hayes, "Better rate limiting with Redis
//! sorted sets", ClassDojo 2015; it keeps refused requests as well, this does not).
//!
//! In every window, wherever it begins, no more than the capacity pass. A request exactly a
//! window's length ago does not count any more.

use std::collections::VecDeque;

use super::{Decision, Limit, TOKEN};

#[derive(Clone, Debug, Default)]
pub(super) struct SlidingLog {
    passed: VecDeque<u128>,
}

impl SlidingLog {
    /// Counts a request that passes.
    pub fn count(&mut self, full: u128, now: u128) {
        self.forget(full, now);
        self.passed.push_back(now);
    }

    fn forget(&mut self, full: u128, now: u128) {
        while self.passed.front().is_some_and(|first| first + full <= now) {
            self.passed.pop_front();
        }
    }
}

impl Limit for SlidingLog {
    fn admit(&mut self, full: u128, now: u128) -> Decision<u128> {
        self.forget(full, now);
        match self.passed.front() {
            Some(first) if self.passed.len() as u128 * TOKEN >= full => Decision::Refuse {
                retry_after: first + full - now,
            },
            _ => {
                self.passed.push_back(now);
                Decision::Pass { wait: 0 }
            }
        }
    }

    fn level(&self, full: u128, at: u128) -> u128 {
        let old = self.passed.partition_point(|one| one + full <= at);
        (self.passed.len() - old) as u128 * TOKEN
    }

    fn bends(&self, full: u128) -> Vec<u128> {
        self.passed.iter().map(|one| one + full).collect()
    }
}
