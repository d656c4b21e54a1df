//! Problems with the program that end a test before its history can be checked.

use std::fmt;

use faultline_sim::{NodeId, Time};

/// The kinds of mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MistakeKind {
    /// The program could not be started.
    CannotStart,
    /// It did not answer `init` or `topology`.
    NoReply,
    /// Its output stayed in a buffer, or lacked a line ending.
    Unflushed,
    /// A line on standard output was not a valid message.
    BadOutput,
    /// It ended by itself.
    Crashed,
    /// The nodes kept sending each other messages.
    Storm,
    /// A line on standard output never ended.
    EndlessLine,
    /// It stopped reading standard input.
    NotReading,
    /// The test outgrew a limit on memory.
    Limit,
    /// It cannot run in virtual time.
    Unsupported,
}

/// A problem with the program, and advice on fixing it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// Its kind.
    pub kind: MistakeKind,
    /// The problem, in one sentence.
    pub cause: String,
    /// The remedy, in a sentence or two.
    pub advice: String,
    /// Lines of the program's output that show it.
    pub evidence: Vec<String>,
    /// The node that made it. A cluster need not fill this in.
    pub node: Option<NodeId>,
    /// When it was noticed. A cluster need not fill this in.
    pub at: Time,
    /// After a crash, the index in the outcome's messages of the last one that the node had read.
    pub last_read: Option<usize>,
}

impl Mistake {
    /// A mistake without evidence.
    pub fn new(kind: MistakeKind, cause: impl Into<String>, advice: impl Into<String>) -> Self {
        Self {
            kind,
            cause: cause.into(),
            advice: advice.into(),
            evidence: Vec::new(),
            node: None,
            at: Time::ZERO,
            last_read: None,
        }
    }

    /// Adds the start of a line as evidence.
    #[must_use]
    pub fn quoting(mut self, line: &str) -> Self {
        self.evidence
            .push(faultline_runtime::text::shortened(line, 200));
        self
    }

    /// Whether this is one of the tester's own limits, which says nothing about the program's
    /// correctness.
    pub(crate) const fn is_inconclusive(&self) -> bool {
        matches!(self.kind, MistakeKind::Limit | MistakeKind::Unsupported)
    }

    pub(crate) fn by(mut self, node: NodeId) -> Self {
        self.node = Some(node);
        self
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.cause, self.advice)
    }
}

impl std::error::Error for Mistake {}
