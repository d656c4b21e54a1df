//! The bully election: who takes over, how long that takes, and when several nodes lead.

use faultline_design::value::number_text;
use faultline_sim::Time;
use faultline_systems::bully::{Summary, Takeover};
use faultline_systems::{Lab, Value};

use super::shares::{Share, added_verb};
use super::{Finding, Rank, Runs, Topic};
use crate::question::Changes;
use crate::{Figures, Question};

const CRASH: Changes = Changes::commands(&[(4_000, "crash leader")]);
const SECOND_CRASH: Changes = Changes::commands(&[(8_000, "crash 4")]);
const SHORT_TIMEOUT: Changes = Changes::params(&[("timeout", "300ms")]);
const LONG_TIMEOUT: Changes = Changes::params(&[("timeout", "3s")]);
const THREE_NODES: Changes = Changes {
    params: &[("nodes", "3")],
    ..CRASH
};
const NINE_NODES: Changes = Changes::params(&[("nodes", "9")]);
const PARTITION: Changes = Changes::commands(&[(1_000, "partition 1,2|3,4,5")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "two leaders crash in a row",
        baseline: CRASH,
        change: SECOND_CRASH,
    },
    Question {
        condition: "the timeout is below a round trip",
        baseline: Changes::NONE,
        change: SHORT_TIMEOUT,
    },
    Question {
        condition: "the timeout is three times as long",
        baseline: CRASH,
        change: LONG_TIMEOUT,
    },
    Question {
        condition: "there are 9 nodes instead of 3",
        baseline: THREE_NODES,
        change: NINE_NODES,
    },
    Question {
        condition: "the network splits in two",
        baseline: Changes::NONE,
        change: PARTITION,
    },
];

pub(super) struct Bully;

impl Topic for Bully {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        let number = number_text(value);
        Some(match param {
            "nodes" => format!("{number} nodes"),
            "timeout" => format!("a timeout of {number}"),
            "poll_every" => format!("a ping every {number}"),
            "latency" => format!("a latency of {number}"),
            "coordinator_wait" => format!("a wait of {number} for the winner"),
            "polls_ask" if value == Value::Choice("life") => {
                "pings that check only for life".into()
            }
            "polls_ask" => "pings that check leadership".into(),
            "trouble" => match value {
                Value::Choice("slow-link") => "slow links to the highest node".into(),
                Value::Choice("lost-answers") => "a link that loses replies to node 1".into(),
                _ => "no network fault".into(),
            },
            _ => return None,
        })
    }

    fn measure(&self, lab: &Lab, since: Time, figures: &mut Figures) {
        let summary = Summary::of(lab);
        let has_later_election = summary.last_election.is_some_and(|at| at >= since);
        figures.add("election_follows", has_later_election, "");
        figures.add("election_messages", summary.election_messages, "");
        figures.add("false_alarms", summary.false_alarms, "");
        figures.add("leaders_apart", summary.are_leaders_apart, "");
        let takeover = match since {
            Time::ZERO => summary.takeover,
            _ => Takeover::following(lab, since),
        };
        if let Some(takeover) = takeover {
            figures.add("successor", takeover.leader, "");
            figures.add("successor_returned", takeover.is_return, "");
            figures.add("takeover_ms", takeover.gap, "ms");
            figures.add("takeover_messages", takeover.messages, "");
        }
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let now = runs.now;
        let mut findings = harms(runs);
        let is_split = is_split(now);
        if added_verb(runs).is_some() && !now.has("election_follows") {
            findings.push(
                Rank::Effect
                    .says("no election follows{leaders|1:, and node {leader} stays leader|}"),
            );
            return findings;
        }
        if is_split && now.has("leaders_apart") {
            findings.push(Rank::Detail.says("each side of the partition has a leader of its own"));
        } else if is_split
            && now.has("false_alarms")
            && (runs.before.is_none() || runs.differs("false_alarms"))
        {
            findings.push(Rank::Detail.says(
                "{false_alarms|1: once|2: twice|on # occasions}, a node takes over because a live, \
                 higher one does not answer in time",
            ));
        }
        // Amid a split, a quick takeover would read as good news.
        let is_overshadowed = added_verb(runs).is_none()
            && now.number("two_leaders_ms") > now.number("leaderless_ms");
        if now.has("successor") && !is_overshadowed {
            findings.extend(succession(runs));
        } else if findings.is_empty() {
            findings.push(Rank::Effect.says(if now.has("leaderless_ms") {
                "the cluster spends {leaderless_ms} without a leader{instead of leaderless_ms}"
            } else if now.has("two_leaders_ms") {
                "node {leader} leads in the end"
            } else if added_verb(runs).is_some() {
                "node {leader} stays leader"
            } else {
                "node {leader} leads throughout"
            }));
        }
        if !is_split && runs.differs("two_leaders_ms") {
            findings.push(Rank::Detail.says(if now.has("two_leaders_ms") {
                "leaders overlap for {two_leaders_ms}{instead of two_leaders_ms}"
            } else {
                "leaders never overlap, where they did for {before two_leaders_ms} before"
            }));
        }
        if runs.differs("param.poll_every") {
            findings.push(Rank::Effect.says(
                "including pings, the nodes send {messages_sent} messages{instead of messages_sent}",
            ));
        } else if !now.has("successor") && !is_split && now.has("leaders") {
            findings.push(Rank::Detail.says(
                "elections take {election_messages|1: # message|# messages} in all\
                 {instead of election_messages}",
            ));
        }
        findings
    }

    fn why_idle(&self, param: &str, figures: &Figures) -> Option<&'static str> {
        let is_agreed = figures.number("followers") == figures.number("nodes_up");
        let is_stable = is_agreed && !figures.has("leaderless_ms") && !figures.has("false_alarms");
        let is_about_failure = matches!(param, "timeout" | "coordinator_wait" | "polls_ask");
        (is_about_failure && is_stable).then_some("the leader never has to be replaced")
    }
}

