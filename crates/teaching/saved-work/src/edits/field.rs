//! The places in a lesson that can be edited, and the texts at each.

use faultline_lesson::parser::prose::MAX_EVENT;
use faultline_lesson::parser::rules::MAX_BUTTON;
use faultline_lesson::{MAX_SENTENCE, MAX_TITLE};

use crate::edits::file::{Edits, Entry};

/// How many steps and closing questions a copy may add.
pub const MAX_ADDED: usize = 40;

/// A part of a lesson that is edited as one form.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Place {
    /// The title, the language and the introduction.
    About,
    /// The step with this id.
    Step(String),
    /// A goal that is not a step.
    Challenge(String),
    /// A closing question.
    Question(String),
    /// The recap.
    Recap,
}

/// One of the texts at a place.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Field {
    /// The lesson's or a challenge's title.
    Title,
    /// The question that the lesson answers.
    Subtitle,
    /// The language of the changed texts, as a BCP 47 tag.
    Lang,
    /// The text with which a worksheet or an article begins.
    Introduction,
    /// The line above the stage.
    Heading,
    /// The text beneath the stage.
    Narration,
    /// The words on a step's button.
    Button,
    /// A closing question.
    Ask,
    /// A challenge's task.
    Task,
    /// A question's options, with the right one.
    Options,
    /// Why the right option is right.
    Feedback,
    /// A step's longer text.
    Why,
    /// A goal's rules, one on each line.
    Rules,
    /// A goal's hints, one on each line.
    Hints,
    /// The texts of a goal, a test suite or an incident; see [`Label`](crate::edits::Label).
    Labels,
    /// The recap's points.
    Text,
    /// Further reading.
    Reading,
    /// For the presenter alone.
    Notes,
}

impl Field {
    pub(crate) const ALL: [Self; 18] = {
        use Field::*;
        [
            Title,
            Subtitle,
            Lang,
            Introduction,
            Heading,
            Narration,
            Button,
            Ask,
            Task,
            Options,
            Feedback,
            Why,
            Rules,
            Hints,
            Labels,
            Text,
            Reading,
            Notes,
        ]
    };

    /// Its key in the file.
    pub fn key(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Subtitle => "subtitle",
            Self::Lang => "lang",
            Self::Introduction => "introduction",
            Self::Heading => "heading",
            Self::Narration => "narration",
            Self::Button => "button",
            Self::Ask => "ask",
            Self::Task => "task",
            Self::Options => "options",
            Self::Feedback => "feedback",
            Self::Why => "why",
            Self::Rules => "rules",
            Self::Hints => "hints",
            Self::Labels => "labels",
            Self::Text => "text",
            Self::Reading => "reading",
            Self::Notes => "notes",
        }
    }

    /// The field's maximum length in characters at a place. For a list, the limit applies to each
    /// item.
    pub(crate) fn limit(self, place: &Place) -> usize {
        let is_closing = matches!(place, Place::Question(_));
        match self {
            Self::Title if *place == Place::About => MAX_TITLE,
            Self::Title | Self::Heading | Self::Subtitle => MAX_EVENT,
            Self::Lang => 35,
            Self::Options if is_closing => 90,
            Self::Options => faultline_lesson::MAX_OPTION,
            Self::Button => MAX_BUTTON,
            Self::Ask | Self::Rules | Self::Hints => 400,
            Self::Narration | Self::Task | Self::Feedback | Self::Labels => MAX_SENTENCE,
            Self::Introduction | Self::Why | Self::Text | Self::Reading | Self::Notes => 10_000,
        }
    }
}

impl Place {
    /// The id of its step, challenge or question.
    pub fn id(&self) -> Option<&str> {
        match self {
            Self::Step(id) | Self::Challenge(id) | Self::Question(id) => Some(id),
            Self::About | Self::Recap => None,
        }
    }

    /// Every text that such a place can have.
    pub(crate) fn fields(&self) -> &'static [Field] {
        use Field::*;
        match self {
            Self::About => &[Title, Subtitle, Lang, Introduction, Notes],
            Self::Step(_) => &[
                Heading, Narration, Button, Options, Feedback, Rules, Hints, Labels, Why, Notes,
            ],
            Self::Challenge(_) => &[Title, Task, Rules, Hints, Labels],
            Self::Question(_) => &[Ask, Options, Feedback],
            Self::Recap => &[Text, Reading],
        }
    }

    /// The noun for this kind of place, for messages.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::About => "introduction",
            Self::Step(_) => "step",
            Self::Challenge(_) => "challenge",
            Self::Question(_) => "question",
            Self::Recap => "recap",
        }
    }

    pub(crate) fn table(&self) -> &'static str {
        match self {
            Self::About => "about",
            Self::Step(_) => "steps",
            Self::Challenge(_) => "challenges",
            Self::Question(_) => "questions",
            Self::Recap => "recap",
        }
    }
}

