//! The view of a hash being computed: the value of the loop's accumulator after each iteration.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde::Serialize;

use crate::debugger::passes::{self, Pass};
use crate::debugger::{Debugger, Subject};
use crate::trace::{EventKind, File};

/// The hash at one point of its function.
#[derive(Debug, Serialize)]
pub struct HashRow {
    /// The character that was mixed in, or else the loop's variable or the line.
    pub label: String,
    /// The value in decimal; none where passes were left out, or it is too large.
    pub value: Option<String>,
    /// The position of the line that computed it, among those that the call ran.
    pub pass: usize,
}

/// An assignment of an integer.
struct Write<'a> {
    pass: usize,
    line: u32,
    target: &'a str,
    value: &'a str,
}

impl Debugger {
    pub(super) fn hash_rows(&self) -> Option<Vec<HashRow>> {
        let Subject::Hash { key, .. } = &self.subject else {
            return None;
        };
        let source: Vec<_> = self.subject.source(File::Program).lines().collect();
        let passes = passes::of(self.history.call(self.selected?), None);
        let mut writes = writes(&passes);
        writes.retain(|write| !is_loop_variable(text(&source, write.line), write.target));
        let (header, body, variable) = accumulator(&source, &passes, &writes)?;
        // If a loop is written on one line, its body's passes have the header's line number too.
        // They are told apart by their assignment to the accumulator.
        let is_header = |pass: &Pass| {
            pass.place.line == header && assignments(pass).all(|(target, _)| target != variable)
        };

        // `rounds` will hold the position in `rows` of each iteration of the loop.
        let mut rows = Vec::<HashRow>::new();
        let mut rounds = Vec::new();
        let mut round_label = None;
        for (index, pass) in passes.iter().enumerate() {
            let line = pass.place.line;
            if matches!(pass.events[0], EventKind::Omitted(_)) {
                rows.push(row("\u{2026}".to_owned(), "", index));
                round_label = Some(String::new());
            } else if is_header(pass) {
                round_label = Some(loop_variables(pass, rounds.len()));
            }
            let is_accumulator_write =
                |write: &&Write| write.pass == index && write.target == variable;
            let Some(write) = writes.iter().rfind(is_accumulator_write) else {
                continue;
            };
            let label = if !body.contains(&line) {
                format!("line {line}")
            } else if let Some(label) = round_label.take() {
                rounds.push(rows.len());
                label
            } else {
                rows.pop()?.label
            };
            rows.push(row(label, write.value, index));
        }
        let headers = passes.iter().filter(|pass| is_header(pass));
        for (position, character) in rounds.iter().zip(characters(key, headers, rounds.len())) {
            rows[*position].label = character;
        }
        let mut events = self.history.call(self.selected?).events.iter().flatten();
        if let Some(EventKind::Return(value)) = events.next_back().map(|event| &event.kind) {
            rows.push(row("result".to_owned(), value, passes.len() - 1));
        }
        Some(rows)
    }
}

fn row(label: String, value: &str, pass: usize) -> HashRow {
    HashRow {
        label,
        value: is_integer(value).then(|| value.to_owned()),
        pass,
    }
}

fn is_integer(value: &str) -> bool {
    let digits = value.strip_prefix('-').unwrap_or(value);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn has_word(text: &str, word: &str) -> bool {
    let is_gap = |letter: char| !letter.is_alphanumeric() && letter != '_';
    text.split(is_gap).any(|found| found == word)
}

fn is_loop_variable(line: &str, variable: &str) -> bool {
    let header = line.trim_start().strip_prefix("for ");
    let targets = header.and_then(|header| header.split(" in ").next());
    targets.is_some_and(|targets| has_word(targets, variable))
}

fn text<'a>(source: &[&'a str], line: u32) -> &'a str {
    let index = (line as usize).wrapping_sub(1);
    source.get(index).copied().unwrap_or_default()
}

fn assignments<'a>(pass: &Pass<'a>) -> impl Iterator<Item = (&'a str, &'a str)> {
    pass.events.iter().filter_map(|event| match event {
        EventKind::Assign { target, value } => Some((&**target, &**value)),
        _ => None,
    })
}

