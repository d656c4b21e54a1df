//! The bully election: who takes over, how long that takes, and when several nodes lead.

use faultline_design::value::{number_text, time_text};
use faultline_sim::Span;
use faultline_systems::bully::Summary;
use faultline_systems::panels::seconds;
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};

use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;
use crate::words::{Readings, instead_of};

const SECOND_CRASH: Changes = Changes::commands(&[(8_000, "crash 4")]);
const SHORT_TIMEOUT: Changes = Changes::params(&[("timeout", "300ms")]);
const LONG_TIMEOUT: Changes = Changes::params(&[("timeout", "3s")]);
const THREE_NODES: Changes = Changes::params(&[("nodes", "3")]);
const NINE_NODES: Changes = Changes::params(&[("nodes", "9")]);
const PARTITION: Changes = Changes::commands(&[(1_000, "partition 1,2|3,4,5")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "the next leader crashes too",
        baseline: Changes::NONE,
        change: SECOND_CRASH,
    },
    Question {
        condition: "the timeout is below a round trip",
        baseline: Changes::NONE,
        change: SHORT_TIMEOUT,
    },
    Question {
        condition: "the timeout is three times as long",
        baseline: Changes::NONE,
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
            _ => return None,
        })
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let now = Summary::of(after);
        let previous = before.map(Summary::of);
        if now.is_split() {
            return Finding {
                effect: split(&now, previous, Readings::of(after).count("leaders")),
                detail: why_split(after),
            };
        }
        let differs =
            |name| before.is_some_and(|lab| lab.values().get(name) != after.values().get(name));
        let detail = if differs("poll_every") {
            let sent = |lab: &Lab| Readings::of(lab).count("messages_sent");
            let contrast = instead_of(&grouped(sent(after)), before.map(|lab| grouped(sent(lab))));
            format!(
                "Including pings, the nodes send {}{contrast}.",
                messages(sent(after))
            )
        } else if let Some(previous) = previous.filter(Summary::is_split) {
            let current = duration(now.several);
            let earlier = duration(previous.several);
            let contrast = instead_of(&current, Some(earlier));
            format!("The time with several leaders is {current}{contrast}.")
        } else {
            cost(&now, previous)
        };
        Finding {
            effect: describe_succession(&now, previous),
            detail,
        }
    }
}

/// A time as the headline shows it.
fn duration(span: Span) -> String {
    if span == Span::ZERO {
        "0 s".to_owned()
    } else {
        seconds(span)
    }
}

fn messages(count: u64) -> String {
    counted(count, "message", "messages")
}

fn split(now: &Summary, previous: Option<Summary>, final_leaders: u64) -> String {
    let total = duration(now.several);
    let contrast = instead_of(&total, previous.map(|previous| duration(previous.several)));
    match now.most_leaders {
        ..=2 => format!("2 nodes lead at once, for a total of {total}{contrast}"),
        max_leaders if (2..max_leaders.into()).contains(&final_leaders) => format!(
            "several nodes lead for a total of {total}{contrast}, and {final_leaders} still do at \
             the end"
        ),
        max_leaders => {
            format!("up to {max_leaders} nodes lead at once, for a total of {total}{contrast}")
        }
    }
}

fn why_split(lab: &Lab) -> String {
    // A message takes up to 1.5 times the mean latency, so a round trip takes up to 3 times.
    let round_trip = lab.values().span("latency") * 3;
    if lab.values().span("timeout") < round_trip {
        let round_trip = time_text(round_trip);
        format!("A round trip can take {round_trip}, so live nodes are taken for dead.")
    } else if lab.kernel().network().is_partitioned() {
        "Each side of the partition elects its own highest node.".to_owned()
    } else {
        "A node that hears from no higher one takes over, even if one is alive.".to_owned()
    }
}

fn describe_succession(now: &Summary, previous: Option<Summary>) -> String {
    let total = duration(now.leaderless);
    let earlier = previous.map(|previous| previous.leaderless);
    let earlier = earlier.filter(|span| *span > Span::ZERO);
    let contrast = instead_of(&total, earlier.map(duration));
    match (now.leader, now.takeover) {
        (None, _) => format!("no node leads at the end, after {total} without a leader{contrast}"),
        (Some(_), None) => "the cluster is never without a leader".to_owned(),
        (Some(_), Some(takeover)) => {
            let leader = takeover.leader;
            let gap = duration(takeover.gap);
            let verb = if takeover.is_return {
                "leads again"
            } else {
                "takes over"
            };
            if gap == total {
                format!("node {leader} {verb} after {gap}{contrast}")
            } else {
                format!(
                    "node {leader} {verb} after {gap}, which makes {total} without a leader{contrast}"
                )
            }
        }
    }
}

fn cost(now: &Summary, previous: Option<Summary>) -> String {
    match now.takeover {
        _ if now.leader.is_none() => String::new(),
        Some(takeover) if takeover.is_return => "No other node replaced it in time.".to_owned(),
        Some(takeover) => {
            let earlier = previous
                .and_then(|previous| previous.takeover)
                .filter(|previous| !previous.is_return);
            let earlier = earlier.map(|previous| grouped(previous.messages));
            let contrast = instead_of(&grouped(takeover.messages), earlier);
            let returning_leader = now.leader.filter(|leader| *leader > takeover.leader);
            let follow_up =
                returning_leader.map(|leader| format!(" Node {leader} later takes the lead back."));
            format!(
                "That election takes {}{contrast}.{}",
                messages(takeover.messages),
                follow_up.unwrap_or_default()
            )
        }
        None => {
            let earlier = previous.map(|previous| grouped(previous.election_messages));
            let contrast = instead_of(&grouped(now.election_messages), earlier);
            let sent = messages(now.election_messages);
            format!("Elections take {sent}{contrast}. Crash the leader to time a takeover.")
        }
    }
}

#[cfg(test)]
mod tests;
