//! Text that runs from right to left.
//!
//! A browser infers a text's direction from its first letter, and places the closing punctuation
//! accordingly. That goes wrong for an Arabic sentence that begins with a Latin name, such as
//! "Raft".

use crate::{Inline, plain};

const RIGHT_TO_LEFT_MARK: char = '\u{200f}';

/// Whether a character is of Hebrew, Arabic or a script that is encoded between them.
fn is_right_to_left(letter: char) -> bool {
    matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}')
}

/// Whether at least half of a text's words run from right to left, but not its first.
fn needs_mark(text: &str) -> bool {
    let is_strong = |letter: char| letter.is_alphabetic() || letter == RIGHT_TO_LEFT_MARK;
    let first = text.chars().find(|letter| is_strong(*letter));
    let words = text.split(' ').filter(|word| word.contains(is_strong));
    let vote = |word: &str| {
        if word.contains(is_right_to_left) {
            1
        } else {
            -1
        }
    };
    first.is_some_and(|first| first != RIGHT_TO_LEFT_MARK && !is_right_to_left(first))
        && words.map(vote).sum::<i32>() >= 0
}

/// Makes a text begin in the direction of most of its words, with an invisible mark if need be.
pub fn mark(text: &mut String) {
    if needs_mark(text) {
        text.insert(0, RIGHT_TO_LEFT_MARK);
    }
}

/// Like [`mark`], for text with markup.
pub fn mark_inlines(text: &mut Vec<Inline>) {
    if needs_mark(&plain(text)) {
        text.insert(0, Inline::Text(RIGHT_TO_LEFT_MARK.into()));
    }
}

/// Isolates right-to-left text, so that quoting it does not reorder an English sentence's
/// punctuation.
pub fn isolated(text: &str) -> String {
    if text.contains(is_right_to_left) {
        format!("\u{2068}{text}\u{2069}")
    } else {
        text.to_owned()
    }
}
