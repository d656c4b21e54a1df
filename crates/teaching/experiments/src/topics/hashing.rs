//! Hashing: how many keys move when the nodes change, and how evenly the nodes share the keys.

mod serving;
#[cfg(test)]
mod tests;

use std::cmp::Ordering;

use faultline_sim::Time;
use faultline_studio::design::value::number_text;
use faultline_systems::sharding::hashing::Strategy;
use faultline_systems::sharding::known::KnownHash;
use faultline_systems::sharding::totals::{Flow, Totals};
use faultline_systems::text::counted;
use faultline_systems::{Lab, Value};

use super::requests::exact;
use super::shares::{Share, added_verb};
use super::{Finding, Rank, Runs, Topic, contrast_if};
use crate::question::Changes;
use crate::{Figures, Question};

/// The fullest node is mentioned as a cost once it holds this multiple of a fair share.
const OVERLOAD_FACTOR: f64 = 1.5;

const MANY_NODES: Changes = Changes::params(&[("nodes", "25")]);
const MODULO: Changes = Changes::params(&[("strategy", "modulo")]);
const ONE_POINT: Changes = Changes::params(&[("virtual_nodes", "1")]);

pub(super) const QUESTIONS: &[Question] = &[
    question("the cluster starts with 25 nodes", MANY_NODES),
    question("modulo hashing places the keys", MODULO),
    question("each node has only one point", ONE_POINT),
    serving::TWO_CRASHES,
    serving::HOT_KEY,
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
    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        let text = match (param, value) {
            ("lookups_per_s", Value::Int(0)) => "no lookups",
            ("hot_percent", Value::Int(0)) => "no hot key",
            ("hot_percent", Value::Int(percent)) => {
                return Some(format!("{percent}% of the lookups on one key"));
            }
            ("load_bound", Value::Float(0.0)) => "no load bound",
            ("load_bound", _) => return Some(format!("a load bound of {}", number_text(value))),
            (_, Value::Int(count)) => {
                let (singular, plural) = match param {
                    "nodes" => ("node", "nodes"),
                    "virtual_nodes" => ("virtual node each", "virtual nodes each"),
                    "keys" => ("key", "keys"),
                    "replicas" => ("replica", "replicas"),
                    "replicas_needed" => ("replica needed", "replicas needed"),
                    "lookups_per_s" => ("lookup a second", "lookups a second"),
                    _ => return None,
                };
                return Some(counted(count.unsigned_abs(), singular, plural));
            }
            ("transfer_gap", _) => {
                return Some(format!("{} between transfers", number_text(value)));
            }
            ("hash", Value::Choice(name)) => {
                let title = KnownHash::from_name(name).map(KnownHash::title);
                return Some(title.map_or("the default hash".into(), |title| {
                    format!("{title} as the hash")
                }));
            }
            ("picture", Value::Choice(name)) => return Some(format!("the {name} picture")),
            ("strategy", Value::Choice("modulo")) => "modulo hashing",
            ("strategy", Value::Choice("ring")) => "a hash ring",
            ("strategy", Value::Choice("rendezvous")) => "rendezvous hashing",
            ("strategy", Value::Choice("jump")) => "jump hashing",
            ("change", Value::Choice("add")) => "a node joining",
            ("change", Value::Choice("remove")) => "a node leaving",
            ("change", Value::Choice("none")) => "no planned change",
            ("transfer", Value::Choice("acknowledged")) => "acknowledged transfers",
            ("transfer", Value::Choice("unacknowledged")) => "unacknowledged transfers",
            _ => return None,
        };
        Some(text.to_owned())
    }

    fn event(&self, command: &[&str]) -> Option<String> {
        Some(match command {
            ["add", node] => format!("node {node} joins"),
            ["remove", node] => format!("node {node} leaves"),
            ["weight", node, weight] => format!("node {node} gets a weight of {weight}"),
            ["lookup", key @ ..] => format!("the client looks up {}", key.join(" ")),
            ["locate", key @ ..] => format!("{} is located", key.join(" ")),
            ["rate", "0"] => "the client stops looking up keys".to_owned(),
            ["rate", rate] => format!(
                "the lookup rate becomes {} a second",
                exact(rate.parse().ok()?)
            ),
            _ => return None,
        })
    }

    fn measure(&self, lab: &Lab, since: Time, figures: &mut Figures) {
        let totals = Totals::of(lab.scene());
        let count = |name| figures.number(name) as u64;
        let failed = count("lookups_missed") + count("lookups_unanswered");
        figures.add("lookups", count("lookups_ok") + failed, "");
        figures.add("lookups_failed", failed, "");
        figures.add("keys_unrecoverable", totals.lost, "");
        figures.add("keys_unreachable", totals.unreachable, "");
        figures.add("copies_awaited", totals.awaited, "");
        figures.add("client_stopped", totals.is_client_stopped, "");
        figures.add("members", totals.members, "");
        figures.add("points", totals.points, "");
        figures.add("replication", totals.replication, "");
        figures.add("weighted", totals.is_weighted, "");
        let copies = totals.replication * figures.number("keys_total") as usize;
        figures.add("copies", copies, "");
        if let Some(is_found) = totals.is_found {
            figures.add("lookup_found", is_found, "");
        }
        serving::measure(lab, figures);
        let Some(last_move) = totals.last_move else {
            return;
        };
        let order = match last_move.at.cmp(&since) {
            Ordering::Less => "earlier",
            Ordering::Equal => "same",
            Ordering::Greater => "later",
        };
        figures.add("change_order", order, "");
        figures.add("change_at_ms", last_move.at.since(Time::ZERO), "ms");
        figures.add("reassigned_percent", last_move.percent, "%");
        match last_move.flow {
            Flow::AllTo(node) => figures.add("only_receiver", node.as_str(), ""),
            Flow::AllFrom(node) => figures.add("only_sender", node.as_str(), ""),
            Flow::Other => {}
        }
        for other in last_move.alternatives {
            let name = match other.strategy {
                Strategy::Modulo => "modulo_percent",
                _ => "ring_percent",
            };
            figures.add(name, other.percent, "%");
        }
    }

    fn is_outcome(&self, figure: &str) -> bool {
        !["ring_percent", "modulo_percent", "busiest_has_hot_key"].contains(&figure)
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let now = runs.now;
        let has_move = now.get("reassigned_percent").is_some();
        let verb = added_verb(runs);
        // A change that came before the reader's command is not its result.
        let is_about_move = has_move && (verb.is_none() || now.text("change_order") != "earlier");
        let mut findings = harms(runs, is_about_move);
        let is_harmless = findings.is_empty();
        findings.extend(recoveries(runs));
        if verb == Some("lookup")
            && runs
                .before
                .is_some_and(|run| run.text("lookup_key").is_empty())
        {
            findings.push(Rank::Effect.says(match now.get("lookup_found") {
                Some(_) => "{lookup_found|0: the key is not found|it finds the key}",
                None => "that lookup gets no answer",
            }));
            return findings;
        }
        findings.extend(serving::availability(runs));
        if serving::is_about_requests(runs) {
            findings.extend(serving::requests(runs));
            return findings;
        }
        let is_about_lookups = verb == Some("rate") || runs.differs("param.lookups_per_s");
        if is_about_lookups && now.has("lookups") {
            let lookups = if now.has("lookups_failed") {
                LOOKUPS.clause(runs, "misses its key", "miss their key")
            } else {
                "{lookups|1: the only lookup finds its key|2: both lookups find their key\
                          |all # lookups find their key}"
                    .to_owned()
            };
            findings.extend(is_harmless.then(|| Rank::Effect.says(lookups)));
            return findings;
        }
        // The keys that cannot be read matter more than those that have moved.
        if serving::lacks_quorum(now) {
            return findings;
        }
        if verb.is_some() && !is_about_move {
            let reachable = Rank::Effect.says("every key can still be reached");
            findings.extend((is_harmless && findings.is_empty()).then_some(reachable));
            findings.extend(duration(runs));
        } else if now.has("copies_awaited") {
            // After worse news, the sentence does not give the share that this would compare with.
            let harms = ["keys_unrecoverable", "keys_unreachable", "client_stopped"];
            let has_worse = harms.iter().any(|name| now.has(name));
            findings.extend(alternative(runs).filter(|_| !has_worse));
        } else if has_move && !(runs.differs("param.virtual_nodes") && now.has("points")) {
            findings.push(Rank::Effect.says(moves(runs, "") + flow(now)));
            findings.extend(costs(runs));
        } else if !now.has("keys_unrecoverable") {
            findings.extend(balance(runs));
        }
        // A lookup that overtakes its key is part of any move, so it is no harm by itself.
        if now.has("lookups_failed")
            && is_harmless
            && verb.is_some()
            && runs.differs("lookups_failed")
        {
            let misses = LOOKUPS.clause(runs, "misses its key", "miss their key");
            findings.push(Rank::Detail.says(format!("meanwhile, {misses}")));
        }
        if is_harmless && now.has("keys_misplaced") {
            findings.push(Rank::Effect.says(
                "the run ends with {keys_misplaced|1: # old copy|# old copies} still to be deleted",
            ));
        }
        findings
    }

    fn why_idle(&self, param: &str, figures: &Figures) -> Option<&'static str> {
        let has_move = figures.has("reassigned_percent");
        match param {
            "picture" => Some("it changes only what is drawn"),
            "virtual_nodes" if !figures.has("points") => Some("only a hash ring has virtual nodes"),
            "transfer" | "transfer_gap" if !has_move && figures.number("replication") == 1.0 => {
                Some("no key moves")
            }
            "replicas_needed"
                if !figures.has("keys_unavailable") && !figures.has("lookups_failed") =>
            {
                Some("every key has enough reachable replicas")
            }
            "load_bound" | "hot_percent" if !figures.has("requests") => {
                Some("there are no requests to share out")
            }
            "load_bound" if !figures.has("lookups_passed_on") => {
                Some("no lookup has to be passed on")
            }
            "replicas" if figures.number("replication") == figures.number("members") => {
                Some("every node already has every key")
            }
            _ => None,
        }
    }
}

