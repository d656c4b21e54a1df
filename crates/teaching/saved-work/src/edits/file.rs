//! The edits and their file. These types are the layout of formats 9 and 12, which must never
//! change. Format 12 is a story whose steps each have a scene.

use std::collections::BTreeMap;

use faultline_lesson::parser::{Diagnostic, MAX_FILE_BYTES, Source};
use faultline_run::{MAX_NAME_BYTES, is_name};
use faultline_view::arrangement::Shown;
use serde::{Deserialize, Serialize};
use toml::de::{DeTable, DeValue};

use crate::edits::field::{Field, MAX_ADDED, Place};
use crate::edits::moment::Moment;
use crate::edits::scene::{STORY, StoredScene};

const FORMAT: u64 = 9;
pub(crate) const STORY_FORMAT: u64 = 12;
/// A story holds whole runs, designs and programs, so its file may be larger than a copy's.
const MAX_STORY_BYTES: usize = 1 << 20;
/// The suffix of these files' names.
pub const SUFFIX: &str = ".edits.toml";
/// The most entries in a file. This exceeds any lesson's steps, questions and challenges, including
/// added ones.
const MAX_ENTRIES: usize = 200;
/// The most options of a question, or labels of a step, in a file. This also exceeds what any
/// lesson needs.
const MAX_ITEMS: usize = 400;

const HEADER: &str = "# Changes to a Faultline lesson. To go on editing, drop this file on the page.\n\
    # To publish it, put it in the folder `edits` beside your course.toml.\n\n";
const ONE_SYSTEM_HEADER: &str =
    "# A Faultline story. To go on editing, drop this file on the page.\n\n";
const STORY_HEADER: &str = "# A Faultline story. To present or edit it, drop this file on the page.\n\
    # To publish it, put it in the folder `edits` beside your course.toml.\n\n";

/// Changes to one lesson. While they are being written, any text may be empty or too long.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Edits {
    pub(crate) format: u64,
    /// The lesson's slug, a playground's name, or [`STORY`].
    pub lesson: String,
    /// Set if none of the lesson's own steps are kept.
    pub story: Option<StoryOf>,
    /// The title, the language and the introduction.
    pub about: Option<Entry>,
    /// Changed and added steps.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Entry>,
    /// Changed challenges.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub challenges: Vec<Entry>,
    /// Changed and added closing questions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<Entry>,
    /// The recap.
    pub recap: Option<Entry>,
}

/// The system on which a story runs.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct StoryOf {
    /// The system's name, with which it opens on a site that lacks the lesson. It is empty in
    /// format 12, where each step names its own.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub system: String,
}

/// The changes at one [`Place`]. A text that is not given is the original's.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct Entry {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) id: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) added: bool,
    /// The original step that an added one follows; none if it comes first.
    pub(crate) after: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) skip: bool,
    /// A hash of the original's text when this was written, which shows a later change to it.
    /// In a story, the original is the narration that the page made from the step's run.
    pub(crate) original: Option<String>,
    pub(crate) title: Option<String>,
    pub(crate) subtitle: Option<String>,
    pub(crate) lang: Option<String>,
    pub(crate) introduction: Option<String>,
    pub(crate) heading: Option<String>,
    pub(crate) narration: Option<String>,
    pub(crate) button: Option<String>,
    pub(crate) ask: Option<String>,
    pub(crate) task: Option<String>,
    /// In the order in which they are shown. An empty list removes a step's question.
    pub(crate) options: Option<Vec<String>>,
    /// The letter of the right option.
    pub(crate) answer: Option<char>,
    pub(crate) feedback: Option<String>,
    pub(crate) why: Option<String>,
    pub(crate) rules: Option<String>,
    pub(crate) hints: Option<String>,
    pub(crate) text: Option<String>,
    pub(crate) reading: Option<String>,
    pub(crate) notes: Option<String>,
    pub(crate) view: Option<Shown>,
    pub(crate) follow: Option<String>,
    /// The run that an added step shows; none for the moment at which the next original step
    /// begins.
    pub(crate) run: Option<Moment>,
    /// In format 12, the system of that run and what it is compared with.
    pub(crate) scene: Option<StoredScene>,
    /// The texts of its goal, test suite or incident, by the words that they replace.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) labels: BTreeMap<String, String>,
}

/// Why a text is not a file of edits.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line}: {message}")]
pub struct FileError {
    /// Counted from 1.
    pub line: u32,
    /// Counted from 1.
    pub column: u32,
    /// A description of the error and of the allowed alternatives.
    pub message: String,
}

