//! Gossip: the nodes that have an update, and the curve of its spread.

use faultline_view::Tone;
use faultline_view::display::Point;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::assert_near;
use crate::support::page::Page;
use crate::support::picture::Picture;

const INFORMED: Tone = Tone::Area(4);
const THIS_RUN: Tone = Tone::Series(0);

/// The nodes that are drawn as informed, which must be as many as the simulator has.
async fn informed(page: &Page) -> Vec<Point> {
    let picture = page.cluster(0).await;
    let legend = picture.label("informed");
    let mut dots = picture.filled(INFORMED).circles();
    dots.retain(|dot| (dot.y - legend.y).abs() > 1.0);
    let count = page.count(0, "informed");
    let live = page.count(0, "nodes_up");
    assert_eq!(dots.len(), count);
    assert_eq!(picture.labels(&format!("{count} of {live}")).len(), 1);
    if count == live {
        picture.assert_says("The update reached every live node");
    } else {
        picture.assert_says(&format!("{count} of {live} nodes have the update."));
    }
    dots
}

#[wasm_bindgen_test]
async fn an_update_spreads_to_every_node_but_a_crashed_one_until_that_restarts() {
    let mut page = Page::playground("gossip", &[("nodes", "100"), ("period", "1s")]).await;
    page.crash("7").await;
    page.seek(3_000).await;
    let early = informed(&page).await;
    page.seek(6_000).await;
    let later = informed(&page).await;
    assert!(!early.is_empty() && early.len() < later.len() && later.len() < 99);
    assert!(early.iter().all(|node| later.contains(node)));

    page.seek(20_000).await;
    assert_eq!(informed(&page).await.len(), 99);
    page.restart("7").await;
    page.seek(28_000).await;
    assert_eq!(informed(&page).await.len(), 100);
}

/// The corners of the longest of some lines, as seconds and as a percentage of the nodes.
fn curve(picture: &Picture, lines: Vec<Vec<Point>>) -> Vec<(f32, f32)> {
    let axis = picture.time_axis();
    let top = picture.label("100%").y;
    // Take the 0% level from the bottom of the filled area, because the lowest label is offset from
    // it to clear the time axis.
    let area = picture.filled(THIS_RUN).lines().concat();
    let bottom = area.iter().map(|at| at.y).fold(0.0, f32::max);
    let read = |at: &Point| {
        let percent = 100.0 * (bottom - at.y) / (bottom - top);
        (axis.seconds_at(at.x), percent)
    };
    let longest = lines.into_iter().max_by_key(Vec::len).expect("a line");
    longest.iter().map(read).collect()
}

#[wasm_bindgen_test]
async fn the_spread_is_drawn_beside_the_logistic_curve_for_100_and_for_1000_nodes() {
    /// When the update is made, and how often each node pushes, in seconds.
    const UPDATED_AT_S: f32 = 1.0;
    const PERIOD_S: f32 = 2.0;

    let mut page = Page::step("08-gossip", "rounds").await;
    let mut half_informed = Vec::new();
    for (pane, nodes, node_count_text) in [(0, 100.0, "100"), (1, 1_000.0_f32, "1,000")] {
        let picture = page.results(pane).await;
        let rounds = page.count(pane, "spread_rounds");
        picture.assert_says(&format!(
            "{rounds} rounds to reach all {node_count_text} nodes"
        ));

        let measured = curve(&picture, picture.stroked(THIS_RUN).solid().lines());
        for seconds in [4, 8, 12, 16, 20] {
            let corner = measured.iter().rfind(|(at, _)| *at <= seconds as f32);
            let count = page.at(seconds * 1_000, |page| page.number(pane, "informed"));
            let description = format!("the share of {nodes} nodes at {seconds} s");
            assert_near(&description, corner.unwrap().1, 100.0 * count / nodes, 1.5);
        }
        let (half, _) = *measured.iter().find(|(_, share)| *share >= 50.0).unwrap();
        half_informed.push(half);

        let theory = curve(&picture, picture.stroked(Tone::Ink).dashed().lines());
        assert!(theory.len() > 20, "{theory:?}");
        let growth = nodes / (nodes - 1.0) / PERIOD_S;
        for (at, share) in theory {
            let logistic = 100.0 / (1.0 + (nodes - 1.0) * (-growth * (at - UPDATED_AT_S)).exp());
            assert_near(&format!("theory at {at} s"), share, logistic, 1.0);
        }
    }
    // Ten times the nodes take about ln 10 rounds longer.
    let delay = half_informed[1] - half_informed[0];
    assert_near("the delay", delay, PERIOD_S * 10.0_f32.ln(), PERIOD_S);
}
