//! The log matching property, checked only for the entries that are new to a pair of logs.

use faultline_sim::NodeId;

use crate::raft::log::Log;

/// A node's log. Within one incarnation, it can lose entries only if [`Log::truncations`] changes.
#[derive(Clone, Copy)]
pub struct Replica<'a> {
    pub node: NodeId,
    pub incarnation: u32,
    pub log: &'a Log,
}

/// The index up to which two logs matched, and each log's incarnation and truncation count at that
/// time.
#[derive(Clone, Copy, Debug, Default)]
struct Agreement {
    index: u32,
    generations: [(u32, u32); 2],
}

/// The known agreement of each pair of logs.
#[derive(Clone, Debug, Default)]
pub struct Matching {
    pairs: Vec<Agreement>,
    #[cfg(test)]
    pub comparisons: usize,
}

impl Matching {
    /// Whether the property holds: if two logs have an entry with the same index and term, they are
    /// identical up to that entry.
    pub fn holds(&mut self, left: Replica, right: Replica) -> bool {
        let [low, high] = if left.node < right.node {
            [left, right]
        } else {
            [right, left]
        };
        let pair = high.node.index() * (high.node.index() + 1) / 2 + low.node.index();
        if self.pairs.len() <= pair {
            self.pairs.resize(pair + 1, Agreement::default());
        }
        let known = &mut self.pairs[pair];
        let generations =
            [low, high].map(|replica| (replica.incarnation, replica.log.truncations()));
        if known.generations != generations {
            *known = Agreement {
                index: 0,
                generations,
            };
        }
        let (left, right) = (left.log, right.log);
        let compacted = left.snapshot.last.index.max(right.snapshot.last.index);
        let first = compacted.max(known.index) + 1;
        let mut new = first..=left.last().index.min(right.last().index);
        #[cfg(test)]
        (self.comparisons += new.clone().count());
        let Some(common) = new.rfind(|index| left.id_at(*index) == right.id_at(*index)) else {
            return true;
        };
        let holds = (first..=common).all(|index| left.entry(index) == right.entry(index));
        if holds {
            known.index = common;
        }
        holds
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::{Purpose, Stream};
    use faultline_testing::seeds;

    use super::*;
    use crate::raft::log::{Entry, Snapshot, Update};
    use crate::raft::state_machine::Request;

    fn logs_match_by_full_comparison(left: &Log, right: &Log) -> bool {
        let first = left.snapshot.last.index.max(right.snapshot.last.index) + 1;
        let both = first..=left.last().index.min(right.last().index);
        let mut common = both.filter(|index| left.id_at(*index) == right.id_at(*index));
        common.all(|last| (first..=last).all(|index| left.entry(index) == right.entry(index)))
    }

    fn entry(term: u32, number: u32) -> Entry {
        let update = Update::Request {
            client: NodeId(0),
            number,
            request: Request::Get { key: "x".into() },
        };
        Entry { term, update }
    }

    fn replica(logs: &[(u32, Log)], node: usize) -> Replica<'_> {
        let (incarnation, log) = &logs[node];
        Replica {
            node: NodeId(node as u32),
            incarnation: *incarnation,
            log,
        }
    }

    /// Makes a random change to a log, including changes that Raft forbids.
    fn change(logs: &mut [(u32, Log)], random: &mut Stream) {
        let source = logs[random.index(logs.len())].1.clone();
        let (incarnation, log) = &mut logs[random.index(logs.len())];
        let index = random.index(log.last().index as usize + 1) as u32;
        let new = entry(random.index(3) as u32, u32::from(random.index(9) == 0));
        match random.index(16) {
            0 => (*incarnation, *log) = (*incarnation + 1, Log::default()),
            1 => log.pop_if(|_| true),
            2 => log.append_after(index, &[new]),
            3 => log.install(Snapshot {
                last: source.id_at(index).unwrap_or(source.last()),
                ..Snapshot::default()
            }),
            4..9 => log.push(new),
            _ => log.append_after(index, source.entries_from(index + 1)),
        }
    }

    #[test]
    fn the_verdict_is_that_of_comparing_whole_logs() {
        for seed in seeds(30, 3_000) {
            let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
            let mut logs = vec![(0, Log::default()); 3];
            let mut matching = Matching::default();
            let mut verdicts = [0; 2];
            for _ in 0..1_000 {
                change(&mut logs, random);
                let [left, right] = [0; 2].map(|_| replica(&logs, random.index(3)));
                let expected = logs_match_by_full_comparison(left.log, right.log);
                assert_eq!(matching.holds(left, right), expected);
                verdicts[usize::from(expected)] += 1;
            }
            assert!(!verdicts.contains(&0), "{verdicts:?}");
        }
    }

    #[test]
    fn each_entry_is_compared_once() {
        let mut logs = vec![(0, Log::default()); 2];
        let mut matching = Matching::default();
        for number in 0..500 {
            for node in 0..2 {
                logs[node].1.push(entry(1, number));
                assert!(matching.holds(replica(&logs, node), replica(&logs, 1 - node)));
            }
        }
        assert_eq!(matching.comparisons, 500);
    }
}
