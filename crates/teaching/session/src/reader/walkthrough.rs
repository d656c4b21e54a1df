//! A reader's way through the steps of a lesson, alone or before a class. It is a state machine
//! over a [`Session`]; the page only renders it and moves the cursor.

mod exercise;
mod presenting;
mod vote;

pub use presenting::{Request, Screens};
pub use vote::Vote;

use std::cell::RefCell;

use faultline_sim::{Span, Time};

use crate::{Script, Session};

/// The current effect of the main button and of the key that advances the lesson.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Onward {
    /// Restores the run that the current step describes.
    Return,
    /// Jumps to the end of what is playing.
    Skip(Time),
    /// Closes the result of a vote.
    CloseVote,
    /// Nothing: this is the last step.
    End,
    /// Nothing until the reader has answered.
    Ask,
    /// Leaves an exercise whose tests have passed; see [`Walkthrough::leave_exercise`].
    Continue,
    /// Takes the step.
    Take,
}

/// The outcome of [`Walkthrough::arrive`], when playback pauses.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Arrival {
    /// Nothing has changed.
    Waiting,
    /// An exercise's run has played. The step stays, because only its tests can complete it.
    Failed,
    /// The session is at the next step.
    Done,
}

/// A reader's position in a lesson: their answers, the step that is playing, and any vote.
#[derive(Clone, Debug, Default)]
pub struct Walkthrough {
    /// Answers given: the step's id, and the option's index in the order in which they were written.
    pub guesses: Vec<(String, usize)>,
    /// Presenter mode, in which questions are asked even if they were answered in a rehearsal.
    pub presenting: bool,
    /// The time at which the current step's action finishes playing, if it is playing.
    playing_to: Option<Time>,
    /// The index of the step that was just played to reach the current one, and whose answer may
    /// therefore be shown.
    played: Option<usize>,
    /// The reader has gone to a step, and done nothing since.
    went_back: bool,
    /// The exercise whose tests the editor's program has passed, and that program.
    passed: Option<(usize, String)>,
    /// Whether an exercise's solution is being played to a class.
    is_demonstrating: bool,
    vote: Option<Vote>,
    script: RefCell<Script>,
}

impl Walkthrough {
    /// Whether a step's action is still playing.
    pub fn is_playing(&self) -> bool {
        self.playing_to.is_some()
    }

    /// See [`Session::is_off_script`].
    pub fn is_off_script(&self, session: &Session) -> bool {
        session.is_off_script(&mut self.script.borrow_mut())
    }

    /// See [`Session::is_changed`].
    pub fn is_changed(&self, session: &Session) -> bool {
        session.is_changed(&mut self.script.borrow_mut())
    }

    /// The reader's own answer to a step's question.
    pub fn guess(&self, step: &str) -> Option<usize> {
        let guess = self.guesses.iter().find(|(id, _)| id == step);
        guess
            .filter(|_| !self.presenting)
            .map(|(_, option)| *option)
    }

    /// Whether the reader's answer to the question of the step at an index was right; none if there
    /// is no answer.
    pub fn is_right(&self, session: &Session, index: usize) -> Option<bool> {
        let step = session.lesson()?.steps.get(index)?;
        Some(self.guess(&step.id)? == step.written_index(step.answer))
    }

    /// Whether the current step's question still waits for an answer.
    pub fn awaits_answer(&self, session: &Session) -> bool {
        let step = session.current_step();
        step.is_some_and(|step| !step.options.is_empty() && self.guess(&step.id).is_none())
    }

    /// Whether the previous step has just been played. A class sees that step's answer only then.
    pub fn shows_answer(&self, session: &Session) -> bool {
        !self.is_playing()
            && self
                .played
                .is_some_and(|played| played + 1 == session.step_index())
    }

    /// The current effect of the main button.
    pub fn onward(&self, session: &Session) -> Onward {
        let steps = session.lesson().map_or(0, |lesson| lesson.steps.len());
        match self.playing_to {
            _ if self.is_off_script(session) => Onward::Return,
            _ if self.has_passed(session) && !self.is_demonstrating => Onward::Continue,
            Some(until) => Onward::Skip(until),
            None if self.shows_bars(session) => Onward::CloseVote,
            None if session.step_index() + 1 >= steps => Onward::End,
            // A class answers aloud or by a show of hands, so do not wait for an answer.
            None if self.presenting || self.is_voting(session) => Onward::Take,
            None if self.awaits_answer(session) => Onward::Ask,
            None => Onward::Take,
        }
    }

    /// Records the reader's answer to the current step's question.
    pub fn answer(&mut self, session: &Session, option: usize) {
        if let Some(step) = session.current_step() {
            let option = step.written_index(option);
            self.guesses.retain(|(id, _)| *id != step.id);
            self.guesses.push((step.id.clone(), option));
        }
    }

    /// Records that the session has taken a step which plays for `span`; returns the time at which
    /// it ends.
    pub fn play(&mut self, session: &Session, span: Span) -> Time {
        self.went_back = false;
        self.is_demonstrating = false;
        *self.playing_to.insert(session.now() + span)
    }

    /// Abandons the step's playback, which no longer belongs to the run.
    pub fn stop(&mut self) {
        self.playing_to = None;
        self.is_demonstrating = false;
    }

    /// Records that the reader has changed the run by hand.
    pub fn intervene(&mut self) {
        self.went_back = false;
    }

    /// Records that the session has been brought back to the moment of a step.
    pub fn go_back(&mut self) {
        self.stop();
        self.played = None;
        self.went_back = true;
    }

    /// Records that the step at an index has led to the next without playing.
    pub fn jump_from(&mut self, step: usize) {
        self.stop();
        self.played = Some(step);
        self.went_back = false;
    }

    /// Forgets all answers and hands.
    pub fn begin_again(&mut self) {
        *self = Self {
            presenting: self.presenting,
            ..Self::default()
        };
    }

    /// Call this when playback pauses. It advances to the next step if the button's action has
    /// finished playing, or if the reader has played the lesson's own run to that point.
    pub fn arrive(&mut self, session: &mut Session) -> Arrival {
        let by_code = session.current_step().is_some_and(|step| step.by_code);
        let has_played = self
            .playing_to
            .take_if(|until| session.now() >= *until)
            .is_some();
        // Ignore the step's checks before the time at which the lesson opens, since they may hold
        // by chance during the lead-in.
        let opening = session.lesson().map_or(0, |lesson| lesson.opening.at);
        let is_done = if self.is_off_script(session) {
            false
        } else if by_code {
            has_played && std::mem::take(&mut self.is_demonstrating)
        } else if has_played {
            true
        } else {
            // Do not advance if the reader went back to a finished step: they want to look at it.
            let must_stay = self.went_back
                || self.is_playing()
                || self.shown_vote(session).is_some()
                || self.awaits_answer(session);
            !must_stay && session.now().as_nanos() >= opening && session.step_holds()
        };
        match (is_done, has_played) {
            (true, _) => {
                self.played = Some(session.step_index());
                if by_code {
                    session.skip_step();
                } else {
                    session.finish_step();
                }
                Arrival::Done
            }
            (false, true) => Arrival::Failed,
            (false, false) => Arrival::Waiting,
        }
    }
}