fn writes<'a>(passes: &[Pass<'a>]) -> Vec<Write<'a>> {
    let all = passes.iter().enumerate().flat_map(|(index, pass)| {
        assignments(pass).map(move |(target, value)| Write {
            pass: index,
            line: pass.place.line,
            target,
            value,
        })
    });
    let mut all: Vec<_> = all.collect();
    // A variable that began as an integer still counts once it is too large to be written out.
    let mut began_as_integer = BTreeMap::new();
    all.retain(|write| {
        let known = began_as_integer.entry(write.target);
        *known.or_insert_with(|| is_integer(write.value))
    });
    all
}

/// Finds the hash's accumulator: a variable that is set before a loop and updated in it. Returns
/// the loop's header line, its body and that variable. The first loop with a returned variable is
/// preferred, and then the variable that grows largest, which rules out an index.
fn accumulator<'a>(
    source: &[&str],
    passes: &[Pass],
    writes: &[Write<'a>],
) -> Option<(u32, Range<u32>, &'a str)> {
    let is_returned = |variable: &str| {
        let mut returns = source
            .iter()
            .filter_map(|line| line.trim().strip_prefix("return"));
        returns.any(|line| has_word(line, variable))
    };
    // Use only a header's first pass. By the second, the loop's own temporary variables would seem
    // to have been set before the loop.
    let mut seen = BTreeSet::new();
    let numbered = passes.iter().enumerate();
    let first_passes = numbered.filter(|(_, pass)| seen.insert(pass.place.line));
    let loops = first_passes.filter_map(|(index, pass)| {
        let body = loop_body(source, pass.place.line)?;
        let is_older = |variable| {
            writes
                .iter()
                .any(|write| write.pass < index && write.target == variable)
        };
        let best = writes
            .iter()
            .filter(|write| body.contains(&write.line) && is_older(write.target))
            .max_by_key(|write| (is_returned(write.target), write.value.len()))?;
        Some((pass.place.line, body, best))
    });
    let (header, body, best) = loops.min_by_key(|(.., best)| {
        (!is_returned(best.target)).then_some(Reverse(best.value.len()))
    })?;
    Some((header, body, best.target))
}

fn loop_body(source: &[&str], header: u32) -> Option<Range<u32>> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let first = text(source, header);
    let is_loop = matches!(first.split_whitespace().next(), Some("for" | "while"));
    let body = source.iter().skip(header as usize).take_while(|line| {
        line.trim().is_empty()
            || line.trim().starts_with(['#', ')'])
            || indent(line) > indent(first)
    });
    let code = first.split('#').next().unwrap_or_default().trim_end();
    let start = header + u32::from(code.ends_with([':', '(']));
    is_loop.then(|| start..header + 1 + body.count() as u32)
}

fn loop_variables(header: &Pass, earlier_rounds: usize) -> String {
    let variables = assignments(header).map(|(target, value)| format!("{target}={value}"));
    let variables: Vec<_> = variables.collect();
    if variables.is_empty() {
        format!("pass {}", earlier_rounds + 1)
    } else {
        variables.join(", ")
    }
}

/// The character that each of the loop's rounds took, if it went through the key's characters or
/// bytes in order; otherwise nothing.
fn characters<'a>(
    key: &str,
    headers: impl Iterator<Item = &'a Pass<'a>>,
    rounds: usize,
) -> Vec<String> {
    let loop_values: Vec<_> = headers
        .filter_map(|pass| assignments(pass).last().map(|(_, value)| value.to_owned()))
        .collect();
    let quoted = |character: char| format!("{:?}", character.to_string());
    let matches_loop =
        |values: &mut dyn Iterator<Item = String>| values.eq(loop_values.iter().cloned());
    if loop_values.len() != rounds {
        Vec::new()
    } else if matches_loop(&mut key.chars().map(quoted)) {
        key.chars().map(quoted).collect()
    } else if matches_loop(&mut key.bytes().map(|byte| byte.to_string())) {
        let bytes = |character: char| std::iter::repeat_n(quoted(character), character.len_utf8());
        key.chars().flat_map(bytes).collect()
    } else {
        Vec::new()
    }
}
