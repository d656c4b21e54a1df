//! Any system that has no topic of its own, such as a protocol written in Python: its headline, and
//! the first metrics that the change has moved.

use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_view::comparison::Headline;

use super::{Finding, Rank, Runs, Topic};
use crate::{Figure, Figures};

/// The most metrics that a sentence lists, and the longest description that it quotes.
const METRICS_MAX: usize = 2;
const HELP_CHARS_MAX: usize = 60;

pub(super) struct AnySystem;

impl Topic for AnySystem {
    fn measure(&self, lab: &Lab, _since: Time, figures: &mut Figures) {
        if let Some(headline) = Headline::of(&lab.view()) {
            figures.add("headline", headline.brief().as_str(), "");
        }
        if figures.get("messages_sent").is_none() {
            figures.add("messages_sent", lab.kernel().counts().sent, "");
        }
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let had_headline = runs.before.is_some_and(|run| run.get("headline").is_some());
        // The colon is grammatical whether the headline is a phrase or a whole clause.
        let headline = runs.now.get("headline").map(|_| {
            Rank::Effect.says(if had_headline && runs.differs("headline") {
                "the result is: {headline}. Before, it was: {before headline}"
            } else {
                "the result is: {headline}{instead of headline}"
            })
        });
        let moved = runs
            .now
            .measured()
            .filter(|figure| runs.differs(&figure.name));
        let moved = moved.filter_map(listing).take(METRICS_MAX);
        let mut findings: Vec<_> = headline.into_iter().chain(moved).collect();
        if findings.len() < 2 {
            findings.push(Rank::Detail.says(
                "the nodes send {messages_sent|1: # message|# messages}{instead of messages_sent}",
            ));
        }
        findings
    }
}

/// A metric under its own description, as in "calls that timed out: 12 instead of 3"; none if the
/// description is more than a short phrase.
fn listing(figure: &Figure) -> Option<Finding> {
    let Figure { name, help, .. } = figure;
    let phrase = help.strip_suffix('.')?;
    let is_wordy = |letter: char| letter.is_alphabetic() || " -'\u{2019}".contains(letter);
    let is_plain = phrase.chars().all(is_wordy) && phrase.len() <= HELP_CHARS_MAX;
    let is_simple = |letter: char| letter.is_alphanumeric() || letter == '_';
    let is_own = name.chars().all(is_simple) && !name.starts_with("messages_");
    let initial = phrase
        .get(..1)
        .filter(|_| is_plain && is_own)?
        .to_lowercase();
    let rest = &phrase[1..];
    Some(Rank::Detail.says(format!("{initial}{rest}: {{{name}}}{{instead of {name}}}")))
}