/// Whether several leaders are the story of a run, and not just an overlap as one hands over.
fn is_split(now: &Figures) -> bool {
    let longest_handover = now.number("leaderless_ms").min(now.number("param.timeout"));
    now.number("leaders") > 1.0 || now.number("two_leaders_ms") > longest_handover
}

fn harms(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let mut harms = Vec::new();
    if is_split(now) {
        let contrast = if runs.had("two_leaders_ms") {
            "{instead of two_leaders_ms}"
        } else {
            ""
        };
        // The peak may have come before the reader's command.
        let leaders = if added_verb(runs).is_some() && !runs.differs("leaders_max") {
            "{leaders_max|2: two|several}"
        } else {
            "{leaders_max|2: two|up to #}"
        };
        let ending = match now.number("leaders_max") {
            2.0 => "{leaders|2:, and still do at the end|}",
            _ => "{leaders|<2:|2:, and two still do at the end|, and # still do at the end}",
        };
        harms.push(format!(
            "{leaders} nodes lead at once, for a total of {{two_leaders_ms}}{contrast}{ending}"
        ));
    }
    let followers = Share {
        part: "followers",
        whole: "nodes_up",
        noun: "running node",
    };
    if !now.has("leaders") {
        let template = "the run ends with no leader, and has had none for a total of \
                        {leaderless_ms}{instead of leaderless_ms}";
        harms.push(template.to_owned());
    } else if now.number("leaders") == 1.0 && now.number("followers") < now.number("nodes_up") {
        harms.push(format!(
            "the run ends with only {} recognising node {{leader}} as leader",
            followers.words(runs)
        ));
    }
    harms
        .into_iter()
        .map(|harm| Rank::Harm.says(harm))
        .collect()
}

/// Who takes over, and what that costs.
fn succession(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let total = if now.number("takeover_ms") < now.number("leaderless_ms") && now.has("leaders") {
        ", which makes {leaderless_ms} without a leader"
    } else {
        ""
    };
    let contrast = if runs.had("leaderless_ms") && now.has("leaders") {
        "{instead of leaderless_ms}"
    } else {
        ""
    };
    let mut findings = vec![Rank::Effect.says(format!(
        "node {{successor}} {{successor_returned|0: takes over|leads again}} after \
         {{takeover_ms}}{total}{contrast}"
    ))];
    if now.has("successor_returned") {
        findings.push(Rank::Detail.says("no other node has replaced it by then"));
        return findings;
    }
    // A short timeout sets off one election after another, so none of them has a cost of its own.
    if !is_split(now) && !runs.differs("param.poll_every") {
        findings.push(Rank::Detail.says(format!(
            "that election takes {{takeover_messages|1: # message|# messages}}{}",
            if runs.had("successor_returned") {
                ""
            } else {
                "{instead of takeover_messages}"
            }
        )));
    }
    if now.number("leaders") == 1.0 && now.number("leader") > now.number("successor") {
        findings.push(Rank::Detail.says("node {leader} takes the lead later"));
    }
    findings
}

#[cfg(test)]
mod tests;
