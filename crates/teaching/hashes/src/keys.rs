//! The keys that the playground hashes.

use std::rc::Rc;

/// How many keys a preset offers.
pub const PRESET_COUNTS: [u32; 3] = [1_000, 10_000, 100_000];

/// A built-in set of keys, which share a pattern that weak hashes handle badly. Links store a
/// preset's name, so its keys must not change.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Preset {
    /// The keys of the system `sharding`.
    Numbered,
    /// Bare numbers.
    Ids,
    /// Numbers whose lowest bits are all zero.
    Multiples,
    /// Keys that differ only at the end.
    Urls,
    /// Keys that differ only at the start.
    Emails,
    /// Keys that differ only in order.
    Anagrams,
}

impl Preset {
    /// In the order of the menu.
    pub const ALL: [Self; 6] = [
        Self::Numbered,
        Self::Ids,
        Self::Multiples,
        Self::Urls,
        Self::Emails,
        Self::Anagrams,
    ];

    /// Its name in links.
    pub fn name(self) -> &'static str {
        match self {
            Self::Numbered => "numbered",
            Self::Ids => "ids",
            Self::Multiples => "multiples",
            Self::Urls => "urls",
            Self::Emails => "emails",
            Self::Anagrams => "anagrams",
        }
    }

    /// Its name in the menu.
    pub fn title(self) -> &'static str {
        match self {
            Self::Numbered => "Numbered keys",
            Self::Ids => "Numeric ids",
            Self::Multiples => "Multiples of 16",
            Self::Urls => "URLs with a long prefix",
            Self::Emails => "Emails at one domain",
            Self::Anagrams => "Anagrams",
        }
    }

    fn key(self, index: u32) -> String {
        match self {
            Self::Numbered => format!("key_{index}"),
            Self::Ids => (100_000 + index).to_string(),
            Self::Multiples => (index * 16).to_string(),
            Self::Urls => format!("https://example.com/catalogue/products/{index}"),
            Self::Emails => format!("u{index}@students.example.edu"),
            Self::Anagrams => permutation("education", index as usize),
        }
    }
}

/// One order of a word's letters, chosen by the digits of the index in the factorial number system.
fn permutation(word: &str, mut index: usize) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    let mut permuted = String::new();
    for left in (1..=letters.len()).rev() {
        permuted.push(letters.remove(index % left));
        index /= left;
    }
    permuted
}

/// A set of distinct keys, of which there is at least one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Keys {
    /// A preset, and the number of its keys to use.
    Preset(Preset, u32),
    /// Keys that the learner has pasted or loaded from a file.
    Own(Rc<[String]>),
}

impl Default for Keys {
    fn default() -> Self {
        Self::Preset(Preset::Numbered, PRESET_COUNTS[0])
    }
}

impl Keys {
    /// The keys themselves.
    pub fn list(&self) -> Rc<[String]> {
        match self {
            Self::Preset(preset, count) => (0..*count).map(|index| preset.key(index)).collect(),
            Self::Own(keys) => Rc::clone(keys),
        }
    }
}
