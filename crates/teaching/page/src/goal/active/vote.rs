//! Turns a goal's decision, diagnosis or settings into questions on which a class can vote.

use faultline_lesson::goals::{Kind, Offer};

use super::{ActiveGoal, Author};
use crate::LessonState;
use crate::vote::{Attempt, Moment, Setting, Source, Subject};

impl ActiveGoal {
    /// Whether the goal waits for an answer or a diagnosis.
    pub(in crate::goal) fn awaits_choice(&self) -> bool {
        let asks = matches!(self.goal.kind(), Kind::Decide | Kind::Diagnose);
        asks && !self.board.offers.is_empty() && !self.play.is_following()
    }

    /// Whether the goal has settings that a class could still choose.
    pub(in crate::goal) fn awaits_settings(&self) -> bool {
        !self.board.dials.is_empty() && !self.board.is_won() && self.author != Author::Solution
    }

    /// The questions that a class could vote on.
    pub(in crate::goal) fn questions(&self, page: &LessonState) -> Vec<Subject> {
        match self.goal.kind() {
            Kind::Tune if self.author == Author::Solution => Vec::new(),
            Kind::Tune => self.settings(page),
            Kind::Diagnose => Vec::from_iter(self.diagnosis(page)),
            _ => Vec::from_iter(self.decision(page)),
        }
    }

    /// The vote on an incident's remaining possible causes. It is never shown as answered, because
    /// a wrong guess must not reveal the right one; the class sees the evidence on the stage
    /// instead.
    fn diagnosis(&self, page: &LessonState) -> Option<Subject> {
        let offers = &self.board.offers;
        let slug = &page.lesson().slug;
        let is_real = |offer: &Offer| self.goal.solution.contains(&offer.command);
        (self.awaits_choice() && offers.len() > 1).then(|| Subject {
            key: format!("{slug}/{}/{}", self.goal.id, self.board.moves + 1),
            question: "What is the cause?".to_owned(),
            options: offers.iter().map(|offer| offer.label.clone()).collect(),
            right: Vec::from_iter(offers.iter().position(is_real)),
            source: Source::Decision {
                commands: offers.iter().map(|offer| offer.command.clone()).collect(),
                chosen: None,
                is_steered: true,
            },
            moment: if self.is_busy(page) {
                Moment::Playing
            } else {
                Moment::Due
            },
        })
    }

    fn settings(&self, page: &LessonState) -> Vec<Subject> {
        let dials = &self.board.dials;
        let attempt = if self.board.is_won() {
            Attempt::Solved
        } else if self.is_untouched && !self.has_chosen {
            Attempt::Fresh
        } else {
            Attempt::Begun
        };
        let mut earlier_settings = String::new();
        let mut subjects = Vec::new();
        for (index, dial) in dials.iter().enumerate() {
            let label = &dial.label;
            let stops = &dial.stops;
            subjects.push(Subject {
                key: format!("{}/{}/{}", page.lesson().slug, self.goal.id, index + 1),
                question: format!("{earlier_settings}What should \u{201c}{label}\u{201d} be?"),
                options: stops.iter().map(|stop| stop.label.clone()).collect(),
                right: Vec::new(),
                source: Source::Setting(Setting {
                    label: label.clone(),
                    commands: stops.iter().map(|stop| stop.command.clone()).collect(),
                    current: dial.chosen,
                    position: index,
                    is_last: index + 1 == dials.len(),
                    attempt,
                }),
                moment: Moment::Due,
            });
            earlier_settings += &format!(
                "\u{201c}{label}\u{201d} is set to {}. ",
                stops[dial.chosen].label
            );
        }
        subjects
    }

    /// The decision that is due, or whose feedback is being read.
    fn decision(&self, page: &LessonState) -> Option<Subject> {
        let board = &self.board;
        let slug = &page.lesson().slug;
        let decision = board
            .decision
            .as_ref()
            .filter(|_| !self.play.is_following())?;
        // A variant asks other questions, whose votes must not be added to the goal's own.
        let problem = match &self.variant {
            Some(variant) => format!("{}/{}", self.goal.id, variant.start.seed),
            None => self.goal.id.clone(),
        };
        Some(Subject {
            key: format!("{slug}/{problem}/{}", decision.index + 1),
            question: board.question.clone()?,
            options: decision.options.clone(),
            right: decision.right.clone(),
            source: Source::Decision {
                commands: board
                    .offers
                    .iter()
                    .map(|offer| offer.command.clone())
                    .collect(),
                chosen: decision.chosen,
                is_steered: self.goal.is_steered(),
            },
            moment: match decision.chosen {
                Some(_) => Moment::Answered,
                None if self.is_busy(page) => Moment::Playing,
                None => Moment::Due,
            },
        })
    }

    /// The answer to the decision that is due. It is the solution's, unless earlier choices have
    /// steered the run away from that.
    pub(in crate::goal) fn next_answer(&self) -> Option<&Offer> {
        let board = &self.board;
        let decision = board.decision.as_ref().filter(|_| self.awaits_choice())?;
        let mut right = decision
            .right
            .iter()
            .filter_map(|index| board.offers.get(*index));
        let planned = self.solution().get(board.moves);
        let is_planned = |offer: &&Offer| Some(&offer.command) == planned;
        right.clone().find(is_planned).or(right.next())
    }
}
