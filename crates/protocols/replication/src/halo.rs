//! Highlights the nodes that a lesson's narration mentions. Text that the narration quotes is
//! highlighted automatically, but a node labelled "2" does not match the words "node 2".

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
