//! How good a hash function is on some keys.
//!
//! [`Spread`], [`Collisions`] and [`Avalanche`] are judged separately, each against what a random
//! function would give. Their limits are set so that a good hash fails about once in a thousand
//! sets of keys. Each has its picture, and a [`Verdict`] that claims only what was measured.

mod avalanche;
mod collisions;
mod grid;
mod range;
mod rebalance;
mod rebalance_picture;
mod spread;
mod verdict;

pub use avalanche::Avalanche;
pub use collisions::{CollidingKeys, Collisions};
pub use range::{Range, short_hex};
pub use rebalance::{NodeChange, Rebalance};
pub use spread::Spread;
pub use verdict::Verdict;

#[cfg(test)]
mod tests;
