//! A goal's decision put to the room. The answer with the most hands is played.

use faultline_goals::{Kind, Offer};

use super::ActiveGoal;
use crate::{Control, Effect, LessonState};

impl ActiveGoal {
    /// During a vote, each choice with its hands.
    pub fn ballots(&self) -> Vec<(String, u32)> {
        let labels = self.board.offers.iter().map(|offer| offer.label.clone());
        labels.zip(self.hands.iter().copied()).collect()
    }

    pub(in crate::goal) fn is_voting(&self) -> bool {
        !self.hands.is_empty()
    }

    /// While a decision is due, the hands that have been counted for it.
    pub(in crate::goal) fn decision(&self) -> Option<Vec<u32>> {
        let asks = matches!(self.goal.kind(), Kind::Decide | Kind::Diagnose);
        let is_due = asks && !self.board.offers.is_empty() && !self.play.is_following();
        is_due.then(|| self.hands.clone())
    }

    pub(in crate::goal) fn can_vote(&self) -> bool {
        self.goal.kind() == Kind::Decide && self.decision().is_some()
    }

    /// What the solution chooses in the decision that is due.
    pub(in crate::goal) fn next_answer(&self) -> Option<&Offer> {
        let command = self
            .goal
            .solution
            .get(self.board.moves)
            .filter(|_| self.can_vote())?;
        self.board
            .offers
            .iter()
            .find(|offer| offer.command == *command)
    }

    pub(super) fn begin_vote(&mut self, page: &mut LessonState) {
        if !self.can_vote() {
            return page.status.refuse("Votes cannot be counted here.");
        }
        self.hands.resize(self.board.offers.len(), 0);
        page.status.clear_refusal();
        page.emit(Effect::Focus(Control::Page));
    }

    pub(super) fn count(
        &mut self,
        page: &mut LessonState,
        choice: usize,
        change: impl Fn(u32) -> u32,
    ) {
        if let Some(hands) = self.hands.get_mut(choice)
            && let Some(offer) = self.board.offers.get(choice)
        {
            *hands = change(*hands);
            page.status.announce(format!("{}: {hands}", offer.label));
        }
    }

    pub(super) fn close_vote(&mut self) {
        self.hands.clear();
    }

    /// The command with the most hands, or the first of several; none before any are counted.
    pub(super) fn elected(&self) -> Option<String> {
        let counted = self.board.offers.iter().zip(&self.hands);
        let (offer, hands) = counted.rev().max_by_key(|(_, hands)| **hands)?;
        (*hands > 0).then(|| offer.command.clone())
    }
}
