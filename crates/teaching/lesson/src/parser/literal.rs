//! Preserves characters that Markdown would take for markup, such as the asterisks in `2*4*10`.
//!
//! CommonMark reads asterisks inside a word as emphasis, which spoils formulas. It also fails to
//! see emphasis around a quotation in a script without spaces, such as Chinese. Both are corrected
//! before the text is parsed: padding is added to such emphasis, and each sign that is meant
//! literally is replaced by a control character, which the Markdown reader then [changes
//! back](restored).

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::parser::markdown::is_inline;
use crate::sentences::is_caseless;

/// The signs that can be hidden, as the control characters from U+0001 on.
const SIGNS: [char; 6] = ['*', '_', '\\', '<', '&', ']'];
/// Inserted between asterisks and the punctuation that they enclose. The parser treats it as a
/// letter, and so recognises the emphasis.
const PADDING: char = '\u{7}';

/// Markdown that is ready for the parser.
pub(crate) struct Protected {
    pub text: String,
    /// The offsets at which padding was inserted, in order.
    padding: Vec<usize>,
}

impl Protected {
    /// Hides the literal signs in `source`. In a file, only asterisks are hidden. In a snippet from
    /// a form, where nobody expects to be writing HTML or escapes, the other signs are hidden too.
    pub fn new(source: &str, is_snippet: bool) -> Self {
        let mut changes = Changes::default();
        for passage in passages(source) {
            changes.read_asterisks(source, &passage);
            if is_snippet {
                changes.read_other_signs(source, &passage);
            }
        }
        changes.hidden.sort_unstable();
        let mut text = String::new();
        let mut padding = Vec::new();
        for (at, letter) in source.char_indices() {
            if changes.padded.binary_search(&at).is_ok() {
                padding.push(text.len());
                text.push(PADDING);
            }
            let mut placeholders = SIGNS.into_iter().zip('\u{1}'..);
            text.push(match placeholders.find(|(sign, _)| *sign == letter) {
                Some((_, placeholder)) if changes.hidden.binary_search(&at).is_ok() => placeholder,
                _ if ('\u{1}'..=PADDING).contains(&letter) => ' ',
                _ => letter,
            });
        }
        Self { text, padding }
    }

    /// The same span in the source.
    pub fn source_span(&self, span: Range<usize>) -> Range<usize> {
        let unpadded = |at: usize| at - self.padding.partition_point(|padding| *padding < at);
        unpadded(span.start)..unpadded(span.end)
    }
}

/// Restores part of a protected text to the way it was typed.
pub(crate) fn restored(text: &str) -> String {
    let letters = text.chars().filter(|letter| *letter != PADDING);
    letters
        .map(|letter| hidden_sign(letter).unwrap_or(letter))
        .collect()
}

fn hidden_sign(placeholder: char) -> Option<char> {
    SIGNS.get((placeholder as usize).wrapping_sub(1)).copied()
}

/// Escapes a form's text for use in a `lesson.md`.
pub fn for_file(source: &str) -> String {
    let mut written = String::new();
    for letter in Protected::new(source, true).text.chars() {
        match hidden_sign(letter) {
            Some(sign) => written.extend(['\\', sign]),
            None => written.extend((letter != PADDING).then_some(letter)),
        }
    }
    written
}

/// Whether a sign could be markup where it stands, so that a backslash before it is an escape.
pub fn could_be_markup(sign: char, after: &str) -> bool {
    match sign {
        '*' | '_' | '`' => true,
        ']' => after.starts_with(['(', ':']),
        '<' | '&' => after.starts_with(|next: char| next.is_ascii_alphabetic() || next == '#'),
        _ => false,
    }
}

/// The text of one paragraph, heading, list item or table cell.
struct Passage {
    span: Range<usize>,
    /// The spans of its code and link addresses, in order. Everything in them is literal already.
    verbatim: Vec<Range<usize>>,
    is_cell: bool,
}

impl Passage {
    /// The runs of a sign that could be markup.
    fn runs(&self, source: &str, sign: char) -> Vec<Range<usize>> {
        let mut runs: Vec<Range<usize>> = Vec::new();
        for (at, _) in source[self.span.clone()].match_indices(sign) {
            let at = self.span.start + at;
            let next = self.verbatim.partition_point(|span| span.end <= at);
            let is_verbatim = self.verbatim.get(next).is_some_and(|span| span.start <= at);
            match runs.last_mut() {
                _ if is_verbatim => {}
                Some(run) if run.end == at => run.end += 1,
                _ => runs.push(at..at + 1),
            }
        }
        runs
    }

    /// Its text on either side of a span.
    fn around<'a>(&self, source: &'a str, span: &Range<usize>) -> (&'a str, &'a str) {
        (
            &source[self.span.start..span.start],
            &source[span.end..self.span.end],
        )
    }
}

