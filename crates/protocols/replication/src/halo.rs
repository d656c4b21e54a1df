//! Highlights the nodes that the narration names, where their labels are bare numbers.

use faultline_view::mechanism::{ClusterLayout, Pen};
use faultline_view::{Tone, Topology};

/// Draws a halo behind each node that the narration names. Call this before painting the cluster,
/// whose nodes then cover all but the rim of each halo.
pub(crate) fn around_named_nodes(cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
    for (node, spot) in cluster.nodes.iter().zip(&layout.spots) {
        if pen.is_marked(&format!("node {}", node.name)) {
            let fill = Some(Tone::Mark.into());
            pen.list
                .circles([spot.center], layout.radius * 1.3, fill, None);
        }
    }
}
