//! The limits within which a scenario explores, which come from `[suites.explore]`.

use faultline_sim::FaultKind;
use serde::{Deserialize, Serialize};

use super::Commands;
use super::range::TimeRange;

/// How each run of an exploring scenario draws its requests and faults.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Plan {
    /// The method, with its limits.
    pub method: Method,
    /// The index in the scenario's timeline at which each run inserts the events that it draws.
    pub position: usize,
}

/// A way of exploring.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Method {
    /// Each run draws its own latency, uptime, requests and faults.
    Varied(Varied),
    /// One run is repeated with each possible fault.
    Short(Short),
}

/// The limits of varied runs.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Varied {
    /// The kinds of fault.
    pub faults: Vec<FaultKind>,
    /// The names of the nodes that they are aimed at; empty for all under test.
    pub on: Vec<String>,
    /// The time that a message takes until the faults end.
    pub latency: Option<TimeRange>,
    /// The time before the first fault.
    pub uptime: TimeRange,
    /// The length of a fault.
    pub outage: TimeRange,
    /// The requests around the first fault.
    pub burst: Option<Burst>,
}

/// The limits of the requests that arrive around a run's first fault.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Burst {
    /// The most requests.
    pub requests: u64,
    /// The range of the mean time between two requests.
    pub pace: TimeRange,
    /// Where they come from.
    pub load: Load,
}

/// Where requests come from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Load {
    /// Each request is one of these lists of commands.
    Commands(Vec<Commands>),
    /// The system's own clients send the requests, and return to this rate after the burst.
    Rate(String),
}

/// The limits of the faults in a short run.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Short {
    /// The most runs for one seed, including the fault-free one.
    pub runs: u32,
    /// The kinds of fault.
    pub faults: Vec<FaultKind>,
    /// The names of the nodes that they are aimed at; empty for all under test.
    pub on: Vec<String>,
    /// The period whose messages and handlers a single fault may strike.
    pub window: TimeRange,
    /// A crash lasts for the low end of this range, and a pause or a partition for the high end.
    pub outage: Option<TimeRange>,
    /// A message is delayed by each end of this range, in separate runs.
    pub delay: Option<TimeRange>,
}
