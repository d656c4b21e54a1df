//! Hashing: how many keys move when the nodes change, and how evenly the nodes share the keys.

#[cfg(test)]
mod tests;

use faultline_systems::sharding::hashing::Strategy;
use faultline_systems::sharding::totals::{Flow, Move, Totals, replication_note};
use faultline_systems::text::{counted, grouped};
use faultline_systems::{Lab, Value};

use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;
use crate::words::instead_of;

/// The fullest node is mentioned as a cost once it holds this multiple of a fair share.
const OVERLOAD_FACTOR: f64 = 1.5;

const MANY_NODES: Changes = Changes::params(&[("nodes", "25")]);
const MODULO: Changes = Changes::params(&[("strategy", "modulo")]);
const ONE_POINT: Changes = Changes::params(&[("virtual_nodes", "1")]);
const NODE_LEAVES: Changes = Changes::params(&[("change", "remove")]);
const REPLICATED: Changes = Changes::params(&[("replicas", "3")]);

const QUESTIONS: &[Question] = &[
    question("the cluster starts with 25 nodes", MANY_NODES),
    question("modulo hashing places the keys", MODULO),
    question("each node has only one point", ONE_POINT),
    question("a node leaves instead of joining", NODE_LEAVES),
    question("every key has 3 replicas", REPLICATED),
];

const fn question(condition: &'static str, change: Changes) -> Question {
    Question {
        condition,
        baseline: Changes::NONE,
        change,
    }
}

pub(super) struct Hashing;

impl Topic for Hashing {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        let text = match (param, value) {
            (_, Value::Int(count)) => {
                let (singular, plural) = match param {
                    "nodes" => ("node", "nodes"),
                    "virtual_nodes" => ("virtual node each", "virtual nodes each"),
                    "keys" => ("key", "keys"),
                    "replicas" => ("replica", "replicas"),
                    _ => return None,
                };
                return Some(counted(count.unsigned_abs(), singular, plural));
            }
            ("strategy", Value::Choice("modulo")) => "modulo hashing",
            ("strategy", Value::Choice("ring")) => "a hash ring",
            ("strategy", Value::Choice("rendezvous")) => "rendezvous hashing",
            ("strategy", Value::Choice("jump")) => "jump hashing",
            ("change", Value::Choice("add")) => "a node joining",
            ("change", Value::Choice("remove")) => "a node leaving",
            ("change", Value::Choice("none")) => "no planned change",
            ("transfer", Value::Choice("acknowledged")) => "acknowledgements",
            ("transfer", Value::Choice("unacknowledged")) => "no acknowledgements",
            _ => return None,
        };
        Some(text.to_owned())
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let now = Totals::of(after.scene());
        let previous = before.map(|lab| Totals::of(lab.scene()));
        let previous = previous.as_ref();
        let Finding { effect, detail } = match (Subject::of(&now, previous), &now.last_move) {
            (Subject::Losses, _) => return losses(&now, previous),
            (Subject::Moves, Some(last_move)) => moves(&now, last_move, previous),
            _ => balance(&now, previous),
        };
        let caveat = unfinished(&now)
            .or_else(|| last_node(after))
            .or_else(|| replication_note(after.scene()))
            .or_else(|| {
                let (previous, lab) = previous.zip(before)?;
                let is_other_setting = lab.values() != after.values();
                storage(&now, previous)
                    .or_else(|| describe_no_change(&now, previous).filter(|_| is_other_setting))
            });
        Finding {
            effect,
            detail: caveat.unwrap_or(detail),
        }
    }
}

/// The figure that a sentence leads with.
enum Subject {
    Losses,
    Moves,
    Balance,
}

impl Subject {
    fn of(now: &Totals, previous: Option<&Totals>) -> Self {
        // If the number of virtual nodes has changed, lead with the balance. They exist to even out
        // the load, and affect the number of moved keys only by chance.
        let has_other_points = previous.is_some_and(|previous| {
            now.virtual_nodes != previous.virtual_nodes && now.strategy == Some(Strategy::Ring)
        });
        if now.lost > 0 || previous.is_some_and(|previous| previous.lost > 0) {
            Self::Losses
        } else if has_other_points || now.last_move.is_none() {
            Self::Balance
        } else {
            Self::Moves
        }
    }
}

fn percent(share: f64) -> String {
    format!("{share:.1}%")
}

/// A count of keys or, with replicas, of copies.
fn count_of_keys(totals: &Totals, count: u64) -> String {
    let singular = if totals.replication == 1 {
        "key"
    } else {
        "copy"
    };
    counted(count, singular, totals.noun())
}

/// The contrast for a count whose noun has just been named.
fn instead_of_count(now: u64, previous: Option<u64>) -> String {
    instead_of(&grouped(now), previous.map(grouped))
}

fn losses(now: &Totals, previous: Option<&Totals>) -> Finding {
    let lost = counted(now.lost, "key is", "keys are");
    let contrast = instead_of_count(now.lost, previous.map(|previous| previous.lost));
    let moved = now.last_move.as_ref().map(|last_move| {
        let share = percent(last_move.percent);
        format!("Of all the {}, {share} reach a new node.", now.noun())
    });
    Finding {
        effect: format!("{lost} lost{contrast}"),
        detail: moved.unwrap_or_default(),
    }
}

