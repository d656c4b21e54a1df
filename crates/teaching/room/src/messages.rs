//! The room's commands and messages. static/live/types.d.ts has the same types.
//!
//! The two sides may come from different releases. Unknown fields are ignored, so an optional one
//! may be added; any other change needs a new `PROTOCOL` in static/live/crypto.js.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{Phase, Question, lab};

/// A command from one of the instructor's own windows.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Command {
    /// Sets everything that phones should show. It is idempotent.
    Show {
        /// The lesson's title.
        title: String,
        /// None between questions.
        question: Option<Question>,
    },
    /// Turns new devices away, or lets them in again.
    Lock {
        /// Whether to turn them away.
        locked: bool,
    },
    /// Passes a command on to the lab.
    Lab {
        /// The lab's command.
        command: lab::Command,
    },
}

/// The room's public state, which the instructor broadcasts to every device.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Announcement {
    /// Grows with every change, so that a device can ignore an older announcement.
    pub revision: u64,
    /// The lesson's title.
    pub title: String,
    /// None between questions.
    pub question: Option<Shown>,
    /// The lab's public state.
    pub lab: Value,
}

/// The part of a [`Question`] that students may see.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Shown {
    /// Its position among the room's questions.
    pub id: usize,
    /// The question.
    pub text: String,
    /// Its options.
    pub options: Vec<String>,
    /// 1 or 2.
    pub round: u8,
    /// The state of that round.
    pub phase: Phase,
    /// The correct options; empty until the answer is revealed.
    pub correct: Vec<u8>,
    /// If the vote steers a goal's run, as one on a setting does, the option that was tried on the
    /// projector. `None` for a quiz, and until the answer is revealed.
    pub played: Option<u8>,
}

/// A device's message to the instructor, with whatever has not been acknowledged yet. An empty
/// request is a heartbeat.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Request {
    /// Its latest vote.
    pub ballot: Option<Ballot>,
    /// Its latest progress.
    pub lab: Option<LabReport>,
    /// Whether it should stop counting as present.
    pub leaving: bool,
}

/// One vote.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
pub struct Ballot {
    /// Grows with each of the device's votes, across all questions.
    pub sequence: u64,
    /// The question's id.
    pub question: usize,
    /// 1 or 2.
    pub round: u8,
    /// The option, from 0.
    pub choice: u8,
}

/// A device's whole state in a lab.
#[derive(Clone, Debug, Deserialize)]
pub struct LabReport {
    /// Grows with each of the device's reports.
    pub sequence: u64,
    /// The report itself. Null withdraws the previous one.
    pub report: Value,
}

/// From the instructor to one device: what is stored about it.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Receipt {
    /// False if the room is full or locked.
    pub admitted: bool,
    /// The current announcement's revision. A device that has just joined compares its announcement
    /// with this, to detect an old one that has been replayed.
    pub revision: u64,
    /// Ballots up to this number have been counted or refused, for good.
    pub ballot: u64,
    /// Lab reports up to this number have been accepted or ignored, for good.
    pub lab: u64,
    /// The current question's id.
    pub question: Option<usize>,
    /// The votes that count in its two rounds.
    pub choices: [Option<u8>; 2],
    /// The highest id of a question that the device has answered. For any later question, the
    /// device knows without a new receipt that it has not voted.
    pub answered: Option<usize>,
}
