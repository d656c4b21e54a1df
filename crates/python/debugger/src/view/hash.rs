//! A hash being built: the variable that its function's loop works on, after each pass.

use std::collections::BTreeMap;
use std::ops::Range;

use faultline_script::trace::{EventKind, File};
use serde::Serialize;

use crate::passes::{self, Pass};
use crate::{Debugger, Subject};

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
        writes.retain(|write| !text(&source, write.line).trim_start().starts_with("for "));
        let (body, variable) = accumulator(&source, &passes, &writes)?;
        let header = body.start - 1;

        // The positions in `rows` of the loop's passes.
        let (mut rows, mut rounds) = (Vec::<HashRow>::new(), Vec::new());
        let mut round_label = None;
        for (index, pass) in passes.iter().enumerate() {
            let line = pass.place.line;
            if matches!(pass.events[0], EventKind::Omitted(_)) {
                rows.push(row("\u{2026}".to_owned(), "", index));
                round_label = Some(String::new());
            } else if line == header {
                round_label = Some(loop_variables(pass, rounds.len()));
            }
            let is_own = |write: &&Write| write.pass == index && write.target == variable;
            let Some(write) = writes.iter().rfind(is_own) else {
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
        for (position, character) in
            rounds
                .iter()
                .zip(characters(key, &passes, header, rounds.len()))
        {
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
    let digits = value.strip_prefix('-').unwrap_or(value);
    let is_whole = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    HashRow {
        label,
        value: is_whole.then(|| value.to_owned()),
        pass,
    }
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
    let mut is_integer = BTreeMap::new();
    all.retain(|write| {
        let began_so = || write.value.parse::<i128>().is_ok();
        *is_integer.entry(write.target).or_insert_with(began_so)
    });
    all
}

/// The body of the first loop that builds on a variable from before it, and that variable. One
/// that is returned is preferred, and then the one that grows largest, which rules out an index.
fn accumulator<'a>(
    source: &[&str],
    passes: &[Pass],
    writes: &[Write<'a>],
) -> Option<(Range<u32>, &'a str)> {
    let is_returned = |variable: &str| {
        let returns = source
            .iter()
            .filter_map(|line| line.trim().strip_prefix("return"));
        let is_gap = |letter: char| !letter.is_alphanumeric() && letter != '_';
        returns
            .flat_map(|line| line.split(is_gap))
            .any(|word| word == variable)
    };
    passes.iter().enumerate().find_map(|(index, pass)| {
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
        Some((body, best.target))
    })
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
    is_loop.then(|| header + 1..header + 1 + body.count() as u32)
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
fn characters(key: &str, passes: &[Pass], header: u32, rounds: usize) -> Vec<String> {
    let headers = passes.iter().filter(|pass| pass.place.line == header);
    let taken: Vec<_> = headers
        .filter_map(|pass| assignments(pass).last().map(|(_, value)| value.to_owned()))
        .collect();
    let quoted = |character: char| format!("{:?}", character.to_string());
    let is_each = |values: &mut dyn Iterator<Item = String>| values.eq(taken.iter().cloned());
    if taken.len() != rounds {
        Vec::new()
    } else if is_each(&mut key.chars().map(quoted)) {
        key.chars().map(quoted).collect()
    } else if is_each(&mut key.bytes().map(|byte| byte.to_string())) {
        let bytes = |character: char| std::iter::repeat_n(quoted(character), character.len_utf8());
        key.chars().flat_map(bytes).collect()
    } else {
        Vec::new()
    }
}
