//! Who gets the next request.

use faultline_derive::Choice;
use faultline_runtime::code::{Datum, Program, Turn};
use faultline_sim::{NodeId, Span, Stream, Time};

use super::process::{Request, Rpc};

/// How a balancer chooses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Policy {
    /// Any, each with the same chance.
    #[choice("Random")]
    Random,
    /// One after the other.
    #[choice("Round robin")]
    RoundRobin,
    /// One with the fewest requests under way.
    #[choice("Least connections")]
    LeastConnections,
    /// Of two at random the one with fewer requests under way (Mitzenmacher, "The power of two
    /// choices in randomized load balancing", 2001).
    #[choice("Power of two choices")]
    PowerOfTwo,
    /// Any, each with a chance by its weight.
    #[choice("Weighted")]
    Weighted,
    /// The one with the lowest cost: its average latency, and 100 ms for each request under way.
    #[choice("Adaptive")]
    Adaptive,
    /// The one that a learner's program picks.
    #[choice("Your program")]
    Custom,
    /// There is no balancer.
    #[choice("No load balancer")]
    None,
}

/// What a balancer knows of a node that takes requests.
#[derive(Clone, Debug, PartialEq)]
pub struct Worker {
    pub node: NodeId,
    /// Requests that it was given and has not answered.
    pub active: u32,
    /// How long it took of late, milliseconds, 0 before its first answer. It fades while there
    /// is no answer.
    pub average_ms: f64,
    /// When it last answered, or until when its average has faded.
    pub measured: Time,
    /// How much it can bear beside the others; 1 is usual.
    pub weight: f64,
}

/// Milliseconds that a request under way counts for in [`Policy::Adaptive`].
const ACTIVE_COST_MS: f64 = 100.0;
/// How much a new latency counts in a node's average.
const AVERAGE_SHARE: f64 = 0.2;
/// A node's average counts half after so long without an answer.
const AVERAGE_HALF_LIFE: Span = Span::from_secs(2);

impl Worker {
    /// A node that has not been given a request yet.
    pub fn new(node: NodeId, weight: f64) -> Self {
        Self {
            node,
            active: 0,
            average_ms: 0.0,
            measured: Time::ZERO,
            weight,
        }
    }

    /// Records that one of its requests was answered or timed out.
    pub fn end_call(&mut self, latency: Span, clock: Time) {
        let latency_ms = latency.as_millis_f64();
        self.measured = clock;
        self.active = self.active.saturating_sub(1);
        self.average_ms = match self.average_ms > 0.0 {
            true => self.average_ms + AVERAGE_SHARE * (latency_ms - self.average_ms),
            false => latency_ms,
        };
    }

    /// Lets an idle node's average decay. Otherwise a node that was slow once would never be asked
    /// again, and so never be found quick.
    pub fn fade(&mut self, clock: Time) {
        while self.active == 0
            && self.average_ms > 0.0
            && clock.since(self.measured) >= AVERAGE_HALF_LIFE
        {
            self.average_ms /= 2.0;
            self.measured += AVERAGE_HALF_LIFE;
        }
    }

    /// What [`Policy::Adaptive`] minimises.
    pub fn cost_ms(&self) -> f64 {
        self.average_ms + ACTIVE_COST_MS * f64::from(self.active)
    }
}

/// Chooses by a policy.
#[derive(Clone, Debug)]
pub struct Picker {
    policy: Policy,
    /// Where the next search among the workers begins, so that equals take turns.
    next: usize,
    /// The two nodes that [`Policy::PowerOfTwo`] compared last.
    pub compared: [Option<NodeId>; 2],
}

impl Picker {
    pub fn new(policy: Policy) -> Self {
        Self {
            policy,
            next: 0,
            compared: [None; 2],
        }
    }

    /// The node that would get a request now, if the policy leaves nothing to chance.
    pub fn peek(&self, workers: &[Worker]) -> Option<NodeId> {
        let cost = self.cost().filter(|_| !workers.is_empty())?;
        Some(workers[self.clone().cheapest(workers, cost)].node)
    }

    /// What a deterministic policy minimises.
    fn cost(&self) -> Option<fn(&Worker) -> f64> {
        match self.policy {
            Policy::RoundRobin => Some(|_| 0.0),
            Policy::LeastConnections => Some(|one| f64::from(one.active)),
            Policy::Adaptive => Some(Worker::cost_ms),
            _ => None,
        }
    }

    /// Which of the workers gets a request, as a position in the list; none if there are none.
    pub fn pick(&mut self, workers: &[Worker], random: &mut Stream) -> Option<usize> {
        if workers.is_empty() {
            return None;
        }
        Some(match self.policy {
            Policy::Random => random.index(workers.len()),
            Policy::RoundRobin | Policy::LeastConnections | Policy::Adaptive => {
                self.cheapest(workers, self.cost()?)
            }
            Policy::PowerOfTwo => {
                let two = better_of_two(workers, random);
                self.compared = two.map(|place| Some(workers[place].node));
                two[0]
            }
            Policy::Weighted => by_weight(workers, random),
            Policy::Custom | Policy::None => return None,
        })
    }

