//! The key topics, each of which measures and describes the runs of its own system.

mod balancing;
mod breaker;
mod bully;
mod gossip;
mod hashing;
mod quorums;
mod rate_limiting;
mod requests;

use faultline_systems::{Lab, Value};

use crate::Question;

/// The part of an experiment that is specific to one system.
pub(crate) trait Topic {
    /// The four or five "What happens if" questions that the playground offers as first
    /// experiments.
    fn questions(&self) -> &'static [Question];

    /// A phrase for a parameter's value that can follow "with", such as "a fanout of 2" or "1,000
    /// nodes". If this returns `None`, the caller builds one from the parameter's label.
    fn phrase(&self, param: &str, value: Value) -> Option<String>;

    /// The word for the nodes that can be added.
    fn node_noun(&self) -> &'static str {
        "node"
    }

    /// The result of a run that has reached its end, compared with an earlier one if there is one.
    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding;
}

/// A run's result in words.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Finding {
    /// The main effect, as a clause without a capital or a full stop: "the update reaches everyone
    /// in 7 rounds instead of 13". It follows "With a fanout of 2, " or a pane's title.
    pub effect: String,
    /// A whole sentence on what that cost or, if nothing changed, on why not and what else to try.
    /// It may be empty, and is left out when several panes are described.
    pub detail: String,
}

/// The topic of a system, by its public name.
pub(crate) fn of(system: &str) -> Option<&'static dyn Topic> {
    Some(match system {
        "service" => &balancing::Balancing,
        "rate-limit" => &rate_limiting::RateLimiting,
        "sharding" => &hashing::Hashing,
        "quorum" => &quorums::Quorums,
        "gossip" => &gossip::Gossip,
        "bully" => &bully::Bully,
        "breaker" => &breaker::Breaker,
        _ => return None,
    })
}
