//! The network between a design's machines.

use faultline_sim::{Latency, Link, Network, NodeId, Span};

use super::Plan;
use crate::design::Kind;

/// The latency between a queue's machines within a zone.
const MIRROR_LATENCY: Span = Span::from_millis(1);

impl Plan {
    /// A machine's zone. It is `None` for clients and outside services, and in a design with a
    /// single zone.
    pub(crate) fn zone_of(&self, node: NodeId) -> Option<u32> {
        self.zones[node.index()]
    }

    /// A link with this latency, and more if it crosses zones.
    fn link_between(&self, from: NodeId, to: NodeId, latency: Span) -> Link {
        match (self.zone_of(from), self.zone_of(to)) {
            (Some(zone), Some(other)) if zone != other => {
                link_with_mean_latency(latency + self.zone_latency)
            }
            _ => link_with_mean_latency(latency),
        }
    }

    /// The link between two machines of one part, if they have anything to say to each other.
    pub(crate) fn inner_link(&self, from: NodeId, to: NodeId) -> Option<Link> {
        let part = &self.parts[self.part_of(from)];
        let latency = match part.kind {
            Kind::Queue => MIRROR_LATENCY,
            _ => part.database?.replica_latency,
        };
        Some(Link {
            fifo: true,
            ..self.link_between(from, to, latency)
        })
    }

    /// A network with each connection's latency and loss, to which faults add their own.
    pub(crate) fn network(&self) -> Network {
        // Use the lowest latency for the default link. A network-wide fault overwrites the
        // default's latency, whereas a link with a latency of its own keeps the worse of the two.
        // The slower connections therefore keep their latency when a fault sets a lower one.
        let min_latency = self.links.iter().map(|link| link.settings.latency).min();
        let common = link_with_mean_latency(min_latency.unwrap_or_default());
        let mut links = Vec::new();
        for (connection, plan) in self.design.connections.iter().zip(&self.links) {
            for from in self.parts[connection.from].nodes() {
                for to in self.parts[connection.to].nodes() {
                    let link = Link {
                        loss_percent: plan.settings.loss,
                        ..self.link_between(from, to, plan.settings.latency)
                    };
                    if link != common {
                        links.extend([(from, to, link), (to, from, link)]);
                    }
                }
            }
        }
        for part in &self.parts {
            for from in part.nodes() {
                let peers = part.nodes().filter(|to| *to != from);
                links.extend(peers.filter_map(|to| Some((from, to, self.inner_link(from, to)?))));
            }
        }
        // Sort first: the network keeps its links sorted, so adding them in any other order would
        // take quadratic time.
        links.sort_by_key(|(from, to, _)| (*from, *to));
        let mut network = Network::new(common);
        for (from, to, link) in links {
            network.set_link(from, to, link);
        }
        network
    }
}

fn link_with_mean_latency(mean: Span) -> Link {
    Link::new(Latency::Uniform {
        min: mean.scaled(0.5),
        max: mean.scaled(1.5),
    })
}
