//! The traffic of a client that sends each request from either end of the row of replicas.
//!
//! A write travels slowly along the row, so a read from the other end can overtake it. That exposes
//! stale reads whenever R + W ≤ N, without any loss. With independent latencies, the one read
//! quorum that misses a write quorum would hardly ever be drawn in a large cluster.

use faultline_sim::{NodeId, Span, Stream};

use super::client::Kind;

/// Writes follow a fixed schedule. A client that waited for each timeout would send fewer of them
/// during an outage, which would flatter the store.
pub(super) const WRITE_EVERY: Span = Span::from_millis(500);
pub(super) const REPLY_LATENCY: Span = Span::from_millis(5);
/// The least and most time from one replica to the next. A write reaches all nine before the next.
const WRITE_HOP: (Span, Span) = (Span::from_millis(15), Span::from_millis(50));
const READ_HOP: (Span, Span) = (Span::from_millis(2), Span::from_millis(8));

/// The order and pace in which one request reaches the replicas.
#[derive(Clone, Copy)]
pub(super) struct Route {
    is_reversed: bool,
    hop: Span,
}

impl Route {
    pub fn draw(kind: &Kind, random: &mut Stream) -> Self {
        let (least, most) = match kind {
            Kind::Read => READ_HOP,
            Kind::Write(_) => WRITE_HOP,
        };
        Self {
            is_reversed: random.chance(0.5),
            hop: random.span(least, most),
        }
    }

    pub fn latency(self, replica: NodeId, replicas: u32) -> Span {
        let hops = if self.is_reversed {
            replicas + 1 - replica.0
        } else {
            replica.0
        };
        self.hop * u64::from(hops)
    }
}
