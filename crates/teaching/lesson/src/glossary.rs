//! The terms of the field, from `lessons/glossary.toml`.

use serde::{Deserialize, Serialize};

/// How [`Inline::Link`](crate::Inline::Link) begins when it leads to a term; its id follows.
pub const LINK_PREFIX: &str = "glossary/";

/// An entry of the glossary.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// The standard name, as it is written in the middle of a sentence, e.g. "two-phase commit".
    pub name: String,
    /// The definition, in everyday words.
    pub definition: String,
    /// Other names for it, e.g. "2PC".
    #[serde(default)]
    pub synonyms: Vec<String>,
    /// The slugs of the lessons about it. Those that teach it are added when the course is read.
    #[serde(default)]
    pub lessons: Vec<String>,
}

impl Term {
    /// The term's id in addresses, e.g. "two-phase-commit". Addresses are ASCII, so any other
    /// letter is written as `_` and its code point.
    pub fn id(&self) -> String {
        let mut id = String::new();
        for letter in self.name.chars() {
            match letter {
                _ if letter.is_ascii_alphanumeric() => id.push(letter.to_ascii_lowercase()),
                // `is_alphanumeric` would add Unicode's tables to every lesson's download.
                _ if letter > '\u{bf}' && !('\u{2000}'..'\u{2070}').contains(&letter) => {
                    id += &format!("_{:x}", u32::from(letter));
                }
                _ if id.is_empty() || id.ends_with('-') => {}
                _ => id.push('-'),
            }
        }
        id.trim_end_matches('-').to_owned()
    }

    /// Its name as a heading.
    pub fn heading(&self) -> String {
        let mut heading = self.name.clone();
        // "p95" keeps its small letter.
        let is_word = !heading.chars().nth(1).is_some_and(|c| c.is_ascii_digit());
        if let Some(first) = heading.get_mut(..1).filter(|_| is_word) {
            first.make_ascii_uppercase();
        }
        heading
    }

    /// Its name, then its synonyms.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let names = std::iter::once(&self.name).chain(&self.synonyms);
        names.map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_gives_an_id_and_a_heading() {
        for (name, id, heading) in [
            ("two-phase commit", "two-phase-commit", "Two-phase commit"),
            ("Amdahl's law", "amdahl-s-law", "Amdahl's law"),
            ("p95 latency", "p95-latency", "p95 latency"),
            ("élan", "_e9lan", "élan"),
            ("共识", "_5171_8bc6", "共识"),
            ("Amdahl’s law?", "amdahl-s-law", "Amdahl’s law?"),
        ] {
            let term = Term {
                name: name.to_owned(),
                ..Term::default()
            };
            assert_eq!((&*term.id(), &*term.heading()), (id, heading));
        }
    }
}
