//! Attributes each value that was read to the transaction that wrote it.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use crate::isolation::{Action, Anomaly, Outcome, ReadFault, Transaction, Value};

/// A key and the writes to it.
struct Key<'a> {
    name: &'a str,
    is_list: bool,
    /// Whether a transaction of unknown outcome wrote it.
    is_in_doubt: bool,
    /// The values that each transaction wrote or appended, with the operations' indices in it.
    writes: BTreeMap<usize, Vec<(usize, &'a str)>>,
    /// The transactions that wrote each value.
    writers: BTreeMap<&'a str, Vec<usize>>,
}

/// A read whose result is known.
#[derive(Clone, Copy)]
struct Observation<'a> {
    reader: usize,
    /// The read's index in its transaction.
    operation_index: usize,
    key: usize,
    found: &'a [Value],
}

/// A history, indexed for attributing reads to writers.
pub struct History<'a> {
    transactions: &'a [Transaction],
    keys: Vec<Key<'a>>,
    /// Indexed by the reading transaction.
    observations: Vec<Vec<Observation<'a>>>,
}

/// A read of another transaction's write. A read of an unwritten key comes from a virtual initial
/// transaction, whose index is the history's length and which wrote every key first.
#[derive(Debug)]
pub struct Read {
    pub reader: usize,
    pub key: usize,
    /// The possible writers, in ascending order. There are several if they wrote the same value to
    /// a register.
    pub from: Vec<usize>,
}

/// The writers of a key whose writes took effect.
#[derive(Debug)]
pub struct Writers {
    pub key: String,
    pub all: Vec<usize>,
    /// The length of the prefix of `all` whose order is known. Any other writers came later.
    pub ordered: usize,
}

/// One interpretation of a history: which transactions committed, and who wrote each value that
/// they read.
pub struct Reading {
    pub committed: Vec<bool>,
    pub has_registers: bool,
    /// The writers of each key.
    pub writers: Vec<Writers>,
    /// The keys that each transaction wrote, in ascending order.
    pub keys_written: Vec<Vec<usize>>,
    /// Sorted by reader.
    pub reads: Vec<Read>,
    /// The index in `reads` of each transaction's first read, followed by the total.
    first_reads: Vec<usize>,
    /// An internal inconsistency: a read that contradicts its own transaction's earlier read or
    /// write.
    pub internal: Option<Anomaly>,
}

impl Reading {
    pub fn reads_of(&self, reader: usize) -> &[Read] {
        match self.first_reads.get(reader + 1) {
            Some(end) => &self.reads[self.first_reads[reader]..*end],
            None => &[],
        }
    }

    pub fn has_written(&self, transaction: usize, key: usize) -> bool {
        self.keys_written[transaction].binary_search(&key).is_ok()
    }
}

/// Which of a value's writers count as having been read.
#[derive(Clone, Copy, PartialEq)]
enum Attribution {
    /// Only a transaction that is the value's sole possible writer.
    Certain,
    /// Every possible writer.
    Possible,
}

/// A callback for each of a history's readings, which returns `Break` to stop the enumeration.
pub type Visit<'a> = dyn FnMut(Result<Reading, Anomaly>) -> ControlFlow<()> + 'a;

impl<'a> History<'a> {
    pub fn new(transactions: &'a [Transaction]) -> Self {
        let mut key_indices: BTreeMap<&str, usize> = BTreeMap::new();
        let mut keys: Vec<Key> = Vec::new();
        let mut observations = vec![Vec::new(); transactions.len()];
        for (transaction_index, transaction) in transactions.iter().enumerate() {
            for (operation_index, operation) in transaction.operations.iter().enumerate() {
                let name = operation.key.as_str();
                let key = *key_indices.entry(name).or_insert_with(|| {
                    keys.push(Key {
                        name,
                        is_list: false,
                        is_in_doubt: false,
                        writes: BTreeMap::new(),
                        writers: BTreeMap::new(),
                    });
                    keys.len() - 1
                });
                match &operation.action {
                    Action::Read(None) => {}
                    Action::Read(Some(found)) => {
                        observations[transaction_index].push(Observation {
                            reader: transaction_index,
                            operation_index,
                            key,
                            found,
                        })
                    }
                    Action::Write(value) | Action::Append(value) => {
                        let key = &mut keys[key];
                        key.is_list |= matches!(operation.action, Action::Append(_));
                        key.is_in_doubt |= transaction.outcome == Outcome::Unknown;
                        key.writes
                            .entry(transaction_index)
                            .or_default()
                            .push((operation_index, value));
                        let writers = key.writers.entry(value).or_default();
                        if writers.last() != Some(&transaction_index) {
                            writers.push(transaction_index);
                        }
                    }
                }
            }
        }
        Self {
            transactions,
            keys,
            observations,
        }
    }

