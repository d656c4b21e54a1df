//! What must come before what in any order of the transactions.

use std::collections::{BTreeMap, BTreeSet};

use crate::order::{Rule, Why};
use crate::versions::Reading;
use crate::{DependencyKind, Level, Outcome, Transaction};

/// Where the transactions stand in an order: under snapshot isolation at two points, where they
/// begin and where they commit, else at one.
#[derive(Clone, Copy)]
pub struct Points {
    per_transaction: usize,
}

impl Points {
    pub fn new(level: Level) -> Self {
        Self {
            per_transaction: 1 + usize::from(level == Level::SnapshotIsolation),
        }
    }

    /// Where it sees what others have written.
    pub fn begin(self, transaction: usize) -> usize {
        transaction * self.per_transaction
    }

    /// Where others see what it has written.
    pub fn commit(self, transaction: usize) -> usize {
        (transaction + 1) * self.per_transaction - 1
    }

    pub fn transaction(self, point: usize) -> usize {
        point / self.per_transaction
    }

    /// "This one commits before that one begins."
    pub fn rule(self, first: usize, second: usize, why: Why) -> Rule {
        Rule {
            before: self.commit(first),
            after: self.begin(second),
            why,
        }
    }
}

/// When each point was, about: a transaction commits when it ends. After them there is one that wrote
/// all keys before all others, and then the moments at which one ended.
pub fn times(points: Points, transactions: &[Transaction]) -> Vec<u64> {
    let end = |one: &Transaction| one.end.unwrap_or(one.start);
    let mut times = vec![0; points.begin(2 * transactions.len() + 1)];
    for (place, one) in transactions.iter().enumerate() {
        times[points.begin(place)] = one.start.saturating_add(1);
        times[points.commit(place)] = end(one).saturating_add(1);
    }
    let mut ends: Vec<(u64, usize)> = transactions.iter().map(end).zip(0..).collect();
    ends.sort_unstable();
    for (place, (end, _)) in ends.into_iter().enumerate() {
        times[points.begin(transactions.len() + 1 + place)] = end.saturating_add(1);
    }
    times
}

/// The rules that hold whatever the order of the writes that nobody has told.
pub fn known(transactions: &[Transaction], reading: &Reading, level: Level) -> Vec<Rule> {
    let points = Points::new(level);
    let initial = transactions.len();
    let mut rules = Vec::new();
    let committed = (0..initial).filter(|one| reading.committed[*one]);
    for one in committed {
        rules.push(points.rule(initial, one, None));
        if points.begin(one) < points.commit(one) {
            rules.push(Rule {
                before: points.begin(one),
                after: points.commit(one),
                why: None,
            });
        }
    }
    for (key, writers) in reading.writers.iter().enumerate() {
        let why = Some((DependencyKind::WriteWrite, Some(key)));
        let (ordered, later) = writers.all.split_at(writers.ordered);
        let pairs = ordered.windows(2);
        rules.extend(pairs.map(|pair| points.rule(pair[0], pair[1], why)));
        if let Some(last) = ordered.last() {
            rules.extend(later.iter().map(|one| points.rule(*last, *one, why)));
        }
    }
    for read in &reading.reads {
        if let [writer] = read.from[..] {
            let why = Some((DependencyKind::WriteRead, Some(read.key)));
            rules.push(points.rule(writer, read.reader, why));
        }
    }
    if level > Level::ReadCommitted {
        rules.extend(overwritten(points, reading));
    }
    if level == Level::Strict {
        rules.extend(in_time(points, transactions, &reading.committed));
    }
    rules
}

/// Who has read what a transaction wrote comes before whoever wrote there next: the next one in a list,
/// or one that has read it, too.
fn overwritten(points: Points, reading: &Reading) -> Vec<Rule> {
    let initial = reading.committed.len();
    let mut next: BTreeMap<(usize, usize), usize> = BTreeMap::new();
    for (key, writers) in reading.writers.iter().enumerate() {
        let ordered = &writers.all[..writers.ordered];
        let before = std::iter::once(&initial).chain(ordered);
        next.extend(before.zip(ordered).map(|(one, next)| ((key, *one), *next)));
    }
    let writers = reading.writers.iter().enumerate();
    let writers = writers.flat_map(|(key, writers)| writers.all.iter().map(move |one| (key, *one)));
    let writers: BTreeSet<(usize, usize)> = writers.collect();
    let reads = reading.reads.iter();
    let reads = reads.filter_map(|read| match read.from[..] {
        [writer] => Some((read.key, writer, read.reader)),
        _ => None,
    });
    for (key, writer, reader) in reads.clone() {
        if writers.contains(&(key, reader)) {
            next.entry((key, writer)).or_insert(reader);
        }
    }
    let rules = reads.filter_map(|(key, writer, reader)| {
        let next = next.get(&(key, writer)).filter(|next| **next != reader)?;
        Some(Rule {
            before: points.begin(reader),
            after: points.commit(*next),
            why: Some((DependencyKind::ReadWrite, Some(key))),
        })
    });
    rules.collect()
}

/// Who had ended before another started comes first. Each end is a point of its own, and these stand
/// in a row: so there are few rules.
fn in_time(points: Points, transactions: &[Transaction], committed: &[bool]) -> Vec<Rule> {
    let ended = transactions.iter().enumerate();
    // Nobody knows until when one of unknown outcome may have taken effect.
    let ended = ended.filter(|(_, one)| one.outcome == Outcome::Committed);
    let mut ended: Vec<(u64, usize)> = ended
        .filter_map(|(place, one)| Some((one.end?, place)))
        .collect();
    ended.sort_unstable();
    let moment = |place: usize| transactions.len() + 1 + place;
    let mut rules = Vec::new();
    for (place, (_, one)) in ended.iter().enumerate() {
        rules.push(points.rule(*one, moment(place), Some((DependencyKind::Time, None))));
        if place > 0 {
            rules.push(points.rule(moment(place - 1), moment(place), None));
        }
    }
    for (place, one) in transactions.iter().enumerate() {
        let before = ended.partition_point(|(end, _)| *end < one.start);
        if committed[place] && before > 0 {
            rules.push(points.rule(moment(before - 1), place, None));
        }
    }
    rules
}
