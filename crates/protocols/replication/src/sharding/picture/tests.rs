//! Checks that the result picture fills its pane at any size of cluster.

use faultline_runtime::testing::play;
use faultline_view::display::{DisplayList, Geometry, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::picture::Stage;
use faultline_view::{View, comparison, legibility};

use super::{BOXES_MAX, STAYED_TONE, Sharding, StoreId, tone};

/// One of two panes on a phone, on a projector and on a laptop.
const PANES: [Size; 3] = [
    Size::new(358.0, 165.0),
    Size::new(385.0, 270.0),
    Size::new(620.0, 390.0),
];

/// Modulo hashing and the ring, after a node has joined.
fn panes(nodes: usize, keys: u32) -> [View; 2] {
    ["modulo", "ring"].map(|strategy| {
        let params = format!("strategy={strategy} nodes={nodes} keys={keys}");
        let params = format!("{params} lookups_per_s=0 transfer_gap=100us");
        View {
            title: "Consistent hashing".into(),
            term: "hash ring".into(),
            ..play::<Sharding>(&params, "", "2s", 1).view()
        }
    })
}

fn tallest_bar(list: &DisplayList) -> f32 {
    let heights = list.shapes().iter().map(|shape| match shape.geometry {
        Geometry::Rect { rect, .. } => rect.height,
        _ => 0.0,
    });
    heights.fold(0.0, f32::max)
}

#[test]
fn the_piles_fill_two_panes_with_any_number_of_nodes_and_keys() {
    let before = panes(3, 1_000);
    let mut problems = Vec::new();
    let usual = [1, 2, 4, 5, 10, 15, 25].map(|nodes| (nodes, 1_000));
    let extreme = [(1, 1), (4, 1), (25, 1), (4, 12_000), (25, 12_000)];
    for (nodes, keys) in usual.into_iter().chain(extreme) {
        let mut views = panes(nodes, keys);
        for (view, before) in views.iter_mut().zip(&before) {
            comparison::add_before(view, before, "with 3 nodes");
        }
        for size in PANES {
            let mut lists = [DisplayList::new(), DisplayList::new()];
            Stage::new(views.iter().zip([size; 2]), &[]).paint(&mut lists);
            let mut found = Vec::new();
            for list in &lists {
                found.extend(legibility::faults(list, size));
                found.extend(legibility::tiny_data(list));
            }
            let tallest = tallest_bar(&lists[0]).max(tallest_bar(&lists[1]));
            if nodes >= BOXES_MAX && tallest < size.height / 5.0 {
                found.push(format!("the tallest bar has {tallest} px"));
            }
            let case = format!("{nodes} nodes and {keys} keys at {} px", size.width);
            problems.extend(found.iter().map(|fault| format!("{case}: {fault}")));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_node_of_a_full_cluster_has_its_letter_on_a_phone_and_none_is_grey() {
    let view = play::<Sharding>("nodes=25 lookups_per_s=0", "", "5s", 1).view();
    let mut list = DisplayList::new();
    mechanism::paint(&view, Size::new(358.0, 340.0), &Focus::default(), &mut list);
    for node in StoreId::all() {
        let name = node.to_string();
        assert!(list.texts().contains(&name.as_str()), "node {name}");
        assert_ne!(tone(node), STAYED_TONE);
    }
    assert!(list.texts().iter().any(|text| text.ends_with(" keys each")));
}
