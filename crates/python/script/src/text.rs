//! A program's text, and places in it.

use ruff_source_file::{SourceFile, SourceFileBuilder, SourceLocation};
use ruff_text_size::{TextRange, TextSize};

use crate::error::{CodeError, Kind};

/// The file name in a program's bytecode, which tells its frames from the library's.
pub const PROGRAM_FILE: &str = "<program>";

/// A program, as the learner wrote it.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// Its name for messages, e.g. "hash.py".
    pub name: &'a str,
    /// Its text.
    pub text: &'a str,
}

/// The learner's text with its name.
#[derive(Clone, Debug)]
pub struct Text {
    name: String,
    file: SourceFile,
}

impl Text {
    pub fn new(source: Source<'_>) -> Self {
        let text = source.text.trim_start_matches('\u{feff}');
        Self {
            name: source.name.to_owned(),
            file: SourceFileBuilder::new(PROGRAM_FILE, text).finish(),
        }
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn file(&self) -> SourceFile {
        self.file.clone()
    }

    pub fn as_str(&self) -> &str {
        self.file.source_text()
    }

    /// The text in a range; empty if the range is not in this text.
    pub fn part(&self, range: TextRange) -> &str {
        let range = range.start().to_usize()..range.end().to_usize();
        self.as_str().get(range).unwrap_or_default()
    }

    /// The range between two of the compiler's locations.
    pub fn range(&self, start: SourceLocation, end: SourceLocation) -> TextRange {
        let offset = |location: SourceLocation| {
            let lines = self.as_str().split_inclusive('\n');
            let before: usize = lines.take(location.line.get() - 1).map(str::len).sum();
            TextSize::new((before + location.character_offset.get() - 1) as u32)
        };
        let start = offset(start);
        TextRange::new(start, offset(end).max(start))
    }

    /// The range of some whole lines, counted from 1.
    pub fn lines(&self, first: u32, last: u32) -> TextRange {
        let end_of = |line: u32| -> usize {
            self.as_str()
                .split_inclusive('\n')
                .take(line as usize)
                .map(str::len)
                .sum()
        };
        let start = end_of(first.saturating_sub(1));
        span(start, end_of(last).saturating_sub(start))
    }

    /// An error in a range.
    pub fn fault(&self, kind: Kind, range: TextRange, message: impl Into<String>) -> CodeError {
        let (line, column) = self.place(range.start());
        let (end_line, end_column) = self.place(range.end());
        CodeError {
            file: self.name.clone(),
            line,
            column,
            end_line,
            end_column,
            kind,
            cause: kind.default_cause(),
            message: message.into(),
            trace: Vec::new(),
            printed: Vec::new(),
            has_advice: false,
        }
    }

    /// The text before an offset, and from it on.
    pub fn split_at(&self, offset: TextSize) -> (&str, &str) {
        let text = self.as_str();
        text.split_at(text.floor_char_boundary(offset.to_usize()))
    }

    /// Line and column of an offset, both from 1; columns count characters.
    pub fn place(&self, offset: TextSize) -> (u32, u32) {
        let (before, _) = self.split_at(offset);
        let line = before.split('\n').count();
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        (line as u32, column as u32)
    }
}

/// The range of `bytes` bytes from an offset.
pub fn span(start: usize, bytes: usize) -> TextRange {
    TextRange::at(TextSize::new(start as u32), TextSize::new(bytes as u32))
}
