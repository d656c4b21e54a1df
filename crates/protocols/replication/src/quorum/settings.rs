//! The parameters of the quorum store, and its scenarios.

use faultline_derive::{Choice, Params};
use faultline_sim::{NodeId, Span};

use super::process::{CLIENT, Versioned};

/// The longest price that fits inside a replica on the stage.
const PRICE_CHARS_MAX: usize = 4;

#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How many replicas store the key.
    #[param("N, replicas", default = 3, range = 1..=9)]
    pub n: u32,
    /// How many replicas must reply to a read. If R + W > N, every read quorum overlaps every write
    /// quorum.
    #[param("R, read quorum", default = 2, range = 1..=9)]
    pub r: u32,
    /// How many replicas must acknowledge a write before it succeeds.
    #[param("W, write quorum", default = 2, range = 1..=9)]
    pub w: u32,
    /// The automatic workload: the workshop's three reads and two crashes, alternating writes
    /// and reads on a reliable network, the same on a slow and lossy network, or nothing. In
    /// two-clients, Alice writes and Bob reads on command, from opposite ends of the network. In
    /// failures, each of 1,000 trials crashes replicas at random, then writes and reads. In roaming,
    /// each request reaches a random replica first and then its neighbours, and a read follows each
    /// write as soon as that has finished. Price is two-clients with a value that starts at $10,
    /// and the stage shows values as well as versions.
    #[param("Traffic", default = Scenario::Guide)]
    pub scenario: Scenario,
    /// Whether a read writes the newest value back to nodes that replied with an older one.
    #[param("Read repair", default = false)]
    pub read_repair: bool,
    /// Whether a read writes its value back to W replicas before it returns, so that no later read
    /// returns an older one.
    #[param("Write back before returning", default = false)]
    pub write_back: bool,
    /// Whether the client keeps the writes that a replica missed, and delivers them when it returns.
    #[param("Hinted handoff", default = false)]
    pub hinted_handoff: bool,
    /// How long the client waits for replies before the operation fails.
    #[param("Timeout", default = "1s", range = "10ms"..="10s")]
    pub timeout: Span,
    /// In the scenario with random failures, the chance that a replica is down during a trial,
    /// independently of other replicas and trials. A trial takes half a second.
    #[param("Failure probability", unit = "%", default = 20.0, range = 0.0..=100.0)]
    pub failure_percent: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Scenario {
    #[choice("Workshop demo")]
    Guide,
    #[choice("Writes and reads")]
    Workload,
    #[choice("Writes and reads, lossy network")]
    Stale,
    #[choice("Manual")]
    None,
    #[choice("Alice writes, Bob reads", "two-clients")]
    TwoClients,
    #[choice("Random failures")]
    Failures,
    #[choice("Roaming client")]
    Roaming,
    #[choice("Alice sets a price, Bob reads it")]
    Price,
}

impl Settings {
    /// If the client alternates writes and reads by itself: its pauses before a write and before a
    /// read.
    pub fn workload(&self) -> Option<[Span; 2]> {
        match self.scenario {
            Scenario::Workload => Some([Span::from_millis(400); 2]),
            // The read follows its write at once.
            Scenario::Stale => Some([Span::from_millis(100), Span::ZERO]),
            Scenario::Guide
            | Scenario::None
            | Scenario::TwoClients
            | Scenario::Failures
            | Scenario::Roaming
            | Scenario::Price => None,
        }
    }

    pub fn is_roaming(&self) -> bool {
        self.scenario == Scenario::Roaming
    }

    /// The second client, if there is one. He is numbered after the replicas.
    pub fn bob(&self) -> Option<NodeId> {
        matches!(self.scenario, Scenario::TwoClients | Scenario::Price)
            .then_some(NodeId(self.n + 1))
    }

    /// The value that every replica holds at the start.
    pub fn initial(&self) -> Versioned {
        let value = match self.scenario {
            Scenario::Price => "$10",
            _ => "value_1",
        };
        Versioned {
            version: 1,
            value: value.into(),
        }
    }

    /// A value's short name on the stage: a price if there is room for it, or else its version.
    pub fn name_of(&self, held: &Versioned) -> String {
        let is_short = (1..=PRICE_CHARS_MAX).contains(&held.value.chars().count());
        if self.scenario == Scenario::Price && is_short {
            held.value.to_string()
        } else {
            format!("v{}", held.version)
        }
    }

    /// The client that reads.
    pub fn reader(&self) -> NodeId {
        self.bob().unwrap_or(CLIENT)
    }

    /// How many replicas a read needs. One that writes back needs a write quorum too.
    pub fn needed_to_read(&self) -> u32 {
        if self.write_back {
            self.r.max(self.w)
        } else {
            self.r
        }
    }

    pub fn is_client(&self, id: NodeId) -> bool {
        id == CLIENT || id == self.reader()
    }

    /// The IDs of the replicas.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.n).map(NodeId)
    }
}
