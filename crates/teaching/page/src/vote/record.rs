//! Every vote of a lecture. It lasts as long as the tab, through reloads and from lesson to lesson.
//! The totals outlive it in the [archive](super::archive).

use faultline_input::csv::{Cell, row};
use serde::{Deserialize, Serialize};

use super::own::PosedQuestion;
use super::poll::{Phase, Poll, Round, letter, total};
use super::{Room, Subject};

const COLUMNS: [&str; 14] = [
    "room", "lesson", "id", "question", "round", "letter", "option", "correct", "votes", "turnout",
    "phones", "typed", "hands", "date",
];
/// How many columns the CSV had in release 0.5.0. Votes saved by that release still download with
/// those columns.
const LEGACY_COLUMN_COUNT: usize = 12;

#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub(super) struct Record {
    pub polls: Vec<Poll>,
    pub room: Option<Room>,
    pub place: Option<Place>,
    pub own: Option<PosedQuestion>,
}

/// The state of a presentation that the address lacks, for a reload to restore.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub(super) struct Place {
    pub lesson: String,
    pub step: usize,
    /// The index of the closing question on the screen, and whether its answer is there too.
    pub closing: Option<(usize, bool)>,
}

impl Record {
    pub fn parse(json: &str) -> Self {
        let mut record: Self = serde_json::from_str(json).unwrap_or_default();
        record.polls.retain(Poll::is_well_formed);
        record
    }

    /// The index of the latest poll on a question. While a live room is open, polls from other
    /// rooms and finished ones without a room are ignored, so that its class is asked afresh.
    pub fn find(&self, subject: &Subject) -> Option<usize> {
        let index = self.polls.iter().rposition(|poll| {
            poll.key() == subject.key
                // Do not compare a setting's question text. It states the values of the earlier
                // settings, which may have changed.
                && (poll.question == subject.question || subject.setting().is_some())
                && poll.options == subject.options
        })?;
        let poll = &self.polls[index];
        let is_current = match (&self.room, &poll.room) {
            (None, _) => true,
            (Some(room), Some(code)) => room.code == *code,
            (Some(_), None) => poll.phase != Phase::Revealed,
        };
        is_current.then_some(index)
    }

    /// Adds a poll, with an id that neither this tab nor the `kept` polls have used.
    pub fn begin(
        &mut self,
        lesson: &str,
        subject: &Subject,
        date: String,
        kept: &[Poll],
    ) -> &mut Poll {
        let mut ids = (1_u32..).map(|number| format!("{}#{number}", subject.key));
        let id = ids.find(|id| self.polls.iter().chain(kept).all(|poll| poll.id != *id));
        let round = Round::new(subject.options.len(), self.room.is_none());
        let index = self.polls.len();
        self.polls.push(Poll {
            id: id.unwrap_or_default(),
            room: self.room.as_ref().map(|room| room.code.clone()),
            lesson: lesson.to_owned(),
            question: subject.question.clone(),
            options: subject.options.clone(),
            right: subject.right.clone(),
            rounds: [round.clone(), round],
            late: [0; 2],
            is_second: false,
            phase: Phase::Open,
            is_suspended: false,
            played: None,
            date: Some(date),
            stamp: None,
            revision: 0,
        });
        &mut self.polls[index]
    }

    /// Takes over a room's polls from the tabs that hosted it before. The room itself knows only
    /// the phones' votes, and not the hands or typed totals.
    pub fn resume_room(&mut self, code: &str, kept: Vec<Poll>) {
        for poll in kept {
            if poll.room.as_deref() == Some(code) {
                match self
                    .polls
                    .iter_mut()
                    .find(|known| known.stamp == poll.stamp)
                {
                    Some(known) => *known = poll,
                    None => self.polls.push(poll),
                }
            }
        }
    }

