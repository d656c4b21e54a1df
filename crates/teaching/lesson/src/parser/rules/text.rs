//! Checks of short texts.

/// Whether a text has exactly one sentence-ending mark, at its end.
pub(super) fn is_one_sentence(text: &str) -> bool {
    let Some(body) = text.strip_suffix(['.', '!', '?']) else {
        return false;
    };
    // "1.5" and "e.g. this" are within a sentence; an end mark before a capital is not.
    let words: Vec<&str> = body.split_whitespace().collect();
    !body.ends_with(['.', '!', '?'])
        && words.windows(2).all(|pair| {
            !(pair[0].ends_with(['.', '!', '?']) && pair[1].starts_with(char::is_uppercase))
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_sentence_is_distinguished_from_two() {
        for text in [
            "A node joins.",
            "Version 1.5 runs!",
            "Why? no, when?",
            "See e.g. this.",
        ] {
            assert!(is_one_sentence(text), "{text}");
        }
        for text in [
            "A node joins",
            "A node joins. It leaves.",
            "What? Why?",
            "",
            "So...",
        ] {
            assert!(!is_one_sentence(text), "{text}");
        }
    }
}