impl From<Diagnostic> for FileError {
    fn from(found: Diagnostic) -> Self {
        Self {
            line: found.line,
            column: found.column,
            message: found.message,
        }
    }
}

impl Edits {
    /// A copy of a lesson without any change.
    pub fn of(lesson: &str) -> Self {
        Self {
            format: FORMAT,
            lesson: lesson.to_owned(),
            story: None,
            about: None,
            steps: Vec::new(),
            challenges: Vec::new(),
            questions: Vec::new(),
            recap: None,
        }
    }

    /// The file's name.
    pub fn file_name(&self) -> String {
        if self.has_scenes() {
            let title = self.title().unwrap_or_default().to_ascii_lowercase();
            let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
            let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
            let name = Some(words.join("-")).filter(|name| is_id(name));
            return format!("{}{SUFFIX}", name.as_deref().unwrap_or(STORY));
        }
        let kind = if self.story.is_some() { "-story" } else { "" };
        format!("{}{kind}{SUFFIX}", self.lesson)
    }

    /// The file. Reading it and writing it again gives the same bytes.
    pub fn to_text(&self) -> String {
        let header = match self.story {
            Some(_) if self.has_scenes() => STORY_HEADER,
            Some(_) => ONE_SYSTEM_HEADER,
            None => HEADER,
        };
        header.to_owned() + &self.to_toml()
    }

    pub(crate) fn to_toml(&self) -> String {
        toml::to_string(self).expect("edits are plain data")
    }

    /// Reads a file. Its texts are validated, and matched with the lesson, only when they are
    /// applied.
    ///
    /// # Errors
    /// It is too large, is of another format, or does not have this one's layout.
    pub fn from_text(text: &str) -> Result<Self, FileError> {
        let size = text.len();
        let edits = (size <= MAX_STORY_BYTES).then(|| Self::from_draft(text));
        match edits {
            Some(Ok(edits)) if edits.has_scenes() => Ok(edits),
            Some(edits) if size <= MAX_FILE_BYTES => edits,
            _ => {
                let message = format!(
                    "the file has {size} bytes; at most {MAX_FILE_BYTES} are allowed, or \
                     {MAX_STORY_BYTES} in a valid story"
                );
                Err(source(text).diagnostic(0..0, message).into())
            }
        }
    }

    /// Like [`Self::from_text`] without the size limit, because a draft is never refused.
    ///
    /// # Errors
    /// As [`Self::from_text`].
    pub fn from_draft(text: &str) -> Result<Self, FileError> {
        #[derive(Deserialize)]
        struct Head {
            format: Option<u64>,
        }
        let text = &text.replace("\r\n", "\n");
        let to_file_error = |error| FileError::from(source(text).toml_error(&error));
        let message = match toml::from_str::<Head>(text).map_err(to_file_error)?.format {
            Some(FORMAT | STORY_FORMAT) => {
                let edits: Self = toml::from_str(text).map_err(to_file_error)?;
                edits.check_layout(text)?;
                return Ok(edits);
            }
            Some(version) if version > FORMAT => format!(
                "this is format {version}, from a newer Faultline; this one reads formats {FORMAT} \
                 and {STORY_FORMAT}, so update it or reload the page"
            ),
            _ => format!("a file of edits begins with `format = {FORMAT}`, and this one does not"),
        };
        Err(source(text).diagnostic(0..0, message).into())
    }

    fn check_layout(&self, text: &str) -> Result<(), FileError> {
        let at_top = |message: String| Err(source(text).diagnostic(0..0, message).into());
        if !is_id(&self.lesson) {
            return at_top("`lesson` must be a lesson's name, such as 06-quorums".to_owned());
        }
        let system = self.story.as_ref().map(|story| story.system.as_str());
        if self.has_scenes() && (self.lesson != STORY || system != Some("")) {
            return at_top(format!(
                "a story needs `lesson = \"{STORY}\"` and an empty table `[story]`"
            ));
        }
        if !self.has_scenes() && system == Some("") {
            return at_top("`[story]` needs a `system`".to_owned());
        }
        if self.entries().count() > MAX_ENTRIES {
            return at_top(format!("at most {MAX_ENTRIES} entries are allowed"));
        }
        if self.entries().filter(|(_, entry)| entry.added).count() > MAX_ADDED {
            return at_top(format!(
                "at most {MAX_ADDED} steps and questions may be added"
            ));
        }
        let mut seen = Vec::new();
        for (place, entry) in self.entries() {
            let repeated = seen
                .contains(&place)
                .then(|| ("id", "appears twice".to_owned()));
            let needs_scene = self.has_scenes() && matches!(place, Place::Step(_));
            let scene = (needs_scene != entry.scene.is_some()).then(|| {
                let rule =
                    format!("belongs in every step of format {STORY_FORMAT}, and nowhere else");
                ("scene", rule)
            });
            if let Some((key, problem)) = repeated.or(scene).or_else(|| entry.misplaced_key(&place))
            {
                return Err(locate(text, &place, key, &format!("`{key}` {problem}")));
            }
            seen.push(place);
        }
        Ok(())
    }

