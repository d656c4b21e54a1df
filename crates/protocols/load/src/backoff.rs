//! How long a client waits before it retries.

use faultline_derive::Choice;
use faultline_sim::{Span, Stream};

/// The wait stops growing after this many doublings.
const DOUBLINGS_MAX: u32 = 6;

/// How long a client waits before a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Backoff {
    /// It retries at once.
    #[choice("None")]
    None,
    /// The wait doubles with each attempt.
    #[choice("Exponential")]
    Exponential,
    /// "Full jitter" (Brooker, "Exponential Backoff and Jitter", 2015).
    #[choice("Exponential with jitter")]
    Jitter,
}

impl Backoff {
    /// The wait before the next retry, given the first wait and the number of retries so far.
    pub fn wait(self, first: Span, retries: u32, random: &mut Stream) -> Span {
        // Drawn under every policy, so that changing the policy does not shift later draws.
        let jitter = random.unit();
        let exponential = Span(
            first
                .as_nanos()
                .saturating_mul(1 << retries.min(DOUBLINGS_MAX)),
        );
        match self {
            Self::None => Span::ZERO,
            Self::Exponential => exponential,
            Self::Jitter => exponential.scaled(jitter),
        }
    }
}
