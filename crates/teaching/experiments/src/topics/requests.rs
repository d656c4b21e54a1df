//! Code shared by the topics on serving requests: load balancing, rate limiting and the circuit
//! breaker.

use faultline_sim::{Span, Time};
use faultline_systems::Value;
use faultline_systems::text::{counted, grouped};

use super::{Finding, Rank, Runs};
use crate::Figures;
use crate::cause::Cause;

/// A wait is unusual if it is longer than this, and than twice that for the slowest response.
const UNUSUAL_WAIT_MIN_MS: f64 = 1_000.0;
/// A count has fallen, and not just by chance, if it is below this share of the earlier one.
const FALLEN_SHARE: f64 = 0.8;

/// A whole-number setting with its noun.
pub fn count(value: i64, singular: &str, plural: &str) -> String {
    counted(value.unsigned_abs(), singular, plural)
}

/// Such as "1 request a second" or "0.5 requests a second".
pub fn per_second(rate: f64) -> String {
    let noun = if rate == 1.0 { "request" } else { "requests" };
    format!("{} {noun} a second", exact(rate))
}

/// A rate as it was set, with thousands separators.
pub fn exact(rate: f64) -> String {
    let digits = rate.to_string();
    let whole = digits.find('.').unwrap_or(digits.len());
    grouped(rate as u64) + &digits[whole..]
}

/// The clause for a `rate` command.
pub fn new_rate(sender: &str, rate: &str) -> Option<String> {
    Some(match rate.parse().ok()? {
        0.0 => format!("{sender} stops sending"),
        rate => format!("{sender} starts sending {}", per_second(rate)),
    })
}

/// A time in a command, such as "200ms", as a setting would show it.
pub fn interval(text: &str) -> Option<String> {
    let span = Value::Span(text.parse().ok()?);
    Some(faultline_studio::design::value::number_text(span))
}

/// A template for the requests that a figure counts, with a verb in the singular and the plural,
/// and then the earlier run's count.
pub fn compared(figure: &str, [one, many]: [&str; 2]) -> String {
    let contrast = format!("{{instead of {figure}}}");
    format!(
        "{{{figure}|0: no request {one}|1: one request {one}{contrast}|# requests {many}{contrast}}}"
    )
}

/// Adds the figures that [`stalled`] needs.
pub fn add_waiting(figures: &mut Figures, waiting: u64, longest: Span, slowest: Span) {
    figures.add("waiting", waiting, "");
    figures.add("longest_wait_ms", longest, "ms");
    figures.add("slowest_ms", slowest, "ms");
}

/// Reports requests that seem to hang, although the run ended too soon to count them as unanswered.
pub fn stalled(now: &Figures) -> Option<Finding> {
    let usual = UNUSUAL_WAIT_MIN_MS.max(2.0 * now.number("slowest_ms"));
    (!now.has("unanswered") && now.number("longest_wait_ms") > usual).then(|| {
        Rank::Harm.says(
            "the run ends with {waiting|1: a request still waiting, after|\
             # requests still waiting, the oldest for} {longest_wait_ms}",
        )
    })
}

impl Runs<'_> {
    /// The words of the command that the reader has added.
    pub(super) fn added_command(&self) -> Vec<&str> {
        match self.cause {
            Some(Cause::Added(command, _)) => command.text.split(' ').collect(),
            _ => Vec::new(),
        }
    }

    /// Whether a figure may be a result of the change. One that a fault has left as it was may well
    /// be about something that preceded the fault.
    pub(super) fn may_follow(&self, name: &str) -> bool {
        self.cause.is_none_or(|cause| cause.time() == Time::ZERO) || self.differs(name)
    }

    /// The earlier run's value of a numeric figure.
    pub(super) fn earlier(&self, name: &str) -> Option<f64> {
        self.before?.get(name)?.number()
    }

    /// Whether a count is well below that of the earlier run.
    pub(super) fn has_fallen(&self, name: &str) -> bool {
        let earlier = self.earlier(name);
        earlier.is_some_and(|earlier| self.now.number(name) < FALLEN_SHARE * earlier)
    }
}

/// Fails unless every change gives a short sentence that is well formed, and so does undoing it.
#[cfg(test)]
pub fn expect_sentences(system: &str, changes: &[crate::question::Changes]) {
    use crate::question::Changes;
    use crate::testing::Trial;

    for change in changes {
        let trial = Trial::new(system, Changes::NONE, *change, None);
        println!("{}\n  {}", trial.sentence, trial.headline());
        assert!(!trial.sentence.contains(" set to "), "{}", trial.sentence);
        let [before, after] =
            [trial.before(), trial.after()].map(|lab| Figures::of(lab, Time::ZERO));
        for (now, before) in [
            (&after, Some(&before)),
            (&before, Some(&after)),
            (&after, None),
        ] {
            let runs = Runs {
                now,
                before,
                cause: None,
            };
            let lookup = |side: crate::Side, reference: &crate::template::Reference| {
                let figures = if side == crate::Side::After {
                    now
                } else {
                    before?
                };
                Some((0, figures.get(&reference.name)?))
            };
            for finding in super::of(system).findings(&runs) {
                let template = crate::template::Template::parse(&finding.template).unwrap();
                let text = format!(" {} ", template.fill(&lookup, &mut Vec::new()).unwrap());
                let flaws = ["NaN", " inf ", "  ", " 1 requests", " 1 times", " ,", ".."];
                assert!(!flaws.iter().any(|flaw| text.contains(flaw)), "{text}");
                assert!(text.chars().count() <= 190, "{text}");
                assert!(before.is_some() || !text.contains("instead"), "{text}");
            }
        }
    }
}

#[cfg(test)]
impl crate::testing::Trial {
    /// A figure of the run before the change, and of the run after it.
    pub(super) fn both(&self, name: &str) -> [f64; 2] {
        [self.before(), self.after()].map(|lab| Figures::of(lab, Time::ZERO).number(name))
    }

    #[track_caller]
    pub(super) fn assert_says(&self, words: &str) {
        assert!(
            self.sentence.contains(words),
            "no {words:?} in {}",
            self.sentence
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_has_separators_and_keeps_its_decimals() {
        assert_eq!(per_second(1.0), "1 request a second");
        assert_eq!(per_second(1500.0), "1,500 requests a second");
        assert_eq!([0.25, 10_000.5].map(exact), ["0.25", "10,000.5"]);
    }
}
