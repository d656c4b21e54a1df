//! Checkers for Raft's log replication. Indexes in error messages start at 1, as in the Raft paper.

use std::collections::BTreeMap;

use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_runtime::text::shortened;
use faultline_sim::{NodeId, Time};

use super::history::{Attributes, Entry, History, LOG, Moment};
use super::period::working_periods;
use super::{is_majority, name, names, seconds};
use crate::host::message::readable;

/// The length at which a quoted entry is cut short.
const ENTRY_CHARS: usize = 80;

pub fn logs_match(lab: &Lab, _: f64) -> Result<(), Violation> {
    let history = History::or_undecided(lab, Attributes::Log)?;
    // Log matching follows by induction if entries with the same index and term are equal, and the
    // entries before them have the same term.
    let mut known = BTreeMap::new();
    for moment in &history.0 {
        let mut previous = 0;
        for (index, entry) in (1..).zip(&moment.after().log) {
            let term = entry.term;
            let here = (entry, previous, moment.node);
            let (first, before, holder) = *known.entry((index, term)).or_insert(here);
            if first != entry || before != previous {
                let difference = if first == entry {
                    format!("after an entry of term {previous} instead of term {before}")
                } else {
                    format!("with a different command: {}", contrast(entry, first))
                };
                let text = format!(
                    "{} stored entry {index} of term {term}. At {}, {} has it {difference}.",
                    name(holder),
                    seconds(moment.at),
                    name(moment.node)
                );
                return Err(moment.violation(text).comparing(LOG));
            }
            previous = term;
        }
    }
    Ok(())
}

/// Quotes two entries that differ, as in "[2, "a"] instead of [1, "b"]". Long entries are quoted
/// from just before they differ.
fn contrast(found: &Entry, expected: &Entry) -> String {
    let texts = [found, expected].map(|entry| readable(&entry.content).to_string());
    let pairs = texts[0].chars().zip(texts[1].chars());
    let common = pairs
        .take_while(|(found, expected)| found == expected)
        .count();
    let [found, expected] = texts.map(|text| {
        if common < ENTRY_CHARS / 2 {
            return shortened(&text, ENTRY_CHARS);
        }
        let rest: String = text.chars().skip(common - ENTRY_CHARS / 4).collect();
        format!("…{}", shortened(&rest, ENTRY_CHARS))
    });
    format!("{found} instead of {expected}")
}

/// An entry, and the node that first regarded it as committed.
struct Commit<'a> {
    entry: &'a Entry,
    node: NodeId,
    term: i64,
    at: Time,
}

pub fn commits_last(lab: &Lab, _: f64) -> Result<(), Violation> {
    let history = History::or_undecided(lab, Attributes::Log)?;
    let mut commits = Vec::new();
    for moment in &history.0 {
        let node = moment.node;
        let at = moment.at;
        let state = moment.after();
        let Some(committed) = state.log.get(..state.committed) else {
            let text = format!(
                "At {}, {} has committed up to index {}, but its log ends at index {}.",
                seconds(at),
                name(node),
                state.committed,
                state.log.len()
            );
            return Err(moment.violation(text).comparing(LOG));
        };
        let new = committed.iter().skip(commits.len());
        commits.extend(new.map(|entry| Commit {
            entry,
            node,
            term: state.term,
            at,
        }));
        for (index, commit) in commits.iter().enumerate() {
            if let Some(problem) = violation_of(moment, index, commit) {
                let text = format!(
                    "{} committed entry {} (term {}) at {}, but {problem}.",
                    name(commit.node),
                    index + 1,
                    commit.entry.term,
                    seconds(commit.at)
                );
                return Err(moment.violation(text).comparing(LOG));
            }
        }
    }
    Ok(())
}

/// Describes how a committed entry has been lost or contradicted at this moment, if it has.
fn violation_of(moment: &Moment, index: usize, commit: &Commit) -> Option<String> {
    let has = |node: &NodeId| moment.of(*node).log.get(index) == Some(commit.entry);
    let node = || name(moment.node);
    let when = || seconds(moment.at);
    if index < moment.after().committed && !has(&moment.node) {
        return Some(format!(
            "at {} {} has a different entry committed there: {}",
            when(),
            node(),
            contrast(&moment.after().log[index], commit.entry)
        ));
    }
    let is_later_leader = |id: &NodeId| moment.leads(*id) && moment.of(*id).term > commit.term;
    if let Some(leader) = moment.nodes().filter(is_later_leader).find(|id| !has(id)) {
        let (leader, term) = (name(leader), moment.of(leader).term);
        return Some(format!(
            "at {} {leader} leads term {term} without it",
            when()
        ));
    }
    let holders: Vec<_> = moment.nodes().filter(has).collect();
    if is_majority(holders.len(), moment.states.len()) {
        return None;
    }
    if moment.at == commit.at {
        return Some(format!("only {} had it", names(&holders)));
    }
    let loss = if moment.after().incarnation == moment.before.incarnation {
        "deleted it"
    } else {
        "restarted without it"
    };
    Some(format!(
        "{} {loss} at {}, so a majority no longer has it",
        node(),
        when()
    ))
}

pub fn commits_advance(lab: &Lab, limit: f64) -> Result<(), Violation> {
    let history = History::of(lab, Attributes::Log)?;
    let (periods, limit) = working_periods(lab, limit);
    for period in periods {
        let last_start = period.from + (period.to.since(period.from + limit));
        for from in [period.from, last_start] {
            let states = history.at(from).states.iter();
            let known = states.map(|state| state.committed).max().unwrap_or(0);
            let end = history.at(from + limit);
            let mut nodes = period.majority.iter().copied();
            let Some(node) = nodes.find(|node| end.of(*node).committed <= known) else {
                continue;
            };
            let leader = match period.majority.iter().find(|node| end.leads(**node)) {
                Some(leader) => {
                    let length = end.of(*leader).log.len();
                    format!(
                        "the log of the leader, {}, ends at index {length}",
                        name(*leader)
                    )
                }
                None => "there is no leader".into(),
            };
            let text = format!(
                "{} were connected from {} to {}, but {} had not committed entry {} by then. \
                 Its log ends at index {}, and {leader}.",
                names(&period.majority),
                seconds(from),
                seconds(from + limit),
                name(node),
                known + 1,
                end.of(node).log.len()
            );
            return Err(Violation::new(text)
                .at(from + limit)
                .on_node(node)
                .comparing(LOG));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use faultline_runtime::code::Datum;

    use super::*;

    #[test]
    fn entries_are_quoted_where_they_differ() {
        let entry = |command: String| Entry {
            term: 1,
            content: Datum::List(vec![Datum::Int(1), Datum::Text(command)]),
        };
        let quoted =
            |start: &str| contrast(&entry(format!("{start}x=3")), &entry(format!("{start}x=4")));
        assert_eq!(quoted(""), r#"[1, "x=3"] instead of [1, "x=4"]"#);
        let long = quoted(&"a".repeat(200));
        assert!(
            long.contains("x=3") && long.contains("x=4") && long.len() < 100,
            "{long}"
        );
    }
}
