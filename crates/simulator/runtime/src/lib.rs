// This crate's tests only run natively, so a wasm32 test build compiles it as empty. The attribute
// precedes the crate's documentation so that the doctest below is excluded too.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

//! Adds parameters, text commands, metrics and views to a simulated protocol.
//!
//! Write the protocol as a [`Process`](faultline_sim::Process), wrap it in a [`System`], and
//! describe it in a [`SystemInfo`]. A [`Lab`] then runs it behind the type-erased interface that
//! the page, the command line and the tests share. [`traffic`] has load generators and queues,
//! [`record`] has time series, and [`testing`] has helpers for tests.
//!
//! This crate contains no protocols: `faultline-systems` lists the built-in ones, and
//! `docs/systems.md` is the guide to adding another.
//!
//! # Example
//!
//! Two nodes pass a token back and forth. The lab crashes one of them, and then rewinds.
//!
//! ```
//! use faultline_runtime::testing::number;
//! use faultline_runtime::{Lab, System, SystemInfo, Values, metrics};
//! use faultline_sim::{Network, NodeId, Outbox, Process, Span, Time, World};
//!
//! #[derive(Clone)]
//! struct Node;
//!
//! impl Process for Node {
//!     type Config = ();
//!     type Message = ();
//!     type Timer = ();
//!     type Disk = ();
//!     type Command = ();
//!     type Line = String;
//!
//!     fn boot(_: &(), _: NodeId) -> Self { Self }
//!     fn on_start(&mut self, out: &mut Outbox<'_, Self>) {
//!         if out.me() == NodeId(0) { out.send(NodeId(1), ()); }
//!     }
//!     fn on_message(&mut self, from: NodeId, token: (), out: &mut Outbox<'_, Self>) {
//!         out.count("passes", 1);
//!         out.send(from, token);
//!     }
//!     fn on_timer(&mut self, _: (), _: &mut Outbox<'_, Self>) {}
//! }
//!
//! #[derive(Clone)]
//! struct Relay;
//!
//! static INFO: SystemInfo = SystemInfo { name: "relay", ..SystemInfo::of::<Relay>() };
//!
//! impl System for Relay {
//!     type Process = Node;
//!
//!     metrics! { |run|
//!         /// How often the token has arrived.
//!         "passes" = run.counter("passes");
//!     }
//!     fn info() -> &'static SystemInfo { &INFO }
//!     fn build(_: &Values, seed: u64) -> (Self, World<Node>) {
//!         (Self, World::new((), 2, Network::constant(Span::from_secs(1)), seed))
//!     }
//! }
//!
//! let mut lab = Lab::start::<Relay>(&INFO.default_values(), 42);
//! lab.insert(Time::from_millis(4_500), "crash 2")?; // Commands number the nodes from 1.
//! lab.seek(Time::from_secs(10), u64::MAX);
//! assert_eq!(number(&lab, "passes"), 4.0);
//! lab.seek(Time::from_secs(2), u64::MAX);
//! assert_eq!(number(&lab, "passes"), 2.0);
//! # Ok::<(), faultline_runtime::CommandError>(())
//! ```

// The derives emit paths that start with `faultline_systems`.
extern crate self as faultline_systems;

pub mod checker;
pub mod code;
pub mod commands;
mod info;
pub mod journal;
pub mod lab;
pub mod leader_faults;
pub mod number;
pub mod panels;
pub mod param;
mod playground;
pub mod protocol;
pub mod record;
mod shared_vec;
pub mod testing;
pub mod text;
pub mod traffic;
pub mod typed;
pub mod values;

pub use commands::{COMMAND_CHARS_MAX, COMMON_COMMANDS};
pub use info::*;
pub use lab::*;
pub use param::*;
pub use playground::{Playground, Scenario};
pub use record::*;
pub use shared_vec::SharedVec;
pub use values::*;
