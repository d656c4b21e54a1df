//! Gossip: how many rounds an update takes to reach everyone, and how many messages.

use faultline_sim::Time;
use faultline_studio::design::value::number_text;
use faultline_systems::gossip::{Progress, Summary};
use faultline_systems::text::{counted, listed};
use faultline_systems::{Lab, Value};

use super::shares::{Share, added_verb};
use super::{Finding, Rank, Runs, Topic, contrast_if};
use crate::question::Changes;
use crate::{Figures, Question};

const THOUSAND_NODES: Changes = Changes::params(&[("nodes", "1000")]);
const FANOUT_OF_TWO: Changes = Changes::params(&[("fanout", "2")]);
const HALF_LOST: Changes = Changes::commands(&[(0, "loss 50")]);
const PUSH_PULL: Changes = Changes::params(&[("mode", "push-pull")]);
const SHORT_RUMOURS: Changes = Changes::params(&[("hot_rounds", "2")]);

pub(super) const QUESTIONS: &[Question] = &[
    Question {
        condition: "there are 1,000 nodes",
        baseline: Changes::NONE,
        change: THOUSAND_NODES,
    },
    Question {
        condition: "each node tells two peers",
        baseline: Changes::NONE,
        change: FANOUT_OF_TWO,
    },
    Question {
        condition: "half the messages are lost",
        baseline: Changes::NONE,
        change: HALF_LOST,
    },
    Question {
        condition: "nodes pull as well as push",
        baseline: Changes::NONE,
        change: PUSH_PULL,
    },
    Question {
        condition: "nodes stop repeating old news",
        baseline: Changes::NONE,
        change: SHORT_RUMOURS,
    },
];

/// The smallest cluster for which it makes sense to describe the last tenth of the nodes.
const TAIL_NODES_MIN: f64 = 20.0;

pub(super) struct Gossip;

impl Topic for Gossip {
    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        let number = number_text(value);
        Some(match (param, value) {
            ("nodes", Value::Int(nodes)) => counted(nodes.unsigned_abs(), "node", "nodes"),
            ("fanout", _) => format!("a fanout of {number}"),
            ("mode", Value::Choice(mode)) => format!("{mode} gossip"),
            ("period", _) => format!("a round every {number}"),
            ("latency", _) => format!("a latency of {number}"),
            ("hot_rounds", Value::Int(0)) => "rumours that never stop".to_owned(),
            ("hot_rounds", Value::Int(rounds)) => {
                counted(rounds.unsigned_abs(), "round", "rounds") + " per rumour"
            }
            ("anti_entropy", Value::Span(period)) if period.as_nanos() == 0 => {
                "no anti-entropy".to_owned()
            }
            ("anti_entropy", _) => format!("anti-entropy every {number}"),
            ("timeout", _) => format!("a timeout of {number}"),
            ("first_update", Value::Span(at)) if at.as_nanos() == 0 => {
                "no automatic update".to_owned()
            }
            ("first_update", _) => format!("the first update at {number}"),
            ("merge", Value::Choice("latest")) => {
                "nodes keeping the last version received".to_owned()
            }
            ("merge", _) => "nodes keeping the highest version".to_owned(),
            ("lockstep", Value::Bool(true)) => "rounds in lockstep".to_owned(),
            ("lockstep", _) => "independent rounds".to_owned(),
            _ => return None,
        })
    }

    fn event(&self, command: &[&str]) -> Option<String> {
        Some(match command {
            ["update", node] => format!("node {node} is updated"),
            ["neighbors", node] => format!("node {node} starts gossiping with everyone"),
            ["neighbors", node, peer] => format!("node {node} is limited to node {peer}"),
            ["neighbors", node, peers @ ..] => {
                format!("node {node} is limited to nodes {}", listed(peers, "and"))
            }
            _ => return None,
        })
    }

    fn measure(&self, lab: &Lab, since: Time, figures: &mut Figures) {
        let summary = Summary::of(lab);
        let progress = match summary.progress {
            Progress::NoUpdate => "none",
            Progress::Spreading => "spreading",
            Progress::Complete => "complete",
            Progress::DiedOut => "died-out",
            Progress::Lost => "lost",
        };
        let was_done = summary.reached_all_at.is_some_and(|at| at <= since);
        figures.add("progress", progress, "");
        figures.add("finished", summary.is_finished, "");
        figures.add("finished_earlier", was_done, "");
        figures.add("spread_messages", summary.messages, "");
        if summary.is_finished {
            figures.add("tail_rounds", summary.tail_rounds, "");
        }
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let now = runs.now;
        let mut findings = Vec::from_iter(shortfall(runs).map(|harm| Rank::Harm.says(harm)));
        if now.has("forgotten") {
            findings.push(Rank::Harm.says(
                "an older version overwrites a newer one {forgotten|1: once|2: twice|# times}",
            ));
        }
        let is_over_already = added_verb(runs).is_some() && now.has("finished_earlier");
        match now.text("progress") {
            "none" => findings.push(Rank::Effect.says("there is no update to spread")),
            "complete" if is_over_already => findings.push(Rank::Effect.says(format!(
                "{UPDATE} has already spread, and every live node has it at the end"
            ))),
            "complete" => findings.extend(spread(runs)),
            "died-out" if added_verb(runs).is_some() => {
                findings.push(Rank::Detail.says("the rumour has died out"));
            }
            "died-out" if was_complete(runs) => findings.push(Rank::Detail.says(
                "the nodes send {spread_messages|1: # message|# messages}, where reaching \
                 everyone took {before spread_messages}",
            )),
            "spreading" if !is_over_already && was_complete(runs) => findings.push(
                Rank::Detail
                    .says("before, the spread took {before spread_rounds|1: # round|# rounds}"),
            ),
            _ => {}
        }
        if runs.differs("param.timeout") && runs.differs("timeouts") {
            findings.push(Rank::Detail.says(
                "{timeouts|0: no exchange times|1: # exchange times|# exchanges time} out\
                 {timeouts|0:, where {before timeouts} did before|{instead of timeouts}}",
            ));
        }
        findings
    }

    fn why_idle(&self, param: &str, figures: &Figures) -> Option<&'static str> {
        match param {
            "fanout" if figures.number("param.fanout") >= figures.number("param.nodes") - 1.0 => {
                Some("each node already contacts all the others")
            }
            "hot_rounds" if figures.text("param.mode") == "pull" => {
                Some("nodes that only pull do not spread rumours")
            }
            "timeout" if !figures.has("timeouts") => Some("no exchange times out"),
            _ => None,
        }
    }
}

