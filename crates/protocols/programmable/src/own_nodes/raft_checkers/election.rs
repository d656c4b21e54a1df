//! Checkers for Raft's leader election.

use std::collections::BTreeMap;

use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_runtime::code::Datum;
use faultline_runtime::text::{listed, shortened};
use faultline_sim::{NodeId, Time};

use super::super::variables::variables;
use super::history::{Attributes, History, LEADER, Moment, TERM};
use super::period::working_periods;
use super::{is_majority, name, names, seconds};
use crate::host::message::plain;

pub fn is_safe(lab: &Lab, _: f64) -> Result<(), Violation> {
    let mut leaders = BTreeMap::new();
    for moment in &History::or_undecided(lab, Attributes::Election)?.0 {
        let node = name(moment.node);
        let term = moment.after().term;
        let old = moment.before.term;
        let when = seconds(moment.at);
        if term < old {
            let cause = if moment.after().incarnation == moment.before.incarnation {
                ""
            } else {
                ", when it restarted"
            };
            let text = format!("{node} went back from term {old} to term {term} at {when}{cause}.");
            return Err(moment.violation(text).comparing(TERM));
        }
        if !moment.leads(moment.node) {
            continue;
        }
        let (first, since) = *leaders.entry(term).or_insert((moment.node, moment.at));
        if first != moment.node {
            let text = format!(
                "Term {term} has two leaders: {} from {}, and {node} from {when}.",
                name(first),
                seconds(since)
            );
            // Show both leaders' votes, since a node that appears in both tallies may have voted
            // twice.
            let violation = with_votes(moment.violation(text).comparing(TERM), lab, first, since);
            return Err(with_votes(violation, lab, moment.node, moment.at));
        }
        let reached = moment.nodes().filter(|id| moment.of(*id).term >= term);
        let reached: Vec<_> = reached.collect();
        if !is_majority(reached.len(), moment.states.len()) {
            let text = format!(
                "{node} became the leader of term {term} at {when} without a majority's votes: \
                 only {} can have voted in that term.",
                names(&reached)
            );
            let violation = moment.violation(text).comparing(TERM);
            return Err(with_votes(violation, lab, moment.node, moment.at).and(
                "Are the votes cleared for each election? Does it need more than half of the \
                 nodes, each counted once and only for the current term?",
            ));
        }
    }
    Ok(())
}

/// Quotes and shows the votes that a new leader has counted. The task does not prescribe that
/// variable, so it is recognised by its name.
fn with_votes(violation: Violation, lab: &Lab, leader: NodeId, elected: Time) -> Violation {
    let mut replay = lab.clone();
    replay.seek(elected, u64::MAX);
    let all_variables = variables(replay.scene(), leader);
    let votes = all_variables.iter().find_map(|(variable, value)| {
        let variable = variable.name();
        let is_tally = match value {
            Datum::List(_) | Datum::Dict(_) => variable.contains("vote") && variable != "voted_for",
            Datum::Int(_) => variable.contains("votes") || variable.contains("vote_count"),
            _ => false,
        };
        is_tally.then_some((variable, value))
    });
    let Some((variable, value)) = votes else {
        return violation;
    };
    let value = match value {
        Datum::List(voters) if !voters.is_empty() => listed(voters.iter().map(plain), "and"),
        other => other.to_string(),
    };
    let node = name(leader);
    let value = shortened(&value, 120);
    let sentence = format!("{node}'s variable {variable} held {value}.");
    violation.and(&sentence).suspecting(&variable)
}

pub fn has_leader(lab: &Lab, limit: f64) -> Result<(), Violation> {
    let history = History::of(lab, Attributes::Election)?;
    let (periods, limit) = working_periods(lab, limit);
    for period in periods {
        let deadline = period.from + limit;
        let mut moments = history.between(period.from, deadline).iter();
        if moments.any(|moment| agreed_leader(moment, &period.majority).is_some()) {
            continue;
        }
        let moment = history.at(deadline);
        let belief = |node: &NodeId| {
            let state = moment.of(*node);
            let role = match state.leader {
                None => "had no leader".into(),
                Some(leader) if leader == *node => "led".into(),
                Some(leader) => format!("followed {}", name(leader)),
            };
            format!("{} {role} in term {}", name(*node), state.term)
        };
        let text = format!(
            "A majority was connected from {}, but at {} {}.",
            seconds(period.from),
            seconds(deadline),
            listed(period.majority.iter().map(belief), "and")
        );
        // Blame the leaderless node with the highest term: as the latest candidate, it should have
        // won or have learned who did.
        let leaderless = period
            .majority
            .iter()
            .copied()
            .filter(|node| moment.of(*node).leader.is_none());
        let node = leaderless
            .max_by_key(|node| moment.of(*node).term)
            .or(period.majority.first().copied());
        return Err(Violation::new(text)
            .at(deadline)
            .on_node(node)
            .comparing(LEADER));
    }
    Ok(())
}

pub fn is_stable(lab: &Lab, _: f64) -> Result<(), Violation> {
    let mut agreed = None;
    for moment in &History::or_undecided(lab, Attributes::Election)?.0 {
        let all: Vec<_> = moment.nodes().collect();
        agreed = agreed.or_else(|| Some((agreed_leader(moment, &all)?, moment.after().term)));
        if let Some((leader, term)) = agreed.filter(|(_, term)| moment.after().term > *term) {
            let text = format!(
                "All nodes followed {} in term {term} and nothing had failed, but {} started \
                 another election, for term {}, at {}.",
                name(leader),
                name(moment.node),
                moment.after().term,
                seconds(moment.at)
            );
            return Err(moment.violation(text).comparing(TERM));
        }
    }
    Ok(())
}

/// The leader, among these nodes, that all of them follow in the same term.
fn agreed_leader(moment: &Moment, nodes: &[NodeId]) -> Option<NodeId> {
    let belief = |node: &NodeId| (moment.of(*node).leader, moment.of(*node).term);
    let first = belief(nodes.first()?);
    let is_shared = nodes.iter().all(|node| belief(node) == first);
    first.0.filter(|leader| is_shared && nodes.contains(leader))
}
