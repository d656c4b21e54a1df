//! How good a hash function is on some keys.
//!
//! [`Spread`], [`Collisions`] and [`Avalanche`] are judged separately, each against what a random
//! function would give. Their limits are set so that a good hash fails about once in a thousand
//! sets of keys. Each has its picture, and a [`Verdict`] that claims only what was measured.

mod avalanche;
mod chance;
mod collisions;
mod grid;
mod hints;
mod ignored;
mod probes;
mod range;
mod rebalance;
mod rebalance_picture;
mod spread;
mod verdict;

pub use avalanche::Avalanche;
pub use collisions::{CollidingKeys, Collisions};
pub use probes::Probes;
pub use range::{Range, short_hex};
pub use rebalance::{NodeChange, Rebalance};
pub use spread::Spread;
pub use verdict::Verdict;

/// How often a random function may fail each test.
const FALSE_ALARM_RATE: f64 = 0.001;
/// A failure is borderline if it would pass with the false-alarm rate multiplied by this factor.
const BORDERLINE_FACTOR: f64 = 0.01;

/// Whether too few hashes are distinct: at least a tenth of them repeat another.
fn has_too_few_distinct(distinct: usize, total: usize) -> bool {
    distinct * 10 <= total * 9
}

#[cfg(test)]
mod tests;
