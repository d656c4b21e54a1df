//! The ordering constraints that hold in every allowed order of the transactions.

use crate::isolation::graph::{Rule, Why};
use crate::isolation::versions::Reading;
use crate::isolation::{DependencyKind, Level, Outcome, Transaction};

/// Maps transactions to points in an order. Under snapshot isolation each has two, its begin and
/// its commit. At the other levels it has one.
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

    /// The point at which a transaction sees others' writes.
    pub fn begin(self, transaction: usize) -> usize {
        transaction * self.per_transaction
    }

    /// The point at which a transaction's writes become visible.
    pub fn commit(self, transaction: usize) -> usize {
        (transaction + 1) * self.per_transaction - 1
    }

    pub fn transaction(self, point: usize) -> usize {
        point / self.per_transaction
    }

    /// The rule that `first` commits before `second` begins.
    pub fn rule(self, first: usize, second: usize, why: Why) -> Rule {
        Rule {
            before: self.commit(first),
            after: self.begin(second),
            why,
        }
    }
}

/// The time by which each point had happened, or `u64::MAX` if that is unknown. After the
/// transactions' points come those of a virtual initial transaction that wrote every key first,
/// then one point per key (see [`unread_write_rules`]), then one per transaction end (see
/// [`in_time`]).
pub fn deadlines(points: Points, transactions: &[Transaction], reading: &Reading) -> Vec<u64> {
    let count = points.begin(transactions.len() + 1) + reading.writers.len() + transactions.len();
    let mut deadlines = vec![u64::MAX; count];
    for (index, transaction) in transactions.iter().enumerate() {
        if let (Outcome::Committed, Some(end)) = (transaction.outcome, transaction.end) {
            deadlines[points.begin(index)..=points.commit(index)].fill(end);
        }
    }
    deadlines
}

/// The rules that hold in every version order, whatever the order of writes that no read reveals.
pub fn known(transactions: &[Transaction], reading: &Reading, level: Level) -> Vec<Rule> {
    let points = Points::new(level);
    let initial = transactions.len();
    let mut rules = Vec::new();
    let committed = (0..initial).filter(|transaction| reading.committed[*transaction]);
    for transaction in committed {
        rules.push(points.rule(initial, transaction, None));
        if points.begin(transaction) < points.commit(transaction) {
            rules.push(Rule {
                before: points.begin(transaction),
                after: points.commit(transaction),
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
            rules.extend(later.iter().map(|writer| points.rule(*last, *writer, why)));
        }
    }
    for read in &reading.reads {
        if let [writer] = read.from[..] {
            let why = Some((DependencyKind::WriteRead, Some(read.key)));
            rules.push(points.rule(writer, read.reader, why));
        }
    }
    if level > Level::ReadCommitted {
        rules.extend(anti_dependencies(points, reading));
    }
    if level == Level::Strict {
        rules.extend(in_time(points, transactions, reading, &|transaction| {
            reading.committed[transaction]
        }));
    }
    if level > Level::ReadCommitted {
        rules.extend(unread_write_rules(points, reading));
    }
    rules
}

/// Anti-dependencies: the reader of a version precedes that version's next writer. The next writer
/// is the next appender to a list, or a transaction that read the same version and wrote the key.
fn anti_dependencies(points: Points, reading: &Reading) -> Vec<Rule> {
    let initial = reading.committed.len();
    // The next writer of each version, indexed by writer and then by the key's position among that
    // writer's keys.
    let no_successors = |keys: &Vec<usize>| vec![None; keys.len()];
    let mut next: Vec<Vec<Option<usize>>> =
        reading.keys_written.iter().map(no_successors).collect();
    next.push(vec![None; reading.writers.len()]);
    let slot = |writer: usize, key: usize| match reading.keys_written.get(writer) {
        Some(keys) => keys.partition_point(|other| *other < key),
        None => key,
    };
    for (key, writers) in reading.writers.iter().enumerate() {
        let ordered = &writers.all[..writers.ordered];
        for (first, second) in std::iter::once(&initial).chain(ordered).zip(ordered) {
            next[*first][slot(*first, key)] = Some(*second);
        }
    }
    let reads = reading.reads.iter();
    let reads = reads.filter_map(|read| match read.from[..] {
        [writer] => Some((read.key, writer, read.reader)),
        _ => None,
    });
    for (key, writer, reader) in reads.clone() {
        if reading.has_written(reader, key) {
            next[writer][slot(writer, key)].get_or_insert(reader);
        }
    }
    let rules = reads.filter_map(|(key, writer, reader)| {
        let next = next[writer][slot(writer, key)].filter(|next| *next != reader)?;
        Some(Rule {
            before: points.begin(reader),
            after: points.commit(next),
            why: Some((DependencyKind::ReadWrite, Some(key))),
        })
    });
    rules.collect()
}

/// Rules for writes whose position no read reveals. A transaction that read the longest observed
/// prefix of a list, or an empty register, precedes the key's remaining writers. One point between
/// the readers and the writers avoids a rule for every pair.
fn unread_write_rules(points: Points, reading: &Reading) -> Vec<Rule> {
    let initial = reading.committed.len();
    let between = |key: usize| points.begin(initial + 1) + key;
    let mut rules = Vec::new();
    for (key, writers) in reading.writers.iter().enumerate() {
        rules.extend(writers.all[writers.ordered..].iter().map(|writer| Rule {
            before: between(key),
            after: points.commit(*writer),
            why: None,
        }));
    }
    for read in &reading.reads {
        let writers = &reading.writers[read.key];
        let last = writers.all[..writers.ordered].last().unwrap_or(&initial);
        if read.from == [*last] && !reading.has_written(read.reader, read.key) {
            rules.push(Rule {
                before: points.begin(read.reader),
                after: between(read.key),
                why: Some((DependencyKind::ReadWrite, Some(read.key))),
            });
        }
    }
    rules
}

/// Real-time rules: if one transaction ended before another started, it commits first. This applies
/// only where `is_bound` is true for the later transaction. Each end is a point of its own, and
/// those points form a chain, so the number of rules is linear.
pub fn in_time(
    points: Points,
    transactions: &[Transaction],
    reading: &Reading,
    is_bound: &dyn Fn(usize) -> bool,
) -> Vec<Rule> {
    let ended = transactions.iter().enumerate();
    // A transaction of unknown outcome may take effect at any later time.
    let ended = ended.filter(|(_, transaction)| transaction.outcome == Outcome::Committed);
    let mut ended: Vec<(u64, usize)> = ended
        .filter_map(|(position, transaction)| Some((transaction.end?, position)))
        .collect();
    ended.sort_unstable();
    let end_point =
        |position: usize| points.begin(transactions.len() + 1) + reading.writers.len() + position;
    let rule = |before, after, why| Rule { before, after, why };
    let mut rules = Vec::new();
    for (position, (_, index)) in ended.iter().enumerate() {
        rules.push(rule(
            points.commit(*index),
            end_point(position),
            Some((DependencyKind::Time, None)),
        ));
        if position > 0 {
            rules.push(rule(end_point(position - 1), end_point(position), None));
        }
    }
    for (position, transaction) in transactions.iter().enumerate() {
        let before = ended.partition_point(|(end, _)| *end < transaction.start);
        if is_bound(position) && before > 0 {
            rules.push(rule(end_point(before - 1), points.commit(position), None));
        }
    }
    rules
}