    /// Whether it changes nothing.
    pub fn is_empty(&self) -> bool {
        self.entries().next().is_none()
    }

    /// The title that it gives the lesson.
    pub fn title(&self) -> Option<&str> {
        let title = self.about.as_ref()?.title.as_deref()?.trim();
        Some(title).filter(|title| !title.is_empty())
    }

    /// Whether it has any speaker's notes.
    pub fn has_notes(&self) -> bool {
        (self.about.iter().chain(&self.steps)).any(|entry| entry.notes.is_some())
    }

    /// The edits without the speaker's notes, as students get them.
    #[must_use]
    pub fn without_notes(&self) -> Self {
        let mut edits = self.clone();
        for entry in edits.about.iter_mut().chain(&mut edits.steps) {
            entry.notes = None;
        }
        edits.drop_unchanged();
        edits
    }

    /// An error that points at a field of an entry in `text`, the file from which these edits were
    /// read.
    pub fn locate(text: &str, place: &Place, field: Option<Field>, message: &str) -> FileError {
        locate(text, place, field.map_or("id", Field::key), message)
    }
}

impl Entry {
    /// The first key that is invalid or not allowed at a place, and the reason.
    fn misplaced_key(&self, place: &Place) -> Option<(&'static str, String)> {
        if place.id().is_some() && !is_id(&self.id) {
            let allowed = format!("must be 1 to {MAX_NAME_BYTES} characters from a-z 0-9 - _");
            return Some(("id", allowed));
        }
        if self.answer.is_some() && self.options.is_none() {
            return Some(("answer", "needs `options` beside it".to_owned()));
        }
        for (key, count) in [
            ("options", self.options.as_ref().map_or(0, Vec::len)),
            ("labels", self.labels.len()),
        ] {
            if count > MAX_ITEMS {
                return Some((key, format!("has {count} items, which is far too many")));
            }
        }
        let is_step = matches!(place, Place::Step(_));
        let is_added_step = is_step && self.added;
        let structure = [
            ("id", !self.id.is_empty(), place.id().is_some()),
            (
                "added",
                self.added,
                is_step || matches!(place, Place::Question(_)),
            ),
            ("skip", self.skip, place.id().is_some() && !self.added),
            ("after", self.after.is_some(), is_added_step),
            ("view", self.view.is_some(), is_added_step),
            ("follow", self.follow.is_some(), is_added_step),
            ("run", self.run.is_some(), is_added_step),
            ("scene", self.scene.is_some(), is_added_step),
        ];
        let texts = Field::ALL.map(|field| {
            let is_allowed = place.fields().contains(&field);
            (field.key(), self.has(field), is_allowed)
        });
        let mut keys = structure.into_iter().chain(texts);
        let (key, ..) = keys.find(|(_, is_given, is_allowed)| *is_given && !is_allowed)?;
        let added = if self.added { "added " } else { "" };
        let allowed: Vec<_> = place.fields().iter().map(|field| field.key()).collect();
        let kind = place.kind();
        let allowed = allowed.join(", ");
        Some((
            key,
            format!("does not belong in this {added}{kind}; its texts are: {allowed}"),
        ))
    }
}

pub(crate) fn is_id(text: &str) -> bool {
    (1..=MAX_NAME_BYTES).contains(&text.len()) && is_name(text)
}

fn source(text: &str) -> Source<'_> {
    Source { path: SUFFIX, text }
}

fn locate(text: &str, place: &Place, key: &str, message: &str) -> FileError {
    let span = || {
        let file = DeTable::parse(text).ok()?.into_inner();
        let found = file.get(place.table())?;
        let is_at_place = |entry: &DeValue| {
            let id = entry.as_table().and_then(|table| table.get("id"));
            id.and_then(|id| id.get_ref().as_str()).unwrap_or_default() == place.id().unwrap_or("")
        };
        let entry = match found.get_ref().as_array() {
            Some(entries) => entries.iter().rfind(|entry| is_at_place(entry.get_ref()))?,
            None => found,
        };
        let value = entry.get_ref().as_table()?.get(key);
        Some(value.unwrap_or(entry).span())
    };
    source(text)
        .diagnostic(span().unwrap_or_default(), message)
        .into()
}
