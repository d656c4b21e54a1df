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

const BOTH_IN_FULL: &str = "{headline.figure}{headline.subject|:| #} \
    (before: {before headline.figure}{before headline.subject|:| #})";

pub(super) struct AnySystem;

impl Topic for AnySystem {
    fn measure(&self, lab: &Lab, _since: Time, figures: &mut Figures) {
        add(lab, figures);
        if figures.get("messages_sent").is_none() {
            figures.add("messages_sent", lab.kernel().counts().sent, "");
        }
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        // The colon is grammatical whether the headline is a phrase or a whole clause.
        let headline = clause(runs).map(|words| {
            let words = if is_ambiguous(runs) {
                BOTH_IN_FULL
            } else {
                &words
            };
            Rank::Effect.says(format!("the result is: {words}"))
        });
        let is_news = |figure: &&Figure| {
            let mut both = [runs.now].into_iter().chain(runs.before);
            runs.differs(&figure.name) && !both.all(|run| is_in_headline(run, &figure.name))
        };
        let moved = runs.now.measured().filter(is_news);
        let moved = moved.filter_map(listing).take(METRICS_MAX);
        let mut findings: Vec<_> = headline.into_iter().chain(moved).collect();
        if findings.len() < 2 && (findings.is_empty() || !runs.differs("headline.figure")) {
            findings.push(Rank::Detail.says(
                "the nodes send {messages_sent|1: # message|# messages}{instead of messages_sent}",
            ));
        }
        findings
    }
}

/// Adds the stage's large figure and the words for it, unless that shows only a dash so far.
pub(crate) fn add(lab: &Lab, figures: &mut Figures) {
    if figures.get("headline.figure").is_none()
        && let Some(headline) = Headline::of(&lab.view())
        && headline.figure.contains(char::is_alphanumeric)
    {
        let subject = &headline.brief()[headline.figure.len()..];
        figures.add("headline.figure", headline.figure.as_str(), "");
        figures.add("headline.subject", subject.trim(), "");
    }
}

/// A template for the headline and the earlier run's, as in "3 of 8 writes lost instead of 1 of 8".
pub(crate) fn clause(runs: &Runs) -> Option<String> {
    runs.now.get("headline.figure")?;
    let earlier = runs.before.and_then(|run| run.get("headline.figure"));
    Some(if earlier.is_some() && runs.differs("headline.subject") {
        BOTH_IN_FULL.to_owned()
    } else {
        "{headline.figure}{headline.subject|:| #}{instead of headline.figure}".to_owned()
    })
}

/// Whether the earlier figure would be misread after the headline's words, as it is in "9 writes
/// succeeded with 3 crashes instead of 51" or "Split decision instead of Agreed".
fn is_ambiguous(runs: &Runs) -> bool {
    let count = |run: &Figures, part| numbers(run.text(part)).count();
    let earlier = runs
        .before
        .filter(|run| run.get("headline.figure").is_some());
    earlier.is_some_and(|earlier| {
        let counts = [runs.now, earlier].map(|run| count(run, "headline.figure"));
        let is_plain = counts[0] > 0 && counts[0] == counts[1];
        runs.differs("headline.figure") && (!is_plain || count(runs.now, "headline.subject") > 0)
    })
}

/// Whether a metric reads as one of the numbers in a run's headline.
fn is_in_headline(figures: &Figures, name: &str) -> bool {
    let words = figures.get(name).map(ToString::to_string);
    let value = numbers(words.as_deref().unwrap_or_default()).next();
    numbers(figures.text("headline.figure")).any(|number| Some(number) == value)
}

/// The numbers in a text such as "3 of 1,000" or "$20".
fn numbers(text: &str) -> impl Iterator<Item = f64> {
    let words = text.split(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter));
    words.filter_map(|word| word.replace(',', "").parse().ok())
}

/// A metric under its own description, as in "calls that timed out: 12 instead of 3"; none if it is
/// not a number, or if the description is more than a short phrase.
fn listing(figure: &Figure) -> Option<Finding> {
    let Figure { name, help, .. } = figure;
    figure.number()?;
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

#[cfg(test)]
mod tests {
    use super::*;

    fn headline(figure: &str, subject: &str) -> Figures {
        let mut figures = Figures::default();
        figures.add("headline.figure", figure, "");
        figures.add("headline.subject", subject, "");
        figures
    }

    #[test]
    fn an_earlier_figure_stands_alone_only_where_it_cannot_be_misread() {
        for (now, before, subject, expected) in [
            ("3 of 8", "1 of 8", "writes lost", false),
            ("$1,222", "$1,221", "at every replica", false),
            ("0", "2 of 6", "reads broke a guarantee", true),
            ("600", "900", "of 900 servers in service", true),
            ("Disobeyed", "Obeyed", "the order", true),
            ("Obeyed", "Obeyed", "the order", false),
        ] {
            let runs = Runs {
                now: &headline(now, subject),
                before: Some(&headline(before, subject)),
                cause: None,
            };
            assert_eq!(is_ambiguous(&runs), expected, "{now} {subject}");
        }
    }
}
