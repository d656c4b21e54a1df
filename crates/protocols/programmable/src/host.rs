//! The node host, which runs servers, services and clients that exchange the messages of
//! [Maelstrom](https://github.com/jepsen-io/maelstrom). Its `Judge` records the history that the
//! clients see, and checks it.
//!
//! It has one implementation each of the client, the server and the judge, and a module for each
//! workload. The systems `lab`, `maelstrom` and `stdio` are [profiles](Profile) of the host. Each
//! profile defines the details that its fingerprints and verdicts depend on, such as the order of
//! random draws and what counts as a pass.

pub mod calls;
pub mod client;
pub mod faults;
pub mod finding;
pub mod highlights;
pub mod history;
pub mod judge;
pub mod message;
pub mod narration;
pub mod process;
pub mod program;
pub mod rate;
pub mod results;
pub mod schema;
pub mod server;
pub mod services;
pub mod settings;
pub mod stage;
pub mod workload;

use std::fmt::Debug;

use faultline_runtime::System;
use faultline_sim::{Kernel, NodeId, Payload, Span, Stream, Time};

use client::Client;
use finding::Safety;
use judge::Judge;
use message::Body;
use process::{Node, Out};
use server::Server;
use settings::Settings;

/// The behaviour that differs between the systems `lab`, `maelstrom` and `stdio`. It is chosen at
/// compile time, so that a lesson's WebAssembly includes only the generators and checkers of its
/// own system.
///
/// Saved runs depend on the order of a profile's messages, timers and random draws.
pub trait Profile: System<Process = Node<Self>> + Debug {
    /// The state that a client keeps between requests.
    type Session: Clone + Debug + Default;
    /// The commands that a node can be given from outside the network.
    type NodeCommand: Clone + Payload;

    /// Whether a client sets its timers before it sends a request rather than after, and puts the
    /// request's `msg_id` in its timeout timer. Both show in the trace, and so in fingerprints.
    const SETS_TIMERS_FIRST: bool = false;
    /// Whether a client turns to the next node after a failure.
    const FAILS_OVER: bool = false;
    /// Whether responses are held to Maelstrom's schemas, which allow no extra field.
    const IS_STRICT: bool = true;
    /// How often a client tries its final read.
    const FINAL_ATTEMPTS: u32 = 5;
    /// When the history is checked.
    const CHECKS: Checks;

    fn judge(&self) -> &Judge;

    /// The time from the start of the workload to a client's first turn to send a request. If this
    /// is none, the client sends only the requests that it is given.
    fn first_turn(_client: u32, _: &Settings, _: &mut Stream) -> Option<Span> {
        None
    }

    /// The time between a client's turns to send a request.
    fn pause(_: &Settings, _: Time, _: &mut Stream) -> Span {
        Span::MAX
    }

    /// Generates the request that a client sends on its turn.
    fn generate(_: &mut Client<Self>, _: &Settings, _: Time, _: &mut Stream) -> Option<Body> {
        None
    }

    /// The request, if any, that a client sends immediately after a successful response.
    fn follow_up(_: &mut Client<Self>, _response: &Body, _: &Settings) -> Option<Body> {
        None
    }

    fn final_read(_: &mut Client<Self>, _: &Settings) -> Body {
        workload::read()
    }

    /// How long a client waits before it tries its final read again.
    fn retry_after(_: &Settings) -> Span {
        Span::from_millis(100)
    }

    /// Starts a server when the run has no program whose handlers could be called.
    fn start_bare(_: &mut Server, _: &mut Out<Self>) {}

    /// Delivers a message to a server when the run has no such program.
    fn receive_bare(server: &mut Server, from: NodeId, body: &Body, out: &mut Out<Self>);

    fn on_command(_: &mut Node<Self>, _: Self::NodeCommand, _: &mut Out<Self>) {}

    /// Checks for a response that is already wrong, whatever happens later in the run.
    fn safety(judge: &Judge, kernel: &Kernel) -> Safety;
}

/// When the judge checks for a wrong response, besides at the end of the run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Checks {
    /// It checks each response as it arrives. Final reads are not counted as requests.
    EachResponse,
    /// It checks the whole history each time the number of requests has doubled, up to this number.
    Doubling(u64),
}

/// The part of [`System`] that all profiles share. It needs their `INFO`, `start` and `judge`.
macro_rules! system_basics {
    () => {
        type Process = Node<Self>;

        fn info() -> &'static SystemInfo {
            &INFO
        }

        fn build(values: &Values, seed: u64) -> (Self, World<Node<Self>>) {
            Self::start(values, seed, None)
        }

        fn titles(&self, _: &World<Node<Self>>) -> [String; 2] {
            ["Your nodes".into(), String::new()]
        }

        fn node_name(&self, node: NodeId) -> Label {
            self.judge.settings.name(node)
        }

        fn node_title(run: &Scene<Self>, node: NodeId) -> String {
            run.config().title(node)
        }

        fn is_test_client(run: &Scene<Self>, node: NodeId) -> bool {
            node.0 >= run.config().nodes
        }

        /// A message storm ends the run early: the node that exceeded the limit is silenced, so
        /// what follows does not reflect its program.
        fn early_end(run: &Scene<Self>) -> Option<faultline_runtime::EarlyEnd> {
            let storm = $crate::host::finding::Category::Storm;
            let storm = run.system.judge.mistake(storm)?;
            let end = faultline_runtime::EarlyEnd::new(storm.at?, &storm.text);
            Some(end.sparing(&["passed", "undecided", "diverged"]))
        }

        /// Counts only a pointer for each request, because checkpoints share the requests
        /// themselves.
        fn size_bytes(&self) -> usize {
            20_000 + self.judge.history.len() * size_of::<usize>()
        }
    };
}
pub(crate) use system_basics;