    /// Visits every reading. There is only one unless several transactions wrote the same value.
    pub fn readings(&self, visit: &mut Visit) -> ControlFlow<()> {
        let outcomes = self
            .transactions
            .iter()
            .map(|transaction| transaction.outcome);
        let mut committed: Vec<bool> = outcomes
            .map(|outcome| outcome == Outcome::Committed)
            .collect();
        self.add_writers(&mut committed, Attribution::Certain);
        let mut possible = committed.clone();
        self.add_writers(&mut possible, Attribution::Possible);
        let doubtful = (0..committed.len()).filter(|index| possible[*index] && !committed[*index]);
        // A transaction with no known reads can always be taken to have committed after all the
        // others.
        let (blind, doubtful): (Vec<usize>, Vec<usize>) =
            doubtful.partition(|index| self.observations[*index].is_empty());
        for index in blind {
            committed[index] = true;
        }
        for choice in 0..1_u64 << doubtful.len().min(63) {
            for (bit, index) in doubtful.iter().take(63).enumerate() {
                committed[*index] = choice >> bit & 1 == 1;
            }
            match self.longest_lists(&committed) {
                Err(anomaly) => visit(Err(anomaly))?,
                Ok(longest) => {
                    let lists = ListAttribution {
                        history: self,
                        committed: &committed,
                        longest: &longest,
                        begins: BTreeMap::new(),
                    };
                    lists.attribute(0, 0, visit)?;
                }
            }
        }
        ControlFlow::Continue(())
    }

    /// Marks as committed, transitively, each transaction of unknown outcome whose write a
    /// committed transaction read.
    fn add_writers(&self, committed: &mut [bool], attribution: Attribution) {
        let mut readers: Vec<usize> = (0..committed.len())
            .filter(|index| committed[*index])
            .collect();
        // Reads of a list share prefixes, so look up only the elements beyond the prefix shared
        // with the longest read so far.
        let mut longest: Vec<&[Value]> = vec![&[]; self.keys.len()];
        while let Some(reader) = readers.pop() {
            let observations = self.observations[reader].iter();
            for observation in
                observations.filter(|observation| self.keys[observation.key].is_in_doubt)
            {
                let known = &mut longest[observation.key];
                let pairs = known.iter().zip(observation.found);
                let shared = pairs.take_while(|(known, found)| known == found).count();
                if known.len() < observation.found.len() {
                    *known = observation.found;
                }
                for value in &observation.found[shared..] {
                    let writers = self.keys[observation.key].writers.get(value.as_str());
                    let writers = writers.into_iter().flatten().copied();
                    let is_aborted = |candidate: &usize| {
                        self.transactions[*candidate].outcome == Outcome::Aborted
                    };
                    let writers: Vec<usize> =
                        writers.filter(|candidate| !is_aborted(candidate)).collect();
                    if attribution == Attribution::Certain && writers.len() > 1 {
                        continue;
                    }
                    for writer in writers {
                        if !committed[writer] {
                            committed[writer] = true;
                            readers.push(writer);
                        }
                    }
                }
            }
        }
    }