    /// The one with the lowest cost; of equals, the next in turn.
    fn cheapest(&mut self, workers: &[Worker], cost: impl Fn(&Worker) -> f64) -> usize {
        let count = workers.len();
        let first = self.next % count;
        let mut best = (first, cost(&workers[first]));
        for index in (first + 1..count).chain(0..first) {
            // Nothing is cheaper than nothing.
            if best.1 <= 0.0 {
                break;
            }
            let cost = cost(&workers[index]);
            if cost < best.1 {
                best = (index, cost);
            }
        }
        self.next = best.0 + 1;
        best.0
    }
}

/// Two workers at random, the less busy one first.
fn better_of_two(workers: &[Worker], random: &mut Stream) -> [usize; 2] {
    let count = workers.len();
    let one = random.index(count);
    if count == 1 {
        return [one; 2];
    }
    // Another, as if the first were not there.
    let other = random.index(count - 1);
    let other = other + usize::from(other >= one);
    match workers[other].active < workers[one].active {
        true => [other, one],
        false => [one, other],
    }
}

fn by_weight(workers: &[Worker], random: &mut Stream) -> usize {
    let all: f64 = workers.iter().map(|one| one.weight).sum();
    let mut left = random.unit() * all;
    let found = workers.iter().position(|one| {
        left -= one.weight;
        left < 0.0
    });
    found.unwrap_or(workers.len() - 1)
}

/// The function that a learner's program defines.
pub(super) const PICK: &str = "pick";
/// How many ids a message names.
const IDS_MAX: usize = 8;

/// Which of the workers a learner's `pick(request, workers)` picks, as a position in the list;
/// none if it picks nobody, or has failed. `number` is what a node is called.
pub(super) fn ask(
    program: &dyn Program,
    turn: Turn,
    request: &Request,
    workers: &[Worker],
    number: impl Fn(NodeId) -> u32,
) -> Option<usize> {
    let id = |worker: &Worker| i64::from(number(worker.node));
    let record = |worker: &Worker| {
        Datum::Record(vec![
            ("id".into(), Datum::Int(id(worker))),
            ("active".into(), Datum::Int(worker.active.into())),
            ("average_ms".into(), Datum::Float(worker.average_ms)),
            ("weight".into(), Datum::Float(worker.weight)),
        ])
    };
    let arguments = || {
        let (kind, key) = match &request.rpc {
            Rpc::Health => ("health", ""),
            Rpc::Stats => ("stats", ""),
            Rpc::Get { key } => ("get", &**key),
            Rpc::Put { key, .. } => ("put", &**key),
        };
        let request = Datum::Record(vec![
            ("number".into(), Datum::Int(request.number.into())),
            ("kind".into(), Datum::Text(kind.into())),
            ("key".into(), Datum::Text(key.into())),
        ]);
        vec![request, Datum::List(workers.iter().map(record).collect())]
    };
    let answer = program.ask(PICK, turn, &arguments)?;
    let picked = match &answer {
        Datum::None => return None,
        Datum::Record(fields) => fields.iter().find(|(name, _)| name == "id"),
        _ => None,
    };
    let picked = picked.map_or(&answer, |(_, id)| id);
    let is_picked = |worker: &Worker| *picked == Datum::Int(id(worker));
    let found = workers.iter().position(is_picked);
    if found.is_none() {
        let ids = workers.iter().take(IDS_MAX).map(|one| id(one).to_string());
        let more = (workers.len() > IDS_MAX).then(|| "...".into());
        let ids: Vec<String> = ids.chain(more).collect();
        let what = format!(
            "pick must return one of the workers, its id ({}), or None to reject the request, \
             but it returned {}",
            ids.join(", "),
            answer.describe()
        );
        program.refuse(PICK, &what);
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::Purpose;

    fn workers(active: &[u32]) -> Vec<Worker> {
        let worker = |(index, &active): (u32, &u32)| Worker {
            active,
            ..Worker::new(NodeId(index), 1.0)
        };
        (0..).zip(active).map(worker).collect()
    }

    fn picks(policy: Policy, workers: &[Worker], count: usize) -> Vec<usize> {
        let mut random = Stream::derive(1, Purpose::Node, 1);
        let mut picker = Picker::new(policy);
        let mut pick = || picker.pick(workers, &mut random);
        (0..count).filter_map(|_| pick()).collect()
    }

    #[test]
    fn equals_take_turns_and_the_busy_are_avoided() {
        let [equal, mut uneven] = [&[2, 2, 2], &[4, 1, 3]].map(|active| workers(active));
        for policy in [
            Policy::RoundRobin,
            Policy::LeastConnections,
            Policy::Adaptive,
        ] {
            assert_eq!(picks(policy, &equal, 6), [0, 1, 2, 0, 1, 2], "{policy:?}");
            assert!(picks(policy, &[], 3).is_empty());
        }
        assert_eq!(picks(Policy::LeastConnections, &uneven, 3), [1, 1, 1]);
        // 400 ms and 0, 100 ms and 350, 300 ms and 0.
        uneven[1].average_ms = 350.0;
        assert_eq!(picks(Policy::Adaptive, &uneven, 3), [2, 2, 2]);
    }
}
