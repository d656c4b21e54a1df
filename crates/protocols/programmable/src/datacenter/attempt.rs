//! One simulation at one rate, and whether the design survived it.
//!
//! The score is the rate times the share of requests answered times the share of complete profiles.
//! All three are measured within a single attempt, so a program cannot combine the rate of one with
//! the answers or profiles of another.

use std::rc::Rc;

use faultline_sim::{NodeId, Span, Time, World};
use litemap::LiteMap;

use super::process::{CONNECTIONS, HANDLE, Node, SAVE, SAVE_MAX};
use super::program::Kind;
use super::users::{HOT_USER, User};
use super::{DataCenter, crashes};

/// The share of its requests that a design must answer to survive, in percent. A crashing worker
/// loses a few requests in any design, and an unreplicated database loses more than this allows.
pub const ANSWERED_MIN: f64 = 95.0;

#[derive(Clone, Debug)]
pub struct Attempt {
    /// Requests per second.
    pub rate: f64,
    /// The lowest rate during the attempt, which is the one that it is credited with if a command
    /// changed the rate.
    pub lowest_rate: f64,
    pub highest_rate: f64,
    /// The design's version: the value of [`DataCenter::changes`] when the attempt began.
    pub design: u32,
    /// The machine that the users send to.
    pub entry: Option<NodeId>,
    pub began: Time,
    pub ended: Option<Time>,
    /// When a request was last answered, and how many had been sent by then.
    pub last_answer: (Time, u64),
    pub overflow: Option<Overflow>,
    /// The result; none while the attempt runs, and after an overflow.
    pub outcome: Option<Outcome>,
    /// The machines that crashed in each round of scheduled crashes.
    pub crashed: Vec<Vec<NodeId>>,
    /// The counters of requests and answers when it began.
    pub before: [u64; 2],
    /// How each machine spent its time. It is kept per incarnation, because a crash loses the
    /// machine's own count. A worker works, saves and waits; a database only saves.
    pub spent: LiteMap<(NodeId, u32), [Span; 3]>,
    /// How many saves each worker abandoned, because no database answered.
    pub abandoned: LiteMap<NodeId, u32>,
}

/// A request that arrived at a full queue.
#[derive(Clone, Debug)]
pub struct Overflow {
    pub worker: NodeId,
    pub user: User,
    /// The state of all machines at that moment.
    pub nodes: Rc<[Node]>,
    pub down: Vec<NodeId>,
}

/// The result of an attempt that ran to its end.
#[derive(Clone, Copy, Debug)]
pub struct Outcome {
    /// The share of requests that were answered, from 0 to 1.
    pub answered: f64,
    /// The share of users whose updates are all in one database.
    pub complete_percent: f64,
    /// Whether the busiest user's profile was split over several databases. Splitting it would
    /// remove the hot key as a bottleneck at the cost of only one incomplete profile, so such an
    /// attempt scores nothing.
    pub scatters_hot_key: bool,
    pub shortfall: Option<Shortfall>,
}

/// Why a design has not survived, although no queue overflowed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shortfall {
    /// This machine got work faster than it can do it. No queue overflowed only because the
    /// simulation ended first.
    Overloaded(NodeId),
    /// Too few requests were answered, as with a dead machine, whose queue never overflows.
    Unanswered,
    /// Crashes are switched on, but not every database has been crashed yet.
    Untested,
}

/// Counts of each user's updates in the latest attempt, by worker and by database.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// Requests that each worker accepted from each user.
    pub received: LiteMap<(NodeId, User), u32>,
    /// Updates that were acknowledged to each user.
    pub acknowledged: LiteMap<User, u32>,
    /// Updates of each user that each database stored.
    pub stored: LiteMap<(User, NodeId), u32>,
    /// The first save that a worker gave up while all its databases were down.
    pub stranded: Option<(Time, NodeId, User)>,
}

pub fn increment<K: Ord>(counts: &mut LiteMap<K, u32>, key: K) {
    let count = counts.get(&key).copied().unwrap_or(0);
    counts.insert(key, count + 1);
}

impl Tally {
    pub fn received_by(&self, worker: NodeId) -> u32 {
        let counts = self.received.iter().filter(|((by, _), _)| *by == worker);
        counts.map(|(_, count)| count).sum()
    }

    /// The databases that stored any of a user's updates, and how many.
    pub fn parts(&self, user: User) -> impl Iterator<Item = (NodeId, u32)> {
        let parts = self.stored.iter().filter(move |((of, _), _)| *of == user);
        parts.map(|((_, database), count)| (*database, *count))
    }

    /// Whether this many databases each hold all of a user's acknowledged updates.
    pub fn is_held(&self, user: User, copies: usize) -> bool {
        self.acknowledged.get(&user).is_none_or(|acknowledged| {
            self.parts(user)
                .filter(|(_, count)| count >= acknowledged)
                .count()
                >= copies
        })
    }

