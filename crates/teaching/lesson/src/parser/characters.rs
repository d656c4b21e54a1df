//! Detects characters in a TOML file that are invisible or look like others. They come with text
//! pasted from a document or a web page, and an error message makes no sense unless it names them.

use std::ops::Range;

/// Letters of other alphabets, and the Latin ones that they look like.
const HOMOGLYPHS: [(&str, &str, &str); 2] = [
    (
        "a Cyrillic letter",
        "аеорсухіјѕԁһАВЕКМНОРСТХІЈЅ",
        "aeopcyxijsdhABEKMHOPCTXIJS",
    ),
    (
        "a Greek letter",
        "αικνορυΑΒΕΖΗΙΚΜΝΟΡΤΥΧ",
        "aikvopuABEZHIKMNOPTYX",
    ),
];
/// A string with more words than this counts as prose, where typographic punctuation is allowed.
const WORDS_MAX: usize = 4;

/// A character that is not printable ASCII, outside the comments.
struct UnusualCharacter {
    at: usize,
    character: char,
    /// The string that it is in, with its quotes.
    string: Option<Range<usize>>,
    /// Whether TOML forbids the character there, or it was typed in place of its string's closing
    /// quote.
    is_invalid: bool,
}

/// The first character that makes a text invalid TOML, if it is unusual and comes no later than the
/// line of the parser's error. Returns its offset and a message.
pub(crate) fn invalid(text: &str, error_at: usize) -> Option<(usize, String)> {
    let found = find_unusual(text)
        .into_iter()
        .find(|found| found.is_invalid)?;
    let description = describe(found.character).unwrap_or_else(|| {
        let character = found.character;
        let code = u32::from(found.character);
        format!("{character} (U+{code:04X}), which is allowed only within quotes")
    });
    (line_of(text, found.at) <= line_of(text, error_at))
        .then(|| (found.at, format!("this is {description}")))
}

/// A note to append to an error message, naming a deceptive character that may have caused the
/// error. The character must be in a string that contains the error's position, or be quoted in the
/// message.
pub(crate) fn note(text: &str, span: &Range<usize>, message: &str) -> Option<String> {
    find_unusual(text).into_iter().find_map(|found| {
        let string = found.string?;
        let character = found.character;
        let description = describe(character)?;
        let is_referred_to = string.contains(&span.start)
            || message.contains(character)
            || message.contains(&character.escape_unicode().to_string());
        let content = &text[string];
        let is_disguised = || {
            content.split(' ').count() <= WORDS_MAX
                && content
                    .chars()
                    .all(|other| other.is_ascii() || look_alike(other).is_some())
        };
        let is_blank = matches!(look_alike(character), Some((_, None | Some(' '))));
        (is_referred_to && (is_blank || is_disguised()))
            .then(|| format!("line {} has {description}", line_of(text, found.at)))
    })
}

fn line_of(text: &str, at: usize) -> usize {
    1 + text.bytes().take(at).filter(|byte| *byte == b'\n').count()
}

/// Finds the unusual characters. This scans by hand because the text may be invalid, and a TOML
/// parser would reject it.
fn find_unusual(text: &str) -> Vec<UnusualCharacter> {
    let mut found = Vec::new();
    let mut at = text.len() - text.trim_start_matches('\u{feff}').len();
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        let (length, is_closed) = match first {
            '#' => (rest.find('\n').unwrap_or(rest.len()), true),
            '"' | '\'' => string_length(rest),
            _ => (first.len_utf8(), true),
        };
        for (offset, character) in rest[..length].char_indices() {
            let is_control = character.is_ascii_control() && !"\t\r\n".contains(character);
            let string = matches!(first, '"' | '\'').then_some(at..at + length);
            let closes =
                !is_closed && look_alike(character).is_some_and(|(_, plain)| plain == Some(first));
            if is_control || !character.is_ascii() && first != '#' {
                found.push(UnusualCharacter {
                    at: at + offset,
                    character,
                    is_invalid: is_control || string.is_none() || closes,
                    string,
                });
            }
        }
        at += length;
    }
    found
}

/// The length of the string with which a text begins, and whether it is closed.
fn string_length(text: &str) -> (usize, bool) {
    let quotes = ["\"\"\"", "'''", "\"", "'"];
    let quote = quotes
        .into_iter()
        .find(|quote| text.starts_with(quote))
        .unwrap_or_default();
    let mut characters = text.char_indices().skip(quote.len());
    while let Some((at, character)) = characters.next() {
        match character {
            '\\' if quote.starts_with('"') => drop(characters.next()),
            '\n' if quote.len() == 1 => return (at, false),
            // Up to two more quotes may come just before the closing three.
            _ if quote.len() == 3 && text[at..].starts_with(&quote[..1].repeat(4)) => {}
            _ if text[at..].starts_with(quote) => return (at + quote.len(), true),
            _ => {}
        }
    }
    (text.len(), false)
}

/// "a no-break space (U+00A0): replace it with an ordinary space".
fn describe(character: char) -> Option<String> {
    let (name, plain) = look_alike(character)?;
    let remedy = match plain {
        None => "delete it".to_owned(),
        Some(' ') => "replace it with an ordinary space".to_owned(),
        Some(plain) => format!("replace it with a plain {plain}"),
    };
    Some(format!("{name} (U+{:04X}): {remedy}", u32::from(character)))
}

/// A deceptive character's name, and the character that it resembles (none if it is invisible).
fn look_alike(character: char) -> Option<(&'static str, Option<char>)> {
    Some(match character {
        '\u{a0}' => ("a no-break space", Some(' ')),
        '\u{202f}' => ("a narrow no-break space", Some(' ')),
        '\u{2009}' => ("a thin space", Some(' ')),
        '\u{3000}' => ("an ideographic space", Some(' ')),
        '\u{2028}' | '\u{2029}' => ("a Unicode line or paragraph separator", None),
        '\u{200b}' => ("a zero-width space", None),
        '\u{ad}' => ("a soft hyphen", None),
        '\u{feff}' => ("a byte order mark", None),
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            ("an invisible direction mark", None)
        }
        '\u{34f}'
        | '\u{180e}'
        | '\u{200c}'
        | '\u{200d}'
        | '\u{2060}'..='\u{2064}'
        | '\u{2800}'
        | '\u{3164}'
        | '\u{fe00}'..='\u{fe0f}'
        | '\u{e0000}'..='\u{e0fff}' => ("an invisible character", None),
        '\u{201c}'..='\u{201f}' | '\u{2033}' | '«' | '»' => ("a typographic quote", Some('"')),
        '\u{2018}'..='\u{201b}' | '\u{2032}' | '\u{2bc}' | '´' => {
            ("a typographic quote", Some('\''))
        }
        '\u{2010}'..='\u{2015}' => ("a typographic dash", Some('-')),
        '\u{2212}' => ("a minus sign", Some('-')),
        '\u{ff01}'..='\u{ff5e}' => (
            "a full-width character",
            char::from_u32(u32::from(character) - 0xfee0),
        ),
        _ if character.is_control() => ("a control character", None),
        _ if character.is_whitespace() && character != ' ' => ("a typographic space", Some(' ')),
        _ => HOMOGLYPHS.iter().find_map(|(name, foreign, latin)| {
            let mut pairs = foreign.chars().zip(latin.chars());
            let (_, plain) = pairs.find(|(letter, _)| *letter == character)?;
            Some((*name, Some(plain)))
        })?,
    })
}
