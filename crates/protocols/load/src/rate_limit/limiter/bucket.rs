//! Two buckets that admit the same requests, for both keep the same number.
//!
//! A *token bucket* gains tokens at a steady rate until it is full, and a request takes one
//! (RFC 2697, "A single rate three color marker", section 3.1: its committed bucket). A full one
//! passes a burst of its capacity at once.
//!
//! In a *leaky bucket* requests wait, and leave one by one at a steady rate (Turner, "New
//! directions in communications", 1986; the form that shapes traffic, as nginx's `limit_req`
//! does). So what passes is spread out evenly: never two closer than `1 / rate`.

use super::{Decision, Limit, TOKEN};

#[derive(Clone, Debug)]
pub(super) struct Bucket {
    leaky: bool,
    /// Tokens that were missing at `at`, or requests that waited, in ticks.
    taken: u128,
    at: u128,
}

impl Bucket {
    pub fn of_tokens() -> Self {
        Self {
            leaky: false,
            taken: 0,
            at: 0,
        }
    }

    pub fn leaky() -> Self {
        Self {
            leaky: true,
            ..Self::of_tokens()
        }
    }

    fn taken(&self, at: u128) -> u128 {
        self.taken.saturating_sub(at - self.at)
    }
}

impl Limit for Bucket {
    fn admit(&mut self, full: u128, now: u128) -> Decision<u128> {
        let before = self.taken(now);
        let after = before + TOKEN;
        if after > full {
            let retry_after = after - full;
            return Decision::Refuse { retry_after };
        }
        (self.taken, self.at) = (after, now);
        let wait = if self.leaky { before } else { 0 };
        Decision::Pass { wait }
    }

    fn level(&self, full: u128, at: u128) -> u128 {
        match self.leaky {
            true => self.taken(at),
            false => full - self.taken(at),
        }
    }

    fn bends(&self, _full: u128) -> Vec<u128> {
        vec![self.at + self.taken]
    }
}
