//! The speaker's private view of a vote: the split, and whether it is worth a discussion.

use faultline_view::plural::pluralise;
use serde::{Deserialize, Serialize};

use super::poll::{Phase, Poll, letter, letters, percent, total};
use super::tally::{tied, typed_totals};
use super::{Lecture, OwnQuestion, Room, Subject, Turnout};
use crate::LessonState;

/// Peer instruction's rule of thumb: a discussion helps when at least this percentage are right.
const DISCUSS_MIN_PERCENT: u32 = 30;
const DISCUSS_MAX_PERCENT: u32 = 70;

/// The votes in the speaker view.
#[derive(Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct VoteCue {
    /// The vote on the screen.
    pub split: Option<Split>,
    /// The presenter's own question, if the vote is on that.
    pub own: Option<OwnQuestion>,
    /// Whether the room is open in another tab.
    pub is_elsewhere: bool,
    /// If a live room is open: whether it is working, and its status as text.
    pub room: Option<(bool, String)>,
    /// Whether the code for joining covers the lesson.
    pub shows_code: bool,
    /// Whether there are votes to download.
    pub has_results: bool,
}

/// The current state of a vote, for the speaker.
#[derive(Debug, Deserialize, PartialEq, Serialize)]
pub struct Split {
    /// The vote's phase, as text.
    pub status: String,
    /// How many have voted.
    pub turnout: Turnout,
    /// The question's text.
    pub question: String,
    /// The options to choose from.
    pub options: Vec<String>,
    /// The votes for each option in the current round.
    pub votes: Vec<u32>,
    /// The votes of the first round, if this is the second.
    pub earlier: Option<Vec<u32>>,
    /// The totals, while they can be typed.
    pub typed: Option<Vec<u16>>,
    /// How many hands have been added to the phones' votes.
    pub hands: u32,
    /// The indexes of the right options.
    pub right: Vec<usize>,
    /// The options between which the presenter is to choose.
    pub tied: Vec<usize>,
    /// The percentage who are right, with the words that follow it; none without votes.
    pub share_right: Option<(u32, String)>,
    /// Advice for the speaker: a few words, and the reason.
    pub advice: Option<(String, String)>,
    /// Describes the stage after the next press, while the second vote can still be skipped.
    pub afterwards: Option<String>,
    /// Whether totals can be typed in place of the phones' votes, or the other way round.
    pub can_switch: bool,
}

impl VoteCue {
    pub(super) fn of(lecture: &Lecture, page: &LessonState) -> Self {
        let room = lecture.record.room.as_ref();
        let split = |subject| Some(Split::of(lecture.shown(&subject)?, &subject, room));
        Self {
            split: lecture.subject(page).and_then(split),
            own: lecture.own_question().cloned(),
            is_elsewhere: lecture.is_elsewhere,
            room: room.map(|room| connection_status(room, lecture.record.late())),
            shows_code: lecture.shows_code,
            has_results: lecture.has_kept_votes || lecture.record.polls.iter().any(Poll::has_votes),
        }
    }
}

fn connection_status(room: &Room, late: u32) -> (bool, String) {
    let (state, device) = match &room.problem {
        Some(problem) => return (false, problem.clone()),
        None if !room.connected => return (false, "Connecting to the room\u{2026}".to_owned()),
        None if room.rehearsal => ("Rehearsing", "tab"),
        None => ("Connected", "device"),
    };
    let devices = pluralise(room.present, device);
    let late = match late {
        0 => String::new(),
        1 => " So far, 1 vote has arrived too late to count.".to_owned(),
        _ => format!(" So far, {late} votes have arrived too late to count."),
    };
    (true, format!("{state}, with {devices} in the room.{late}"))
}

impl Split {
    fn of(poll: &Poll, subject: &Subject, room: Option<&Room>) -> Self {
        let is_over = matches!(poll.phase, Phase::Tied | Phase::Revealed);
        let is_second = if is_over {
            poll.has_second()
        } else {
            poll.is_second
        };
        let first = &poll.rounds[0];
        let votes = poll.rounds[usize::from(is_second)].votes();
        let earlier = (is_second && first.turnout() > 0).then(|| first.votes());
        let (status, afterwards) = match poll.phase {
            Phase::Open if is_second => ("The second vote is open", None),
            _ if is_over || is_second => ("Voting has closed", None),
            Phase::Open if subject.takes_one_vote() => ("The vote is open", None),
            Phase::Closed if poll.is_answer_due(subject) => ("The first vote is closed", None),
            Phase::Open if !poll.has_wrong_votes() => {
                ("The first vote is open", Some("the answer"))
            }
            Phase::Open => (
                "The first vote is open",
                Some("discussion, a second vote and the answer"),
            ),
            Phase::Closed => (
                "The first vote is closed",
                Some("a second vote and the answer"),
            ),
            _ => ("The room is discussing", Some("the answer")),
        };
        let share = share_right(poll, &votes);
        let so_far = if poll.phase == Phase::Open {
            " so far"
        } else {
            ""
        };
        let words = match earlier.as_ref().and_then(|votes| share_right(poll, votes)) {
            Some(before) => format!("are right{so_far}, against {before}% in the first vote"),
            None => format!("are right{so_far}"),
        };
        let advice = match share {
            _ if poll.phase == Phase::Tied => Some((
                "You have the casting vote:",
                format!("choose between {}.", letters(&poll.leaders())),
            )),
            Some(_) if poll.phase == Phase::Closed && !is_second && !poll.has_wrong_votes() => {
                Some((
                    "All are right:",
                    "the next press goes to the answer.".to_owned(),
                ))
            }
            Some(share) if afterwards.is_some() => Some(advice(share, &votes)),
            _ => None,
        };
        Self {
            status: status.to_owned(),
            turnout: Turnout::of(poll, room),
            question: poll.question.clone(),
            options: poll.options.clone(),
            votes,
            earlier,
            typed: typed_totals(poll, room),
            hands: total(&poll.rounds[usize::from(is_second)].hands),
            right: poll.right.clone(),
            tied: tied(poll),
            share_right: share.map(|share| (share, words)),
            advice: advice.map(|(lead, reason)| (lead.to_owned(), reason)),
            afterwards: afterwards.map(|words| format!("After that: {words}.")),
            can_switch: room.is_some() && !is_over,
        }
    }
}

fn share_right(poll: &Poll, votes: &[u32]) -> Option<u32> {
    let right = poll.right.iter().filter_map(|index| votes.get(*index));
    let all = votes.iter().sum();
    (all > 0 && !poll.right.is_empty()).then(|| percent(right.sum(), all))
}

fn advice(share_right: u32, votes: &[u32]) -> (&'static str, String) {
    if share_right > DISCUSS_MAX_PERCENT {
        let reason = "you could go straight to the answer.";
        return ("Most are right:", reason.to_owned());
    }
    if share_right < DISCUSS_MIN_PERCENT {
        let reason = "give a hint before they discuss it.";
        return ("Few are right:", reason.to_owned());
    }
    // An option is a contender if it has at least half as many votes as the favourite.
    let max_votes = votes.iter().copied().max().unwrap_or_default();
    let popular: Vec<usize> = (0..votes.len())
        .filter(|index| votes[*index] * 2 >= max_votes)
        .collect();
    let split = match popular[..] {
        [only] => format!("the room leans towards {}", letter(only)),
        _ => format!("the room is split between {}", letters(&popular)),
    };
    (
        "Worth discussing:",
        format!("{split}. Above {DISCUSS_MAX_PERCENT}%, you could go straight to the answer."),
    )
}
