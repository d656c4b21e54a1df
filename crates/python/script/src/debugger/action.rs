//! The actions that the learner and the page can send to the debugger.

use serde::{Deserialize, Serialize};

use crate::trace::{File, Place};

/// A position of the page's cursor.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Moment {
    /// The virtual time, in nanoseconds.
    pub at: u64,
    /// The ID of the last trace entry, which tells apart the events of one instant; none for the
    /// instant as a whole.
    pub entry: Option<u64>,
}

/// A line of the program or of the lesson's `protocol.py`.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Line {
    /// Its number, from 1.
    pub number: u32,
    /// Whether it is in `protocol.py`.
    pub in_protocol: bool,
}

impl From<Place> for Line {
    fn from(place: Place) -> Self {
        Self {
            number: place.line,
            in_protocol: place.file == File::Protocol,
        }
    }
}

impl From<Line> for Place {
    fn from(line: Line) -> Self {
        Self {
            line: line.number,
            file: if line.in_protocol {
                File::Protocol
            } else {
                File::Program
            },
        }
    }
}

/// A direction through calls or lines.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Step {
    /// Backwards.
    Previous,
    /// Forwards.
    Next,
}

/// A request to the debugger.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Action {
    /// The page's cursor has moved.
    Cursor(Moment),
    /// Goes to the nearest call, as the debugger opens.
    Begin,
    /// Goes to the neighbouring call among those that match the filter.
    Call(Step),
    /// Goes to the matching call with this number, from 1.
    Number(usize),
    /// Goes to the neighbouring line that the selected call ran.
    Line(Step),
    /// Goes to one line execution (a *pass*) of the selected call by its position, or with `None`
    /// back to the whole call.
    Pass(Option<usize>),
    /// Selects a call, and points at one of its lines.
    Select {
        /// The call's index.
        call: usize,
        /// The line.
        line: Option<Line>,
    },
    /// Steps through one node's calls, or the cluster's.
    OnlyNode(Option<String>),
    /// Steps through one handler's calls, or those of all.
    OnlyHandler(Option<String>),
    /// Steps through the calls that ran a line, or through all again.
    OnlyLine(Option<Line>),
    /// A message has been selected on the stage, or deselected.
    Message(Option<String>),
    /// Opens at the evidence of a failed test.
    Evidence {
        /// The virtual time, in nanoseconds.
        at: u64,
        /// The node's name.
        node: Option<String>,
        /// The message's ID.
        message: Option<String>,
        /// The argument of a hash function.
        key: Option<String>,
        /// A word in the name of the variable to compare across nodes.
        variable: Option<String>,
        /// The name of the node's variable that holds a wrong value.
        suspect: Option<String>,
    },
    /// Shows this node's state until another call is selected.
    Inspect(String),
    /// Shows this many items or attributes of the value at a path; 0 collapses it.
    Expand(Vec<String>, usize),
    /// Compares the value at a path across nodes; `None` stops comparing.
    Compare(Option<Vec<String>>),
}
