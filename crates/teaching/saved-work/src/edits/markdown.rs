//! Writing compiled prose as Markdown again, so that it can be edited without the lesson's source.

use faultline_lesson::glossary::LINK_PREFIX;
use faultline_lesson::parser::snippet::could_be_markup;
use faultline_lesson::sentences::PART_BREAK;
use faultline_lesson::{Block, Inline};

/// Blocks, with a blank line between them.
pub(crate) fn blocks(blocks: &[Block]) -> String {
    let written: Vec<_> = blocks.iter().map(block).collect();
    written.join("\n\n")
}

fn block(block: &Block) -> String {
    match block {
        Block::Paragraph(text) => paragraph(&inlines(text)),
        Block::Heading(text) => format!("### {}", inlines(text)),
        Block::List { ordered, items } => {
            let item = |(item, number): (&Vec<Block>, usize)| {
                let marker = if *ordered {
                    format!("{number}. ")
                } else {
                    "- ".to_owned()
                };
                let indent = format!("\n{}", " ".repeat(marker.len()));
                marker + &blocks(item).replace('\n', &indent)
            };
            let written: Vec<_> = items.iter().zip(1..).map(item).collect();
            written.join("\n")
        }
        Block::Code(code) => {
            let fence = "`".repeat(longest_backticks(code).max(2) + 1);
            format!("{fence}\n{code}\n{fence}")
        }
        Block::Quote(inner) => format!("> {}", blocks(inner).replace('\n', "\n> ")),
        Block::Table { head, rows } => {
            let row = |cells: &Vec<Vec<Inline>>| {
                let cells = cells.iter().map(|cell| inlines(cell).replace('|', "\\|"));
                format!("| {} |", cells.collect::<Vec<_>>().join(" | "))
            };
            let rule = format!("|{}", " --- |".repeat(head.len()));
            let lines = [row(head), rule].into_iter().chain(rows.iter().map(row));
            lines.collect::<Vec<_>>().join("\n")
        }
    }
}

/// Escapes the start of a paragraph that would otherwise be parsed as a list, a heading or a
/// quotation.
pub(crate) fn paragraph(text: &str) -> String {
    let (digits, rest) = text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(0));
    let markers: &[&str] = if digits.is_empty() {
        &["#", ">", "- ", "+ ", "---", "~~~"]
    } else {
        &[". ", ") "]
    };
    if markers.iter().any(|marker| rest.starts_with(marker)) {
        format!("{digits}\\{rest}")
    } else {
        text.to_owned()
    }
}

/// Text within a block. A glossary term is written as emphasis, as it is in a lesson.
pub(crate) fn inlines(text: &[Inline]) -> String {
    text.iter().map(inline).collect()
}

fn inline(inline: &Inline) -> String {
    match inline {
        Inline::Text(text) => escaped(text),
        Inline::Emphasis(text) => format!("*{}*", inlines(text)),
        Inline::Link { to, text } if to.starts_with(LINK_PREFIX) => format!("*{}*", inlines(text)),
        // Use underscores around emphasised text, because `***` would be parsed with the emphasis
        // outside the bold.
        Inline::Strong(text) => match inlines(text) {
            inner if inner.starts_with('*') && inner.ends_with('*') => format!("__{inner}__"),
            inner => format!("**{inner}**"),
        },
        Inline::Code(code) => {
            let ticks = "`".repeat(longest_backticks(code) + 1);
            let space = if code.contains('`') { " " } else { "" };
            format!("{ticks}{space}{code}{space}{ticks}")
        }
        Inline::Link { to, text } if to.contains(['(', ')']) => {
            format!("[{}](<{to}>)", inlines(text))
        }
        Inline::Link { to, text } => format!("[{}]({to})", inlines(text)),
    }
}

/// Escapes only what could be markup, so that "R + W > N" and `max_lag` stay readable.
pub(crate) fn escaped(text: &str) -> String {
    let mut written = String::new();
    for (at, letter) in text.char_indices() {
        let before = &text[..at];
        let after = &text[at + letter.len_utf8()..];
        let is_between = |kind: fn(char) -> bool| before.ends_with(kind) && after.starts_with(kind);
        let is_markup = match letter {
            '\\' => {
                let mut rest = after.trim_start_matches('\\').chars();
                rest.next()
                    .is_some_and(|sign| could_be_markup(sign, rest.as_str()))
            }
            '*' => !is_between(char::is_whitespace),
            '_' => !is_between(char::is_alphanumeric),
            _ => could_be_markup(letter, after),
        };
        if is_markup {
            written.push('\\');
        }
        written.push(if letter == PART_BREAK { ' ' } else { letter });
    }
    written
}

fn longest_backticks(code: &str) -> usize {
    code.split(|c| c != '`').map(str::len).max().unwrap_or(0)
}
