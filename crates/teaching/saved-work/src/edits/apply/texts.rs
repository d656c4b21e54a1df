//! Validates the texts in an entry of the edits, which are untrusted, and substitutes them for the
//! original's.

use faultline_lesson::parser::snippet;
use faultline_lesson::sentences::PART_BREAK;
use faultline_lesson::{Block, Inline, Lesson, MAX_OPTIONS, direction, plain};
use faultline_systems::text::shortened;

use super::markup;
use crate::edits::field::{Field, Place};
use crate::edits::file::{Edits, Entry};
use crate::edits::labels::{Label, Rewording, check_placeholders};
use crate::edits::original::Original;
use crate::edits::problem::{Problem, Reporter, Severity};

/// The maximum number of a goal's rules, and of its hints.
const MAX_LINES: usize = 10;
const EMPTY: &str = "This cannot be empty.";

/// The changes at one place. Each method replaces a text if the entry has a valid one for it.
pub(super) struct Texts<'a> {
    entry: Option<&'a Entry>,
    pub report: Reporter<'a>,
}

impl<'a> Texts<'a> {
    pub fn at(edits: &'a Edits, place: Place, problems: &'a mut Vec<Problem>) -> Self {
        Self {
            entry: edits.entry(&place),
            report: Reporter { place, problems },
        }
    }

    pub fn is_skipped(&self) -> bool {
        self.entry.is_some_and(|entry| entry.skip)
    }

    fn replace<T>(
        &mut self,
        field: Field,
        target: &mut T,
        read: impl FnOnce(&str, usize) -> Result<T, String>,
    ) {
        let limit = field.limit(&self.report.place);
        let text = self.entry.and_then(|entry| entry.get(field));
        if let Some(value) = text.and_then(|text| self.report.accept(field, read(text, limit))) {
            *target = value;
        }
    }

    pub fn line(&mut self, field: Field, target: &mut String) {
        self.replace(field, target, required_line);
        self.check_plain(field, std::slice::from_mut(target));
    }

    pub fn optional_line(&mut self, field: Field, target: &mut String) {
        self.replace(field, target, line);
        self.check_plain(field, std::slice::from_mut(target));
    }

    /// Marks the writing direction of the entry's plain texts, and warns of any markup in them.
    fn check_plain(&mut self, field: Field, texts: &mut [String]) {
        if self.entry.is_some_and(|entry| entry.has(field)) {
            self.warn(
                field,
                texts.iter().find_map(|text| markup::in_plain_text(text)),
            );
            texts.iter_mut().for_each(direction::mark);
        }
    }

    fn warn(&mut self, field: Field, message: Option<&str>) {
        if let Some(message) = message {
            self.report.add(Some(field), Severity::Warning, message);
        }
    }

    /// Marks the writing direction of the entry's Markdown, and warns of markup that was not parsed
    /// and so would be shown as typed.
    fn check_prose(&mut self, field: Field, blocks: Vec<Block>) -> Vec<Block> {
        let Some(source) = self.entry.and_then(|entry| entry.get(field)) else {
            return blocks;
        };
        let mut lesson = Lesson {
            intro: blocks,
            ..Lesson::default()
        };
        let mut warning = None;
        lesson.edit_text(&mut |text| warning = warning.or(markup::in_prose(text)));
        // Do not warn about escaped asterisks: their author wants them to be shown.
        self.warn(field, warning.filter(|_| !source.contains(r"\*\*")));
        lesson.edit_blocks(&mut |blocks| {
            for block in blocks {
                if let Block::Paragraph(text) | Block::Heading(text) = block {
                    direction::mark_inlines(text);
                }
            }
        });
        lesson.intro
    }

    /// Reports a required text that neither the original nor the entry has, and uses a placeholder
    /// for it.
    pub fn require(&mut self, field: Field, target: &mut String, placeholder: &str) {
        if target.is_empty() {
            self.report_missing(field);
            placeholder.clone_into(target);
        }
    }

    pub fn report_missing(&mut self, field: Field) {
        if self.entry.is_none_or(|entry| !entry.has(field)) {
            self.report.add(Some(field), Severity::Error, EMPTY);
        }
    }

