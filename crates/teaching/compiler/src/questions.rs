//! `questions.toml`: reading a lesson's closing questions.

use std::ops::Range;

use faultline_input::nearest::did_you_mean;
use faultline_lesson::option_order::shown_order;
use faultline_lesson::parser::folder::QUESTIONS;
use faultline_lesson::parser::manifest::Text;
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_lesson::question::Question;
use faultline_lesson::{MAX_OPTIONS, text_problem};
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

/// A lesson's closing questions, with their options in the order in which they are shown, and how
/// many of them are on its main part. Those come first.
pub(crate) fn read(
    files: &Files,
    slug: &str,
    diagnostics: &mut Diagnostics,
) -> (Vec<Question>, usize) {
    let Some((path, text)) = files.get_key_value(&format!("{slug}/{QUESTIONS}")) else {
        return (Vec::new(), 0);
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
    let main = entries.iter().filter(|entry| !entry.deeper).count();
    (questions, main)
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
        Some(Question {
            id,
            ask,
            options,
            answer,
            why,
        })
    }
}
