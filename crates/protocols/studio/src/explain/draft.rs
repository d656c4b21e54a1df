//! An explanation whose clauses have full and short forms, before it is shortened to fit a phone's
//! screen.

use std::ops::Range;

use super::Topic;

/// An aside is left out if the text would be longer than this, in characters.
const MAX_CHARS_WITH_ASIDES: usize = 220;
/// Beyond this length, details give way to their short forms.
const MAX_CHARS: usize = 260;

/// How much of the clients' failures a draft accounts for.
#[derive(Clone, Copy)]
pub(super) enum Extent {
    /// It gives no figure.
    Unstated,
    /// It gives this share, for one cause.
    OneCause(f64),
    /// It says how the requests as a whole are faring.
    Overall,
}

pub(super) struct Draft {
    pub topic: Topic,
    pub extent: Extent,
    /// The text before the key phrase, and the phrase.
    opening: [String; 2],
    /// The clauses that follow, each in its full and its short form.
    clauses: Vec<[String; 2]>,
    asides: Vec<String>,
}

impl Draft {
    pub fn new(topic: Topic, [before, phrase, after]: [&str; 3]) -> Self {
        let opening = [before, phrase].map(String::from);
        Self {
            topic,
            extent: Extent::Unstated,
            opening,
            clauses: Vec::new(),
            asides: Vec::new(),
        }
        .with_clause(after, after)
    }

    pub fn with_extent(self, extent: Extent) -> Self {
        Self { extent, ..self }
    }

    /// The index after the last clause, for [`Self::warning_at`].
    pub fn end(&self) -> usize {
        self.clauses.len()
    }

    /// Adds a clause in its full form, with the short form to use if the text is too long.
    pub fn with_clause(mut self, full: &str, short: &str) -> Self {
        self.clauses.push([full, short].map(String::from));
        self
    }

    /// Adds a sentence that is never dropped.
    pub fn then(self, sentence: Option<String>) -> Self {
        let sentence = as_sentence(sentence);
        self.with_clause(&sentence, &sentence)
    }

    /// Adds a sentence that is dropped if the text is too long.
    pub fn detail(self, sentence: Option<String>) -> Self {
        self.with_clause(&as_sentence(sentence), "")
    }

    /// Adds a sentence that takes priority over details. It is dropped only if it does not fit even
    /// with every clause in its short form.
    pub fn warning(self, sentence: &str) -> Self {
        let end = self.end();
        self.warning_at(end, sentence)
    }

    /// Inserts a warning among the clauses.
    pub fn warning_at(mut self, index: usize, sentence: &str) -> Self {
        let sentence = format!(" {sentence}.");
        let shortest = self.clauses.iter().map(|[_, short]| short);
        let pieces = self.opening.iter().chain(shortest).chain([&sentence]);
        let length: usize = pieces.map(|piece| piece.chars().count()).sum();
        if length <= MAX_CHARS {
            self.clauses.insert(index, [sentence.clone(), sentence]);
        }
        self
    }

    /// Adds a sentence at the very end, if there is plenty of room.
    pub fn aside(mut self, sentence: Option<String>) -> Self {
        self.asides.push(as_sentence(sentence));
        self
    }

    /// Returns the text and the byte range of its key phrase. Later clauses are shortened first.
    pub fn finish(&self) -> (String, Range<usize>) {
        let with_full = |count: usize| {
            let clauses = self.clauses.iter().enumerate();
            let clauses = clauses.map(|(index, forms)| &forms[usize::from(index >= count)]);
            self.opening
                .iter()
                .chain(clauses)
                .map(String::as_str)
                .collect::<String>()
        };
        let mut text = (1..=self.clauses.len())
            .rev()
            .map(with_full)
            .find(|text| text.chars().count() <= MAX_CHARS)
            .unwrap_or_else(|| with_full(0));
        for aside in &self.asides {
            if text.chars().count() + aside.chars().count() <= MAX_CHARS_WITH_ASIDES {
                text += aside;
            }
        }
        let [before, phrase] = &self.opening;
        (text, before.len()..before.len() + phrase.len())
    }
}

fn as_sentence(sentence: Option<String>) -> String {
    sentence.map_or_else(String::new, |sentence| format!(" {sentence}."))
}
