//! Any system that has no topic of its own: its headline, and its cost in messages.

use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_view::comparison::Headline;

use super::{Finding, Rank, Runs, Topic};
use crate::Figures;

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
        let messages = "the nodes send {messages_sent|1: # message|# messages}\
                        {instead of messages_sent}";
        if runs.now.get("headline").is_none() {
            return vec![Rank::Effect.says(messages)];
        }
        vec![
            // The colon is grammatical whether the headline is a phrase or a whole clause.
            Rank::Effect.says("the result is: {headline}{instead of headline}"),
            Rank::Detail.says(messages),
        ]
    }
}
