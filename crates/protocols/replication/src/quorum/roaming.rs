//! The traffic of a client that sends each request from a random place along the row of replicas.
//!
//! A write spreads slowly from that place, so a read from elsewhere can overtake it. That exposes
//! stale reads whenever R + W ≤ N, without any loss. With independent random latencies, a large
//! cluster would hardly ever produce the one read quorum that misses the write quorum.

use faultline_sim::{NodeId, Span, Stream};

use super::request::Kind;

/// Writes follow a fixed schedule. A client that waited for each timeout would send fewer of them
/// during an outage, which would overstate the store's availability.
pub(super) const WRITE_EVERY: Span = Span::from_millis(500);
pub(super) const LINK_LATENCY: Span = Span::from_millis(2);
/// The least and greatest delay of a write from one replica to the next. Even at the greatest, a
/// write reaches nine replicas before the next write begins.
const WRITE_HOP: (Span, Span) = (Span::from_millis(15), Span::from_millis(50));
const READ_HOP: (Span, Span) = (Span::from_millis(1), Span::from_millis(4));

/// The order and pace in which one request reaches the replicas.
#[derive(Clone, Copy)]
pub(super) struct Route {
    replicas: u32,
    nearest: u32,
    hop: Span,
}

impl Route {
    pub fn draw(kind: &Kind, replicas: u32, random: &mut Stream) -> Self {
        let (min, max) = match kind {
            Kind::Read => READ_HOP,
            Kind::Write(_) => WRITE_HOP,
        };
        Self {
            replicas,
            nearest: random.range(1, replicas.into()) as u32,
            hop: random.span(min, max),
        }
    }

    /// The delay until the request reaches a replica. Replicas get it one at a time, the nearest
    /// first.
    pub fn delay(self, replica: NodeId) -> Span {
        let order = |number: u32| (number.abs_diff(self.nearest), number);
        let hops = (1..=self.replicas).filter(|other| order(*other) <= order(replica.0));
        self.hop * hops.count() as u64
    }
}
