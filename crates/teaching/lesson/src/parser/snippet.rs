//! Markdown that was typed into a form, rather than a whole `lesson.md`.

use std::collections::BTreeSet;

use crate::parser::diagnostic::{Diagnostics, Source};
pub use crate::parser::literal::{could_be_markup, for_file};
use crate::parser::markdown::{Part, Reader};
use crate::{Block, Inline};

/// How deep markup may nest. The reader is recursive and the text may come from an untrusted link,
/// so without a limit it could overflow the stack.
const MAX_NESTING: usize = 24;

/// Reads paragraphs, lists and the like, whose links may lead to lessons with these slugs.
///
/// # Errors
/// The first thing that is not allowed, as a sentence.
pub fn blocks(text: &str, slugs: &[String]) -> Result<Vec<Block>, String> {
    let slugs: BTreeSet<_> = slugs.iter().map(String::as_str).collect();
    let mut reader = Reader::of_snippet(Source { path: "", text }, &slugs);
    if reader.depth() > MAX_NESTING {
        return Err("This text's formatting is nested too deeply.".to_owned());
    }
    let mut blocks = Vec::new();
    let mut diagnostics = Diagnostics::default();
    while let Some(Part::Block(block)) = reader.part(&mut diagnostics) {
        blocks.push(block);
    }
    match diagnostics.sorted().first() {
        Some(first) => Err(faultline_systems::text::capitalised(&first.message) + "."),
        None => Ok(blocks),
    }
}

/// Reads a line as one paragraph, even if it begins like a list or a heading.
///
/// # Errors
/// As [`blocks`].
pub fn paragraph(line: &str, slugs: &[String]) -> Result<Vec<Inline>, String> {
    const PARAGRAPH_PREFIX: &str = "x ";
    let Some(Block::Paragraph(mut text)) =
        blocks(&format!("{PARAGRAPH_PREFIX}{line}"), slugs)?.pop()
    else {
        return Ok(Vec::new());
    };
    if let Some(Inline::Text(first)) = text.first_mut() {
        *first = first
            .get(PARAGRAPH_PREFIX.len()..)
            .unwrap_or_default()
            .to_owned();
        if first.is_empty() {
            text.remove(0);
        }
    }
    Ok(text)
}
