//! The copies of the program under test, wherever they run.

use faultline_sim::{NodeId, Time};

use crate::Mistake;

/// One copy of a program for each node. Nodes are numbered from 0, and time never goes back.
pub trait Cluster {
    /// Whether the cluster runs in virtual time, so that the same test always has the same outcome.
    fn is_deterministic(&self) -> bool;

    /// Starts a fresh copy of the program. `name` identifies it in messages to the user.
    ///
    /// # Errors
    /// Why it cannot start.
    fn start(&mut self, node: NodeId, name: &str, now: Time) -> Result<(), Mistake>;

    /// Ends a running or paused copy. None of its events are reported afterwards.
    fn kill(&mut self, node: NodeId);

    /// Freezes a copy. Nothing is written to it until it resumes.
    fn pause(&mut self, node: NodeId);

    /// Resumes a paused copy.
    fn resume(&mut self, node: NodeId, now: Time);

    /// Writes a line, with its line ending, to a node's standard input. It must not block.
    fn write(&mut self, node: NodeId, line: String, now: Time);

    /// Returns the earliest event up to `until`, or `None` if that time passes without one. In
    /// virtual time the nodes do not run past the event, since the caller may respond to it at
    /// once.
    fn next(&mut self, until: Time) -> Option<Event>;

    /// Looks for the reason why a node has not answered, such as output that it has not flushed or
    /// input that it has not read. The test is over by then, so the node may be stopped.
    fn diagnose(&mut self, node: NodeId) -> Option<Mistake> {
        let _ = node;
        None
    }

    /// How many of the latest lines written to a node it has not yet read.
    fn unread_lines(&mut self, node: NodeId) -> usize {
        let _ = node;
        0
    }

    /// A sentence or two on how the program was run, if that could explain a failure.
    fn caveat(&self) -> Option<String> {
        None
    }
}

/// Something that a node did.
#[derive(Clone, Debug)]
pub struct Event {
    /// When it happened.
    pub at: Time,
    /// The node at which it happened.
    pub node: NodeId,
    /// The kind of event, with its data.
    pub kind: EventKind,
}

impl Event {
    /// An event at a node.
    pub const fn new(at: Time, node: NodeId, kind: EventKind) -> Self {
        Self { at, node, kind }
    }
}

/// The kinds of event. Output need not end at a line ending.
#[derive(Clone, Debug)]
pub enum EventKind {
    /// It wrote to standard output.
    Stdout(Vec<u8>),
    /// It wrote to standard error.
    Stderr(Vec<u8>),
    /// It ended by itself, after all of its output. The text follows the node's name in a sentence,
    /// as in "exited with status 2".
    Exited(String),
    /// It did something that ends the test.
    Failed(Mistake),
}
