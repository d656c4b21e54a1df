//! The bully algorithm: the star that marks a leader.

use faultline_view::Tone;
use faultline_view::display::Point;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::browser::text;
use crate::support::page::Page;
use crate::support::picture::{Picture, is_within};

const STAR_CORNERS: usize = 10;

/// The nodes that are marked with a star. They must be the simulator's leaders, and their buttons
/// must say so.
fn starred(page: &Page, pane: usize, picture: &Picture) -> Vec<usize> {
    let mut stars = picture.filled(Tone::Paper).lines();
    stars.retain(|corners| corners.len() == STAR_CORNERS);
    // A star's first corner is its upper tip, and its sixth lies opposite.
    let middle = |corners: &Vec<Point>| corners[0].toward(corners[5], 0.7);
    let stars: Vec<Point> = stars.iter().map(middle).collect();
    let is_starred = |id: &usize| {
        let node = picture.node(&id.to_string());
        let is_starred = stars.iter().any(|star| is_within(*star, node.bounds));
        assert_eq!(node.label.contains(", Leader"), is_starred, "{node:?}");
        is_starred
    };
    let starred: Vec<usize> = (1..=3).filter(is_starred).collect();
    assert_eq!(starred.len(), page.count(pane, "leaders"));
    assert_eq!(starred.last().unwrap_or(&0), &page.count(pane, "leader"));
    starred
}

/// Fails unless these nodes lead, and the banner and the text alternative give this verdict.
async fn assert_leaders(page: &Page, pane: usize, leaders: &[usize], verdict: &str) {
    let picture = page.cluster(pane).await;
    assert_eq!(starred(page, pane, &picture), leaders);
    picture.assert_says(verdict);
    assert_eq!(picture.labels(verdict).len(), 1, "the banner");
}

fn leader_verdict(node: usize) -> String {
    format!("Node {node} is the leader: it has the highest live ID")
}

#[wasm_bindgen_test]
async fn the_star_moves_to_the_highest_live_node_and_back() {
    let mut page = Page::playground("bully", &[]).await;
    page.seek(2_000).await;
    assert_leaders(&page, 0, &[3], &leader_verdict(3)).await;

    page.crash("3").await;
    page.seek(2_100).await;
    assert_leaders(&page, 0, &[], "No leader: nobody has noticed yet").await;
    page.seek(10_000).await;
    assert_leaders(&page, 0, &[2], &leader_verdict(2)).await;

    page.restart("3").await;
    page.seek(12_000).await;
    assert_leaders(&page, 0, &[3], &leader_verdict(3)).await;

    page.seek(9_000).await;
    assert_leaders(&page, 0, &[2], &leader_verdict(2)).await;
}

#[wasm_bindgen_test]
async fn a_partition_gives_two_leaders_until_it_is_healed() {
    let mut page = Page::step("09-bully", "silence").await;
    let crashed = 0;
    let cut_off = 1;
    assert_leaders(&page, crashed, &[2], &leader_verdict(2)).await;
    let split_brain = "Split brain: nodes 2 and 3 both lead";
    assert_leaders(&page, cut_off, &[2, 3], split_brain).await;

    page.take_step("Node 3").await;
    assert_ne!(text("#feedback"), "");
    assert_leaders(&page, crashed, &[2], &leader_verdict(2)).await;
    assert_leaders(&page, cut_off, &[3], &leader_verdict(3)).await;
}