    pub fn complete_percent(&self) -> f64 {
        let users = self.acknowledged.keys();
        let complete = users.filter(|user| self.is_held(**user, 1)).count();
        complete as f64 * 100.0 / self.acknowledged.len().max(1) as f64
    }
}

impl Attempt {
    /// Formats its rate, or the range of its rates, as in "5 to 20".
    pub fn rates(&self) -> String {
        let [lowest, highest] = [self.lowest_rate, self.highest_rate]
            .map(|rate| faultline_runtime::text::grouped(rate as u64));
        if lowest == highest {
            lowest
        } else {
            format!("{lowest} to {highest}")
        }
    }

    pub fn survived(&self) -> bool {
        self.outcome
            .is_some_and(|outcome| outcome.shortfall.is_none())
    }

    /// Its score before costs; none unless it was survived.
    pub fn points(&self) -> Option<f64> {
        let outcome = self.outcome.filter(|_| self.survived())?;
        Some(if outcome.scatters_hot_key {
            0.0
        } else {
            self.lowest_rate * outcome.answered * outcome.complete_percent / 100.0
        })
    }

    /// The percentages of the attempt that a machine spent working, saving and waiting.
    pub fn spent_percent(&self, id: NodeId, now: Time) -> [f64; 3] {
        let lasted = self.lasted(now).as_secs_f64().max(0.001);
        [0, 1, 2].map(|index| {
            let incarnations = self.spent.iter().filter(|((node, _), _)| *node == id);
            incarnations.fold(0.0, |sum, (_, spent)| sum + spent[index].as_secs_f64()) * 100.0
                / lasted
        })
    }

    /// The percentage of the attempt that a worker spent on abandoned saves. It does not count as
    /// busy.
    pub fn stuck_percent(&self, id: NodeId, now: Time) -> f64 {
        let saves = f64::from(self.abandoned.get(&id).copied().unwrap_or(0));
        saves * SAVE_MAX.as_secs_f64() * 100.0 / self.lasted(now).as_secs_f64().max(0.001)
    }

    pub fn busy_percent(&self, id: NodeId, now: Time) -> f64 {
        self.spent_percent(id, now).iter().sum::<f64>().min(100.0)
    }

    /// Requests sent and answered since it began.
    pub fn requests(&self, world: &World<Node>) -> [u64; 2] {
        let counters = ["requests_sent", "requests_ok"].map(|name| world.counter(name));
        [0, 1].map(|index| counters[index] - self.before[index])
    }

    pub fn lasted(&self, now: Time) -> Span {
        self.ended.unwrap_or(now).since(self.began)
    }
}

/// The most requests per second that a worker or database can finish.
pub fn limit(kind: Kind) -> f64 {
    match kind {
        Kind::Database => f64::from(CONNECTIONS) / SAVE.as_secs_f64(),
        _ => 1.0 / (HANDLE + SAVE).as_secs_f64(),
    }
}

impl DataCenter {
    /// The share of the latest attempt's requests that a machine had to handle, from 0 to 1.
    pub(super) fn share(&self, id: NodeId) -> f64 {
        let mut handled = 0;
        let mut total = 0;
        for ((worker, _), count) in self.tally.received.iter() {
            total += count;
            if *worker == id || self.machine(*worker).backends.contains(&id) {
                handled += count;
            }
        }
        f64::from(handled) / f64::from(total.max(1))
    }

    /// The machine with the highest load at this rate, and that load as a multiple of its capacity.
    pub(super) fn bottleneck(&self, rate: f64) -> Option<(NodeId, f64)> {
        let machines = self.all(Kind::Database).chain(self.all(Kind::Worker));
        let load = |id| (id, rate * self.share(id) / limit(self.machine(id).kind));
        machines.map(load).max_by(|a, b| a.1.total_cmp(&b.1))
    }

    /// The outcome of the latest attempt, which has just run to its end.
    pub(super) fn outcome(&self, attempt: &Attempt, world: &World<Node>) -> Outcome {
        let [sent, ok] = attempt.requests(world);
        let answered = ok as f64 / sent.max(1) as f64;
        let has_crashes = world.config().has_crashes();
        let shortfall = match self.bottleneck(attempt.rate) {
            Some((machine, load)) if load > 1.0 => Some(Shortfall::Overloaded(machine)),
            _ if answered * 100.0 < ANSWERED_MIN => Some(Shortfall::Unanswered),
            _ if has_crashes && attempt.crashed.len() < crashes::ROUNDS => {
                Some(Shortfall::Untested)
            }
            _ => None,
        };
        Outcome {
            answered,
            complete_percent: self.tally.complete_percent(),
            scatters_hot_key: !self.tally.is_held(HOT_USER, 1),
            shortfall,
        }
    }
}
