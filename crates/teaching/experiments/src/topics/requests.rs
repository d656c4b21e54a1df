//! Phrasing helpers for the topics about serving requests: load balancing, rate limiting and the
//! circuit breaker.

use faultline_systems::text::{capitalised, counted, grouped, noun_for};
use faultline_view::chart::number;

use crate::words::instead_of;

/// A whole-number setting with its noun.
pub fn count(value: i64, singular: &str, plural: &str) -> String {
    counted(value.unsigned_abs(), singular, plural)
}

/// Such as "1 request" or "0.5 requests".
pub fn requests_at(rate: f64) -> String {
    let noun = if rate == 1.0 { "request" } else { "requests" };
    format!("{} {noun}", number(rate))
}

/// A run's report, and that of the run before it.
pub struct Runs<'a, R> {
    pub now: &'a R,
    pub before: Option<&'a R>,
}

impl<R> Runs<'_, R> {
    /// The contrast that follows a count: " instead of 13", ", as before" or nothing.
    pub fn contrast(&self, count: impl Fn(&R) -> u64) -> String {
        let earlier = self.before.map(|report| grouped(count(report)));
        instead_of(&grouped(count(self.now)), earlier)
    }

    /// A value followed by its contrast, where both runs have one.
    pub fn compared(&self, describe: impl Fn(&R) -> Option<String>) -> Option<String> {
        let now = describe(self.now)?;
        let contrast = instead_of(&now, self.before.and_then(describe));
        Some(now + &contrast)
    }

    /// Whether there is an earlier run, and it has the same value.
    pub fn is_same<T: PartialEq>(&self, value: impl Fn(&R) -> T) -> bool {
        self.before
            .is_some_and(|before| value(before) == value(self.now))
    }
}

/// Such as "1 request fails" or "3 requests fail".
pub fn requests_that(count: u64, singular: &str, plural: &str) -> String {
    let verb = noun_for(count, (singular, plural));
    format!("{} {verb}", counted(count, "request", "requests"))
}

/// Joins clauses into a sentence; empty if there are none.
pub fn sentence_of(clauses: impl IntoIterator<Item = Option<String>>) -> String {
    let clauses: Vec<String> = clauses.into_iter().flatten().collect();
    if clauses.is_empty() {
        return String::new();
    }
    let text = clauses.join(", and ");
    // Avoid starting with a digit: the previous sentence may end in a number, and "3. 47 requests"
    // would read as 3.47.
    if text.starts_with(|letter: char| letter.is_ascii_digit()) {
        format!("In all, {text}.")
    } else {
        capitalised(&text) + "."
    }
}

/// Fails unless every setting gives a short sentence that is well formed, with an earlier run
/// and without one.
#[cfg(test)]
pub fn expect_sentences(system: &str, changes: &[crate::question::Changes]) {
    use crate::question::Changes;

    let topic = super::of(system);
    for change in changes {
        let trial = crate::testing::Trial::new(system, Changes::NONE, *change, None);
        println!("{}\n  {}", trial.sentence, trial.headline());
        assert!(!trial.sentence.contains(" set to "), "{}", trial.sentence);
        let after = trial.after();
        let before = trial.before();
        for (now, earlier) in [(after, Some(before)), (before, Some(after)), (after, None)] {
            let super::OldFinding { effect, detail } = topic.finding(now, earlier);
            let text = format!(" {effect}. {detail}");
            let flaws = ["NaN", " inf ", "  ", " 1 requests", " 1 times", " ,", ".."];
            assert!(!flaws.iter().any(|flaw| text.contains(flaw)), "{text}");
            assert!(text.chars().count() <= 190, "{text}");
            assert!(earlier.is_some() || !text.contains("instead"), "{text}");
        }
    }
}
