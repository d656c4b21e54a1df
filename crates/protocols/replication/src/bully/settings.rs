//! The parameters of the bully election.

use faultline_derive::{Choice, Params};
use faultline_sim::Span;

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// The number of nodes. Their IDs are 1, 2 and so on, and the highest wins.
    #[param("Nodes", default = 3, range = 2..=9)]
    pub nodes: u32,
    /// How often a follower checks that its leader is alive.
    #[param("Ping interval", default = "3s", range = "100ms"..="60s")]
    pub poll_every: Span,
    /// How long a node waits for a reply before it assumes that the other has crashed.
    #[param("Timeout", default = "1s", range = "10ms"..="10s")]
    pub timeout: Span,
    /// How long a node that received an OK waits for a Coordinator message.
    #[param("Wait for the winner", default = "5s", range = "100ms"..="60s")]
    pub coordinator_wait: Span,
    /// With leadership, pings ask who leads and leaders ping higher nodes, which ends a split
    /// brain. Otherwise they check only that the leader is alive, as in the workshop.
    #[param("Pings check", default = PollsAsk::Leadership)]
    pub polls_ask: PollsAsk,
    /// A permanent fault: links to the highest node so slow that it seems to have crashed, or a
    /// link that loses every reply to node 1.
    #[param("Network fault", default = NetworkFault::None)]
    pub trouble: NetworkFault,
    /// The mean time that a message takes. Each takes between half and one and a half times this.
    #[param("Message latency", default = "10ms", range = "1ms"..="10s")]
    pub latency: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum PollsAsk {
    #[choice("Leadership")]
    Leadership,
    #[choice("Only that it is alive")]
    Life,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum NetworkFault {
    #[choice("None")]
    None,
    #[choice("Slow links to the highest node")]
    SlowLink,
    #[choice("Replies to node 1 are lost")]
    LostAnswers,
}
