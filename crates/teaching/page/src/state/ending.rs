//! The end of a lesson before a room: each closing question, then its answer, and last the recap.

use std::collections::BTreeMap;

use faultline_curriculum::MAX_OPTIONS;
use faultline_curriculum::question::Question;

/// What the room sees at the end of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Slide {
    /// The questions are on their way.
    Loading,
    /// One of them.
    Question(ClosingQuestion),
    /// What the lesson has taught.
    Recap {
        /// The questions did not load.
        lacks_questions: bool,
    },
}

/// A closing question, with no more than the room may know of it.
#[derive(Clone, Debug, PartialEq)]
pub struct ClosingQuestion {
    /// Its index, and how many there are.
    pub place: (usize, usize),
    /// The situation and the question.
    pub ask: String,
    /// Each option with its hands.
    pub choices: Vec<(String, u32)>,
    /// Whether it has been put to a vote.
    pub has_vote: bool,
    /// The index of the right option and the reason, once they are shown.
    pub answer: Option<(usize, String)>,
}

impl ClosingQuestion {
    /// Where it is among the others, in words.
    pub fn caption(&self) -> String {
        format!("Question {} of {}", self.place.0 + 1, self.place.1)
    }

    /// The words on the black button.
    pub fn main_button(&self) -> &'static str {
        match self.answer {
            None => "Show the answer",
            Some(_) if self.place.0 + 1 < self.place.1 => "Next question",
            Some(_) => "See the recap",
        }
    }

    /// Whether a vote could begin now.
    pub fn can_vote(&self) -> bool {
        !self.has_vote && self.answer.is_none()
    }
}

#[derive(Debug, Default, PartialEq)]
enum Download {
    #[default]
    NotAsked,
    Pending,
    Failed,
    Ready,
}

#[derive(Debug, Default)]
pub(crate) struct Ending {
    download: Download,
    questions: Vec<Question>,
    /// At the end of the main part, only this many are asked.
    limit: Option<usize>,
    /// Past the last question is the recap.
    index: usize,
    is_revealed: bool,
    /// The hands by question, which going back and forth leaves as they are.
    votes: BTreeMap<usize, [u32; MAX_OPTIONS]>,
}

impl Ending {
    /// Takes up what [`Self::saved_vote`] kept of this lesson.
    pub fn resume(slug: &str, saved: &str) -> Option<Self> {
        let mut words = saved.strip_prefix(slug)?.strip_prefix(" ?")?.split(' ');
        let index = words.next()?.parse().ok()?;
        let hands: Vec<u32> = words.map_while(|word| word.parse().ok()).collect();
        Some(Self {
            index,
            votes: BTreeMap::from([(index, hands.try_into().ok()?)]),
            ..Self::default()
        })
    }

    pub fn saved_vote(&self, slug: &str) -> Option<String> {
        let hands = self.votes.get(&self.index)?.map(|hands| hands.to_string());
        Some(format!("{slug} ?{} {}", self.index, hands.join(" ")))
    }

    /// Returns whether the questions are to be fetched now.
    pub fn request(&mut self) -> bool {
        let is_due = self.download == Download::NotAsked;
        if is_due {
            self.download = Download::Pending;
        }
        is_due
    }

    pub fn receive(&mut self, questions: Option<Vec<Question>>) {
        (self.download, self.questions) = match questions {
            Some(questions) => (Download::Ready, questions),
            None => (Download::Failed, Vec::new()),
        };
        self.index = self.index.min(self.count());
    }

    /// The ending keeps its place, so after the optional steps it goes on with their questions.
    pub fn set_limit(&mut self, limit: Option<usize>) {
        self.limit = limit;
        if let Some(limit) = limit.filter(|limit| self.index >= *limit) {
            (self.index, self.is_revealed) = (limit, false);
        }
    }

    /// Whether the room has been through all the questions up to a limit.
    pub fn is_past(&self, limit: Option<usize>) -> bool {
        let loaded = (self.download == Download::Ready).then_some(self.questions.len());
        limit.or(loaded).is_some_and(|count| self.index >= count)
    }

    fn count(&self) -> usize {
        self.questions.len().min(self.limit.unwrap_or(usize::MAX))
    }

    /// The current question and those after it, with their answers.
    pub fn remaining(&self) -> &[Question] {
        self.questions
            .get(self.index..self.count())
            .unwrap_or_default()
    }

    pub fn slide(&self) -> Slide {
        let Some(question) = self.remaining().first() else {
            return match self.download {
                Download::Pending => Slide::Loading,
                _ => Slide::Recap {
                    lacks_questions: self.download == Download::Failed,
                },
            };
        };
        let hands = self.votes.get(&self.index).copied();
        let options = question.options.iter().cloned();
        Slide::Question(ClosingQuestion {
            place: (self.index, self.count()),
            ask: question.ask.clone(),
            choices: options.zip(hands.unwrap_or_default()).collect(),
            has_vote: hands.is_some(),
            answer: self
                .is_revealed
                .then(|| (question.answer, question.why.clone())),
        })
    }

    /// The index of the question that waits for its answer.
    pub fn open_question(&self) -> Option<usize> {
        (self.index < self.count() && !self.is_revealed).then_some(self.index)
    }

    pub fn go_onward(&mut self) {
        if self.index < self.count() {
            self.index += usize::from(self.is_revealed);
            self.is_revealed = !self.is_revealed;
        }
    }

    /// Returns false at the beginning, from where a failed download gets another chance.
    pub fn go_backward(&mut self) -> bool {
        if self.download == Download::Failed {
            self.download = Download::NotAsked;
        }
        if self.count() == 0 || self.open_question() == Some(0) {
            return false;
        }
        self.index -= usize::from(!self.is_revealed);
        self.is_revealed = false;
        true
    }

    pub fn skip_questions(&mut self) {
        (self.index, self.is_revealed) = (self.count(), false);
    }

    /// The hands for the open question, which this puts to a vote if need be.
    pub fn vote(&mut self) -> Option<&mut [u32]> {
        let index = self.open_question()?;
        let options = self.questions[index].options.len();
        self.votes.entry(index).or_default().get_mut(..options)
    }
}