fn moves(now: &Totals, last_move: &Move, previous: Option<&Totals>) -> Finding {
    let share = percent(last_move.percent);
    let earlier = previous.and_then(|previous| previous.last_move.as_ref());
    let contrast = instead_of(&share, earlier.map(|earlier| percent(earlier.percent)));
    let flow = match &last_move.flow {
        Flow::AllTo(node) => format!(", all to node {node}"),
        Flow::AllFrom(node) => format!(", all from node {node}"),
        Flow::Other => String::new(),
    };
    // Skip the strategy that the reader has just left, since the contrast already gives its figure.
    let previous_strategy = previous.and_then(|previous| previous.strategy);
    let mut alternatives = last_move.alternatives.iter();
    let alternative = alternatives.rfind(|other| Some(other.strategy) != previous_strategy);
    let alternative = alternative.map(|other| {
        let name = match other.strategy {
            Strategy::Modulo => "Modulo hashing",
            _ => "A hash ring",
        };
        format!("{name} would move {}.", percent(other.percent))
    });
    let load = (alternative.is_none() || now.fullest_over_mean >= OVERLOAD_FACTOR).then(|| {
        let ratio = |totals: &Totals| format!("{:.2}", totals.fullest_over_mean);
        let current = ratio(now);
        let contrast = instead_of(&ratio(now), previous.map(ratio));
        let baseline_name = now.baseline_name();
        format!("The fullest node has {current} times {baseline_name}{contrast}.")
    });
    let details: Vec<String> = alternative.into_iter().chain(load).collect();
    Finding {
        effect: format!("{share} of the {} move{contrast}{flow}", now.noun()),
        detail: details.join(" "),
    }
}

fn balance(now: &Totals, previous: Option<&Totals>) -> Finding {
    let contrast = instead_of_count(now.fullest, previous.map(|previous| previous.fullest));
    let effect = format!(
        "the fullest node has {:.2} times {}: {}{contrast}",
        now.fullest_over_mean,
        now.baseline_name(),
        count_of_keys(now, now.fullest)
    );
    let moved = now.last_move.as_ref();
    let moved = moved.map(|moved| format!("{} of the {} move", percent(moved.percent), now.noun()));
    let other_ring = previous
        .filter(|previous| previous.points > 0 && previous.virtual_nodes != now.virtual_nodes);
    let earlier_points = other_ring.map(|previous| previous.points);
    let detail = match (earlier_points, moved) {
        (Some(earlier), moved) if now.points > 0 => format!(
            "Clients store {} instead of {}{}.",
            counted(now.points, "point", "points"),
            grouped(earlier),
            moved.map_or_else(String::new, |moved| format!(", and {moved}"))
        ),
        (_, Some(moved)) => format!("{moved}."),
        (_, None) => "No node joins or leaves, so no key changes owner.".to_owned(),
    };
    Finding { effect, detail }
}

fn last_node(lab: &Lab) -> Option<String> {
    let values = lab.values();
    let is_refused = values.int("nodes") == 1 && values.choice("change") == "remove";
    (is_refused && lab.commands().is_empty()).then(|| "The last node cannot leave.".to_owned())
}

fn unfinished(now: &Totals) -> Option<String> {
    let verb = if now.misplaced == 1 { "is" } else { "are" };
    let misplaced = count_of_keys(now, now.misplaced);
    (now.misplaced > 0).then(|| format!("When the run ends, {misplaced} {verb} still misplaced."))
}

/// Describes how many copies the nodes store, if the number of replicas has changed.
fn storage(now: &Totals, previous: &Totals) -> Option<String> {
    (now.replication != previous.replication).then(|| {
        let contrast = instead_of_count(now.stored, Some(previous.stored));
        format!(
            "The nodes store {}{contrast}.",
            count_of_keys(now, now.stored)
        )
    })
}

/// The sentence for a change that affected neither the moved keys nor the load. It says what did
/// change, or what else to try.
fn describe_no_change(now: &Totals, previous: &Totals) -> Option<String> {
    let figures = |totals: &Totals| {
        let moved = totals
            .last_move
            .as_ref()
            .map(|moved| percent(moved.percent));
        (totals.fullest, totals.stored, totals.points, moved)
    };
    if figures(now) != figures(previous) {
        return None;
    }
    let duration = |totals: &Totals| {
        let moved = totals
            .last_move
            .as_ref()
            .filter(|_| totals.misplaced == 0)?;
        Some(format!("{:.1}\u{a0}s", moved.duration.as_secs_f64()))
    };
    Some(match (duration(now), duration(previous)) {
        _ if now.virtual_nodes != previous.virtual_nodes => {
            "Only a hash ring has virtual nodes.".to_owned()
        }
        (Some(current), Some(earlier)) if current != earlier => {
            format!("The move takes {current} instead of {earlier}.")
        }
        _ => {
            "This setting affects neither the moves nor the load. Try another strategy.".to_owned()
        }
    })
}
