//! The log matching property, checked only for the entries that are new to a pair of logs.

use faultline_sim::NodeId;

use crate::raft::log::Log;

/// A node's log. Between two looks at the same `life`, only [`Log::truncations`] tells of entries
/// that were lost.
#[derive(Clone, Copy)]
pub struct Replica<'a> {
    pub node: NodeId,
    pub life: u32,
    pub log: &'a Log,
}

/// How far two logs were the same, and how often each had lost entries by then.
#[derive(Clone, Copy, Debug, Default)]
struct Agreement {
    index: u32,
    losses: [(u32, u32); 2],
}

/// What is known of each pair of logs.
#[derive(Clone, Debug, Default)]
pub struct Matching {
    pairs: Vec<Agreement>,
    #[cfg(test)]
    pub comparisons: usize,
}

impl Matching {
    /// If two logs have an entry of one term at one index, all before it is the same.
    pub fn holds(&mut self, one: Replica, other: Replica) -> bool {
        let [low, high] = match one.node < other.node {
            true => [one, other],
            false => [other, one],
        };
        let pair = high.node.index() * (high.node.index() + 1) / 2 + low.node.index();
        if self.pairs.len() <= pair {
            self.pairs.resize(pair + 1, Agreement::default());
        }
        let known = &mut self.pairs[pair];
        let losses = [low, high].map(|replica| (replica.life, replica.log.truncations()));
        if known.losses != losses {
            *known = Agreement { index: 0, losses };
        }
        let (one, other) = (one.log, other.log);
        let compacted = one.snapshot.last.index.max(other.snapshot.last.index);
        let first = compacted.max(known.index) + 1;
        let mut new = first..=one.last().index.min(other.last().index);
        #[cfg(test)]
        (self.comparisons += new.clone().count());
        let Some(common) = new.rfind(|index| one.id_at(*index) == other.id_at(*index)) else {
            return true;
        };
        let holds = (first..=common).all(|index| one.entry(index) == other.entry(index));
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
    use crate::raft::chat::Request;
    use crate::raft::log::{Entry, Snapshot, Update};

    fn from_scratch(one: &Log, other: &Log) -> bool {
        let first = one.snapshot.last.index.max(other.snapshot.last.index) + 1;
        let both = first..=one.last().index.min(other.last().index);
        let mut common = both.filter(|index| one.id_at(*index) == other.id_at(*index));
        common.all(|last| (first..=last).all(|index| one.entry(index) == other.entry(index)))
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
        let (life, log) = &logs[node];
        Replica {
            node: NodeId(node as u32),
            life: *life,
            log,
        }
    }

    /// Anything that can happen to a log, whatever Raft allows.
    fn change(logs: &mut [(u32, Log)], random: &mut Stream) {
        let source = logs[random.index(logs.len())].1.clone();
        let (life, log) = &mut logs[random.index(logs.len())];
        let index = random.index(log.last().index as usize + 1) as u32;
        let new = entry(random.index(3) as u32, u32::from(random.index(9) == 0));
        match random.index(16) {
            0 => (*life, *log) = (*life + 1, Log::default()),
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
            let (mut logs, mut matching) = (vec![(0, Log::default()); 3], Matching::default());
            let mut verdicts = [0; 2];
            for _ in 0..1_000 {
                change(&mut logs, random);
                let [one, other] = [0; 2].map(|_| replica(&logs, random.index(3)));
                let expected = from_scratch(one.log, other.log);
                assert_eq!(matching.holds(one, other), expected);
                verdicts[usize::from(expected)] += 1;
            }
            assert!(!verdicts.contains(&0), "{verdicts:?}");
        }
    }

    #[test]
    fn each_entry_is_compared_once() {
        let (mut logs, mut matching) = (vec![(0, Log::default()); 2], Matching::default());
        for number in 0..500 {
            for node in 0..2 {
                logs[node].1.push(entry(1, number));
                assert!(matching.holds(replica(&logs, node), replica(&logs, 1 - node)));
            }
        }
        assert_eq!(matching.comparisons, 500);
    }
}
