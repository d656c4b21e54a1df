//! Peer instruction: a class votes, discusses, votes again, and then sees the answer with both
//! votes. Predictions, decisions and closing questions share this flow, as do phones and typed totals.
//! A goal's settings, and a presenter's own question without a right answer, take only one vote.
//!
//! The page reaches a [`Lecture`] only through [`Voting`], so the published site loads it on demand.

mod archive;
mod cue;
mod input;
mod lecture;
mod own;
mod poll;
mod record;
mod room;
mod setting;
mod subject;
mod tally;

use crate::keys::Press;
use crate::state::Placement;
use crate::{Effect, LessonState, Message};
pub use archive::has_kept_votes;
pub use cue::{Split, VoteCue};
pub use lecture::{Browser, Lecture};
pub use own::OwnQuestion;
pub use poll::{letter, percent};
pub use room::Room;
pub(crate) use setting::{Attempt, Setting};
pub(crate) use subject::{Moment, Source, Subject};
pub use tally::{Outcome, Tally, Turnout};

/// The interface through which the page takes a class's votes.
pub trait Voting {
    /// Handles a key or a button, and returns whether the vote has consumed it.
    fn press(&mut self, page: &mut LessonState, press: Press) -> bool;
    /// Takes the live room's status, in JSON.
    fn hear(&mut self, status: &str);
    /// Asks the presenter's [`OwnQuestion`], which comes in JSON.
    fn ask(&mut self, page: &mut LessonState, question: &str);
    /// Shows the chart of votes, now that the class has had time to see how the answer's run ended.
    fn show_chart(&mut self);
    /// Follows whatever has happened on the page.
    fn sync(&mut self, page: &mut LessonState);
    /// The class's view of the vote.
    fn tally(&self, page: &LessonState) -> Option<Tally>;
    /// The speaker's private view of the vote.
    fn cue(&self, page: &LessonState) -> VoteCue;
    /// The live room, if one is open.
    fn room(&self) -> Option<&Room>;
    /// How many votes have just come too late, in words, unless the vote on the screen says so.
    fn late_news(&self, page: &LessonState) -> Option<String>;
    /// Whether the live room is open in another tab instead.
    fn is_elsewhere(&self) -> bool;
    /// Whether the live room's join code fills the screen.
    fn shows_code(&self) -> bool;
}

/// Holds the page's [`Voting`], with the facts that the page needs about it.
#[derive(Default)]
pub(crate) struct VoteSlot {
    loaded: Option<Box<dyn Voting>>,
    is_requested: bool,
    /// Presses that are held until the voting code loads, because without it they could give an
    /// answer away.
    queued_presses: Option<Vec<Press>>,
    /// The forward button's label, while the vote controls it.
    pub forward: Option<&'static str>,
    /// A vote has begun, and its answer is still to come.
    pub is_under_way: bool,
    /// A vote or its result is on the screen.
    pub is_shown: bool,
    /// The vote on the screen is on the presenter's own question.
    pub is_own: bool,
}

impl LessonState {
    /// The voting code, once it has loaded.
    pub fn voting(&self) -> Option<&dyn Voting> {
        self.vote.loaded.as_deref()
    }

    /// The class's view of the vote.
    pub fn tally(&self) -> Option<Tally> {
        self.voting()?.tally(self)
    }

    /// Whether a vote has begun, and its answer is still to come.
    pub fn is_voting(&self) -> bool {
        self.vote.is_under_way
    }

    /// Whether the presenter's own question is on the screen.
    pub fn asks_own_question(&self) -> bool {
        self.vote.is_own
    }

    /// Loads the voting code, and holds every press until it has loaded.
    pub(crate) fn await_voting(&mut self) {
        if matches!(self.content.placement(), Placement::Page | Placement::Guest) {
            self.vote.queued_presses.get_or_insert_default();
            self.request_voting();
        }
    }

    pub(crate) fn request_voting(&mut self) {
        if !std::mem::replace(&mut self.vote.is_requested, true) {
            self.emit(Effect::LoadVoting);
        }
    }

    pub(crate) fn install_voting(&mut self, voting: Option<Box<dyn Voting>>) {
        self.vote.is_requested = voting.is_some();
        self.vote.loaded = voting;
        match self.vote.queued_presses.take() {
            Some(queued_presses) if self.vote.is_requested => {
                self.inbox
                    .extend(queued_presses.into_iter().map(Message::Press));
            }
            Some(_) => self
                .status
                .refuse("Voting did not load. Check your connection, and press A to try again."),
            None => {}
        }
    }

    /// Returns whether the vote has taken a press.
    pub(crate) fn press_in_vote(&mut self, press: Press) -> bool {
        use Press::{JoinCode, LiveRoom, OwnQuestion, Reveal, SecondVote, Vote};
        if let Some(is_taken) = self.with_voting(|voting, page| voting.press(page, press)) {
            return is_taken;
        }
        if matches!(
            press,
            JoinCode | LiveRoom | OwnQuestion | Reveal | SecondVote | Vote
        ) {
            self.await_voting();
        }
        let queued_presses = self.vote.queued_presses.as_mut();
        queued_presses
            .map(|queued_presses| queued_presses.push(press))
            .is_some()
    }

    /// Whether digits are votes, rather than the keys of panels.
    pub(crate) fn counts_digits(&self) -> bool {
        self.vote.is_shown || self.vote.queued_presses.is_some() || self.shows_ending()
    }

    pub(crate) fn with_voting<T>(
        &mut self,
        act: impl FnOnce(&mut dyn Voting, &mut Self) -> T,
    ) -> Option<T> {
        let mut voting = self.vote.loaded.take()?;
        let result = act(&mut *voting, self);
        self.vote.loaded = Some(voting);
        Some(result)
    }
}