    pub fn language(&mut self, target: &mut String) {
        self.replace(Field::Lang, target, |text, limit| {
            let tag = line(text, limit)?;
            let is_subtag = |part: &str| {
                (1..=8).contains(&part.len())
                    && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
            };
            let has_code = (2..=3).contains(&tag.find('-').unwrap_or(tag.len()));
            if tag.is_empty() || has_code && tag.split('-').all(is_subtag) {
                Ok(tag)
            } else {
                Err("Use a language code, such as de, pt-BR or zh-Hans.".to_owned())
            }
        });
    }

    pub fn lines(&mut self, field: Field, target: &mut Vec<String>) {
        let is_required = field == Field::Hints && !target.is_empty();
        self.replace(field, target, |text, limit| {
            let lines = text.lines().filter(|line| !line.trim().is_empty());
            let read =
                |(text, number)| line(text, limit).map_err(|why| format!("Line {number}: {why}"));
            let lines: Vec<_> = lines.zip(1..).map(read).collect::<Result<_, _>>()?;
            match lines.len() {
                0 if is_required => Err("Give at least one hint.".to_owned()),
                0..=MAX_LINES => Ok(lines),
                count => Err(format!(
                    "There are {count} lines, and the limit is {MAX_LINES}."
                )),
            }
        });
        self.check_plain(field, target);
    }

    pub fn has_labels(&self) -> bool {
        self.entry.is_some_and(|entry| entry.has(Field::Labels))
    }

    /// Replaces the labels that `visit` goes through.
    pub fn labels(&mut self, visit: impl FnOnce(&mut Rewording)) {
        let Some(entry) = self.entry.filter(|_| self.has_labels()) else {
            return;
        };
        let mut errors = Vec::new();
        visit(&mut Rewording::with(&mut |label| {
            let replacement = read_label(&label, entry.labels.get(&label.words)?);
            let replacement =
                replacement.map_err(|why| format!("“{}”: {why}", shortened(&label.words, 60)));
            // Several labels may have the same words.
            if let Err(why) = &replacement
                && !errors.contains(why)
            {
                errors.push(why.clone());
            }
            replacement.ok()
        }));
        for why in errors {
            self.report.add(Some(Field::Labels), Severity::Error, why);
        }
    }

    /// Whether a step with these options asks a question once the entry has been applied.
    pub fn asks(&self, options: &[String]) -> bool {
        let edited_options = self.entry.and_then(|entry| entry.options.as_deref());
        !edited_options.unwrap_or(options).is_empty()
    }

    /// Replaces a text that is one paragraph of Markdown. If the step `asks` a question, blank
    /// lines may separate the question from the rest.
    pub fn paragraph(
        &mut self,
        original: &Original,
        field: Field,
        target: &mut Vec<Inline>,
        asks: bool,
    ) {
        self.replace(field, target, |source, limit| {
            let parts = if asks {
                parts(source)
            } else {
                vec![source.to_owned()]
            };
            let read =
                |part: &String| snippet::paragraph(&line(part, usize::MAX)?, &original.slugs);
            let parts: Vec<_> = parts.iter().map(read).collect::<Result<_, _>>()?;
            let mut text = parts.join(&Inline::Text(PART_BREAK.into()));
            check_length(&plain(&text), limit)?;
            if field == Field::Narration {
                if text.is_empty() {
                    return Err(EMPTY.to_owned());
                }
                if has_link(&text) {
                    return Err(
                        "The narration cannot have links. Put this one under Why?".to_owned()
                    );
                }
            }
            link_terms(original, &mut text);
            Ok(text)
        });
        let source = self.entry.and_then(|entry| entry.get(field));
        self.warn(field, source.and_then(markup::in_lines));
        let blocks = vec![Block::Paragraph(std::mem::take(target))];
        if let Some(Block::Paragraph(text)) = self.check_prose(field, blocks).pop() {
            *target = text;
        }
    }

    pub fn blocks(&mut self, original: &Original, field: Field, target: &mut Vec<Block>) {
        self.replace(field, target, |text, limit| {
            check_length(text, limit)?;
            let mut lesson = Lesson {
                intro: snippet::blocks(text, &original.slugs)?,
                ..Lesson::default()
            };
            // Do not link terms in these fields: further reading uses emphasis for titles, and the
            // speaker's window cannot show definitions.
            if !matches!(field, Field::Reading | Field::Notes) {
                lesson.edit_text(&mut |text| link_terms(original, text));
            }
            Ok(lesson.intro)
        });
        *target = self.check_prose(field, std::mem::take(target));
    }