const LOOKUPS: Share = Share {
    part: "lookups_failed",
    whole: "lookups",
    noun: "lookup",
};

const fn keys(part: &'static str) -> Share {
    Share {
        part,
        whole: "keys_total",
        noun: "key",
    }
}

fn harms(runs: &Runs, is_about_move: bool) -> Vec<Finding> {
    let now = runs.now;
    let mut harms = Vec::new();
    if now.has("keys_unrecoverable") {
        harms.push(keys("keys_unrecoverable").clause(runs, "is lost", "are lost"));
    }
    if serving::lacks_quorum(now) {
        harms.push(keys("keys_unavailable").clause(runs, "is unavailable", "are unavailable"));
    } else if now.has("keys_unreachable") {
        let unreachable = keys("keys_unreachable");
        harms.push(unreachable.clause(runs, "is left unreachable", "are left unreachable"));
    }
    if now.has("client_stopped") {
        harms.push(if runs.had("client_stopped") {
            "the client is out of action by the end, as before".to_owned()
        } else {
            "no key can be looked up any more".to_owned()
        });
    }
    let awaited = "{copies_awaited} {replication|1: {copies_awaited|1: key|keys}\
                   |{copies_awaited|1: copy|copies}}";
    match (now.has("copies_awaited"), is_about_move) {
        (true, true) if harms.is_empty() => harms.push(format!(
            "{}, but the run ends with {awaited} still to arrive",
            moves(runs, "must ")
        )),
        (true, _) => {
            let contrast = runs.contrast_if_had("copies_awaited");
            harms.push(format!(
                "the run ends with {awaited} still to be moved{contrast}"
            ));
        }
        (false, _) => {}
    }
    if now.has("lookups_unanswered") || now.has("lookups_failed") && !harms.is_empty() {
        harms.push(LOOKUPS.clause(runs, "fails", "fail"));
    }
    harms
        .into_iter()
        .map(|harm| Rank::Harm.says(harm))
        .collect()
}