const UPDATE: &str = "the {updates|1: update|last update}";

fn was_complete(runs: &Runs) -> bool {
    runs.before
        .is_some_and(|before| before.text("progress") == "complete")
}

/// The harm of an update that has not reached every live node.
fn shortfall(runs: &Runs) -> Option<String> {
    let informed = Share {
        part: "informed",
        whole: "nodes_up",
        noun: if runs.now.number("nodes_up") < runs.now.number("param.nodes") {
            "live node"
        } else {
            "node"
        },
    };
    let share = informed.words(runs) + &informed.contrast(runs);
    match runs.now.text("progress") {
        "lost" => Some(format!("no live node is left with {UPDATE}")),
        // It may have died out before the reader's command.
        "died-out" if added_verb(runs).is_none() => {
            Some(format!("the rumour dies out with {UPDATE} on {share}"))
        }
        "died-out" | "spreading" => Some(format!("the run ends with {UPDATE} on only {share}")),
        _ => None,
    }
}

/// The rounds and the messages that it has taken to reach everyone.
fn spread(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let is_comparable = was_complete(runs);
    let contrast = |name: &str| contrast_if(is_comparable, name);
    let everyone = if now.number("nodes_up") < now.number("param.nodes") {
        "every live node"
    } else {
        "everyone"
    };
    let earlier = match runs.before.map(|before| before.text("progress")) {
        Some("spreading" | "died-out") => {
            ", where the earlier run ended with it on {before informed} of {before nodes_up}"
                .to_owned()
        }
        _ => contrast("spread_rounds"),
    };
    let mut findings = vec![Rank::Effect.says(format!(
        "{UPDATE} reaches {everyone} in {{spread_rounds|0: no time|1: # round|# rounds}}{earlier}"
    ))];
    if runs.differs("param.period") {
        findings.push(Rank::Detail.says(format!(
            "the spread lasts {{spread_ms}}{}",
            contrast("spread_ms")
        )));
    } else if now.has("finished")
        && runs.had("finished")
        && runs.differs("param.mode")
        && now.number("nodes_up") >= TAIL_NODES_MIN
    {
        findings.push(Rank::Detail.says(
            "the last tenth need {tail_rounds|0: no extra round\
             {before tail_rounds|0:, as before|, where they needed #}\
             |1: # extra round{instead of tail_rounds}|# extra rounds{instead of tail_rounds}}",
        ));
    }
    findings.push(Rank::Detail.says(format!(
        "including replies, that takes {{spread_messages|1: # message|# messages}}{}",
        contrast("spread_messages")
    )));
    findings
}

#[cfg(test)]
mod tests;