    /// A question's options and the index of the right one. Only a step may have none.
    pub fn options(&mut self, options: &mut Vec<String>, answer: &mut usize) {
        let Some((entry, given)) = self
            .entry
            .and_then(|entry| Some((entry, entry.options.as_ref()?)))
        else {
            return;
        };
        let place = &self.report.place;
        let outcome = if given.is_empty() && matches!(place, Place::Step(_)) {
            Ok(Vec::new())
        } else {
            read_options(given, Field::Options.limit(place))
        };
        let Some(parsed) = self.report.accept(Field::Options, outcome) else {
            return;
        };
        // Options that were left blank do not count.
        let right_option = entry
            .answer_index()
            .and_then(|index| line(given.get(index)?, usize::MAX).ok());
        let index = parsed
            .iter()
            .position(|option| Some(option) == right_option.as_ref());
        if index.is_none() && !parsed.is_empty() {
            self.report.add(
                Some(Field::Options),
                Severity::Error,
                "Mark the right answer.",
            );
        }
        *options = parsed;
        *answer = index.unwrap_or_default();
        self.check_plain(Field::Options, options);
    }
}

/// Validates the text that an instructor has written in place of a label.
pub(crate) fn read_label(label: &Label, text: &str) -> Result<String, String> {
    let mut replacement = required_line(text, Field::Labels.limit(&Place::About))?;
    if markup::has_bold(&replacement) && !label.words.contains("**") {
        return Err("This text cannot have bold words, so leave out the asterisks.".to_owned());
    }
    if let Some(count) = label.placeholders {
        check_placeholders(&replacement, count)?;
    }
    direction::mark(&mut replacement);
    Ok(replacement)
}

fn read_options(given: &[String], limit: usize) -> Result<Vec<String>, String> {
    let mut options = Vec::new();
    for (text, letter) in given.iter().zip(('A'..='Z').cycle()) {
        let option = line(text, limit).map_err(|why| format!("Answer {letter}: {why}"))?;
        if options.contains(&option) {
            return Err(format!("“{option}” appears twice."));
        }
        options.extend(Some(option).filter(|option| !option.is_empty()));
    }
    if !(2..=MAX_OPTIONS).contains(&options.len()) {
        return Err(format!("A question needs 2 to {MAX_OPTIONS} answers."));
    }
    Ok(options)
}

/// Splits a text at its blank lines. A blank first line counts, and makes the rest one part.
fn parts(text: &str) -> Vec<String> {
    let lines: Vec<_> = text.trim_end().lines().collect();
    let all = lines.split(|line| line.trim().is_empty()).enumerate();
    all.filter(|(index, lines)| *index == 0 || !lines.is_empty())
        .map(|(_, lines)| lines.join("\n"))
        .collect()
}

/// A text as one line within a length limit. Line breaks, which often come with pasted text, become
/// spaces.
fn line(text: &str, limit: usize) -> Result<String, String> {
    let parts = text.split(char::is_control).map(str::trim);
    let parts: Vec<_> = parts.filter(|part| !part.is_empty()).collect();
    let line = parts.join(" ");
    check_length(&line, limit)?;
    Ok(line)
}

fn required_line(text: &str, limit: usize) -> Result<String, String> {
    Some(line(text, limit)?)
        .filter(|line| !line.is_empty())
        .ok_or_else(|| EMPTY.to_owned())
}

fn check_length(text: &str, limit: usize) -> Result<(), String> {
    match text.chars().count() {
        count if count > limit => Err(format!(
            "This has {count} characters, and the limit is {limit}."
        )),
        _ => Ok(()),
    }
}

fn has_link(text: &[Inline]) -> bool {
    text.iter().any(|inline| match inline {
        Inline::Link { .. } => true,
        Inline::Emphasis(inner) | Inline::Strong(inner) => has_link(inner),
        Inline::Text(_) | Inline::Code(_) => false,
    })
}

/// Makes the emphasised terms open their definitions.
fn link_terms(original: &Original, text: &mut [Inline]) {
    for inline in text {
        match inline {
            Inline::Strong(inner) => link_terms(original, inner),
            Inline::Emphasis(words) => {
                if let Some(to) = original.term(&plain(words)) {
                    *inline = Inline::Link {
                        to: to.clone(),
                        text: std::mem::take(words),
                    };
                }
            }
            Inline::Text(_) | Inline::Code(_) | Inline::Link { .. } => {}
        }
    }
}
