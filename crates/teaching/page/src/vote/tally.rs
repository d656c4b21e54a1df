//! The class's view of a vote: only the turnout, until the answer is shown.

use faultline_lesson::plain;
use faultline_view::plural::pluralise;
use serde::{Deserialize, Serialize};

use super::poll::{Phase, Poll, late_votes, letters, total};
use super::{Lecture, Moment, Room, Source, Subject};
use crate::LessonState;

/// A vote on the projector.
#[derive(Clone, Debug, PartialEq)]
pub struct Tally {
    /// The question's text.
    pub question: String,
    /// The words on the forward button, if the question is the presenter's own.
    pub own_button: Option<&'static str>,
    /// Whether students can vote now.
    pub is_open: bool,
    /// The options to choose from.
    pub options: Vec<String>,
    /// An instruction to the class, or its choice in a decision.
    pub status: String,
    /// Whether the instruction is to discuss.
    pub is_discussion: bool,
    /// How many have voted.
    pub turnout: Turnout,
    /// The typed totals, when there is no speaker view to type them in. They are then typed on the
    /// projector, in masked fields that hide them from the class.
    pub typed: Option<Vec<u16>>,
    /// The options between which the presenter is to choose.
    pub tied: Vec<usize>,
    /// The votes, once the answer is shown.
    pub outcome: Option<Outcome>,
}

/// How many have voted, in words.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Turnout {
    /// Such as "87 of 112".
    pub figure: String,
    /// Such as "have answered".
    pub words: String,
    /// Why the figure may be out of date, or leaves votes out.
    pub warning: Option<String>,
}

/// The votes beside the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// Each round in which anybody voted: its name, and the votes for each option.
    pub rounds: Vec<(&'static str, Vec<u32>)>,
    /// The indexes of the right options.
    pub right: Vec<usize>,
    /// The reason for the answer, if the votes are a chart that fills the screen.
    pub chart_caption: Option<String>,
}

impl Tally {
    pub(super) fn of(lecture: &Lecture, page: &LessonState) -> Option<Self> {
        let subject = lecture.subject(page)?;
        let poll = lecture.shown(&subject)?;
        let room = lecture.record.room.as_ref();
        let is_answered = subject.moment == Moment::Answered;
        let status = match poll.phase {
            _ if is_answered => choice_in_words(poll, &subject).unwrap_or_default(),
            Phase::Open if lecture.has_warned && lecture.is_cut_off(poll) => {
                "Answers may be waiting. Press again to close.".to_owned()
            }
            Phase::Open => match subject.setting() {
                Some(setting) => format!("Vote on {}", quoted(&setting.label)),
                None if poll.is_second => "Second vote".to_owned(),
                None if subject.takes_one_vote() => "The vote is open".to_owned(),
                None => "First vote".to_owned(),
            },
            Phase::Closed if !poll.is_second => "The first vote is closed".to_owned(),
            Phase::Discuss => "Discuss: convince someone who chose differently".to_owned(),
            Phase::Tied if poll.leaders().len() > 1 => {
                format!("{} are tied", letters(&poll.leaders()))
            }
            _ => "Voting has closed".to_owned(),
        };
        Some(Self {
            question: poll.question.clone(),
            own_button: page.vote.forward.filter(|_| subject.source == Source::Own),
            is_open: poll.phase == Phase::Open,
            options: poll.options.clone(),
            status,
            is_discussion: poll.phase == Phase::Discuss,
            turnout: Turnout::projected(poll, room),
            typed: typed_totals(poll, room).filter(|_| !page.environment.screens.has_speaker),
            tied: tied(poll),
            outcome: is_answered.then(|| Outcome {
                rounds: rounds(poll),
                right: subject.right.clone(),
                chart_caption: chart_caption(page, &subject).filter(|_| !lecture.is_lingering),
            }),
        })
    }

    pub(super) fn spoken(&self) -> String {
        let Turnout {
            figure,
            words,
            warning,
        } = &self.turnout;
        let status = match self.status.trim_end_matches('.') {
            "" => "The result",
            status => status,
        };
        let spoken = format!("{status}. {figure} {words}.");
        match warning {
            Some(warning) => format!("{spoken} {warning}"),
            None => spoken,
        }
    }
}