/// The harm that the change has put an end to.
fn recoveries(runs: &Runs) -> Option<Finding> {
    let is_over = |name| runs.had(name) && !runs.now.has(name);
    let template = if is_over("keys_unrecoverable") {
        "no key is lost, where {before keys_unrecoverable|1: # was|# were} before"
    } else if serving::lacks_quorum(runs.now) {
        return None;
    } else if is_over("keys_unavailable") && runs.before.is_some_and(serving::lacks_quorum) {
        "every key is available, where {before keys_unavailable|1: # was|# were} not before"
    } else if is_over("keys_unreachable") && !runs.now.has("keys_unrecoverable") {
        "every key can be reached, where {before keys_unreachable} could not before"
    } else {
        return None;
    };
    Some(Rank::Effect.says(template))
}

/// The share of the keys that the last change gives to other nodes.
fn moves(runs: &Runs, modal: &str) -> String {
    let share = "{reassigned_percent} of the {replication|1: keys|copies}";
    let contrast = "{instead of reassigned_percent}";
    match (added_verb(runs), runs.now.text("change_order")) {
        (None, _) => format!("{share} {modal}move{contrast}"),
        // The earlier run's figure is that of another change.
        (Some(_), "same") => format!("{share} {modal}move"),
        (Some(_), _) => format!("the change at {{change_at_ms}} reassigns {share}{contrast}"),
    }
}

