//! The end of a lesson in presenter mode: each closing question, then its answer, and last the
//! recap.

use faultline_lesson::question::Question;

/// A slide that the class sees at the end of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Slide {
    /// The closing questions are still loading.
    Loading,
    /// A closing question.
    Question(ClosingQuestion),
    /// The lesson's recap.
    Recap {
        /// The questions did not load.
        lacks_questions: bool,
    },
}

/// A closing question, with only the parts that the class may see so far.
#[derive(Clone, Debug, PartialEq)]
pub struct ClosingQuestion {
    /// Its index, and how many there are.
    pub place: (usize, usize),
    /// The situation and the question.
    pub ask: String,
    /// The options to choose from.
    pub options: Vec<String>,
    /// The forward button's label, while a vote controls it.
    forward: Option<&'static str>,
    /// The index of the right option and the reason, once they are shown.
    pub answer: Option<(usize, String)>,
}

impl ClosingQuestion {
    /// Where it is among the others, in words.
    pub fn caption(&self) -> String {
        format!("Question {} of {}", self.place.0 + 1, self.place.1)
    }

    /// The label of the main (black) button.
    pub fn main_button(&self) -> &'static str {
        match self.answer {
            None => self.forward.unwrap_or("Show the answer"),
            Some(_) if self.place.0 + 1 < self.place.1 => "Next question",
            Some(_) => "See the recap",
        }
    }

    /// Whether a vote could begin now.
    pub fn can_vote(&self) -> bool {
        self.forward.is_none() && self.answer.is_none()
    }
}

/// The part of the recap that is on the projector. Only the browser can tell how much fits.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct RecapPage {
    /// From 0.
    pub index: usize,
    /// The index of the last page.
    pub last: usize,
}

impl RecapPage {
    /// Whether another page follows.
    pub fn has_next(self) -> bool {
        self.index < self.last
    }
}

#[derive(Debug, Default, PartialEq)]
enum Download {
    #[default]
    NotRequested,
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
    /// The index of the current question; an index past the last means the recap.
    index: usize,
    is_revealed: bool,
    saved_hands: Vec<u32>,
    pub recap_page: RecapPage,
}

impl Ending {
    /// Restores the vote on a closing question, from the text that an earlier release saved.
    pub fn resume(slug: &str, saved: &str) -> Option<Self> {
        let mut words = saved.strip_prefix(slug)?.strip_prefix(" ?")?.split(' ');
        let index = words.next()?.parse().ok()?;
        Some(Self {
            index,
            saved_hands: words.map_while(|word| word.parse().ok()).collect(),
            ..Self::default()
        })
    }

    pub fn take_saved_hands(&mut self) -> Vec<u32> {
        std::mem::take(&mut self.saved_hands)
    }

    /// The index of the question, and whether its answer is shown.
    pub fn position(&self) -> (usize, bool) {
        (self.index, self.is_revealed)
    }

    pub fn go_to(&mut self, position: (usize, bool)) {
        (self.index, self.is_revealed) = position;
    }

    /// Returns whether the questions are to be fetched now.
    pub fn request(&mut self) -> bool {
        let is_due = self.download == Download::NotRequested;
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

    /// Sets how many questions are asked. The position is kept, so that after the optional steps
    /// the ending continues with their questions.
    pub fn set_limit(&mut self, limit: Option<usize>) {
        self.limit = limit;
        if let Some(limit) = limit.filter(|limit| self.index >= *limit) {
            self.index = limit;
            self.is_revealed = false;
        }
    }

    /// Whether the class has been through all the questions up to a limit.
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

    pub fn slide(&self, forward: Option<&'static str>) -> Slide {
        let Some(question) = self.remaining().first() else {
            return match self.download {
                Download::Pending => Slide::Loading,
                _ => Slide::Recap {
                    lacks_questions: self.download == Download::Failed,
                },
            };
        };
        Slide::Question(ClosingQuestion {
            place: (self.index, self.count()),
            ask: question.ask.clone(),
            options: question.options.clone(),
            forward,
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

    /// Goes back one slide, and returns false if already at the first. Also lets a failed download
    /// be retried.
    pub fn go_backward(&mut self) -> bool {
        if self.download == Download::Failed {
            self.download = Download::NotRequested;
        }
        if self.count() == 0 || self.open_question() == Some(0) {
            return false;
        }
        self.index -= usize::from(!self.is_revealed);
        self.is_revealed = false;
        true
    }

    pub fn skip_questions(&mut self) {
        self.index = self.count();
        self.is_revealed = false;
    }
}
