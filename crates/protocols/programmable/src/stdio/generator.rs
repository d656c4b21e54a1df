//! One stream of requests for all clients, with the mix that Jepsen and Elle give each workload.

use faultline_runtime::code::Datum;
use faultline_sim::{Purpose, Stream};

use super::profile::Params;
use super::system::Stdio;
use crate::host::client::Client;
use crate::host::message::Body;
use crate::host::workload::{
    self, Workload, counter, echo, kafka, register, set, transactions, unique_ids,
};

/// After so many requests, the clients of `lin-kv` move on to a fresh key.
const REQUESTS_PER_REGISTER: i64 = 100;
/// A group of keys ends after about so many operations, or so many replacements of a key.
pub const OPERATIONS_PER_GROUP: u32 = 1_000;
const REPLACEMENTS_PER_GROUP: u32 = 30;

#[derive(Clone, Debug)]
pub struct Generator {
    random: Stream,
    /// How many values have been added to a set, or requests made of registers.
    count: i64,
    keys: Keys,
}

impl Generator {
    pub fn new(seed: u64) -> Self {
        Self {
            random: Stream::derive(seed, Purpose::Workload, 0),
            count: 0,
            keys: Keys::default(),
        }
    }

    pub fn request(&mut self, client: &Client<Stdio>, params: &Params) -> Body {
        let Self {
            random,
            count,
            keys,
        } = self;
        let (workload, reads) = (params.workload, random.chance(0.5));
        let mut next = || std::mem::replace(count, *count + 1);
        keys.renew(params);
        match workload {
            Workload::Echo => echo::request("Please echo", random.index(128) as i64),
            Workload::UniqueIds => unique_ids::request(),
            Workload::LinKv => {
                // Two clients of each node make a team, which has a key to itself.
                let teams = i64::from(params.clients().div_ceil(2 * params.nodes));
                let team = i64::from(client.number / (2 * params.nodes));
                let key = next() / (REQUESTS_PER_REGISTER * teams) * teams + team;
                let [one, other] = [(); 2].map(|()| random.index(register::VALUES) as i64);
                match random.index(3) {
                    _ if reads => register::read(key),
                    0 => register::write(key, one),
                    _ => register::cas(key, one, other),
                }
            }
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = random.range(1, params.max_txn_length.into());
                let mut operations = (0..length).map(|_| {
                    if random.chance(0.5) {
                        return (keys.read(random), None);
                    }
                    let (key, value) = keys.write(random, params);
                    (key, Some(value))
                });
                transactions::request(workload, &mut operations)
            }
            Workload::Kafka if random.index(8) == 0 => {
                let mut logs = vec![log(keys.read(random)), log(keys.read(random))];
                logs.dedup();
                kafka::list_offsets(logs)
            }
            Workload::Kafka if reads => client.session.consumer.poll(),
            Workload::Kafka => {
                let (key, message) = keys.write(random, params);
                kafka::send(log(key), message)
            }
            // Maelstrom makes this workload by leaving out the other counter's decrements.
            Workload::GCounter if random.index(3) > 0 => workload::read(),
            Workload::GCounter => counter::generate(workload, random),
            _ if reads => workload::read(),
            Workload::PnCounter => counter::generate(workload, random),
            Workload::Broadcast | Workload::GSet => set::add(workload, next()),
        }
    }
}

fn log(key: i64) -> Datum {
    Datum::Text(key.to_string())
}

/// The keys in use. As in Elle, each is twice as popular as the next, and a full one is replaced.
/// Now and then all are replaced at once, so that each group can be checked by itself.
#[derive(Clone, Debug, Default)]
pub struct Keys {
    /// Each key, with how often it has been written.
    active: Vec<(u32, u32)>,
    /// The highest key so far, and the highest of this group.
    highest: u32,
    limit: u32,
    operations: u32,
}

impl Keys {
    const fn at_a_time(params: &Params) -> u32 {
        match params.key_count {
            0 => 10,
            count => count,
        }
    }

    pub const fn per_group(params: &Params) -> u32 {
        Self::at_a_time(params) + params.max_txn_length + REPLACEMENTS_PER_GROUP
    }

    /// Begins the next group if this one has no room for another transaction.
    fn renew(&mut self, params: &Params) {
        if self.highest + params.max_txn_length > self.limit
            || self.operations >= OPERATIONS_PER_GROUP
        {
            self.highest = self.limit + Self::at_a_time(params);
            self.active = (self.limit + 1..=self.highest)
                .map(|key| (key, 0))
                .collect();
            self.limit += Self::per_group(params);
            self.operations = 0;
        }
    }

    fn pick(&mut self, random: &mut Stream) -> usize {
        self.operations += 1;
        (0..u64::BITS).take_while(|_| random.chance(0.5)).count() % self.active.len()
    }

    fn read(&mut self, random: &mut Stream) -> i64 {
        let place = self.pick(random);
        self.active[place].0.into()
    }

    /// A key and its next value, from 1.
    fn write(&mut self, random: &mut Stream, params: &Params) -> (i64, i64) {
        let place = self.pick(random);
        let (key, writes) = &mut self.active[place];
        if *writes == params.max_writes_per_key {
            self.highest += 1;
            (*key, *writes) = (self.highest, 0);
        }
        *writes += 1;
        ((*key).into(), (*writes).into())
    }
}
