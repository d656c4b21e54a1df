//! Traffic: clients, requests, queues, workers and latency, the parts that systems under load
//! are composed of.
//!
//! None of these is a process or depends on a message type. A client combines [`arrivals`] (when it
//! makes a request, and its service demand) with [`calls`] (its outstanding requests). A server has
//! a [`station`] (its workers and queue). A run is measured by [`latencies`] (percentiles) and
//! [`window`] (counts in a sliding window).
//!
//! A client draws arrival times and service demands from its own random stream, and each request
//! carries its demand. A policy draws from another stream, so two policies can be compared on
//! exactly the same requests.

pub mod arrivals;
pub mod calls;
pub mod latencies;
pub mod live;
pub mod station;
pub mod theory;
pub mod window;

pub use arrivals::{Arrivals, Demand, Due, Source};
pub use calls::{Answer, Call, Calls};
pub use latencies::{Latencies, Percentiles};
pub use station::{Discipline, Done, Job, Plan, Station};
pub use theory::erlang_c;
pub use window::{Peak, Shares, Slices};