/// Matches a field with its text in an entry, by shared or by mutable reference.
macro_rules! text_of {
    ($field:expr, $($entry:tt)+) => {
        match $field {
            Field::Title => Some($($entry)+.title),
            Field::Subtitle => Some($($entry)+.subtitle),
            Field::Lang => Some($($entry)+.lang),
            Field::Introduction => Some($($entry)+.introduction),
            Field::Heading => Some($($entry)+.heading),
            Field::Narration => Some($($entry)+.narration),
            Field::Button => Some($($entry)+.button),
            Field::Ask => Some($($entry)+.ask),
            Field::Task => Some($($entry)+.task),
            Field::Feedback => Some($($entry)+.feedback),
            Field::Why => Some($($entry)+.why),
            Field::Rules => Some($($entry)+.rules),
            Field::Hints => Some($($entry)+.hints),
            Field::Text => Some($($entry)+.text),
            Field::Reading => Some($($entry)+.reading),
            Field::Notes => Some($($entry)+.notes),
            Field::Options | Field::Labels => None,
        }
    };
}

impl Entry {
    pub(crate) fn get(&self, field: Field) -> Option<&str> {
        text_of!(field, &self)?.as_deref()
    }

    pub(crate) fn set(&mut self, field: Field, text: Option<String>) {
        if let Some(slot) = text_of!(field, &mut self) {
            *slot = text;
        }
    }

    pub(crate) fn has(&self, field: Field) -> bool {
        match field {
            Field::Options => self.options.is_some(),
            Field::Labels => !self.labels.is_empty(),
            _ => self.get(field).is_some(),
        }
    }

    /// Whether it changes any text that students see.
    pub(crate) fn rewords(&self) -> bool {
        let mut visible_fields = Field::ALL
            .into_iter()
            .filter(|field| *field != Field::Notes);
        visible_fields.any(|field| self.has(field))
    }

    /// The index of the right option.
    pub(crate) fn answer_index(&self) -> Option<usize> {
        ('A'..='Z').position(|letter| {
            Some(letter) == self.answer.map(|answer| answer.to_ascii_uppercase())
        })
    }

    pub(crate) fn set_options(&mut self, options: Vec<String>, answer: Option<usize>) {
        self.answer = answer.and_then(|index| ('A'..='Z').nth(index));
        self.options = Some(options);
    }

    fn is_change(&self) -> bool {
        self.added || self.skip || self.rewords() || self.notes.is_some()
    }
}

impl Edits {
    pub(crate) fn entries(&self) -> impl Iterator<Item = (Place, &Entry)> {
        fn placed(
            entries: &[Entry],
            place: fn(String) -> Place,
        ) -> impl Iterator<Item = (Place, &Entry)> {
            entries
                .iter()
                .map(move |entry| (place(entry.id.clone()), entry))
        }
        let about = self.about.iter().map(|entry| (Place::About, entry));
        about
            .chain(placed(&self.steps, Place::Step))
            .chain(placed(&self.challenges, Place::Challenge))
            .chain(placed(&self.questions, Place::Question))
            .chain(self.recap.iter().map(|entry| (Place::Recap, entry)))
    }

    pub(crate) fn entry(&self, place: &Place) -> Option<&Entry> {
        let mut entries = self.entries();
        entries
            .find(|(other, _)| other == place)
            .map(|(_, entry)| entry)
    }

    /// The entry at a place, which is made if there is none.
    pub(crate) fn entry_mut(&mut self, place: &Place) -> &mut Entry {
        let (list, id) = match place {
            Place::About => return self.about.get_or_insert_default(),
            Place::Recap => return self.recap.get_or_insert_default(),
            Place::Step(id) => (&mut self.steps, id),
            Place::Challenge(id) => (&mut self.challenges, id),
            Place::Question(id) => (&mut self.questions, id),
        };
        let index = list.iter().position(|entry| entry.id == *id);
        let index = index.unwrap_or_else(|| {
            list.push(Entry {
                id: id.clone(),
                ..Entry::default()
            });
            list.len() - 1
        });
        &mut list[index]
    }

    pub(crate) fn drop_unchanged(&mut self) {
        for list in [&mut self.steps, &mut self.challenges, &mut self.questions] {
            list.retain(Entry::is_change);
        }
        for single in [&mut self.about, &mut self.recap] {
            single.take_if(|entry| !entry.is_change());
        }
    }

    /// Whether the edits reword any goal's hints.
    pub fn rewords_hints(&self) -> bool {
        self.entries().any(|(_, entry)| entry.hints.is_some())
    }
}
