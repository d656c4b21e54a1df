//! Clients of a strictly serialisable store, with at most one anomaly planted among their
//! transactions.

use faultline_consistency::isolation::{Action, Operation, Outcome, Transaction, Value};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

#[derive(Clone, Copy, Debug)]
pub enum Planted {
    /// A stale read, which only strict serialisability forbids.
    StaleRead,
    /// G-single.
    ReadSkew,
    /// G2.
    WriteSkew,
}

#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub transactions: usize,
    pub clients: usize,
    /// Whether the keys are registers rather than lists.
    pub has_registers: bool,
    /// How many keys are in use at a time; at least two.
    pub keys: usize,
    /// A key is retired and replaced with a new one after this many writes.
    pub writes_per_key: usize,
    /// The share of operations that are reads.
    pub reads: f64,
    /// The share of transactions that fail or end indeterminate, half each.
    pub faults: f64,
    pub anomaly: Option<Planted>,
    /// The share of the history that precedes the anomaly.
    pub at: f64,
    pub seed: u64,
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            transactions: 100_000,
            clients: 5,
            has_registers: false,
            keys: 10,
            writes_per_key: 32,
            reads: 0.5,
            faults: 0.0,
            anomaly: None,
            at: 0.5,
            seed: 1,
        }
    }
}

#[derive(Clone, Default)]
struct Key {
    name: usize,
    writes: usize,
    values: Vec<Value>,
}

impl Key {
    fn operation(&self, action: Action) -> Operation {
        let key = self.name.to_string();
        Operation { key, action }
    }

    fn read(&self) -> Operation {
        self.operation(Action::Read(Some(self.values.clone())))
    }
}

enum Client {
    Idle,
    Invoked(u64),
    Executed(Transaction),
}

impl Workload {
    /// Generates the transactions, each with its client. No two events have the same time, and an
    /// indeterminate transaction ends when its client gives up.
    pub fn history(&self) -> Vec<(usize, Transaction)> {
        let mut rng = Pcg64Mcg::seed_from_u64(self.seed);
        let mut keys = vec![Key::default(); self.keys];
        for (name, key) in keys.iter_mut().enumerate() {
            key.name = name;
        }
        let mut clients: Vec<_> = (0..self.clients).map(|_| Client::Idle).collect();
        let mut history = Vec::new();
        let mut anomaly = self.anomaly;
        let mut now = 0;
        let mut invoked = 0;
        let mut completed = 0;
        while completed < self.transactions {
            // Advance by 10, to leave free timestamps for the events of a planted anomaly.
            now += 10;
            let client = rng.random_range(0..self.clients);
            clients[client] = match std::mem::replace(&mut clients[client], Client::Idle) {
                Client::Idle if invoked == self.transactions => Client::Idle,
                Client::Idle => {
                    invoked += 1;
                    Client::Invoked(now)
                }
                Client::Invoked(start) => {
                    Client::Executed(self.execute(start, &mut keys, &mut rng))
                }
                Client::Executed(mut transaction) => {
                    transaction.end = Some(now);
                    history.push((client, transaction));
                    completed += 1;
                    Client::Idle
                }
            };
            let is_due = completed as f64 >= self.at * self.transactions as f64;
            if let Some(anomaly) = anomaly.take_if(|_| is_due) {
                history.extend((self.clients..).zip(self.plant(anomaly, now, &mut keys)));
            }
        }
        history
    }

    fn execute(&self, start: u64, keys: &mut [Key], rng: &mut Pcg64Mcg) -> Transaction {
        let (outcome, takes_effect) = match (rng.random_bool(self.faults), rng.random()) {
            (false, _) => (Outcome::Committed, true),
            (true, false) => (Outcome::Aborted, false),
            (true, true) => (Outcome::Unknown, rng.random()),
        };
        let operations = (0..rng.random_range(1..=4)).map(|_| {
            let key = &mut keys[rng.random_range(0..self.keys)];
            if key.writes >= self.writes_per_key {
                *key = Key {
                    name: key.name + self.keys,
                    ..Key::default()
                };
            }
            match (rng.random_bool(self.reads), outcome) {
                (true, Outcome::Committed) => key.read(),
                (true, _) => key.operation(Action::Read(None)),
                (false, _) => self.write(key, takes_effect),
            }
        });
        Transaction {
            outcome,
            operations: operations.collect(),
            start,
            end: None,
        }
    }

    fn write(&self, key: &mut Key, takes_effect: bool) -> Operation {
        key.writes += 1;
        let value = key.writes.to_string();
        if takes_effect {
            if self.has_registers {
                key.values.clear();
            }
            key.values.push(value.clone());
        }
        key.operation(if self.has_registers {
            Action::Write(value)
        } else {
            Action::Append(value)
        })
    }

    /// Builds the two transactions that form the anomaly, on keys that the other clients use too.
    fn plant(&self, anomaly: Planted, now: u64, keys: &mut [Key]) -> [Transaction; 2] {
        let [x, y, ..] = keys else {
            panic!("an anomaly needs two keys");
        };
        let (old_x, old_y) = (x.read(), y.read());
        let mut first = vec![old_x.clone(), old_y.clone(), self.write(x, true)];
        let (second, delay) = match anomaly {
            // The read comes about a hundred transactions later.
            Planted::StaleRead => (vec![old_x], 3_002),
            Planted::ReadSkew => {
                first.push(self.write(y, true));
                (vec![x.read(), old_y], 2)
            }
            Planted::WriteSkew => (vec![old_x, old_y, self.write(y, true)], 2),
        };
        [(first, now + 1), (second, now + delay)].map(|(operations, start)| Transaction {
            outcome: Outcome::Committed,
            operations,
            start,
            end: Some(start + 2),
        })
    }
}
