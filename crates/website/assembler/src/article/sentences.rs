//! Cutting marked-up text at positions in its plain text.

use std::ops::Range;

use faultline_lesson::{Inline, plain, sentences};

/// The text within a range of bytes of its plain words.
fn slice(text: &[Inline], range: Range<usize>) -> Vec<Inline> {
    let mut start = 0;
    let mut result = Vec::new();
    for inline in text {
        let end = start + inline.plain().len();
        let overlap = range.start.clamp(start, end) - start..range.end.clamp(start, end) - start;
        start = end;
        if overlap.is_empty() {
            continue;
        }
        let mut part = inline.clone();
        match &mut part {
            Inline::Text(words) | Inline::Code(words) => *words = words[overlap].to_owned(),
            Inline::Emphasis(inner) | Inline::Strong(inner) | Inline::Link { text: inner, .. } => {
                *inner = slice(inner, overlap);
            }
        }
        result.push(part);
    }
    result
}

/// Replaces every occurrence of a phrase, and returns whether there was any. Words that `old` and
/// `new` share at their start or end keep their markup.
pub fn replace(text: &mut Vec<Inline>, old: &str, new: &str) -> bool {
    let words = plain(text);
    if old.is_empty() || !words.contains(old) {
        return false;
    }
    let head = common_len(old.split_inclusive(' ').zip(new.split_inclusive(' ')));
    let [old_rest, new_rest] = [old, new].map(|phrase| phrase[head..].split_inclusive(' ').rev());
    let tail = common_len(old_rest.zip(new_rest));
    let places: Vec<_> = words.match_indices(old).collect();
    for (at, _) in places.into_iter().rev() {
        let before = slice(text, 0..at + head);
        let after = slice(text, at + old.len() - tail..usize::MAX);
        *text = [before, of(&new[head..new.len() - tail]), after].concat();
    }
    true
}

fn common_len<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> usize {
    let equal = pairs.take_while(|(old, new)| old == new);
    equal.map(|(word, _)| word.len()).sum()
}

/// Plain words as text.
pub fn of(words: &str) -> Vec<Inline> {
    let text = (!words.is_empty()).then(|| Inline::Text(words.to_owned()));
    text.into_iter().collect()
}

/// A paragraph's sentences. None ends inside a link, code or emphasis.
pub fn split(text: &[Inline]) -> Vec<Vec<Inline>> {
    let trimmed = |sentence: &Vec<Inline>| {
        let words = plain(sentence);
        let start = words.len() - words.trim_start().len();
        slice(sentence, start..words.trim_end().len().max(start))
    };
    let all = sentences::split(text);
    all.iter()
        .map(trimmed)
        .filter(|sentence| !sentence.is_empty())
        .collect()
}

/// Sentences as one paragraph.
pub fn join(sentences: impl IntoIterator<Item = Vec<Inline>>) -> Vec<Inline> {
    let mut paragraph = Vec::new();
    for sentence in sentences
        .into_iter()
        .filter(|sentence| !sentence.is_empty())
    {
        // Add no space after a Chinese or Japanese full stop or similar mark, which includes its
        // own.
        if !paragraph.is_empty() && !plain(&paragraph).ends_with(['。', '？', '！']) {
            paragraph.push(Inline::Text(" ".to_owned()));
        }
        paragraph.extend(sentence);
    }
    paragraph
}
