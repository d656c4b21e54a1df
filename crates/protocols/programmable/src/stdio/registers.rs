//! Chooses the key for each `lin-kv` request.
//!
//! A key is replaced after a number of requests, to keep its history short enough to check.
//! Requests that add nothing to that history, such as rejected ones, are not counted. So a key
//! stays in use through an outage, and writes that the outage lost can be detected.

use faultline_sim::Stream;

use crate::host::history::Request;
use crate::host::message::Body;
use crate::host::workload::register;

/// After this many answered requests, a team (the clients that share a key) moves on to a fresh
/// key.
pub const REQUESTS_PER_REGISTER: i64 = 100;
/// A team also moves on to a fresh key after this many updates with an unknown outcome, since those
/// slow the checker.
const UNCERTAIN_MAX: u32 = 20;
/// The share of reads that go back to an earlier key.
const REVISIT_CHANCE: f64 = 0.125;

#[derive(Clone, Debug, Default)]
struct Register {
    key: i64,
    answered: i64,
    uncertain: u32,
    /// The latest value whose write was acknowledged.
    value: Option<i64>,
}

#[derive(Clone, Debug)]
pub struct Registers {
    /// Each team's key.
    current: Vec<Register>,
    /// The earlier keys that hold a value.
    retired: Vec<i64>,
    /// Whether any compare-and-set has succeeded.
    has_swapped: bool,
}

impl Registers {
    pub fn new(teams: u32) -> Self {
        let register = |team: u32| Register {
            key: team.into(),
            ..Register::default()
        };
        Self {
            current: (0..teams).map(register).collect(),
            retired: Vec::new(),
            has_swapped: false,
        }
    }

    pub fn read(&self, team: usize, random: &mut Stream) -> Body {
        register::read(
            if !self.retired.is_empty() && random.chance(REVISIT_CHANCE) {
                self.retired[random.index(self.retired.len())]
            } else {
                self.current[team].key
            },
        )
    }

    pub fn write(&self, team: usize, value: i64) -> Body {
        register::write(self.current[team].key, value)
    }

    /// A compare-and-set on a team's key. The test passes only if some compare-and-set succeeds, so
    /// until one has, this expects the key's last acknowledged value instead of the random `from`.
    pub fn cas(&self, team: usize, from: i64, to: i64) -> Body {
        let Register { key, value, .. } = self.current[team];
        let likeliest = value.filter(|_| !self.has_swapped);
        register::cas(key, likeliest.unwrap_or(from), to)
    }

    /// Records a completed request.
    pub fn on_completed(&mut self, request: &Request) {
        let body = &request.body;
        let has_succeeded = register::has_succeeded(request);
        self.has_swapped |= has_succeeded && body.kind() == "cas";
        let key = body.number("key");
        let teams = self.current.len() as i64;
        let Some(register) = self
            .current
            .iter_mut()
            .find(|register| Some(register.key) == key)
        else {
            return;
        };
        let written = body.number("value").or(body.number("to"));
        if request.is_ok() {
            register.answered += 1;
            register.value = written.filter(|_| has_succeeded).or(register.value);
        } else if written.is_some() && !request.is_rejected() {
            register.uncertain += 1;
        }
        if register.answered >= REQUESTS_PER_REGISTER || register.uncertain >= UNCERTAIN_MAX {
            self.retired.extend(register.value.and(key));
            *register = Register {
                key: register.key + teams,
                ..Register::default()
            };
        }
    }
}