fn passages(source: &str) -> Vec<Passage> {
    let mut passages = Vec::new();
    let mut open = None::<Passage>;
    let mut is_verbatim = false;
    let mut is_cell = false;
    let parser = Parser::new_ext(source, Options::ENABLE_TABLES);
    // The parser emits no event for a link reference definition, so a line that only looks like one
    // would vanish. Treat each as a passage of text, unless it leads to an https address.
    for (_, definition) in parser.reference_definitions().iter() {
        passages.extend((!definition.dest.starts_with("https://")).then(|| Passage {
            span: definition.span.clone(),
            verbatim: Vec::new(),
            is_cell,
        }));
    }
    for (event, span) in parser.into_offset_iter() {
        match event {
            Event::Start(tag) if !is_inline(tag.to_end()) => {
                passages.extend(open.take());
                is_verbatim = matches!(tag, Tag::CodeBlock(_) | Tag::HtmlBlock);
                is_cell = tag.to_end() == TagEnd::TableCell;
            }
            Event::End(tag) if !is_inline(tag) => {
                passages.extend(open.take());
                is_verbatim = false;
            }
            Event::Rule => passages.extend(open.take()),
            _ if is_verbatim => {}
            event => {
                // The span of an escaped sign leaves its backslash out.
                let start = span.start - usize::from(source[..span.start].ends_with('\\'));
                let passage = open.get_or_insert_with(|| Passage {
                    span: start..span.end,
                    verbatim: Vec::new(),
                    is_cell,
                });
                passage.span.end = passage.span.end.max(span.end);
                let typed = &source[span.clone()];
                passage.verbatim.extend(match event {
                    Event::Code(_) => Some(span),
                    Event::End(TagEnd::Link) if typed.starts_with("<https://") => Some(span),
                    Event::End(TagEnd::Link) => {
                        typed.rfind("](").map(|at| span.start + at..span.end)
                    }
                    _ => None,
                });
            }
        }
    }
    passages.sort_by_key(|passage| passage.span.start);
    passages
}

/// A run of asterisks, with its neighbours.
struct AsteriskRun {
    span: Range<usize>,
    before: char,
    after: char,
}

impl AsteriskRun {
    /// Whether it stands between operands, where it cannot begin emphasis.
    fn is_operator(&self) -> bool {
        let Self { before, after, .. } = *self;
        let follows_operand = before.is_alphanumeric() || ")]}|%!`$€£°′）".contains(before);
        let precedes_operand = after.is_alphanumeric() || "([{|-−+√`$€£（".contains(after);
        // Asterisks between two letters can still be emphasis, because Chinese has no spaces and
        // Arabic joins its particles to the next word. A single one must lead from a caseless
        // letter into a Latin word. A longer run needs only a caseless letter on either side.
        let is_emphasis = if self.span.len() == 1 {
            self.enters_latin_word()
        } else {
            is_caseless(before) || is_caseless(after)
        };
        follows_operand && precedes_operand && !is_emphasis
    }

    /// Whether a single asterisk stands between a caseless letter and a Latin one, like the first
    /// in `和*foo*吧` and the one in `副本数*N`.
    fn enters_latin_word(&self) -> bool {
        self.span.len() == 1 && is_caseless(self.before) && self.after.is_ascii_alphabetic()
    }

    /// Whether it ends a term in a script without spaces, as the second in `叫做*法定人数*。` does.
    fn ends_unspaced_term(&self) -> bool {
        self.span.len() == 1
            && is_caseless(self.before)
            && !self.is_operator()
            && !self.after.is_alphanumeric()
    }

    fn is_spaced(&self) -> bool {
        self.before.is_whitespace() && self.after.is_whitespace()
    }

    fn can_open(&self) -> bool {
        // As in `COUNT(*)`, or a wildcard in quotation marks or a path.
        let is_enclosed = ")]},;".contains(self.after)
            || [('"', '"'), ('\'', '\''), ('“', '”'), ('‘', '’'), ('/', '/')]
                .contains(&(self.before, self.after));
        !self.after.is_whitespace() && !is_enclosed && !self.is_operator()
    }

    /// Whether the run is an operator even when it could close an open emphasis.
    fn is_certain_operator(&self) -> bool {
        self.is_operator() && self.after.is_numeric() && !is_caseless(self.before)
    }
}

/// The offsets of the signs to hide, and of those before which padding goes.
#[derive(Default)]
struct Changes {
    hidden: Vec<usize>,
    padded: Vec<usize>,
}

