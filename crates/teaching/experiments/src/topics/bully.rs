//! The bully election: who takes over, how long that takes, and when several nodes lead.

use faultline_sim::Time;
use faultline_studio::design::value::number_text;
use faultline_systems::bully::{Summary, Takeover};
use faultline_systems::{Lab, Value};

use super::shares::{Share, added_verb};
use super::{Finding, Rank, Runs, Topic, contrast_if};
use crate::cause::Cause;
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

pub(super) const QUESTIONS: &[Question] = &[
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

const SUCCESSION: &str =
    "node {successor} {successor_returned|0: takes over|leads again} after {takeover_ms}";

pub(super) struct Bully;

impl Topic for Bully {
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
        add_later_figures(lab, since, figures);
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
        if was_split(runs) {
            return after_split(runs);
        }
        let is_split = is_split(now);
        let mut findings = Vec::from_iter(is_split.then(|| overlap(runs)));
        findings.extend(disagreement(runs));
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

/// Divides the run at the reader's action, by replaying a copy up to that.
fn add_later_figures(lab: &Lab, since: Time, figures: &mut Figures) {
    let Some(just_before) = since.as_nanos().checked_sub(1) else {
        return;
    };
    let mut copy = lab.untraced();
    copy.seek(Time::from_nanos(just_before).min(lab.now()), u64::MAX);
    let metrics = copy.metrics().into_iter();
    for (_, count) in metrics.filter(|(name, _)| **name == *"leaders") {
        figures.add("leaders_already", count, "");
    }
    copy.seek(since.min(lab.now()), u64::MAX);
    let [earlier, whole] = [&copy, lab].map(Summary::of);
    figures.add(
        "later_leaderless_ms",
        whole.leaderless - earlier.leaderless,
        "ms",
    );
    figures.add(
        "later_two_leaders_ms",
        whole.several - earlier.several,
        "ms",
    );
}

/// Whether the cluster had split before the reader acted, so that the run's totals would mislead.
fn was_split(runs: &Runs) -> bool {
    let now = runs.now;
    // A command that was moved to a later time changes the run from its old time on.
    let starts_at_command = runs.cause.is_some_and(
        |cause| matches!(cause, Cause::Added(command, _) if command.at == cause.time().as_nanos()),
    );
    if !starts_at_command || now.get("leaders_already").is_none() {
        return false;
    }
    let earlier = |name: &str| now.number(name) - now.number(&format!("later_{name}"));
    let longest_handover = earlier("leaderless_ms").min(now.number("param.timeout"));
    now.number("leaders_already") > 1.0 || earlier("two_leaders_ms") > longest_handover
}

/// Describes only the part of the run that follows a command.
fn after_split(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let overlap = "later_two_leaders_ms";
    let contrast = runs.contrast_if_had("later_two_leaders_ms");
    let mut findings = Vec::new();
    if now.has(overlap) {
        findings.push(Rank::Harm.says(format!(
            "{{leaders_already|<2: leaders overlap again, for|2: two nodes already lead, and \
             leaders overlap for another|# nodes already lead, and leaders overlap for another}} \
             {{{overlap}}}{contrast}"
        )));
    } else if now.number("leaders_already") > 1.0 || runs.had(overlap) {
        findings.push(Rank::Effect.says(
            "leaders {leaders_already|<2: do not overlap again|stop overlapping}\
             {before later_two_leaders_ms|0:|, where before they did for another #}",
        ));
    }
    findings.extend(disagreement(runs));
    if now.has("successor") {
        findings.push(Rank::Effect.says(SUCCESSION));
    } else if now.has("leaders") && runs.differs("later_leaderless_ms") {
        findings.push(Rank::Effect.says(
            "from then on, the cluster spends {later_leaderless_ms} without a leader\
             {instead of later_leaderless_ms}",
        ));
    } else if !now.has("election_follows") && now.number("leaders") <= 1.0 {
        findings.push(Rank::Effect.says("no election follows"));
    }
    let is_named = now.has("successor") && now.number("successor") == now.number("leader");
    let is_agreed = now.has("leaders") && now.number("followers") == now.number("nodes_up");
    if now.number("leaders") > 1.0 {
        findings.push(Rank::Harm.says("the run ends with {leaders} leaders{instead of leaders}"));
    } else if is_agreed && !is_named {
        findings.push(Rank::Effect.says("node {leader} leads in the end"));
    }
    findings
}

/// Whether several leaders are the story of a run, and not just an overlap as one hands over.
fn is_split(now: &Figures) -> bool {
    let longest_handover = now.number("leaderless_ms").min(now.number("param.timeout"));
    now.number("leaders") > 1.0 || now.number("two_leaders_ms") > longest_handover
}

/// The harm of several leaders, over the whole run.
fn overlap(runs: &Runs) -> Finding {
    let contrast = runs.contrast_if_had("two_leaders_ms");
    // The peak may have come before the reader's command.
    let leaders = if added_verb(runs).is_some() && !runs.differs("leaders_max") {
        "{leaders_max|2: two|several}"
    } else {
        "{leaders_max|2: two|up to #}"
    };
    let ending = match runs.now.number("leaders_max") {
        2.0 => "{leaders|2:, and still do at the end|}",
        _ => "{leaders|<2:|2:, and two still do at the end|, and # still do at the end}",
    };
    Rank::Harm.says(format!(
        "{leaders} nodes lead at once, for a total of {{two_leaders_ms}}{contrast}{ending}"
    ))
}

/// The harm of a run that ends with no leader, or with one that some nodes do not follow.
fn disagreement(runs: &Runs) -> Option<Finding> {
    let now = runs.now;
    let followers = Share {
        part: "followers",
        whole: "nodes_up",
        noun: "running node",
    };
    let template = match now.number("leaders") {
        0.0 => "the run ends with no leader, and has had none for a total of \
                {leaderless_ms}{instead of leaderless_ms}"
            .to_owned(),
        1.0 if now.number("followers") < now.number("nodes_up") => format!(
            "the run ends with only {} recognising node {{leader}} as leader",
            followers.words(runs)
        ),
        _ => return None,
    };
    Some(Rank::Harm.says(template))
}

/// Who takes over, and what that costs.
fn succession(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let total = if now.number("takeover_ms") < now.number("leaderless_ms") && now.has("leaders") {
        ", which makes {leaderless_ms} without a leader"
    } else {
        ""
    };
    let contrast = contrast_if(
        runs.had("leaderless_ms") && now.has("leaders"),
        "leaderless_ms",
    );
    let mut findings = vec![Rank::Effect.says(format!("{SUCCESSION}{total}{contrast}"))];
    if now.has("successor_returned") {
        findings.push(Rank::Detail.says("no other node has replaced it by then"));
        return findings;
    }
    // A short timeout sets off one election after another, so none of them has a cost of its own.
    if !is_split(now) && !runs.differs("param.poll_every") {
        findings.push(Rank::Detail.says(format!(
            "that election takes {{takeover_messages|1: # message|# messages}}{}",
            contrast_if(!runs.had("successor_returned"), "takeover_messages")
        )));
    }
    if now.number("leaders") == 1.0 && now.number("leader") > now.number("successor") {
        findings.push(Rank::Detail.says("node {leader} takes the lead later"));
    }
    findings
}

#[cfg(test)]
mod tests;