    /// The observations of committed transactions.
    fn observations<'h>(
        &'h self,
        committed: &'h [bool],
    ) -> impl Iterator<Item = Observation<'a>> + 'h {
        let all = self.observations.iter().flatten().copied();
        all.filter(|observation| committed[observation.reader])
    }

    /// The longest observation of each list. Every other one must be a prefix of it.
    fn longest_lists(&self, committed: &[bool]) -> Result<Vec<Option<Observation<'a>>>, Anomaly> {
        let mut longest: Vec<Option<Observation>> = vec![None; self.keys.len()];
        for observation in self.observations(committed) {
            let known = &mut longest[observation.key];
            if self.keys[observation.key].is_list
                && known.is_none_or(|known| known.found.len() < observation.found.len())
            {
                *known = Some(observation);
            }
        }
        for observation in self.observations(committed) {
            if longest[observation.key]
                .is_some_and(|known| !known.found.starts_with(observation.found))
            {
                return Err(self.fault(observation, ReadFault::OtherOrder));
            }
        }
        Ok(longest)
    }

    fn fault(&self, observation: Observation, fault: ReadFault) -> Anomaly {
        Anomaly::Read {
            reader: observation.reader,
            key: self.keys[observation.key].name.to_owned(),
            fault,
        }
    }

    /// The anomaly for a read of a value that is not the final write of any other committed
    /// transaction.
    fn wrong_value_anomaly(
        &self,
        committed: &[bool],
        observation: Observation,
        value: &str,
    ) -> Anomaly {
        let writers = self.keys[observation.key].writers.get(value);
        let writers = writers.map_or(&[][..], Vec::as_slice);
        let fault = if writers.is_empty() {
            ReadFault::Unwritten
        } else if writers
            .iter()
            .any(|writer| *writer != observation.reader && committed[*writer])
        {
            ReadFault::Intermediate
        } else if writers.contains(&observation.reader) {
            ReadFault::Future
        } else {
            ReadFault::Aborted
        };
        self.fault(observation, fault)
    }

    /// Finds a read that contradicts its own transaction's earlier read or write.
    fn internal_inconsistency(&self, committed: &[bool]) -> Option<Anomaly> {
        let transactions = self.transactions.iter().enumerate();
        transactions
            .filter(|(index, _)| committed[*index])
            .find_map(|(reader, transaction)| {
                // For each key, the value that the transaction last saw or wrote, and its appends
                // since.
                let mut known: BTreeMap<&str, (Option<&[Value]>, Vec<&Value>)> = BTreeMap::new();
                let inconsistent = transaction.operations.iter().find(|operation| {
                    let (value_seen, appended_since) = known.entry(&operation.key).or_default();
                    match &operation.action {
                        Action::Read(None) => {}
                        Action::Write(value) => *value_seen = Some(std::slice::from_ref(value)),
                        Action::Append(value) => appended_since.push(value),
                        Action::Read(Some(found)) => {
                            let before = found.len().checked_sub(appended_since.len());
                            let fits = before.is_some_and(|before| {
                                value_seen.is_none_or(|value_seen| *value_seen == found[..before])
                                    && found[before..].iter().eq(appended_since.iter().copied())
                            });
                            *value_seen = Some(found.as_slice());
                            *appended_since = Vec::new();
                            return !fits;
                        }
                    }
                    false
                })?;
                Some(Anomaly::Read {
                    reader,
                    key: inconsistent.key.clone(),
                    fault: ReadFault::Internal,
                })
            })
    }
}

/// Attributes the elements of lists to the transactions that appended them.
#[derive(Clone)]
struct ListAttribution<'a, 'h> {
    history: &'h History<'a>,
    committed: &'h [bool],
    /// The longest observation of each list.
    longest: &'h [Option<Observation<'a>>],
    /// For each key and transaction, the position in the list at which its appends begin.
    begins: BTreeMap<(usize, usize), usize>,
}

impl ListAttribution<'_, '_> {
    /// Attributes the elements from position `at` of this key's list on, then those of later keys.
    /// Visits each resulting reading.
    fn attribute(mut self, mut key: usize, mut at: usize, visit: &mut Visit) -> ControlFlow<()> {
        while let Some(longest) = self.longest.get(key) {
            let Some(observation) = longest.filter(|observation| at < observation.found.len())
            else {
                key += 1;
                at = 0;
                continue;
            };
            let next = self.next_appenders(key, &observation.found[at..]);
            let Some((last, others)) = next.split_last() else {
                return visit(Err(self.unmatched_element_anomaly(observation, at)));
            };
            let length = |writer: &usize| self.history.keys[key].writes[writer].len();
            for writer in others {
                let mut other = self.clone();
                other.begins.insert((key, *writer), at);
                other.attribute(key, at + length(writer), visit)?;
            }
            self.begins.insert((key, *last), at);
            at += length(last);
        }
        visit(self.reading())
    }

    /// The transactions whose appends could be the start of `list`.
    fn next_appenders(&self, key: usize, list: &[Value]) -> Vec<usize> {
        let Key {
            writes, writers, ..
        } = &self.history.keys[key];
        let writers = writers.get(list[0].as_str()).into_iter().flatten().copied();
        let fits = |writer: &usize| {
            let mut values = writes[writer].iter().zip(list);
            self.committed[*writer]
                && !self.begins.contains_key(&(key, *writer))
                && values.all(|((_, value), found)| value == found)
        };
        writers.filter(fits).collect()
    }

    /// The anomaly when no transaction's appends match at position `at`.
    fn unmatched_element_anomaly(&self, observation: Observation, at: usize) -> Anomaly {
        let value = observation.found[at].as_str();
        let writers = self.history.keys[observation.key].writers.get(value);
        if writers.is_some_and(|writers| writers.iter().any(|writer| self.committed[*writer])) {
            self.history.fault(observation, ReadFault::Torn)
        } else {
            self.history
                .wrong_value_anomaly(self.committed, observation, value)
        }
    }

