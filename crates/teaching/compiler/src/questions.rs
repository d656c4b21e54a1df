//! `questions.toml`: reading a lesson's closing questions.

use std::ops::Range;

use faultline_curriculum::option_order::shown_order;
use faultline_curriculum::question::Question;
use faultline_curriculum::{Lesson, MAX_OPTIONS, text_problem};
use faultline_input::nearest::did_you_mean;
use faultline_parser::folder::QUESTIONS;
use faultline_parser::manifest::Text;
use faultline_parser::{Diagnostics, Files, Source};
use faultline_run::is_name;
use serde::Deserialize;
use toml::Spanned;

/// The most questions of a lesson.
const MAX_QUESTIONS: usize = 10;
/// The most characters in a question, and in its explanation.
const MAX_TEXT: usize = 400;
/// The most characters in an option.
const MAX_OPTION: usize = 90;
const MIN_OPTIONS: usize = 3;

/// A byte range of the file, and an error message.
type Problem = (Range<usize>, String);

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    #[serde(default)]
    questions: Vec<Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    id: Text,
    ask: Text,
    options: Spanned<Vec<Text>>,
    answer: Text,
    why: Text,
    shuffle: Option<bool>,
    #[serde(default)]
    deeper: bool,
}

/// The closing questions of a lesson that was compiled from these files, with their options in the
/// order in which they are shown. Those on its "Go deeper" part come last.
pub fn questions_of(files: &Files, lesson: &Lesson) -> Vec<Question> {
    edited(files, lesson).0
}

/// The closing questions with any edits applied, and how many are on the lesson's main part.
pub(crate) fn edited(files: &Files, lesson: &Lesson) -> (Vec<Question>, usize) {
    let mut questions = read(files, lesson, &mut Diagnostics::default());
    let mut main = counts(files, lesson).0;
    if let Some(edits) = crate::edits_of(files, lesson) {
        main = edits.reword_questions(&mut questions, main);
    }
    (questions, main)
}

/// How many questions are on the lesson's main part, and how many on its "Go deeper" part.
pub(crate) fn counts(files: &Files, lesson: &Lesson) -> (usize, usize) {
    let text = files.get(&format!("{}/{QUESTIONS}", lesson.slug));
    let File { questions } = text
        .and_then(|text| toml::from_str(text).ok())
        .unwrap_or_default();
    let deeper = questions.iter().filter(|entry| entry.deeper).count();
    (questions.len() - deeper, deeper)
}

pub(crate) fn read(files: &Files, lesson: &Lesson, diagnostics: &mut Diagnostics) -> Vec<Question> {
    let file = files.get_key_value(&format!("{}/{QUESTIONS}", lesson.slug));
    // A story shares the slug of its base lesson but teaches something else, so the lesson's
    // questions do not apply.
    let Some((path, text)) = file.filter(|_| lesson.story.is_none()) else {
        return Vec::new();
    };
    let source = Source { path, text };
    let file = toml::from_str(text).map_err(|error| diagnostics.add_toml_error(&source, &error));
    let File {
        questions: mut entries,
    } = file.unwrap_or_default();
    if let Some(extra) = entries.get(MAX_QUESTIONS) {
        let message = format!("a lesson may have at most {MAX_QUESTIONS} questions");
        diagnostics.add(&source, extra.id.span(), message);
    }
    entries.sort_by_key(|entry| entry.deeper);
    let mut questions = Vec::new();
    for (index, entry) in entries.iter().enumerate().take(MAX_QUESTIONS) {
        let problems = entry.problems(&entries[..index]);
        if problems.is_empty() {
            questions.extend(entry.arranged());
        }
        for (span, message) in problems {
            diagnostics.add(&source, span, message);
        }
    }
    questions
}

impl Entry {
    fn problems(&self, earlier: &[Self]) -> Vec<Problem> {
        let mut problems = Vec::new();
        let id = self.id.get_ref();
        let options = self.options.get_ref();
        if !(1..=40).contains(&id.len()) || !is_name(id) {
            let message = "a question's id must be 1 to 40 characters from a-z 0-9 - _";
            problems.push((self.id.span(), message.to_owned()));
        } else if earlier.iter().any(|other| other.id == self.id) {
            problems.push((self.id.span(), format!("duplicate question {id:?}")));
        }
        let mut texts = vec![("ask", &self.ask, MAX_TEXT), ("why", &self.why, MAX_TEXT)];
        if (MIN_OPTIONS..=MAX_OPTIONS).contains(&options.len()) {
            for (index, option) in options.iter().enumerate() {
                texts.push(("an option", option, MAX_OPTION));
                if options[..index].contains(option) {
                    let message = format!("duplicate option {:?}", option.get_ref());
                    problems.push((option.span(), message));
                }
            }
        } else {
            let message = format!("a question must have {MIN_OPTIONS} or {MAX_OPTIONS} options");
            problems.push((self.options.span(), message));
        }
        for (field, text, max_chars) in texts {
            if let Some(problem) = text_problem(text.get_ref(), max_chars) {
                problems.push((text.span(), format!("{field} {problem}")));
            }
        }
        if !options.contains(&self.answer) {
            let options = options.iter().map(|option| option.get_ref().as_str());
            let hint = did_you_mean(self.answer.get_ref(), options);
            let message = format!("the answer must be one of the options{hint}");
            problems.push((self.answer.span(), message));
        }
        problems
    }

    fn arranged(&self) -> Option<Question> {
        let written = self.options.get_ref().iter();
        let written: Vec<_> = written.map(|option| option.get_ref().clone()).collect();
        let order = shown_order(self.id.get_ref(), &written, self.shuffle);
        let options: Vec<_> = order.iter().map(|index| written[*index].clone()).collect();
        let answer = (options.iter()).position(|option| option == self.answer.get_ref())?;
        let [id, ask, why] = [&self.id, &self.ask, &self.why].map(|text| text.get_ref().clone());
        Some(Question::new(id, ask, options, answer, why))
    }
}