impl Changes {
    fn read_asterisks(&mut self, source: &str, passage: &Passage) {
        let asterisk_run = |mut span: Range<usize>| {
            let (before, after) = passage.around(source, &span);
            let is_escaped = (before.len() - before.trim_end_matches('\\').len()) % 2 == 1;
            span.start += usize::from(is_escaped);
            (!span.is_empty()).then(|| AsteriskRun {
                span,
                before: before.chars().next_back().unwrap_or(' '),
                after: after.chars().next().unwrap_or(' '),
            })
        };
        let runs = passage
            .runs(source, '*')
            .into_iter()
            .filter_map(asterisk_run);
        let runs: Vec<_> = runs.collect();
        // The lengths of the runs that have begun emphasis, the innermost last.
        let mut open: Vec<usize> = Vec::new();
        let marks: Vec<_> = (runs.iter())
            .filter(|run| !run.is_operator() && !run.is_spaced())
            .collect();
        for (index, run) in runs.iter().enumerate() {
            let length = run.span.len();
            // In `副本数*N + 分片数*M`, both asterisks are multiplications rather than emphasis.
            if run.enters_latin_word()
                && runs[..index]
                    .last()
                    .is_some_and(AsteriskRun::enters_latin_word)
            {
                self.hidden.push(run.span.start);
                continue;
            }
            let begins_unspaced_term = length == 1
                && is_caseless(run.before)
                && is_caseless(run.after)
                && runs
                    .get(index + 1)
                    .is_some_and(AsteriskRun::ends_unspaced_term);
            let fits = open
                .last()
                .is_some_and(|last| *last == length || *last > 2 || length > 2);
            let closes = if run.is_operator() {
                // In `**2**n**` a later run closes the emphasis, whereas in `**node**s` this one
                // does.
                let later = marks.get(marks.partition_point(|mark| mark.span.start < run.span.end));
                let is_end = |later: &&AsteriskRun| {
                    later.span.len() == length
                        && !later.after.is_alphanumeric()
                        && !later.before.is_whitespace()
                        && !"([{“‘«（「".contains(later.before)
                };
                fits && !run.is_certain_operator() && !later.is_some_and(is_end)
            } else {
                !run.before.is_whitespace() && (fits || !open.is_empty() && !run.can_open())
            };
            let (outer, inner, edge) = if closes {
                let mut rest = length;
                while rest > 0
                    && let Some(last) = open.pop()
                {
                    open.extend((last > rest).then(|| last - rest));
                    rest = rest.saturating_sub(last);
                }
                (run.after, run.before, run.span.start)
            } else if run.can_open() || begins_unspaced_term {
                open.push(length);
                (run.before, run.after, run.span.end)
            } else {
                self.hidden.extend(run.span.clone());
                continue;
            };
            let is_non_ascii = !outer.is_ascii() || !inner.is_ascii();
            let is_punctuated = outer.is_alphanumeric() && !inner.is_alphanumeric();
            if is_punctuated && is_non_ascii && (length > 1 || is_caseless(outer)) {
                self.padded.push(edge);
            }
        }
    }

    fn read_other_signs(&mut self, source: &str, passage: &Passage) {
        let mut escaped = Vec::new();
        for run in passage.runs(source, '\\') {
            let (before, after) = passage.around(source, &run);
            let mut letters = after.chars();
            let sign = letters.next().unwrap_or(' ');
            let line = before.rsplit('\n').next().unwrap_or_default().trim_start();
            let is_marker = if line.is_empty() {
                "#>-+~".contains(sign)
            } else {
                ".)".contains(sign) && line.bytes().all(|byte| byte.is_ascii_digit())
            };
            let is_escape = could_be_markup(sign, letters.as_str())
                || run.len() == 1 && (is_marker || sign == '|' && passage.is_cell);
            if !is_escape {
                self.hidden.extend(run);
            } else if run.len() % 2 == 1 {
                escaped.push(run.end);
            }
        }
        for sign in ['_', '<', '&', ']'] {
            for run in passage.runs(source, sign) {
                let (before, after) = passage.around(source, &run);
                let is_literal = match sign {
                    // A blank to fill in, or a Python name such as `__init__`.
                    '_' => run.len() > 2 || run.len() == 2 && is_dunder(before, after),
                    ']' => after.starts_with(':'),
                    _ => true,
                };
                if is_literal {
                    self.hidden
                        .extend(run.filter(|at| escaped.binary_search(at).is_err()));
                }
            }
        }
    }
}

/// Whether two underscores, between these texts, begin or end a name such as `__init__`.
fn is_dunder(before: &str, after: &str) -> bool {
    let is_in_name = |letter: char| matches!(letter, 'a'..='z' | '0'..='9' | '_');
    let is_name = |name: &str| name.chars().all(is_in_name);
    before
        .rsplit_once("__")
        .is_some_and(|(_, name)| is_name(name))
        || after
            .split_once("__")
            .is_some_and(|(name, _)| is_name(name))
}