    fn reading(&self) -> Result<Reading, Anomaly> {
        let keys = self.history.keys.iter().enumerate();
        let writers: Vec<Writers> = keys
            .map(|(key_index, key)| {
                let begin = |by: &usize| self.begins.get(&(key_index, *by));
                let writers = key.writes.keys().copied();
                let mut all: Vec<usize> = writers.filter(|by| self.committed[*by]).collect();
                all.sort_by_cached_key(|by| (begin(by).map_or(u64::MAX, |at| *at as u64), *by));
                let ordered = all.partition_point(|by| begin(by).is_some());
                Writers {
                    key: key.name.to_owned(),
                    all,
                    ordered,
                }
            })
            .collect();
        let mut keys_written = vec![Vec::new(); self.committed.len()];
        for (key, writers) in writers.iter().enumerate() {
            for writer in &writers.all {
                keys_written[*writer].push(key);
            }
        }
        let mut reads = Vec::new();
        let mut first_reads = Vec::new();
        let mut internal = self.history.internal_inconsistency(self.committed);
        for observation in self.history.observations(self.committed) {
            if self.misses_own_appends(observation) {
                internal = Some(self.history.fault(observation, ReadFault::Internal));
            }
            let from = match observation.found {
                [] => vec![self.committed.len()],
                _ if self.history.keys[observation.key].is_list => {
                    self.last_appender(observation, &writers[observation.key])?
                }
                [value] => self.register_writers(observation, value)?,
                _ => return Err(self.history.fault(observation, ReadFault::Unwritten)),
            };
            if !from.contains(&observation.reader) {
                let Observation { reader, key, .. } = observation;
                first_reads.resize(reader + 1, reads.len());
                reads.push(Read { reader, key, from });
            }
        }
        first_reads.push(reads.len());
        let is_register = |key: &Key| !key.is_list && !key.writes.is_empty();
        Ok(Reading {
            committed: self.committed.to_vec(),
            has_registers: self.history.keys.iter().any(is_register),
            writers,
            keys_written,
            reads,
            first_reads,
            internal,
        })
    }

    /// The number of elements that the reader had appended before this read.
    fn own_append_count(&self, observation: Observation) -> usize {
        let key = &self.history.keys[observation.key];
        let writes = key.writes.get(&observation.reader).filter(|_| key.is_list);
        let is_before =
            |(operation_index, _): &(usize, &str)| *operation_index < observation.operation_index;
        writes.map_or(0, |writes| writes.partition_point(is_before))
    }

    /// Whether an observed list lacks the reader's own earlier appends.
    fn misses_own_appends(&self, observation: Observation) -> bool {
        let own_appends = self.own_append_count(observation);
        let begin = self.begins.get(&(observation.key, observation.reader));
        own_appends > 0 && begin.is_none_or(|begin| begin + own_appends > observation.found.len())
    }

    /// The transaction that appended the last element of an observed list.
    fn last_appender(
        &self,
        observation: Observation,
        writers: &Writers,
    ) -> Result<Vec<usize>, Anomaly> {
        let Observation { reader, key, .. } = observation;
        let writes = &self.history.keys[key].writes;
        let length = observation.found.len();
        let begin = |writer: usize| self.begins[&(key, writer)];
        if let Some(begin) = self.begins.get(&(key, reader))
            && begin + self.own_append_count(observation)
                < length.min(begin + writes[&reader].len())
        {
            return Err(self.history.fault(observation, ReadFault::Future));
        }
        let ordered = &writers.all[..writers.ordered];
        let last = ordered[ordered.partition_point(|writer| begin(*writer) < length) - 1];
        if last != reader && begin(last) + writes[&last].len() > length {
            return Err(self.history.fault(observation, ReadFault::Intermediate));
        }
        Ok(vec![last])
    }

    /// The possible writers of a value that was read from a register.
    fn register_writers(
        &self,
        observation: Observation,
        value: &str,
    ) -> Result<Vec<usize>, Anomaly> {
        let Key {
            writes, writers, ..
        } = &self.history.keys[observation.key];
        let own_writes = writes.get(&observation.reader).into_iter().flatten();
        let mut own_writes = own_writes
            .take_while(|(operation_index, _)| *operation_index < observation.operation_index);
        if own_writes.any(|(_, written)| *written == value) {
            return Ok(vec![observation.reader]);
        }
        let is_final_writer = |writer: &usize| {
            let last = writes[writer].last().map(|(_, last)| *last);
            *writer != observation.reader && self.committed[*writer] && last == Some(value)
        };
        let writers = writers.get(value).into_iter().flatten().copied();
        let from: Vec<usize> = writers.filter(is_final_writer).collect();
        if from.is_empty() {
            Err(self
                .history
                .wrong_value_anomaly(self.committed, observation, value))
        } else {
            Ok(from)
        }
    }
}
