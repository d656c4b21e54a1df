//! Three fixed benchmarks of the kernel.
//!
//! They use the real `World`, network, timers and outbox, with optional recording. They are specified
//! to the bit, so that independent implementations give the same results. Each has a baseline,
//! called the *limit*: a bare loop over the standard library's binary heap that computes the same
//! results with no abstraction.
//!
//! The caller supplies the wall clock.

mod mm1;
mod pingring;
mod sfc32;
mod timers;

pub use sfc32::Sfc32;

use std::cmp::Reverse;

use serde::Serialize;
use thiserror::Error;

use crate::{Recording, Time};

/// The names of the workloads.
pub const NAMES: [&str; 3] = ["mm1", "pingring", "timers"];

/// The seed for which the reference values are known.
pub const SEED: u32 = 42;

/// How to run a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// Record the full trace, bounded in memory.
    pub trace: bool,
    /// The number of customers for `mm1`, deliveries for `pingring` or nodes for `timers`. `None`
    /// selects the reference sizes: 1,000,000, 2,000,000 and 10,000.
    pub n: Option<u32>,
    /// Also run the baseline loop, alternating with the kernel.
    pub limit: bool,
    /// The number of rounds, of which the fastest counts. At least 1.
    pub rounds: u32,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            trace: false,
            n: None,
            limit: false,
            rounds: 1,
        }
    }
}

impl Options {
    fn recording(&self) -> Recording {
        if self.trace {
            Recording::FULL
        } else {
            Recording::Off
        }
    }
}

/// There is no such workload.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("there is no workload \"{given}\": allowed are mm1, pingring, timers")]
pub struct UnknownWorkload {
    /// The name as given.
    pub given: String,
}

/// A workload's results, which are the same on every platform.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Check {
    /// The results of `mm1`.
    Mm1 {
        /// Mean time from arrival to departure, in seconds; theory says 10.
        mean_wait: f64,
        /// The last departure.
        end_ns: u64,
    },
    /// The results of `pingring`.
    Pingring {
        /// The last delivery.
        end_ns: u64,
        /// A hash of the nodes' delivery counts, in node order.
        hash: u32,
    },
    /// The results of `timers`.
    Timers {
        /// Heartbeats sent.
        heartbeats: u64,
        /// Heartbeats received.
        deliveries: u64,
        /// Timeouts that fired.
        timeouts: u64,
        /// A hash of the nodes' delivery counts, in node order.
        hash: u32,
    },
}

/// The measurements from one run of the kernel or of the baseline loop.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Measured {
    events: u64,
    seconds: f64,
    setup_s: f64,
    peak_bytes: u64,
    check: Check,
}

/// The measurements of the baseline: a bare event loop that computes the same results.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Limit {
    /// Wall time of its event loop.
    pub seconds: f64,
    /// Its speed.
    pub events_per_s: f64,
    /// The kernel's speed as a fraction of the baseline's.
    pub ratio: f64,
    /// Whether it computed the same figures as the kernel.
    pub agrees: bool,
}

/// The measurements of one workload.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Report {
    /// The workload's name.
    pub workload: &'static str,
    /// How many events ran.
    pub events: u64,
    /// Wall time of the event loop, of the quickest round.
    pub seconds: f64,
    /// Events divided by seconds.
    pub events_per_s: f64,
    /// Wall time of building the world, of the quickest round.
    pub setup_s: f64,
    /// The world's peak size in bytes, including recorded entries. Its buffers only grow, so this
    /// is also its final size.
    pub peak_bytes: u64,
    /// The values to compare with the reference.
    pub check: Check,
    /// Whether the full trace was recorded.
    pub trace: bool,
    /// The baseline's measurements, if `Options::limit` requested them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<Limit>,
}

type Run = fn(u32, &Options, &mut dyn FnMut() -> f64) -> Measured;

/// Runs a workload. `clock` gives seconds from any fixed moment on.
///
/// # Errors
/// If there is no workload of that name.
pub fn run(
    name: &str,
    seed: u32,
    options: &Options,
    clock: &mut dyn FnMut() -> f64,
) -> Result<Report, UnknownWorkload> {
    let (workload, kernel, bare): (_, Run, Run) = match name {
        "mm1" => ("mm1", mm1::kernel, mm1::bare),
        "pingring" => ("pingring", pingring::kernel, pingring::bare),
        "timers" => ("timers", timers::kernel, timers::bare),
        _ => {
            return Err(UnknownWorkload {
                given: name.to_owned(),
            });
        }
    };
    let mut best = kernel(seed, options, clock);
    let mut best_bare = options.limit.then(|| bare(seed, options, clock));
    for _ in 1..options.rounds {
        best = quicker(best, kernel(seed, options, clock));
        best_bare = best_bare.map(|so_far| quicker(so_far, bare(seed, options, clock)));
    }
    let speed = |measured: &Measured| measured.events as f64 / measured.seconds;
    Ok(Report {
        workload,
        events: best.events,
        seconds: best.seconds,
        events_per_s: speed(&best),
        setup_s: best.setup_s,
        peak_bytes: best.peak_bytes,
        check: best.check,
        trace: options.trace,
        limit: best_bare.map(|bare| Limit {
            seconds: bare.seconds,
            events_per_s: speed(&bare),
            ratio: speed(&best) / speed(&bare),
            agrees: bare.check == best.check,
        }),
    })
}

fn quicker(first: Measured, second: Measured) -> Measured {
    Measured {
        setup_s: first.setup_s.min(second.setup_s),
        ..if second.seconds < first.seconds {
            second
        } else {
            first
        }
    }
}

/// Hashes delivery counts, given in node order.
fn hash(counts: impl Iterator<Item = u32>) -> u32 {
    counts.fold(0u32, |hash, count| {
        hash.wrapping_mul(31).wrapping_add(count)
    })
}

/// An entry of the bare loops' min-heap. It is packed into one number, which is fastest to compare:
/// time (64 bits), sequence number (32) and event (32).
type BareEntry = Reverse<u128>;

#[inline]
fn bare_entry(time: Time, sequence: u32, event: u32) -> BareEntry {
    Reverse(u128::from(time.0) << 64 | u128::from(sequence) << 32 | u128::from(event))
}

/// Unpacks the time, sequence number and event.
#[inline]
fn bare_parts(Reverse(entry): BareEntry) -> (Time, u32, u32) {
    (
        Time((entry >> 64) as u64),
        (entry >> 32) as u32,
        entry as u32,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(name: &str, n: u32, trace: bool) -> (u64, Check) {
        let options = Options {
            n: Some(n),
            trace,
            limit: true,
            rounds: 1,
        };
        let report = run(name, SEED, &options, &mut || 0.0).unwrap();
        assert!(report.limit.unwrap().agrees, "{name}");
        (report.events, report.check)
    }

    // The reference values in full size are in `tests/conformance`.
    #[test]
    fn recording_does_not_change_the_results() {
        for (name, n) in [("mm1", 1_000), ("pingring", 5_000), ("timers", 50)] {
            assert_eq!(check(name, n, true), check(name, n, false));
        }
    }

    #[test]
    fn unknown_names_are_refused() {
        let refused = run("mm2", SEED, &Options::default(), &mut || 0.0);
        assert!(
            refused
                .unwrap_err()
                .to_string()
                .contains("mm1, pingring, timers")
        );
    }
}
