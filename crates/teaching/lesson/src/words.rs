//! Comparing English words whatever their form, for the glossary and the search.

use rust_stemmers::{Algorithm, Stemmer};

/// The stem of each word of a text: "Stale reads" and "stale read" give the same.
pub fn stems(text: &str) -> Vec<String> {
    let stemmer = Stemmer::create(Algorithm::English);
    let words = text.split(|c: char| !c.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(|word| stemmer.stem(&word.to_lowercase()).into_owned())
        .collect()
}

/// Whether a text's stems contain those of a phrase, in a row.
pub fn has_phrase(text: &[String], phrase: &[String]) -> bool {
    !phrase.is_empty() && text.windows(phrase.len()).any(|words| words == phrase)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_is_found_in_any_form_but_only_as_whole_words() {
        let has = |text, phrase| has_phrase(&stems(text), &stems(phrase));
        assert!(has("The client retried twice.", "retry"));
        assert!(has("Two Load Balancers", "load balancing"));
        assert!(has("it is half open", "half-open"));
        assert!(!has("bring it", "ring"));
        assert!(!has("a stale, slow read", "stale read"));
        assert!(!has("anything", ""));
    }
}
