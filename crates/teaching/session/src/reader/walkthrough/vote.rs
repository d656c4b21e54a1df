//! A question put to a class: hands are counted, then shown as bars with the answer.

use serde::{Deserialize, Serialize};

use super::Walkthrough;
use crate::Session;

/// The number of hands raised for each choice of a step's question.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Vote {
    step: usize,
    /// Each option with its hands.
    pub choices: Vec<(String, u32)>,
}

impl Walkthrough {
    /// Whether the current step's question is put to the class.
    pub fn is_voting(&self, session: &Session) -> bool {
        let step = session.step_index();
        self.vote.as_ref().is_some_and(|vote| vote.step == step)
    }

    /// The vote that is to be seen, and the right choice once the run has shown it.
    pub fn shown_vote(&self, session: &Session) -> Option<(&Vote, Option<usize>)> {
        let vote = self.vote.as_ref()?;
        let is_over = self.shows_answer(session) && self.played == Some(vote.step);
        let right = is_over.then_some(session.lesson()?.steps.get(vote.step)?.answer);
        (is_over || self.is_voting(session)).then_some((vote, right))
    }

    /// Whether a vote's bars are shown. Its question stays with them until the speaker goes on.
    pub fn shows_bars(&self, session: &Session) -> bool {
        matches!(self.shown_vote(session), Some((_, Some(_))))
    }

    /// The index of the step whose sentence is shown.
    pub fn narrated_step(&self, session: &Session) -> usize {
        session.step_index() - usize::from(self.shows_bars(session))
    }

    /// Whether a vote could begin now.
    pub fn can_vote(&self, session: &Session) -> bool {
        let asks = session
            .current_step()
            .is_some_and(|step| step.right().is_some());
        asks && !self.is_playing()
            && self.shown_vote(session).is_none()
            && !self.is_off_script(session)
    }

    /// Puts the current step's question to the class; false if that is not possible now.
    pub fn begin_vote(&mut self, session: &Session) -> bool {
        let step = session.current_step().filter(|_| self.can_vote(session));
        let Some(step) = step else {
            return false;
        };
        self.vote = Some(Vote {
            step: session.step_index(),
            choices: step
                .options
                .iter()
                .map(|words| (words.clone(), 0))
                .collect(),
        });
        true
    }

    /// Adds hands to a choice or takes them back, and returns the choice as it then stands.
    pub fn count(
        &mut self,
        session: &Session,
        choice: usize,
        hands: i32,
    ) -> Option<&(String, u32)> {
        let vote = self
            .vote
            .as_mut()
            .filter(|vote| vote.step == session.step_index())?;
        let choice = vote.choices.get_mut(choice)?;
        choice.1 = choice.1.saturating_add_signed(hands);
        Some(choice)
    }

    /// The vote that is shown, as a line of text for [`Walkthrough::resume_vote`]: the lesson, the
    /// step and the hands.
    pub fn saved_vote(&self, session: &Session) -> Option<String> {
        let (vote, _) = self.shown_vote(session)?;
        let mut text = saved_vote_prefix(session, vote.step)?;
        let step = session.lesson()?.steps.get(vote.step)?;
        for index in 0..vote.choices.len() {
            let (_, hands) = vote.choices.get(step.shown_position(index))?;
            text += &format!("{hands} ");
        }
        Some(text)
    }

    /// Brings back a saved vote if the session is at its question, or at the step after it, where
    /// its bars were shown.
    pub fn resume_vote(&mut self, session: &Session, saved: &str) -> Option<()> {
        let index = session.step_index();
        let hands_of = |step| {
            Some((
                step,
                saved.strip_prefix(&saved_vote_prefix(session, step)?)?,
            ))
        };
        let (step, hands) = hands_of(index).or_else(|| hands_of(index.checked_sub(1)?))?;
        let asked = &session.lesson()?.steps[step];
        let choice = |(position, words): (usize, &String)| {
            let hands = hands.split(' ').nth(asked.written_index(position))?;
            Some((words.clone(), hands.parse().ok()?))
        };
        let options = asked.options.iter().enumerate();
        let choices = options.map(choice).collect::<Option<_>>()?;
        self.vote = Some(Vote { step, choices });
        self.played = (step < index).then_some(step);
        Some(())
    }

    /// Closes the vote.
    pub fn close_vote(&mut self) {
        self.vote = None;
    }
}

/// The prefix of a saved vote on a step.
fn saved_vote_prefix(session: &Session, step: usize) -> Option<String> {
    let lesson = session.lesson()?;
    Some(format!("{} {} ", lesson.slug, lesson.steps.get(step)?.id))
}
