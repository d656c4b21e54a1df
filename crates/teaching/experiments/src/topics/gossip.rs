//! Gossip: how many rounds an update takes to reach everyone, and how many messages.

use faultline_design::value::number_text;
use faultline_systems::gossip::{Progress, Summary};
use faultline_systems::panels::seconds;
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};

use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;
use crate::words::instead_of;

const THOUSAND_NODES: Changes = Changes::params(&[("nodes", "1000")]);
const FANOUT_OF_TWO: Changes = Changes::params(&[("fanout", "2")]);
const HALF_LOST: Changes = Changes::commands(&[(0, "loss 50")]);
const PUSH_PULL: Changes = Changes::params(&[("mode", "push-pull")]);
const SHORT_RUMOURS: Changes = Changes::params(&[("hot_rounds", "2")]);

const QUESTIONS: &[Question] = &[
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
const TAIL_NODES_MIN: u32 = 20;

pub(super) struct Gossip;

impl Topic for Gossip {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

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
            ("lockstep", Value::Bool(true)) => "rounds in lockstep".to_owned(),
            ("lockstep", _) => "independent rounds".to_owned(),
            _ => return None,
        })
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let now = Summary::of(after);
        let previous = before.map(Summary::of);
        let differs =
            |name| before.is_some_and(|lab| lab.values().get(name) != after.values().get(name));
        let finished = previous.filter(|previous| previous.is_finished);
        let detail = match finished {
            _ if !now.is_finished => shortfall(&now, finished),
            _ if previous == Some(now) => no_change(after).to_owned(),
            Some(previous) if differs("period") => {
                let elapsed = seconds(now.elapsed);
                let contrast = instead_of(&elapsed, Some(seconds(previous.elapsed)));
                format!(
                    "Those rounds last {elapsed}{contrast}. {}",
                    cost(&now, finished)
                )
            }
            Some(previous) if differs("mode") && now.live >= TAIL_NODES_MIN => {
                format!("{} {}", tail(&now, &previous), cost(&now, finished))
            }
            _ => cost(&now, finished),
        };
        Finding {
            effect: effect(&now, previous, after),
            detail,
        }
    }
}

fn rounds(count: u64) -> String {
    counted(count, "round", "rounds")
}

fn effect(now: &Summary, previous: Option<Summary>, lab: &Lab) -> String {
    let informed = grouped(now.informed.into());
    let share = format!(
        "{informed} of {}",
        counted(now.live.into(), "node", "nodes")
    );
    let earlier = previous.filter(|previous| previous.progress != Progress::NoUpdate);
    if now.is_finished {
        let has_crashes = i64::from(now.live) < lab.values().int("nodes");
        let everyone = if has_crashes {
            "every live node"
        } else {
            "everyone"
        };
        let contrast = match earlier {
            Some(previous) if previous.informed < previous.live => {
                let missed = counted((previous.live - previous.informed).into(), "node", "nodes");
                format!(", where before it missed {missed}")
            }
            _ => {
                let finished = earlier.filter(|previous| previous.is_finished);
                instead_of(
                    &grouped(now.rounds),
                    finished.map(|previous| grouped(previous.rounds)),
                )
            }
        };
        return format!(
            "the update reaches {everyone} in {}{contrast}",
            rounds(now.rounds)
        );
    }
    let reached = earlier
        .filter(|previous| previous.live == now.live)
        .map(|previous| {
            if previous.informed == previous.live && now.informed < now.live {
                "all of them".to_owned()
            } else {
                grouped(previous.informed.into())
            }
        });
    let contrast = instead_of(&informed, reached);
    match now.progress {
        Progress::NoUpdate => "there is no update to spread".to_owned(),
        Progress::Lost => "the update is lost, because no live node has it".to_owned(),
        Progress::DiedOut => format!("the rumour dies out after reaching {share}{contrast}"),
        Progress::Spreading | Progress::Complete => {
            format!("the run ends with the update on {share}{contrast}")
        }
    }
}

fn cost(now: &Summary, previous: Option<Summary>) -> String {
    let earlier = previous.map(|previous| grouped(previous.messages));
    let contrast = instead_of(&grouped(now.messages), earlier);
    format!(
        "Including replies, that takes {}{contrast}.",
        counted(now.messages, "message", "messages")
    )
}

fn tail(now: &Summary, previous: &Summary) -> String {
    let need = match (now.tail_rounds, previous.tail_rounds) {
        (0, 0) => "no extra round, as before".to_owned(),
        (0, earlier) => format!("no extra round, where they needed {earlier}"),
        (extra, earlier) => {
            let contrast = instead_of(&grouped(extra), Some(grouped(earlier)));
            counted(extra, "extra round", "extra rounds") + &contrast
        }
    };
    format!("The last tenth need {need}.")
}

/// The detail for an update that has not reached everyone.
fn shortfall(now: &Summary, finished: Option<Summary>) -> String {
    let messages = counted(now.messages, "message", "messages");
    match (now.progress, finished) {
        (Progress::NoUpdate, _) => "Update a node to start one.".to_owned(),
        (Progress::Lost | Progress::Complete, _) => String::new(),
        (Progress::DiedOut, Some(previous)) => format!(
            "That takes {messages}, where reaching everyone took {}.",
            grouped(previous.messages)
        ),
        (Progress::DiedOut, None) => {
            format!("That takes {messages}. Anti-entropy would carry on where the rumour stops.")
        }
        (Progress::Spreading, Some(previous)) => {
            format!(
                "Before, it reached everyone in {}.",
                rounds(previous.rounds)
            )
        }
        (Progress::Spreading, None) => "Play on to see whether it reaches the rest.".to_owned(),
    }
}

fn no_change(lab: &Lab) -> &'static str {
    if lab.values().int("fanout") >= lab.values().int("nodes") - 1 {
        "Each node already contacts all the others, so try more nodes."
    } else {
        "The cost is the same too. Try another fanout or mode, or lose some messages."
    }
}

#[cfg(test)]
mod tests;
