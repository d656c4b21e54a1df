//! Splitting a narration into its sentences, and finding its question.
//!
//! Unicode's rules for sentences (UAX #29) break after every abbreviation that a capital follows,
//! and their tables would not fit in a lesson's first download. When in doubt these rules do not
//! split, because an extra sentence does less harm than half of one.

use crate::{Inline, direction, plain};

/// Separates the parts of a narration that was written in pieces, such as a statement and a
/// question. It is always a sentence boundary.
pub const PART_BREAK: char = '\n';

const QUESTION_MARKS: [char; 4] = ['?', '？', '؟', '\u{37e}'];
const CLOSING_MARKS: [char; 10] = ['”', '’', '"', '\'', ')', '»', '）', '」', '』', '》'];
const BRACKETS: [(char, char); 7] = [
    ('(', ')'),
    ('（', '）'),
    ('“', '”'),
    ('«', '»'),
    ('「', '」'),
    ('《', '》'),
    ('¿', '?'),
];
/// Abbreviations whose full stop does not end a sentence. Those listed in lower case also match
/// when capitalised.
const ABBREVIATIONS: &str = "Abb Alg Ch Def Dr Dra Eq Kap Mr Mrs Ms Nr Prof Sec Sr Sra St Tab al \
    allg approx aprox avg ca cf ej env esp evtl ex exkl fig gem incl inkl insb max máx min mín pág \
    resp sog viz vs";
/// An unlisted word of up to this many letters may be an abbreviation too.
const ABBREVIATION_LETTERS_MAX: usize = 5;
/// After one of these, a number with a full stop is a German ordinal.
const GERMAN_ARTICLES: &str = "am beim das dem den der des die im vom zum zur";
/// A single capital letter after one of these words is a name ("node A.") rather than a person's
/// initial. So is a letter that recurs in the text.
const NOUNS_BEFORE_NAMES: &str = "client gateway knoten mod node nodo nœud replica server worker";
/// Words that begin sentences and are not surnames. A single capital letter before one of them is a
/// name rather than a person's initial.
const SENTENCE_OPENERS: &str = "a after all any are can click cut did do does each from here how if in is it \
    make node now reads so step that the then there these they this those to two what when where \
    which while who why will with without work writes you";

/// Splits a narration into sentences. Each keeps its markup, and the space that follows it.
pub fn split(narration: &[Inline]) -> Vec<Vec<Inline>> {
    let full_text = text_without_code(narration);
    let mut sentences = Vec::new();
    let mut sentence = Vec::new();
    let mut start = 0;
    let mut at = 0;
    let mut end_if_due = |sentence: &mut Vec<Inline>, length: usize| {
        if is_boundary(&full_text[start..at], &full_text[at..]) {
            sentences.push(std::mem::take(sentence));
            start = at;
        }
        at += length;
    };
    for inline in narration {
        let Inline::Text(text) = inline else {
            end_if_due(
                &mut sentence,
                text_without_code(std::slice::from_ref(inline)).len(),
            );
            sentence.push(inline.clone());
            continue;
        };
        for letter in text.chars() {
            end_if_due(&mut sentence, letter.len_utf8());
            match sentence.last_mut() {
                Some(Inline::Text(text)) => text.push(letter),
                _ => sentence.push(Inline::Text(letter.into())),
            }
        }
    }
    sentences.push(sentence);
    sentences
}

/// Whether a sentence ends in a question mark.
pub fn is_question(sentence: &[Inline]) -> bool {
    let text = text_without_code(sentence);
    let text = text.trim_end().trim_end_matches(['!', '！']);
    text.ends_with(QUESTION_MARKS)
}

/// A narration's question: its sentences that end in a question mark or, if none does, the last
/// one. The other sentences are left out because they describe the run before the step plays. The
/// question is still shown afterwards, such as beside the results of a class vote, when they would
/// be out of date. In a narration with [parts](PART_BREAK), each part counts as one sentence.
pub fn question(narration: &[Inline]) -> Vec<Inline> {
    let has_parts = text_without_code(narration).contains(PART_BREAK);
    let mut question_text = Vec::new();
    let mut part = Vec::new();
    let mut part_has_question = false;
    let mut sentences = split(narration).into_iter().peekable();
    while let Some(sentence) = sentences.next() {
        let is_last = sentences.peek().is_none();
        let ends_part = is_last || !has_parts || text_without_code(&sentence).ends_with(PART_BREAK);
        part_has_question |= is_question(&sentence);
        part.extend(sentence);
        if ends_part {
            if std::mem::take(&mut part_has_question) || is_last && question_text.is_empty() {
                question_text.append(&mut part);
            }
            part.clear();
        }
    }
    direction::mark_inlines(&mut question_text);
    question_text
}

/// Like [`question`], as one line without markup.
pub fn plain_question(narration: &[Inline]) -> String {
    let text = plain(&question(narration));
    text.trim().replace(PART_BREAK, " ")
}

/// The plain text, with each code span replaced by `_` so that its punctuation cannot end a
/// sentence.
fn text_without_code(inlines: &[Inline]) -> String {
    let mut output = String::new();
    for inline in inlines {
        match inline {
            Inline::Text(text) => output += text,
            Inline::Code(_) => output.push('_'),
            Inline::Emphasis(text) | Inline::Strong(text) | Inline::Link { text, .. } => {
                output += &text_without_code(text);
            }
        }
    }
    output
}

