//! Running forward until a condition holds, or to the next notable event.

use faultline_lesson::Check;
use faultline_session::{SearchGoal, SearchResult};
use faultline_sim::Time;

use crate::{clock, speech};

#[derive(Default)]
pub(crate) struct SearchState {
    /// The metric of the condition that was looked for last; none for a notable event.
    metric: Option<String>,
    /// How the last search for a condition ended.
    outcome: String,
}

impl SearchState {
    pub fn outcome(&self) -> &str {
        &self.outcome
    }

    pub fn look_for_notable(&mut self) -> SearchGoal {
        self.metric = None;
        SearchGoal::Notable
    }

    pub fn look_for(&mut self, check: Check) -> SearchGoal {
        self.metric = Some(check.metric.to_string());
        self.outcome.clear();
        SearchGoal::Check(check)
    }

    /// Puts the end of a search into words.
    pub fn conclude(&mut self, result: SearchResult, now: Time) -> Option<String> {
        let at = clock::spoken(now.as_nanos());
        let words = match (result, &self.metric) {
            (SearchResult::Going, _) => return None,
            (SearchResult::Found(value), Some(metric)) => format!("At {at}: {metric} is {value}"),
            (SearchResult::Found(event), None) => speech::stopped(now, Some(&event)),
            (SearchResult::Ended(None), _) => {
                format!("Reached the end, at {at}, without finding anything more.")
            }
            (SearchResult::Ended(Some(last)), _) => format!(
                "The condition was not met by the end, at {at}. The final value was {last}."
            ),
        };
        if self.metric.is_some() {
            self.outcome.clone_from(&words);
        }
        Some(words)
    }
}