/// The words for the one node that gains or gives up all the moved keys, if there is one.
pub(crate) fn flow(now: &Figures) -> &'static str {
    match (now.get("only_receiver"), now.get("only_sender")) {
        (Some(_), _) => ", all to node {only_receiver}",
        (_, Some(_)) => ", all from node {only_sender}",
        _ => "",
    }
}

/// How long a finished move has taken, if the same move took another time before.
fn duration(runs: &Runs) -> Option<Finding> {
    let is_same_move = !runs.differs("reassigned_percent") && !runs.differs("change_at_ms");
    let is_finished = !runs.now.has("keys_misplaced") && !runs.had("keys_misplaced");
    (is_same_move && is_finished && runs.differs("move_ms"))
        .then(|| Rank::Detail.says("the move takes {move_ms}{instead of move_ms}"))
}

/// What another strategy would move, unless the contrast has already given that figure.
fn alternative(runs: &Runs) -> Option<Finding> {
    let is_new = |name, strategy| {
        let was_used = runs
            .before
            .is_some_and(|run| run.text("param.strategy") == strategy);
        runs.now.get(name).is_some() && !was_used
    };
    let template = if added_verb(runs).is_some() && runs.now.text("change_order") != "same" {
        return None;
    } else if is_new("modulo_percent", "modulo") {
        "modulo hashing would move {modulo_percent}"
    } else if is_new("ring_percent", "ring") {
        "a hash ring would move {ring_percent}"
    } else {
        return None;
    };
    Some(Rank::Detail.says(template))
}

const FULLEST: &str = "the fullest node has {load_max_over_mean:2} times \
                       {weighted|0: its fair share|the average}";

fn storage(runs: &Runs) -> Option<Finding> {
    let now = runs.now;
    let template = if now.number("replication") < now.number("param.replicas") {
        "{members|1: a single node can hold only one copy of each key\
         |there are only # nodes, so each key has # copies}"
    } else if now.number("keys_total") < now.number("param.keys") {
        "rendezvous hashing is limited to {keys_total} keys here"
    } else if runs.differs("replication") {
        "the nodes store {copies|1: # copy|# copies}{instead of copies}"
    } else {
        return None;
    };
    Some(Rank::Detail.says(template))
}

/// The details of a finished move.
fn costs(runs: &Runs) -> Vec<Finding> {
    let mut costs = Vec::from_iter(storage(runs).or_else(|| duration(runs)));
    let is_unacknowledged =
        runs.differs("param.transfer") && runs.now.text("param.transfer") == "unacknowledged";
    if is_unacknowledged && runs.now.has("keys_moved") && !runs.now.has("keys_unrecoverable") {
        costs.push(
            Rank::Detail
                .says("no key is lost, although a sender deletes each before it has arrived"),
        );
    }
    if costs.is_empty() {
        costs.extend(alternative(runs));
    }
    let is_overloaded = runs.now.number("load_max_over_mean") >= OVERLOAD_FACTOR;
    if (costs.is_empty() || is_overloaded) && !runs.now.has("keys_misplaced") {
        // The earlier run's load is no guide if its keys were not in place.
        let contrast = contrast_if(!runs.had("keys_misplaced"), "load_max_over_mean:2");
        costs.push(Rank::Detail.says(format!("{FULLEST}{contrast}")));
    }
    costs
}

fn balance(runs: &Runs) -> Vec<Finding> {
    let now = runs.now;
    let contrast = contrast_if(!runs.had("keys_misplaced"), "keys_max");
    let load = match now.number("members") {
        1.0 => "the only node holds every key".to_owned(),
        _ => format!("{FULLEST}: {{keys_max|1: # key|# keys}}{contrast}"),
    };
    let mut findings = vec![Rank::Effect.says(load)];
    findings.extend(storage(runs));
    if runs.differs("param.virtual_nodes") && now.has("points") {
        let points = "clients store {points|1: # point|# points}{instead of points}";
        findings.push(Rank::Detail.says(points));
    }
    let is_last = now.number("members") == 1.0 && now.text("param.change") == "remove";
    findings.push(Rank::Detail.says(match now.get("reassigned_percent") {
        Some(_) => "{reassigned_percent} of the {replication|1: keys|copies} move",
        None if is_last => "the last node cannot leave",
        None => "no node joins or leaves, so no key moves",
    }));
    findings
}
