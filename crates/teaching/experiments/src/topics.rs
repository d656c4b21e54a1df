//! The topics, each of which measures and describes the runs of its own system.

mod balancing;
mod breaker;
mod bully;
mod gossip;
pub(crate) mod hashing;
pub(crate) mod headline;
mod quorums;
mod raft;
mod rate_limiting;
mod requests;
mod shares;
mod tallies;

use std::borrow::Cow;

use faultline_sim::Time;
use faultline_systems::{Lab, Value};

use crate::cause::Cause;
use crate::{Figures, Question};

/// The part of an experiment that is specific to one system.
pub(crate) trait Topic {
    /// A phrase for a parameter's value that can follow "with", such as "a fanout of 2" or "1,000
    /// nodes". If this returns `None`, the caller builds one from the parameter's label.
    fn phrase(&self, _param: &str, _value: Value) -> Option<String> {
        None
    }

    /// A clause for one of the system's own commands that can follow "when", such as "the server
    /// fails". The caller knows the faults that every system has.
    fn event(&self, _command: &[&str]) -> Option<String> {
        None
    }

    /// The word for the nodes that can be added.
    fn node_noun(&self) -> &'static str {
        "node"
    }

    /// Adds whatever the findings need beyond the system's metrics. The reader acted at `since`,
    /// which is zero for a change of setting.
    fn measure(&self, _lab: &Lab, _since: Time, _figures: &mut Figures) {}

    /// Everything worth saying of a run. At least one finding must be a harm or an effect.
    fn findings(&self, runs: &Runs) -> Vec<Finding>;

    /// Whether a figure tells what happened in the run. One that only follows from the settings may
    /// differ although a change has made no difference.
    fn is_outcome(&self, _figure: &str) -> bool {
        true
    }

    /// A template for why a parameter has made no difference, if the figures show why. Otherwise
    /// other settings are tried, to find one with which it does.
    fn why_idle(&self, _param: &str, _figures: &Figures) -> Option<&'static str> {
        None
    }
}

/// One pane's figures in both runs. A topic chooses its words from these alone.
pub(crate) struct Runs<'a> {
    pub now: &'a Figures,
    pub before: Option<&'a Figures>,
    /// The change that leads from one to the other.
    pub cause: Option<&'a Cause>,
}

impl Runs<'_> {
    /// Whether a figure was above zero in the earlier run.
    pub fn had(&self, name: &str) -> bool {
        self.before.is_some_and(|before| before.has(name))
    }

    /// A template for a figure's earlier value; empty if that was zero, and so may mean that there
    /// was nothing to measure.
    pub fn contrast_if_had(&self, name: &str) -> String {
        contrast_if(self.had(name), name)
    }

    /// Whether there is an earlier run, in which a figure or a setting reads differently.
    pub fn differs(&self, name: &str) -> bool {
        let words = |figures: &Figures| figures.get(name).map(ToString::to_string);
        self.before
            .is_some_and(|before| words(before) != words(self.now))
    }
}

/// A template such as " instead of 3" for a figure, if the two runs' values can be compared.
fn contrast_if(is_comparable: bool, figure: &str) -> String {
    if is_comparable {
        format!("{{instead of {figure}}}")
    } else {
        String::new()
    }
}

/// The order of a sentence's clauses. When space is short, the last ones are left out.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Rank {
    /// Something failed, was lost or went unanswered. This is never left out.
    Harm,
    /// The figure that the system is about.
    Effect,
    /// A cost, or a reason for which the figures are evidence.
    Detail,
}

/// One clause, without a capital or a full stop, as a [template](crate::template) with no digits of
/// its own: "the update reaches everyone in {rounds} rounds{instead of rounds}".
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Finding {
    pub rank: Rank,
    pub template: Cow<'static, str>,
}

impl Rank {
    pub fn says(self, template: impl Into<Cow<'static, str>>) -> Finding {
        Finding {
            rank: self,
            template: template.into(),
        }
    }

    /// A finding for each template that applies.
    pub fn says_each(
        self,
        templates: impl IntoIterator<Item = Option<String>>,
    ) -> impl Iterator<Item = Finding> {
        let templates = templates.into_iter().flatten();
        templates.map(move |template| self.says(template))
    }
}

/// The topic of a system, by its public name.
pub(crate) fn of(system: &str) -> &'static dyn Topic {
    match system {
        "service" => &balancing::Balancing,
        "rate-limit" => &rate_limiting::RateLimiting,
        "sharding" => &hashing::Hashing,
        "quorum" => &quorums::Quorums,
        "gossip" => &gossip::Gossip,
        "bully" => &bully::Bully,
        "breaker" => &breaker::Breaker,
        "raft" => &raft::Raft,
        "kv" => &tallies::KV,
        "canary" => &tallies::CANARY,
        "transactions" => &tallies::TRANSACTIONS,
        "registry" => &tallies::REGISTRY,
        "stampede" => &tallies::STAMPEDE,
        "rpc" => &tallies::RPC,
        "datacenter" => &tallies::DATACENTER,
        _ => &headline::AnySystem,
    }
}

/// The four or five "What happens if" questions that a system's playground offers as first
/// experiments; none unless it is one of the key topics.
// A method of `Topic` would put the code of every topic into the page's first download.
pub fn questions(system: &str) -> &'static [Question] {
    match system {
        "service" => balancing::QUESTIONS,
        "rate-limit" => rate_limiting::QUESTIONS,
        "sharding" => hashing::QUESTIONS,
        "quorum" => quorums::QUESTIONS,
        "gossip" => gossip::QUESTIONS,
        "bully" => bully::QUESTIONS,
        "breaker" => breaker::QUESTIONS,
        _ => &[],
    }
}
