//! A count with its noun.

use std::fmt::Display;

/// A regular noun such as `"key"`, or both forms of any other: `("reply", "replies")`.
pub trait Noun {
    /// The form for one.
    fn singular(&self) -> &str;
    /// The form for any other number.
    fn plural(&self) -> String;
}

impl Noun for &str {
    fn singular(&self) -> &str {
        self
    }

    fn plural(&self) -> String {
        format!("{self}s")
    }
}

impl Noun for (&str, &str) {
    fn singular(&self) -> &str {
        self.0
    }

    fn plural(&self) -> String {
        self.1.to_owned()
    }
}

/// "1 key" or "5 keys". The count is written as it is given, so it may be a text such as "1,200".
pub fn pluralise(count: impl Display, noun: impl Noun) -> String {
    format!("{count} {}", noun_for(&count, noun))
}

/// "key" or "keys", where the count is shown elsewhere or not at all.
pub fn noun_for(count: impl Display, noun: impl Noun) -> String {
    match count.to_string().as_str() {
        "1" => noun.singular().to_owned(),
        _ => noun.plural(),
    }
}

#[cfg(test)]
mod tests {
    use super::pluralise;

    #[test]
    fn only_one_takes_the_singular() {
        let keys = [0, 1, 11].map(|count| pluralise(count, "key"));
        assert_eq!(keys, ["0 keys", "1 key", "11 keys"]);
        let replies = ["1", "1,001"].map(|count| pluralise(count, ("reply", "replies")));
        assert_eq!(replies, ["1 reply", "1,001 replies"]);
    }
}