    /// Takes the phones' votes, including any on questions that were asked from another tab.
    pub fn set_room(&mut self, room: Option<Room>, date: &str) {
        let before = std::mem::replace(&mut self.room, room);
        let code = before.as_ref().map(|room| &room.code);
        let is_new = code != self.room.as_ref().map(|room| &room.code);
        if is_new && before.as_ref().is_some_and(|room| room.rehearsal) {
            self.polls.retain(|poll| poll.room.as_ref() != code);
        }
        let Some(room) = &mut self.room else {
            return;
        };
        let counts = std::mem::take(&mut room.questions).into_iter();
        let polls = counts.map(|count| count.into_poll(&room.code, date));
        for reported in polls.filter(Poll::is_well_formed) {
            let is_same = |poll: &&mut Poll| poll.id == reported.id && poll.room == reported.room;
            match self.polls.iter_mut().find(is_same) {
                Some(poll) if poll.options == reported.options => {
                    // The room has only just been opened in this tab. Another tab may have taken
                    // the vote further, so adopt the room's round and phase.
                    if is_new {
                        poll.is_second = reported.is_second;
                        poll.phase = reported.phase;
                    }
                    poll.late = reported.late;
                    for (round, reported) in poll.rounds.iter_mut().zip(reported.rounds) {
                        round.phones = reported.phones;
                    }
                }
                None if reported.has_votes() || reported.late != [0; 2] => {
                    self.polls.push(reported)
                }
                _ => {}
            }
        }
    }

    /// How many votes have come too late to count in the open room.
    pub fn late(&self) -> u32 {
        let code = self.room.as_ref().map(|room| &room.code);
        let polls = self.polls.iter().filter(|poll| poll.room.as_ref() == code);
        polls.flat_map(|poll| poll.late).sum()
    }

    /// A row for each option of each round in which anybody voted, in this tab or in a `kept` poll.
    pub fn csv(&self, kept: &[Poll]) -> String {
        let is_elsewhere = |poll: &&Poll| self.polls.iter().all(|own| own.stamp != poll.stamp);
        let polls: Vec<_> = kept
            .iter()
            .filter(is_elsewhere)
            .chain(&self.polls)
            .collect();
        let mut out = String::new();
        let is_legacy = |poll: &&Poll| {
            poll.date.is_none() && poll.rounds.iter().all(|round| round.hands.is_empty())
        };
        let width = if !polls.is_empty() && polls.iter().all(is_legacy) {
            LEGACY_COLUMN_COUNT
        } else {
            COLUMNS.len()
        };
        row(COLUMNS.into_iter().take(width).map(Cell::Text), &mut out);
        for poll in polls {
            for (number, round) in (1..).zip(&poll.rounds) {
                if round.turnout() > 0 {
                    write_round(poll, number, round, width, &mut out);
                }
            }
        }
        out
    }
}

fn write_round(poll: &Poll, number: i64, round: &Round, width: usize, out: &mut String) {
    // Export only the room's code. The broker's address that follows it may contain a password.
    let room = poll.room.as_ref().and_then(|code| code.split(" @").next());
    let question = poll.question.replace('\u{a0}', " ");
    for (index, votes) in round.votes().into_iter().enumerate() {
        let counted = |votes: &[u16]| match total(votes) {
            0 => Cell::Empty,
            _ => Cell::Int(votes.get(index).copied().unwrap_or_default().into()),
        };
        let correct = if poll.right.is_empty() {
            Cell::Empty
        } else if poll.right.contains(&index) {
            Cell::Text("yes")
        } else {
            Cell::Text("no")
        };
        let letter = letter(index).to_string();
        let option = poll.options[index].replace('\u{a0}', " ");
        let cells = [
            room.map_or(Cell::Empty, Cell::Text),
            Cell::Text(&poll.lesson),
            Cell::Text(&poll.id),
            Cell::Text(&question),
            Cell::Int(number),
            Cell::Text(&letter),
            Cell::Text(&option),
            correct,
            Cell::Int(votes.into()),
            Cell::Int(round.turnout().into()),
            counted(&round.phones),
            counted(&round.typed),
            counted(&round.hands),
            poll.date.as_deref().map_or(Cell::Empty, Cell::Text),
        ];
        row(cells.into_iter().take(width), out);
    }
}