impl Turnout {
    /// The turnout for the projector. It is hidden while totals are being typed, since a running
    /// sum would reveal each one.
    fn projected(poll: &Poll, room: Option<&Room>) -> Self {
        let is_partial = typed_totals(poll, room).is_some_and(|totals| totals.contains(&0));
        if is_partial && poll.phase != Phase::Discuss {
            return Self {
                figure: String::new(),
                words: "Counting hands".to_owned(),
                warning: None,
            };
        }
        Self::of(poll, room)
    }

    pub(super) fn of(poll: &Poll, room: Option<&Room>) -> Self {
        let round = match poll.phase {
            Phase::Tied | Phase::Revealed => poll.last_round(),
            _ => poll.round(),
        };
        let votes = round.turnout();
        let room = room.filter(|_| !round.uses_typed());
        let (figure, words) = match room {
            Some(room) => (
                format!(
                    "{votes} of {}",
                    (room.present + total(&round.hands)).max(votes)
                ),
                match poll.phase {
                    Phase::Open if votes == 1 => "has answered",
                    Phase::Open => "have answered",
                    _ => "answered",
                },
            ),
            None => (pluralise(votes, "vote"), "counted"),
        };
        Self {
            figure,
            words: words.to_owned(),
            warning: room.and_then(|room| warning(poll, room)),
        }
    }
}

fn warning(poll: &Poll, room: &Room) -> Option<String> {
    if poll.phase != Phase::Open && room.unconfirmed.contains(&poll.id) {
        return Some("Connection lost: votes may be missing".to_owned());
    }
    let connection_warning = room.warning().map(str::to_owned);
    connection_warning.or_else(|| late_votes(poll.late_on_screen()))
}

/// The totals, while they can be typed.
pub(super) fn typed_totals(poll: &Poll, room: Option<&Room>) -> Option<Vec<u16>> {
    let is_counting = !matches!(poll.phase, Phase::Tied | Phase::Revealed);
    (is_counting && (poll.round().is_typed || room.is_none())).then(|| poll.round().typed.clone())
}

pub(super) fn tied(poll: &Poll) -> Vec<usize> {
    match poll.phase {
        Phase::Tied => poll.leaders(),
        _ => Vec::new(),
    }
}

fn rounds(poll: &Poll) -> Vec<(&'static str, Vec<u32>)> {
    match &poll.rounds {
        [first, second] if first.turnout() > 0 && poll.has_second() => vec![
            ("First vote", first.votes()),
            ("Second vote", second.votes()),
        ],
        _ => vec![("The vote", poll.last_round().votes())],
    }
}

/// The caption of the full-screen chart of votes; `None` hides the chart, as when the presenter
/// turns to the run.
fn chart_caption(page: &LessonState, subject: &Subject) -> Option<String> {
    let Source::Prediction(index) = subject.source else {
        return None;
    };
    let needs_stage =
        page.has_something_open() || page.playback.is_playing() || page.is_off_script();
    (page.is_presenting() && !needs_stage).then(|| plain(&page.lesson().steps[index].feedback))
}

fn quoted(words: &str) -> String {
    format!("\u{201c}{words}\u{201d}")
}

/// How the room's choice in a goal compares with what the stage shows.
fn choice_in_words(poll: &Poll, subject: &Subject) -> Option<String> {
    let played = subject.chosen()?;
    let leaders = poll.leaders();
    let name = |index: usize| quoted(&poll.options[index]);
    let choice = match leaders[..] {
        [only] if only == played => format!("The room chose {}", name(played)),
        [only] => format!(
            "The room chose {}, but we tried {}",
            name(only),
            name(played)
        ),
        _ => format!("The vote was tied, and we tried {}", name(played)),
    };
    if let Some(setting) = subject.setting() {
        return Some(format!("{choice} for {}.", quoted(&setting.label)));
    }
    let answer = name(*subject.right.first()?);
    Some(if subject.right.contains(&played) {
        format!("{choice}, which is right.")
    } else if subject.is_steered() {
        format!("{choice}; the algorithm would choose {answer}.")
    } else {
        format!("{choice}; the stage shows the algorithm\u{2019}s choice, {answer}.")
    })
}
