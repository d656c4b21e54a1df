//! A learner's closing questions: which are due, and the two tries at each.

use faultline_lesson::MainPart;
use faultline_lesson::option_order::review_order;
use faultline_lesson::outline::LessonOutline;
use faultline_lesson::question::Question;
use faultline_saved_work::results::Results;

/// A question may have only three options, so a third try would leave no choice.
const MAX_TRIES: usize = 2;

/// The state of a closing question after the tries so far.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Verdict {
    /// Nothing has been chosen.
    Unanswered,
    /// The first try was wrong, and the answer is still hidden.
    TryAgain,
    /// The first try was right.
    Right,
    /// The second try was right.
    Corrected,
    /// Both were wrong.
    Missed,
}

impl Verdict {
    /// Whether the answer and its reason are shown.
    pub fn is_final(self) -> bool {
        !matches!(self, Self::Unanswered | Self::TryAgain)
    }
}

/// The options that were chosen for one question, in order.
#[derive(Debug, Default)]
pub struct Tries(Vec<usize>);

impl Tries {
    /// Tries an option, if it is still open, and returns the result to save. Only the first try is
    /// saved, so that a question that needed two comes up for review.
    pub fn choose(&mut self, question: &Question, option: usize) -> Option<bool> {
        let is_open = option < question.options.len() && !self.0.contains(&option);
        if !is_open || self.verdict(question).is_final() {
            return None;
        }
        self.0.push(option);
        (self.0.len() == 1).then_some(option == question.answer)
    }

    /// The state of the question after these tries.
    pub fn verdict(&self, question: &Question) -> Verdict {
        match (self.0.len(), self.0.contains(&question.answer)) {
            (0, _) => Verdict::Unanswered,
            (1, true) => Verdict::Right,
            (_, true) => Verdict::Corrected,
            (MAX_TRIES.., false) => Verdict::Missed,
            (_, false) => Verdict::TryAgain,
        }
    }

    /// Whether an option is right, once the learner may know.
    pub fn mark(&self, question: &Question, option: usize) -> Option<bool> {
        if option == question.answer {
            self.verdict(question).is_final().then_some(true)
        } else {
            self.0.contains(&option).then_some(false)
        }
    }
}

/// A question with its options in another order, so that a review tests more than the memory of a
/// position. A saved answer is only right or wrong, so it keeps its meaning.
pub fn reordered(question: &Question, turn: usize) -> Question {
    arranged(question, review_order(&question.options, turn))
}

/// Reorders an instructor's question for review. Its last two options may say "All of the above"
/// and "None of the above" in any language, so at most the first two move, unless the options form
/// a scale.
pub fn reordered_keeping_last(question: &Question, turn: usize) -> Question {
    let mut order = review_order(&question.options, turn);
    let count = order.len();
    let is_reversed = order.iter().rev().copied().eq(0..count);
    if !is_reversed && !order.iter().skip(2).copied().eq(2..count) {
        order = review_order(&question.options[..2], turn);
        order.extend(2..count);
    }
    arranged(question, order)
}

fn arranged(question: &Question, order: Vec<usize>) -> Question {
    let mut reordered = question.clone();
    for (position, index) in order.into_iter().enumerate() {
        reordered.options[position].clone_from(&question.options[index]);
        if index == question.answer {
            reordered.answer = position;
        }
    }
    reordered
}

/// The ids of a lesson's questions, or only those of `main_part` if that is given.
pub fn question_ids(lesson: &LessonOutline, main_part: Option<MainPart>) -> &[String] {
    main_part.map_or(&lesson.questions, |part| {
        &lesson.questions[..part.questions]
    })
}

/// Which of these questions to ask unprompted: none if all have been answered correctly. The first
/// `earlier` belong to an earlier part of the lesson, and are not asked a second time.
pub fn due<'a>(ids: &'a [String], earlier: usize, results: &Results) -> &'a [String] {
    let (earlier_ids, rest) = ids.split_at(earlier);
    let were_answered = earlier_ids.iter().all(|id| results.answer(id).is_some());
    let due = if were_answered { rest } else { ids };
    if due.iter().all(|id| results.answer(id) == Some(true)) {
        &[]
    } else {
        due
    }
}
