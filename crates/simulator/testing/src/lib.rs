//! Chooses how many seeds or cases a sweep tries.
//!
//! The default is a few, so that testing a change is quick. Two environment variables override it:
//! - `FAULTLINE_SWEEP=full` tries all of them, as nightly runs do.
//! - `FAULTLINE_SEED=17` tries only that seed. A failing test prints this command.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

use std::env;
use std::ops::RangeInclusive;

/// The seeds 1 to `few`, or to `all` in a full sweep.
///
/// ```
/// for seed in faultline_testing::seeds(20, 300) {
///     assert!(seed > 0);
/// }
/// ```
///
/// # Panics
/// If one of the environment variables has an invalid value.
pub fn seeds(few: u64, all: u64) -> Seeds {
    let variable = |name| env::var(name).ok();
    let seeds = seed_range(
        few,
        all,
        variable("FAULTLINE_SWEEP"),
        variable("FAULTLINE_SEED"),
    );
    Seeds { seeds, last: None }
}

/// `few` of the cases, evenly spread, or all of them in a full sweep.
///
/// # Panics
/// If there is no case, because a sweep over nothing would pass.
pub fn sample<T>(few: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let cases = Vec::from_iter(cases);
    assert!(!cases.is_empty(), "the sweep has no cases");
    if is_full(env::var("FAULTLINE_SWEEP").ok()) {
        cases
    } else {
        spread(few, cases)
    }
}

fn spread<T>(few: usize, cases: Vec<T>) -> Vec<T> {
    let count = cases.len();
    let is_chosen = |index: usize| index * few % count < few;
    let cases = cases.into_iter().enumerate();
    cases
        .filter_map(|(index, case)| is_chosen(index).then_some(case))
        .collect()
}

fn is_full(sweep: Option<String>) -> bool {
    match sweep.as_deref() {
        None => false,
        Some("full") => true,
        Some(other) => panic!("FAULTLINE_SWEEP is {other:?}; allowed: full"),
    }
}

fn seed_range(
    few: u64,
    all: u64,
    sweep: Option<String>,
    seed: Option<String>,
) -> RangeInclusive<u64> {
    if let Some(seed) = seed {
        let seed = seed.parse().expect("FAULTLINE_SEED is a whole number");
        return seed..=seed;
    }
    1..=if is_full(sweep) { all } else { few }
}

/// An iterator over seeds. If the test panics, it prints the command that replays the current seed.
pub struct Seeds {
    seeds: RangeInclusive<u64>,
    last: Option<u64>,
}

impl Iterator for Seeds {
    type Item = u64;

    fn next(&mut self) -> Option<u64> {
        self.last = self.seeds.next();
        self.last
    }
}

impl Drop for Seeds {
    fn drop(&mut self) {
        let Some(seed) = self.last.filter(|_| std::thread::panicking()) else {
            return;
        };
        // Cargo names the package, and the test harness names the thread after the test.
        let package = env::var("CARGO_PKG_NAME").unwrap_or_default();
        let thread = std::thread::current();
        let test = thread.name().unwrap_or_default();
        eprintln!(
            "seed {seed} fails; replay: FAULTLINE_SEED={seed} cargo test -p {package} {test}"
        );
    }
}

#[cfg(test)]
mod tests {
    use super::{seed_range, spread};

    #[test]
    fn a_sample_is_spread_over_all_the_cases() {
        let of_ten = |few| spread(few, Vec::from_iter(0..10));
        assert_eq!(of_ten(1), [0]);
        assert_eq!(of_ten(4), [0, 3, 5, 8]);
        assert_eq!(of_ten(25), Vec::from_iter(0..10));
    }

    #[test]
    fn the_environment_selects_a_few_seeds_all_or_one() {
        let text = |text: &str| Some(text.to_owned());
        assert_eq!(seed_range(20, 300, None, None), 1..=20);
        assert_eq!(seed_range(20, 300, text("full"), None), 1..=300);
        assert_eq!(seed_range(20, 300, text("full"), text("17")), 17..=17);
    }

    #[test]
    #[should_panic(expected = "allowed: full")]
    fn an_unknown_sweep_value_panics() {
        seed_range(20, 300, Some("ful".to_owned()), None);
    }
}
