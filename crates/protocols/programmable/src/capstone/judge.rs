//! Checks the results of the program's reads and writes, and remembers the first mistake.

use faultline_runtime::text::{counted, listed};
use faultline_sim::{NodeId, Time};
use faultline_view::Label;
use litemap::LiteMap;

use super::process::{Disk, MACHINES, name};

/// The number of replicas that must store a value: a majority.
pub const QUORUM: usize = MACHINES.len() / 2 + 1;
/// To pass, a store needs at least this many successful writes, and `KILLS_MIN` crashes.
const WRITES_MIN: usize = 20;
const KILLS_MIN: usize = 5;

/// A call of the program's read or write function.
#[derive(Clone, Debug)]
pub struct Call {
    pub key: Label,
    /// The value to write and the write's sequence number; `None` for a read.
    pub written: Option<(Label, u64)>,
    pub began: Time,
    pub is_over: bool,
    /// The replicas that left one of its requests unanswered.
    pub silent: Vec<NodeId>,
}

/// The state of the cluster when a call returns.
pub struct ReturnState {
    pub at: Time,
    /// The replicas that were up and reachable throughout the call.
    pub up: Vec<NodeId>,
}

/// Tracks the values that a read may return, and counts correct and incorrect results.
#[derive(Clone, Debug, Default)]
pub struct Judge {
    keys: LiteMap<Label, KeyState>,
    /// When each write returned, and whether it succeeded.
    pub writes: Vec<(Time, bool)>,
    pub reads_ok: u64,
    /// Reads that found nothing while too few machines were up.
    pub reads_failed: u64,
    /// Reads that returned an old value, or none although there was one.
    pub wrong_reads: Vec<Time>,
    /// A description of the first mistake.
    pub fault: Option<Label>,
}

/// The values that a key may hold.
#[derive(Clone, Debug, Default)]
struct KeyState {
    value: Option<Label>,
    /// Writes that failed or are in progress. Each may still take effect, once.
    unconfirmed: Vec<Label>,
}

impl Judge {
    pub fn begin(&mut self, call: &Call) {
        if let Some((value, _)) = &call.written {
            self.key_state(&call.key).unconfirmed.push(value.clone());
        }
    }

    fn key_state(&mut self, key: &Label) -> &mut KeyState {
        self.keys.entry(key.clone()).or_default()
    }

    /// The replica count of the least replicated key: the disks that hold its acknowledged value,
    /// or an unconfirmed write that may replace it. None before the first successful write.
    pub fn fewest_copies(&self, disks: [&Disk; MACHINES.len()]) -> Option<usize> {
        let copies = self.keys.iter().filter_map(|(key, key_state)| {
            let value = key_state.value.as_ref()?;
            let records = disks.iter().filter_map(|disk| disk.get(key));
            let current = records.filter(|record| {
                record.value == *value || key_state.unconfirmed.contains(&record.value)
            });
            Some(current.count())
        });
        copies.min()
    }

    pub fn writes_ok(&self) -> usize {
        self.writes.iter().filter(|(_, stored)| *stored).count()
    }

    fn record_mistake(&mut self, explanation: String) {
        self.fault.get_or_insert(explanation.into());
    }

    /// Records the result of `write_quorum`. `copies` is the number of replicas that have the
    /// value.
    pub fn wrote(&mut self, call: &Call, over: &ReturnState, stored: bool, copies: usize) {
        let (Some((value, _)), key) = (&call.written, &call.key) else {
            return;
        };
        self.writes.push((over.at, stored));
        if stored {
            let key_state = self.key_state(key);
            key_state.unconfirmed.retain(|other| other != value);
            key_state.value = Some(value.clone());
            if copies < QUORUM {
                let holders = ["no replica has it", "only one replica has it"][copies];
                self.record_mistake(format!(
                    "write_quorum() reported {key} as stored, but {holders}. Count the replicas whose \
                     put() returned True, and require {QUORUM}."
                ));
            }
        } else if over.up.len() >= QUORUM {
            let up = listed(over.up.iter().map(|node| name(*node)), "and");
            self.record_mistake(format!(
                "write_quorum() gave up on {key}, though {up} were up. Try every replica, and carry \
                 on if one does not respond."
            ));
        }
    }

    /// Records the result of `read_quorum`. Returns false if the read failed rather than returned a
    /// result, which is when it found nothing for a written key and no quorum was up and reachable
    /// throughout the call. `loses_disk` is whether crashed replicas lose their disks.
    pub fn read(
        &mut self,
        call: &Call,
        over: &ReturnState,
        found: Option<&Label>,
        loses_disk: bool,
    ) -> bool {
        let key_state = self.key_state(&call.key);
        if found.is_none() && key_state.value.is_some() && over.up.len() < QUORUM {
            self.reads_failed += 1;
            return false;
        }
        let late = key_state
            .unconfirmed
            .iter()
            .position(|other| Some(other) == found);
        if let Some(late) = late {
            key_state.value = Some(key_state.unconfirmed.remove(late));
        }
        if key_state.value.as_ref() == found {
            self.reads_ok += 1;
            return true;
        }
        self.wrong_reads.push(over.at);
        let result = match found {
            Some(_) => "returned a stale value for",
            None => "found nothing for",
        };
        let advice = if loses_disk {
            "a replica lost its disk. When you read, write the value back to the replicas that \
                 lack it"
        } else {
            "read at least two replicas and return the value with the highest version. Each \
                 write needs a higher version"
        };
        self.record_mistake(format!("read_quorum() {result} {}: {advice}.", call.key));
        true
    }

    /// Whether the store has survived.
    pub fn passes(&self, kills: usize) -> bool {
        self.fault.is_none() && self.writes_ok() >= WRITES_MIN && kills >= KILLS_MIN
    }

    /// The explanation of the verdict.
    pub fn reason(&self, kills: usize) -> Label {
        match &self.fault {
            Some(explanation) => explanation.clone(),
            None if self.passes(kills) => "It survived.".into(),
            None if self.writes.is_empty() => {
                "Nobody writes: end your program with survive(write_quorum, read_quorum).".into()
            }
            None => format!(
                "{} writes succeeded and {} died. The goal is {WRITES_MIN} writes and \
                 {KILLS_MIN} deaths.",
                self.writes_ok(),
                counted(kills as u64, "machine", "machines")
            )
            .into(),
        }
    }
}
