//! The step at which the learner left each lesson, whether or not they did the steps before it.
//!
//! It is kept as text, a line per lesson and the latest first: `05-sharding four`.

/// The name under which bookmarks are kept.
pub const KEY: &str = "faultline.bookmarks";

/// Parses each lesson's slug and step, the latest first. A damaged line is skipped, because losing
/// a bookmark loses none of the learner's work.
pub fn read(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter_map(|line| line.split_once(' '))
}

/// The text after a visit to a step.
pub fn with_visit(text: &str, slug: &str, step: &str) -> String {
    let mut updated = format!("{slug} {step}\n");
    for (other, step) in read(text).filter(|(other, _)| *other != slug) {
        updated.extend([other, " ", step, "\n"]);
    }
    updated
}