fn is_boundary(before: &str, after: &str) -> bool {
    let Some(next) = after.chars().next().filter(|next| !next.is_whitespace()) else {
        return false;
    };
    if before.ends_with(PART_BREAK) {
        return true;
    }
    let text = before.trim_end_matches([' ', '\u{3000}']);
    let body = text.trim_end_matches(CLOSING_MARKS);
    let is_spaced = text.len() < before.len();
    let is_quoted = body.len() < text.len();
    let mut letters = body.chars();
    let mark = letters.next_back().unwrap_or(' ');
    let body = letters.as_str();
    let ends = match mark {
        // A quoted question may stand in the middle of a sentence.
        '？' | '！' if is_quoted && !is_spaced => false,
        '。' | '？' | '！' => true,
        '?' | '!' | '؟' if !is_spaced => !is_quoted && is_caseless(next),
        '.' | '?' | '!' | '؟' | '۔' | '।' | '\u{37e}' if is_spaced => {
            let word = after.split(' ').next().unwrap_or_default();
            let may_begin = if is_quoted {
                next.is_uppercase() || matches!(next, '¿' | '¡') || mark == '.' && is_caseless(next)
            } else {
                // A sentence may begin with a name such as "n1" or "gRPC".
                let is_name = word.contains(|c: char| c.is_numeric() || c.is_uppercase());
                let letters = body.chars().rev().take_while(|c| c.is_alphabetic());
                !next.is_lowercase()
                    || is_name
                    || mark == '?'
                    || letters.count() > ABBREVIATION_LETTERS_MAX
            };
            may_begin && (mark != '.' || !is_abbreviated(body, after))
        }
        _ => false,
    };
    let is_open = |&(open, close): &(char, char)| {
        before.rfind(open) > before.rfind(close) && after.contains(close)
    };
    let is_trailing =
        ".,;:?!=+×*/。，、；：？！".contains(next) || !is_spaced && CLOSING_MARKS.contains(&next);
    ends && !is_trailing && !BRACKETS.iter().any(is_open)
}

/// Whether a full stop after some text belongs to its last word, given the text that follows.
fn is_abbreviated(text: &str, after: &str) -> bool {
    let next = after.split(' ').next().unwrap_or_default();
    let mut words = text.rsplit(|c: char| !(c.is_alphanumeric() || "._/'’".contains(c)));
    let word = words.next().unwrap_or_default();
    let previous = words.next().unwrap_or_default();
    let is_letter = |word: &str| word.chars().count() == 1 && word.starts_with(char::is_alphabetic);
    let is_initial = |word: &str| word.strip_suffix('.').is_some_and(is_letter);
    let is_word = word.chars().all(char::is_alphabetic);
    let is_short = |part: &str| part.chars().count() <= 2 && part.chars().all(char::is_alphabetic);
    let is_before_number = next.starts_with(char::is_numeric) && !next.contains(char::is_uppercase);
    // A lower-case word without vowels is taken for a contraction, such as the German "bzgl.".
    // After a number it is a unit instead, such as "rps".
    let is_contraction = word.len() > 2
        && word
            .chars()
            .all(|letter| letter.is_ascii_lowercase() && !"aeiouy".contains(letter))
        && !previous.ends_with(char::is_numeric);
    if is_contraction
        || is_listed(ABBREVIATIONS, word)
        || word.contains('.') && word.split('.').all(is_short)
    {
        true
    } else if word.starts_with(char::is_numeric) {
        word.len() == text.len() || is_listed(GERMAN_ARTICLES, previous)
    } else if is_before_number {
        is_word && (1..=ABBREVIATION_LETTERS_MAX).contains(&word.chars().count())
    } else if !is_letter(word) {
        false
    } else if is_initial(previous) || is_initial(next) {
        true
    } else if word.starts_with(char::is_uppercase) {
        let next = next.trim_end_matches([',', '?']);
        next.starts_with(char::is_uppercase)
            && !text
                .split(' ')
                .rev()
                .skip(1)
                .chain(after.split(' '))
                .any(|other| other == word)
            && !is_listed(NOUNS_BEFORE_NAMES, previous)
            && !is_listed(SENTENCE_OPENERS, next)
    } else {
        // A single letter of a script without capitals is an abbreviation, such as the Arabic "د."
        // for "Dr.", unless it follows a number as a unit does.
        word.starts_with(is_caseless) && !previous.ends_with(char::is_numeric)
    }
}

fn is_listed(list: &str, word: &str) -> bool {
    let matches = |entry: &str| {
        entry == word || entry.starts_with(char::is_lowercase) && entry.eq_ignore_ascii_case(word)
    };
    list.split(' ').any(matches)
}

/// Whether a letter is of a script without capitals, such as Chinese or Arabic.
pub fn is_caseless(letter: char) -> bool {
    letter.is_alphabetic() && !letter.is_lowercase() && !letter.is_uppercase()
}

#[cfg(test)]
mod tests;
