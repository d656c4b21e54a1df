//! The settings that are one of a few.

use faultline_derive::Choice;

/// What prompts a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Arrivals {
    /// Poisson arrivals.
    #[choice("At a set rate (open loop)")]
    Open,
    /// Each user waits for a response, thinks, and asks again.
    #[choice("After each response (closed loop)")]
    Closed,
}

/// How requests are spread over the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Popularity {
    /// Every key is equally likely.
    #[choice("None (uniform)")]
    Uniform,
    /// A key's chance falls as a power of its rank.
    #[choice("A few (Zipf)")]
    Zipf,
    /// The first key takes a fixed share.
    #[choice("One hot key")]
    Hot,
}

/// How an open loop's rate changes during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Traffic {
    /// It does not.
    #[choice("Steady")]
    Steady,
    /// It jumps to the peak, and later drops back.
    #[choice("Spike")]
    Spike,
    /// It climbs evenly to the peak, and stays there.
    #[choice("Ramp")]
    Ramp,
}

/// The lessons' balancing policies that suit identical instances, under the same names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Policy {
    /// Any instance.
    #[choice("Random")]
    Random,
    /// Each in turn.
    #[choice("Round robin")]
    RoundRobin,
    /// The least busy.
    #[choice("Least connections")]
    LeastConnections,
    /// The less busy of two.
    #[choice("Power of two choices")]
    PowerOfTwo,
    /// By recent latency and load.
    #[choice("Adaptive")]
    Adaptive,
}

/// How service times vary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Distribution {
    /// As in an M/M/c queue.
    #[choice("Varied (exponential)")]
    Exponential,
    /// As in an M/D/c queue.
    #[choice("Constant")]
    Constant,
}

/// How keys are assigned to cache nodes or shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Placement {
    /// By the remainder of the key's hash.
    #[choice("Modulo")]
    Modulo,
    /// By consistent hashing.
    #[choice("Hash ring")]
    Ring,
}

/// When a primary confirms a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Replication {
    /// Before any replica has it.
    #[choice("the primary has it")]
    Async,
    /// Once a replica has acknowledged it.
    #[choice("one replica has it too")]
    Sync,
}

/// The lessons' rate limiters, under the same names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Algorithm {
    /// Allows bursts.
    #[choice("Token bucket")]
    TokenBucket,
    /// Smooths bursts by delaying requests.
    #[choice("Leaky bucket")]
    LeakyBucket,
    /// Counts requests in each window.
    #[choice("Fixed window")]
    FixedWindow,
    /// Remembers when recent requests passed.
    #[choice("Sliding log")]
    SlidingLog,
    /// Weighs the counts of two windows.
    #[choice("Sliding counter")]
    SlidingCounter,
}
