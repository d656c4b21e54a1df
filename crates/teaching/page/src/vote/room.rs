//! The messages between the page and the live room. `static/live/types.d.ts` has the other side.

use serde::{Deserialize, Serialize};

use super::poll::{Phase, Poll, Round};
use super::{Moment, Subject};

/// A live room that is open.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Room {
    /// The code that students type to join.
    pub code: String,
    /// Where they type it.
    pub address: String,
    /// The address of the QR code's picture.
    pub qr: String,
    /// It reaches only the tabs of this browser.
    pub rehearsal: bool,
    /// Whether votes can arrive.
    #[serde(default, skip_serializing)]
    pub connected: bool,
    /// A sentence that describes any problem.
    #[serde(default, skip_serializing)]
    pub problem: Option<String>,
    /// How many devices are in it.
    pub present: u32,
    #[serde(default, skip_serializing)]
    pub(super) questions: Vec<Count>,
    /// The ids of the polls whose votes may be stuck at the broker, because it has not answered
    /// since they closed.
    #[serde(default, skip_serializing)]
    pub(super) unconfirmed: Vec<String>,
}

impl Room {
    /// The reason why questions and votes are not getting through, in a few words for the
    /// projector.
    pub fn warning(&self) -> Option<&'static str> {
        if self.connected {
            self.problem.as_ref().map(|_| "Not reaching the phones")
        } else {
            Some("Reconnecting\u{2026}")
        }
    }
}

#[derive(Deserialize)]
pub(super) struct Status {
    pub room: Option<Room>,
    /// Another tab of this browser has the room open.
    #[serde(default)]
    pub elsewhere: bool,
}

/// A question with the phones' votes in each round.
#[derive(Clone, Debug, Deserialize, PartialEq)]
pub(super) struct Count {
    pub key: String,
    title: String,
    text: String,
    options: Vec<String>,
    round: u8,
    phase: Phase,
    #[serde(default)]
    correct: Vec<usize>,
    #[serde(default)]
    answer: Vec<usize>,
    votes: [Vec<u16>; 2],
    #[serde(default)]
    late: [u32; 2],
}

impl Count {
    pub fn into_poll(self, room: &str, date: &str) -> Poll {
        Poll {
            id: self.key,
            room: Some(room.to_owned()),
            lesson: self.title,
            question: self.text,
            right: if self.answer.is_empty() {
                self.correct
            } else {
                self.answer
            },
            rounds: self.votes.map(|phones| Round {
                phones,
                ..Round::new(self.options.len(), false)
            }),
            late: self.late,
            options: self.options,
            is_second: self.round == 2,
            phase: self.phase,
            is_suspended: false,
            played: None,
            date: Some(date.to_owned()),
            stamp: None,
            revision: 0,
        }
    }
}

#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(super) enum Request<'a> {
    Dialog,
    Show {
        title: &'a str,
        question: Option<Question<'a>>,
    },
}

impl Request<'_> {
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

/// A question as it is sent to the room.
#[derive(Serialize)]
pub(super) struct Question<'a> {
    key: &'a str,
    text: &'a str,
    options: &'a [String],
    round: u8,
    phase: Phase,
    correct: &'a [usize],
    played: Option<usize>,
    /// The right options, so that another tab can include them in the download. The room never
    /// sends them to phones.
    answer: &'a [usize],
}

impl<'a> Question<'a> {
    /// Builds the question to send to the room. It reveals the answer to the phones only once the
    /// projector shows it.
    pub fn new(poll: &'a Poll, subject: &Subject) -> Self {
        let is_answered = subject.moment == Moment::Answered;
        Self {
            key: &poll.id,
            text: &poll.question,
            options: &poll.options,
            round: 1 + u8::from(poll.is_second),
            phase: match poll.phase {
                Phase::Tied | Phase::Revealed if !is_answered => Phase::Closed,
                phase => phase,
            },
            correct: if is_answered { &poll.right } else { &[] },
            played: subject
                .chosen()
                .filter(|_| is_answered && subject.is_steered()),
            answer: &poll.right,
        }
    }
}
