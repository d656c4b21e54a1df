//! Recognises a whole program in another language, for which fixing one line would not help.

use ruff_text_size::TextRange;

use super::syntax::without_strings;
use crate::text::{Text, span};

struct Language {
    name: &'static str,
    /// A line is in this language if it has all the `|`-separated parts of one of these. A part
    /// that begins with a space also matches at the start of the line.
    signs: &'static [&'static str],
    /// The Python loop that reads a key as this language's hash functions do.
    key_loop: &'static str,
}

const CHARACTER_LOOP: &str = "for code in map(ord, key):";
const BYTE_LOOP: &str = "for byte in key.encode():";

/// The languages that are recognised. The most distinctive come first, because several have
/// borrowed C's declarations.
const LANGUAGES: [Language; 7] = [
    Language {
        name: "Rust",
        signs: &[" fn |(", " let mut "],
        key_loop: BYTE_LOOP,
    },
    Language {
        name: "Go",
        signs: &[
            " func |(|string",
            " func |(|[]byte",
            " func main(",
            " package main",
        ],
        key_loop: BYTE_LOOP,
    },
    Language {
        name: "JavaScript",
        signs: &[
            " function |(",
            " function(",
            " const |=>",
            " let |=>",
            ".charCodeAt(",
        ],
        key_loop: CHARACTER_LOOP,
    },
    Language {
        name: "C++",
        signs: &["std::", " using namespace ", "string&", "string &"],
        key_loop: BYTE_LOOP,
    },
    Language {
        name: "C#",
        signs: &[" using System", " foreach (", " static |(string "],
        key_loop: CHARACTER_LOOP,
    },
    Language {
        name: "Java",
        signs: &[" public |{", "(String ", "(byte[] ", ".charAt("],
        key_loop: CHARACTER_LOOP,
    },
    Language {
        name: "C",
        signs: &[
            " unsigned ",
            "char *",
            "char*",
            "int32_t ",
            "int64_t ",
            "size_t ",
            " int main(",
        ],
        key_loop: BYTE_LOOP,
    },
];

/// Words that show a program to be a hash function.
const HASH_SIGNS: [&str; 6] = ["hash", "^", "<<", "0x", "charcodeat", "wrapping_"];

/// If the program is in another language, returns the first line that shows it, and advice.
pub fn recognise(text: &Text) -> Option<(TextRange, String)> {
    let source = text.as_str();
    let code = |line| {
        let code = without_strings(line);
        let code = code.split("//").next().unwrap_or_default().trim();
        if code.starts_with(['*', '/']) {
            String::new()
        } else {
            format!(" {code}")
        }
    };
    let lines: Vec<_> = source.lines().map(code).collect();
    let has_block = lines
        .iter()
        .any(|line| line.ends_with(['{', '}', ';']) || line.contains("=>"));
    let has_python = lines
        .iter()
        .any(|line| line.starts_with(" def ") || line.ends_with("):"));
    if has_python || !has_block {
        return None;
    }
    let (language, index) = LANGUAGES.iter().find_map(|language| {
        let has_sign = |line: &String| {
            (language.signs.iter()).any(|sign| sign.split('|').all(|part| line.contains(part)))
        };
        Some((language, lines.iter().position(has_sign)?))
    })?;
    let mut advice = format!(
        "this looks like {}, but programs here are in Python",
        language.name
    );
    let lower = source.to_lowercase();
    if HASH_SIGNS.iter().any(|sign| lower.contains(sign)) {
        let is_wide = ["u64", "int64", "long long"]
            .iter()
            .any(|name| lower.contains(name));
        advice += &format!(
            ". Begin with def hash(key):, loop with {} and indent instead of using braces. \
             Python's integers never overflow, so apply & 0x{} to the result of each step",
            language.key_loop,
            "F".repeat(if is_wide { 16 } else { 8 })
        );
    }
    let line = text.lines(index as u32 + 1, index as u32 + 1);
    Some((
        span(line.start().to_usize(), text.part(line).trim_end().len()),
        advice,
    ))
}
