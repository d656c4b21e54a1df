//! One stream of requests for all clients, with the mix that Jepsen and Elle give each workload.

use faultline_runtime::code::Datum;
use faultline_sim::{Purpose, Stream};

use super::profile::Params;
use super::registers::{REQUESTS_PER_REGISTER, Registers};
use super::system::Stdio;
use crate::host::client::Client;
use crate::host::history::Request;
use crate::host::message::Body;
use crate::host::workload::{
    self, Workload, counter, echo, kafka, register, set, transactions, unique_ids,
};

/// As in Jepsen, 1 request of `kafka` in 64 assigns new logs to a consumer. The first
/// `EARLY_ASSIGNMENTS` of those come eight times as often, or the consumers of a short test would
/// have nothing to poll.
const EARLY_ASSIGNMENTS: i64 = 16;
/// All keys are replaced by a fresh group after about 1,000 operations, or once 30 single keys have
/// been replaced for reaching their limit on writes.
pub const OPERATIONS_PER_GROUP: u32 = 1_000;
const REPLACEMENTS_PER_GROUP: u32 = 30;

#[derive(Clone, Debug)]
pub struct Generator {
    random: Stream,
    /// A counter whose meaning depends on the workload: values added to a set, `lin-kv` requests
    /// generated, or assignments of logs to Kafka consumers.
    count: i64,
    keys: Keys,
    registers: Registers,
}

impl Generator {
    pub fn new(seed: u64, params: &Params) -> Self {
        Self {
            random: Stream::derive(seed, Purpose::Workload, 0),
            count: 0,
            keys: Keys::default(),
            registers: Registers::new(teams(params)),
        }
    }

    /// Records a completed request.
    pub fn on_completed(&mut self, request: &Request, params: &Params) {
        match params.workload {
            _ if params.is_first_revision() => {}
            Workload::LinKv => self.registers.on_completed(request),
            _ if request.is_rejected() => self.keys.refund(request, params),
            _ => {}
        }
    }

    pub fn request(&mut self, client: &Client<Stdio>, params: &Params) -> Body {
        let Self {
            random,
            count,
            keys,
            registers,
        } = self;
        let assigns_one_in = if params.is_first_revision() || *count < EARLY_ASSIGNMENTS {
            8
        } else {
            64
        };
        let workload = params.workload;
        let reads = random.chance(0.5);
        let mut next = || std::mem::replace(count, *count + 1);
        keys.renew(params);
        match workload {
            Workload::Echo => echo::request("Please echo", random.index(128) as i64),
            Workload::UniqueIds => unique_ids::request(),
            Workload::LinKv => {
                let team = (client.number / (2 * params.nodes)) as usize;
                let [value, new_value] = [(); 2].map(|()| random.index(register::VALUES) as i64);
                let writes = random.index(3) == 0;
                if params.is_first_revision() {
                    let teams = i64::from(teams(params));
                    let key = next() / (REQUESTS_PER_REGISTER * teams) * teams + team as i64;
                    return match (reads, writes) {
                        (true, _) => register::read(key),
                        (_, true) => register::write(key, value),
                        _ => register::cas(key, value, new_value),
                    };
                }
                match (reads, writes) {
                    (true, _) => registers.read(team, random),
                    (_, true) => registers.write(team, value),
                    _ => registers.cas(team, value, new_value),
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
            Workload::Kafka if random.index(assigns_one_in) == 0 => {
                next();
                let mut logs = vec![log(keys.read(random)), log(keys.read(random))];
                logs.dedup();
                kafka::list_offsets(logs)
            }
            Workload::Kafka if reads => client.session.consumer.poll(),
            Workload::Kafka => {
                let (key, message) = keys.write(random, params);
                kafka::send(log(key), message)
            }
            // Maelstrom derives `g-counter` from `pn-counter` by dropping the decrements, which
            // leaves more reads than additions.
            Workload::GCounter if random.index(3) > 0 => workload::read(),
            Workload::GCounter => counter::generate(workload, random),
            _ if reads => workload::read(),
            Workload::PnCounter => counter::generate(workload, random),
            Workload::Broadcast | Workload::GSet => set::add(workload, next()),
        }
    }
}

/// The number of teams in `lin-kv`. A team is two clients for each node, and has a key to itself.
const fn teams(params: &Params) -> u32 {
    params.clients().div_ceil(2 * params.nodes)
}

fn log(key: i64) -> Datum {
    Datum::Text(key.to_string())
}

/// The keys in use. As in Elle, each is twice as popular as the next, and one that has reached its
/// limit on writes is replaced. Now and then all are replaced at once by a fresh group, so that
/// each group's history can be checked by itself.
#[derive(Clone, Debug, Default)]
pub struct Keys {
    active: Vec<Key>,
    /// The highest key so far, and the highest of this group.
    highest: u32,
    limit: u32,
    operations: u32,
}

#[derive(Clone, Debug)]
struct Key {
    number: u32,
    /// The latest value that was sent for it.
    value: u32,
    /// How many of its writes have not been rejected.
    writes: u32,
}

impl Key {
    const fn new(number: u32) -> Self {
        Self {
            number,
            value: 0,
            writes: 0,
        }
    }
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
            self.active = (self.limit + 1..=self.highest).map(Key::new).collect();
            self.limit += Self::per_group(params);
            self.operations = 0;
        }
    }

    fn pick(&mut self, random: &mut Stream) -> usize {
        self.operations += 1;
        (0..u64::BITS).take_while(|_| random.chance(0.5)).count() % self.active.len()
    }

    fn read(&mut self, random: &mut Stream) -> i64 {
        let index = self.pick(random);
        self.active[index].number.into()
    }

    /// A key and its next value, from 1.
    fn write(&mut self, random: &mut Stream, params: &Params) -> (i64, i64) {
        let index = self.pick(random);
        let key = &mut self.active[index];
        if key.writes == params.max_writes_per_key {
            self.highest += 1;
            *key = Key::new(self.highest);
        }
        key.value += 1;
        key.writes += 1;
        (key.number.into(), key.value.into())
    }

    /// Stops counting a rejected transaction's operations towards the limits at which keys are
    /// replaced. Otherwise an outage would use up the keys, and any writes that it lost would never
    /// be read.
    fn refund(&mut self, request: &Request, params: &Params) {
        let earlier_groups = i64::from(self.limit) - i64::from(Self::per_group(params));
        for (function, number, _) in request
            .operations()
            .filter(|(_, key, _)| *key > earlier_groups)
        {
            self.operations -= 1;
            let mut active = self.active.iter_mut();
            if let Some(key) = active.find(|key| i64::from(key.number) == number) {
                key.writes -= u32::from(function != "r");
            }
        }
    }
}
